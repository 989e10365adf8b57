// The instant shown in a figure's charts: a line that passes behind their labels, and a pill on their axis.

export const CLOCK_STYLE = `
#timed:has(#chart:not([hidden])){padding-bottom:8px}
#chart{cursor:ew-resize;touch-action:pan-y pinch-zoom;user-select:none}
#chart>i,#chart>b{position:absolute;top:0;left:0}
#chart>i{width:100%;height:100%;pointer-events:none;background:var(--c-ink)}
#chart>b{padding:0 8px;border-radius:11px;line-height:22px;background:var(--c-ink);-webkit-text-fill-color:var(--c-panel);font-size:12px;white-space:nowrap}
#controls:has(input:focus-visible)+* b{outline:auto;outline-offset:2px}`;

/**
 * The left, right, upper and lower edge of the plots.
 * @param {Element} chart
 */
export const edges = (chart) => chart.querySelector("svg")?.getAttribute("data-axis")?.split(" ").map(Number) ?? [];

/**
 * @param {Element} chart It holds the charts, the line and the pill.
 * @param {number} share How much of the run has passed.
 * @param {string} words
 * @param {boolean} [canBeDragged]
 */
export function showClock(chart, share, words, canBeDragged = true) {
  const [, line, pill] = /** @type {HTMLElement[]} */ ([...chart.children]);
  const [from, to, top, bottom] = edges(chart);
  pill.textContent = canBeDragged ? `‹ ${words} ›` : words;
  const now = from + (to - from) * share;
  const length = pill.clientWidth;
  const left = Math.min(now - length / 2, chart.clientWidth - length);
  let outline = `M${now} ${top}h1V${bottom}h-1`;
  for (const text of chart.querySelectorAll("text")) {
    const { x, y, width, height } = text.getBBox();
    if (y > bottom) text.style.visibility = left < x + width && x < left + length ? "hidden" : "";
    else if (y + height > top && x < now && now < x + width) outline += `M${now} ${Math.max(y, top)}V${y + height}h1V${Math.max(y, top)}`;
  }
  line.style.clipPath = `path("${outline}")`;
  pill.style.translate = `${left}px ${bottom + 3}px`;
}

/**
 * Makes the charts a slider. A finger that moves up or down scrolls the page instead.
 * @param {HTMLElement} chart
 * @param {(share: number) => void} seek
 */
export function dragClock(chart, seek) {
  chart.onpointermove = chart.onpointerup = chart.onpointerdown = ({ type, button, clientX, pointerId, pointerType, movementX, movementY }) => {
    if (type === "pointerdown" && button === 0) chart.setPointerCapture(pointerId);
    const mayScroll = pointerType === "touch" && type !== "pointerup" && Math.abs(movementX) <= Math.abs(movementY);
    const [left, right] = edges(chart);
    if (!chart.hasPointerCapture(pointerId) || mayScroll) return;
    // Slides scale their content, so the window's pixels aren't the chart's.
    const box = chart.getBoundingClientRect();
    const place = ((clientX - box.left) * chart.offsetWidth) / box.width;
    seek((place - left) / (right - left));
  };
}
