// The control of a figure: a button that adds actions to its script, or a slider for one setting.
import { make } from "./markup.js";

/**
 * @typedef {{ key: string, values: string[], scripts: string[], written: number }} Choice
 * @typedef {object} Engine The calls of crates/wasm/src/figure.rs.
 * @property {(script: string, choice: string, lang?: string) => Choice} figureChoice
 * @property {(script: string, actions: string, time: number, end: number, lang?: string) => string} figurePress
 * @typedef {HTMLElement & { load(script: string, time: number): Promise<void>, play(): void, pause(): void, seek(time: number): void }} Figure
 * @typedef {object} Start The figure as its author wrote it. Times are in microseconds.
 * @property {string} script
 * @property {number} time
 * @property {number} end
 * @property {string | undefined} lang
 */

export const CONTROL_STYLE = `
#bar{display:flex;align-items:center;gap:4px;margin-bottom:.4em}
#bar button{min-width:44px;min-height:44px;padding:0;border:0;border-radius:8px;background:none;color:inherit;font:inherit;cursor:pointer}
#bar #act{padding:.3em 1.1em;margin-right:auto;background:var(--c-accent);color:var(--c-panel);font-weight:600}
#bar svg{width:18px;margin:auto}
#bar :disabled{visibility:hidden}
#slider{flex:1;max-width:24em;margin-right:auto;font:.85em ui-monospace,monospace}
#slider input{display:block;width:100%;height:28px;outline-offset:-3px;cursor:pointer}
#slider div{display:flex;justify-content:space-between}
#slider .chosen{color:var(--c-accent);font-weight:700}
#said{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}`;

/** The share of a figure that must be in view before it plays by itself. */
const MOSTLY = 0.8;

export const SIGNS = {
  play: "M3 1l11 7-11 7z",
  pause: "M3 2h4v12H3zM9 2h4v12H9z",
  again: "M8 3V0L3 4l5 4V5a4 4 0 1 1-4 4H2a6 6 0 1 0 6-6z",
};

/**
 * @param {HTMLButtonElement} button
 * @param {keyof SIGNS} sign
 * @param {string} label
 */
function show(button, sign, label) {
  const svg = (/** @type {string} */ tag) => document.createElementNS("http://www.w3.org/2000/svg", tag);
  // A click is lost if the element below the pointer is replaced meanwhile.
  if (!button.firstChild) button.appendChild(svg("svg")).appendChild(svg("path"));
  button.querySelector("svg")?.setAttribute("viewBox", "0 0 16 16");
  button.querySelector("path")?.setAttribute("d", SIGNS[sign]);
  button.ariaLabel = button.title = label;
}

export class Control {
  bar = Object.assign(make("div", ""), { id: "bar" });
  /** The script that the figure is to show. */
  script;

  #figure;
  #engine;
  #start;
  /** The script with the slider's value, before the button has added anything. */
  #chosen;
  #time = 0;
  #end = 0;
  #isPlaying = false;
  /** @type {IntersectionObserver | undefined} */
  #watcher;
  #toggle = make("button", "");
  #again = make("button", "");
  #said = Object.assign(make("p", ""), { id: "said", role: "status" });

  /**
   * Throws if the figure's attributes don't fit its script.
   * @param {Figure} figure
   * @param {Engine} engine
   * @param {Start} start
   */
  constructor(figure, engine, start) {
    this.#figure = figure;
    this.#engine = engine;
    this.#start = start;
    this.script = this.#chosen = start.script;
    const [choice, actions] = [figure.getAttribute("slider"), figure.getAttribute("button")];
    if (actions !== null) this.#addButton(actions);
    if (choice !== null) this.#addSlider(engine.figureChoice(start.script, choice, start.lang));
    this.#toggle.onclick = () => this.#playOrPause();
    this.#again.onclick = () => this.#startAgain();
    this.#again.hidden = actions === null;
    this.bar.append(this.#toggle, this.#again, this.#said);
  }

  /**
   * Follows the figure's clock.
   * @param {{ time: number, end: number, isPlaying: boolean }} clock
   * @param {{ play: string, pause: string, again: string }} words
   * @param {() => string} describe Says what the picture shows.
   */
  follow({ time, end, isPlaying }, words, describe) {
    [this.#time, this.#end, this.#isPlaying] = [time, end, isPlaying];
    const isPressed = this.script !== this.#chosen;
    show(this.#toggle, isPlaying ? "pause" : "play", isPlaying ? words.pause : words.play);
    show(this.#again, "again", words.again);
    // Until the button is pressed, it is the only thing to do.
    this.#toggle.disabled = !this.#again.hidden && !isPressed && time === this.#start.time && !isPlaying;
    this.#again.disabled = !isPressed;
    if (!isPlaying && this.bar.matches(":focus-within")) this.#said.textContent = time > this.#start.time ? describe() : "";
  }

  /** Plays once, when most of the figure is in view, unless the reader has begun by then. */
  playWhenSeen() {
    if (this.#watcher) return;
    this.#watcher = new IntersectionObserver(
      (seen) => {
        if (seen.every(({ intersectionRatio }) => intersectionRatio < MOSTLY)) return;
        this.#watcher?.disconnect();
        if (this.#time === this.#start.time) this.#figure.play();
      },
      { threshold: MOSTLY },
    );
    this.#watcher.observe(this.#figure);
  }

  /** @param {string} actions */
  #addButton(actions) {
    const { script, time: first, end, lang } = this.#start;
    this.#engine.figurePress(script, actions, first, end, lang);
    const label = this.#figure.getAttribute("label") ?? actions;
    const onclick = () => {
      // Records can be sent one after the other. A fault happens anew in a fresh run.
      const goesOn = /^\s*produce [^;]*$/.test(actions) || (this.script === this.#chosen && this.#time < end);
      const time = goesOn ? Math.round(this.#time / 1e3) * 1e3 : first;
      const pressed = this.#engine.figurePress(goesOn ? this.script : this.#chosen, actions, time, time + end - first, lang);
      return this.#run(pressed, time);
    };
    this.bar.append(Object.assign(make("button", label), { id: "act", onclick }));
  }

  /** @param {Choice} choice */
  #addSlider({ key, values, scripts, written }) {
    const input = Object.assign(make("input", ""), { type: "range", max: `${values.length - 1}`, value: `${written}`, ariaLabel: key });
    const marks = Object.assign(make("div", ""), { ariaHidden: "true" });
    marks.append(...values.map((value) => make("span", value)));
    const choose = () => {
      input.ariaValueText = values[+input.value];
      [...marks.children].forEach((mark, index) => mark.classList.toggle("chosen", index === +input.value));
      return (this.#chosen = scripts[+input.value]);
    };
    this.script = choose();
    input.oninput = () => this.#run(choose(), this.#start.time);
    [...marks.children].forEach((mark, index) =>
      mark.addEventListener("click", () => {
        input.value = `${index}`;
        input.dispatchEvent(new Event("input"));
      }),
    );
    const slider = Object.assign(make("label", key), { id: "slider" });
    slider.append(input, marks);
    this.bar.append(slider);
  }

  /**
   * Plays a script from an instant on. A reader who prefers less motion sees its end.
   * @param {string} script
   * @param {number} time
   */
  async #run(script, time) {
    this.script = script;
    await this.#figure.load(script, time);
    if (script !== this.script) return;
    if (matchMedia("(prefers-reduced-motion)").matches) this.#figure.seek(Infinity);
    else this.#figure.play();
  }

  #playOrPause() {
    if (this.#isPlaying) return this.#figure.pause();
    if (this.#time >= this.#end) this.#figure.seek(this.#start.time);
    this.#figure.play();
  }

  #startAgain() {
    this.bar.querySelector("button")?.focus();
    this.script = this.#chosen;
    return this.#figure.load(this.script, this.#start.time);
  }
}
