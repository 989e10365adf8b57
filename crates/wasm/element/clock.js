// The instant shown in a figure's charts: a line that passes behind their labels, and a pill on their axis.

export const CLOCK_STYLE = `
#chart>i,#chart>b{position:absolute;top:0;pointer-events:none}
#chart>i{width:1px;height:100%;background:var(--c-ink)}
#chart>b{padding:0 6px;border-radius:10px;background:CanvasText;color:Canvas;font:bold 12px/19px Arial,sans-serif;white-space:nowrap}
#timed:has(input:focus-visible) b{outline:2px solid var(--c-accent);outline-offset:1px}`;

export class Clock {
  #box;
  #labels;

  /** @param {HTMLElement} box It holds the charts, the line and the pill. */
  constructor(box) {
    const axis = box.querySelector("[data-axis]")?.getAttribute("data-axis") ?? "0 0 0 0";
    [this.left, this.right, this.top, this.bottom] = axis.split(" ").map(Number);
    this.#box = box;
    this.#labels = [...box.querySelectorAll("text")].map((text) => ({ text, place: text.getBBox() }));
  }

  /**
   * @param {number} share How much of the run has passed.
   * @param {string} words
   */
  show(share, words) {
    const [, line, pill] = /** @type {HTMLElement[]} */ ([...this.#box.children]);
    const x = this.left + (this.right - this.left) * share;
    pill.textContent = words;
    const width = pill.offsetWidth;
    const left = Math.max(0, Math.min(x - width / 2, this.#box.clientWidth - width));
    let outline = `M0 ${this.top}h1V${this.bottom}H0`;
    for (const { text, place } of this.#labels) {
      const right = place.x + place.width + 2;
      if (text.matches(".time")) text.style.visibility = left < right && place.x - 2 < left + width ? "hidden" : "";
      else if (place.y >= this.top && place.x - 2 < x && x < right) outline += `M0 ${place.y}v${place.height}h1V${place.y}`;
    }
    Object.assign(line.style, { left: `${x}px`, clipPath: `path("${outline}")` });
    Object.assign(pill.style, { left: `${left}px`, top: `${this.bottom + 3}px` });
  }
}
