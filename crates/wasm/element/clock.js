// The instant shown in a figure's charts: a line that passes behind their labels, and a pill on their axis.

export const CLOCK_STYLE = `
#chart>i,#chart>b{position:absolute;top:0;pointer-events:none}
#chart>i{width:100%;height:100%;background:var(--c-ink)}
#chart>b{padding:0 6px;border-radius:8px;background:var(--c-ink);-webkit-text-fill-color:var(--c-panel);font-size:12px;white-space:nowrap}
#controls:has(input:focus-visible)+* b{outline:auto}`;

/**
 * The left, right, upper and lower edge of the plots.
 * @param {Element} chart
 */
export const edges = (chart) => chart.querySelector("svg")?.getAttribute("data-axis")?.split(" ").map(Number) ?? [];

/**
 * @param {Element} chart It holds the charts, the line and the pill.
 * @param {number} share How much of the run has passed.
 * @param {string} words
 */
export function showClock(chart, share, words) {
  const [, line, pill] = /** @type {HTMLElement[]} */ ([...chart.children]);
  const [from, to, top, bottom] = edges(chart);
  pill.textContent = words;
  const now = from + (to - from) * share;
  const length = pill.clientWidth;
  const left = Math.min(now - length / 2, chart.clientWidth - length);
  let outline = `M${now} ${top}h1V${bottom}h-1`;
  for (const text of chart.querySelectorAll("text")) {
    const { x, y, width, height } = text.getBBox();
    if (y > bottom) text.style.visibility = left < x + width && x < left + length ? "hidden" : "";
    else if (y > top && x < now && now < x + width) outline += `M${now} ${y}v${height}h1V${y}`;
  }
  line.style.clipPath = `path("${outline}")`;
  pill.style.translate = `${left}px ${bottom + 3}px`;
}
