// Runs of one script with different values of a setting. Each is a figure within the figure.
import { make } from "./markup.js";

export const PANES_STYLE = `
#panes{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(300px,100%),1fr));gap:0 1em}
#panes>div{min-width:0}
#panes b{font:600 .9em ui-monospace,monospace}
#panes high-water{margin:0 0 .5em}`;

/** The attributes that hold for each run. */
const SHARED = ["parts", "partition", "theme", "playground"];

export class Panes {
  box = Object.assign(make("div", ""), { id: "panes" });
  #figure;
  /** @type {import("./control.js").Figure[]} */
  #panes = [];
  #time = 0;

  /** @param {import("./control.js").Figure} figure */
  constructor(figure) {
    this.#figure = figure;
  }

  /**
   * @param {import("./control.js").Choice} choice
   * @param {{ time: number, show: string, lang: string | undefined }} view
   */
  async load({ headings, scripts }, { time, show, lang }) {
    const loads = scripts.map((script, index) => {
      const pane = (this.#panes[index] ??= this.#add(headings[index]));
      for (const name of SHARED.filter((name) => this.#figure.hasAttribute(name))) {
        pane.setAttribute(name, this.#figure.getAttribute(name) ?? "");
      }
      pane.setAttribute("show", show);
      pane.lang = lang ?? "";
      return pane.load(script, time);
    });
    await Promise.all(loads);
  }

  /** @param {number} time */
  seek(time) {
    this.#time = time;
    for (const pane of this.#panes) pane.seek(time);
  }

  /** What each picture shows, after its heading. */
  describe() {
    const own = (/** @type {Element} */ pane) => pane.shadowRoot?.querySelector("#stage svg")?.ariaLabel;
    return this.#panes.map((pane) => `${pane.previousElementSibling?.textContent}: ${own(pane) ?? ""}`).join(" ");
  }

  /** @param {string} heading */
  #add(heading) {
    const pane = /** @type {import("./control.js").Figure} */ (document.createElement("high-water"));
    // A click on the charts of one run moves the clock of all.
    pane.addEventListener("time", (event) => {
      const time = /** @type {CustomEvent<{ time_us: number }>} */ (event).detail.time_us;
      if (time !== this.#time && pane.matches(":hover")) this.#figure.seek(time);
    });
    this.box.appendChild(make("div", "")).append(make("b", heading), pane);
    return pane;
  }
}
