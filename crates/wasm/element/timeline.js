// A figure with the small chart: its looks, and how cluster and chart share its height.

export const TIMELINE_STYLE = `
.small #stage{margin:0;padding-bottom:3px;border-bottom:1px solid #8884}
.small #timed{padding-top:4px}
.small #controls span{display:none}
.small #controls button{position:absolute;z-index:1;bottom:44px}
slot.expects{min-height:420px}
@container (width<560px){slot.expects{min-height:500px}}`;

/** How much spare height goes to the chart, and how much is too much for the figure. */
const SPARE = { chart: 40, most: 220 };

/**
 * The heights of the cluster and of the chart. They fill the room that the figure has, so that the
 * text below it stays where it is, unless that room is far off.
 * @param {Iterable<number>} heights As from `figureHeights` in crates/wasm/src/simulation/figure.rs.
 * @param {number} room
 * @param {number} [earlier] The chart's height for the script before this one.
 */
export function share([cluster, chart, least], room, earlier) {
  const spare = room - cluster - chart;
  const own = earlier ?? chart + Math.min(Math.max(spare, 0), SPARE.chart);
  return room - own >= least && spare <= SPARE.most ? [room - own, own] : [cluster, chart];
}
