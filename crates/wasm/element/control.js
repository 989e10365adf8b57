// The control of a figure: a button that adds actions to its script, or a choice of values.
// It is there before the engine, so that nothing moves when that arrives, and no click is lost.
import { whenSeen } from "./intro.js";
import { make } from "./markup.js";
import { labels, prefersStill } from "./surroundings.js";
import { Length, Options } from "./values.js";

/**
 * @typedef {{ values: string[], headings: string[], scripts: string[], written: number }} Choice
 * @typedef {object} Engine The calls of crates/wasm/src/figure.rs.
 * @property {(script: string, choice: string, lang?: string) => Choice} figureChoice
 * @property {(script: string, choice: string, time: number) => boolean} [figureIsLeadIn] Earlier engines lack it.
 * @property {(script: string, actions: string, time: number, end: number, lang?: string) => string} figurePress
 * @typedef {HTMLElement & { load(script: string, time: number): Promise<void>, play(): void, pause(): void, seek(time: number): void }} Figure
 * @typedef {object} Start The figure as its author wrote it. Times are in microseconds.
 * @property {Engine} engine
 * @property {string} script
 * @property {number} time Infinite for the instant that shows most.
 * @property {number} end
 * @property {string | undefined} lang
 */

export const CONTROL_STYLE = `
#bar{display:flex;flex:1;align-items:center;gap:8px;line-height:1.2}
#bar:has(#act~#choice){flex-wrap:wrap}
#act{min-height:40px;padding:0 16px;background:var(--c-accent);color:var(--c-panel);font-weight:600}
#again{min-height:40px;color:var(--c-accent)}
#bar :disabled{visibility:hidden}
#bar code{font:12px ui-monospace,monospace;overflow-wrap:anywhere}
#choice{display:flex;flex:none;flex-wrap:wrap;max-width:70%;border:1px solid #8886;border-radius:8px}
#choice label{position:relative;min-width:16px;padding:0 10px;border-radius:7px;line-height:38px;text-align:center}
#choice input{position:absolute;inset:0;width:100%;height:100%;opacity:0;cursor:pointer}
#choice :has(:checked){background:currentColor;-webkit-text-fill-color:var(--c-panel);print-color-adjust:exact}
#choice :has(:focus-visible){outline:auto;outline-offset:2px}
#length{display:flex;flex:0 1 260px;align-items:center;gap:8px;min-width:150px}
#length input{min-width:0;height:40px;cursor:pointer}
#length b{min-width:3.2em;white-space:nowrap}
#said{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}`;

export class Control {
  bar = Object.assign(make("div", ""), { id: "bar" });
  /** The script that the figure is to show; empty until the engine is there. */
  script = "";
  /** @type {boolean | undefined} Whether `at` lies before the figure's point, so that it plays from there to its end. */
  isLeadIn;

  #figure;
  #begin;
  /** @type {Start | undefined} */
  #start;
  /** @type {string[]} The script with each value, before the button has added anything. */
  #scripts = [];
  /** @type {Options | Length | undefined} */
  #values;
  #clock = { time: 0, end: 0, isPlaying: false };
  #isWatched = false;
  #again = Object.assign(make("button", ""), { id: "again", disabled: true, onclick: () => this.#startAgain() });
  #said = Object.assign(make("p", ""), { id: "said", role: "status" });

  /**
   * @param {Figure} figure
   * @param {() => Promise<void>} begin Loads the figure, unless that is under way.
   */
  constructor(figure, begin) {
    this.#figure = figure;
    this.#begin = begin;
    const [choice, actions, label] = [figure.getAttribute("slider"), figure.getAttribute("button"), figure.getAttribute("label")];
    if (actions !== null) this.#addButton(actions, label ?? actions);
    if (choice !== null) this.#addChoice(choice, actions === null ? label : null);
    this.bar.append(this.#said);
  }

  /**
   * Throws if the figure's attributes don't fit its script.
   * @param {Start} start
   */
  connect(start) {
    const { engine, script, time, end, lang } = start;
    const [choice, actions] = ["slider", "button"].map((name) => this.#figure.getAttribute(name));
    if (actions !== null) engine.figurePress(script, actions, time, end, lang);
    const chosen = choice === null ? undefined : engine.figureChoice(script, choice, lang);
    if (chosen) this.#values?.connect(chosen);
    this.#start = start;
    this.#scripts = chosen?.scripts ?? [script];
    const varied = choice ?? this.#figure.getAttribute("side-by-side");
    if (varied?.includes("=") && this.#figure.matches("[at]:not([from])") && time < end) {
      this.isLeadIn = this.#figure.hasAttribute("autoplay") || engine.figureIsLeadIn?.(script, varied, Math.round(time));
    }
    this.script = this.#chosen;
  }

  /**
   * Follows the figure's clock.
   * @param {{ time: number, end: number, isPlaying: boolean }} clock
   * @param {{ again: string }} words
   * @param {() => string} describe Says what the picture shows.
   */
  follow(clock, words, describe) {
    const hasPlayed = this.#clock.isPlaying && this.#clock.time >= clock.end && !clock.isPlaying;
    this.#clock = clock;
    // By the end of a run, its point has often passed.
    if (hasPlayed && this.#start && !this.isLeadIn && !this.#figure.matches("[button],[autoplay]")) this.#show(this.script, this.#start.time);
    this.#again.textContent ||= words.again;
    this.#again.disabled = this.script === this.#chosen;
    if (!clock.isPlaying && this.bar.matches(":focus-within")) this.#said.textContent = describe();
  }

  /** Plays once, when most of the figure is in view, unless the reader has begun by then. */
  playWhenSeen() {
    if (this.#isWatched) return;
    this.#isWatched = true;
    whenSeen(this.#figure, () => {
      if (this.#clock.time === this.#start?.time) this.#figure.play();
    });
  }

  get #chosen() {
    return this.#scripts[this.#values?.index ?? 0] ?? this.#scripts[0];
  }

  /**
   * Waits for the engine, and says so meanwhile.
   * @param {HTMLElement} place
   * @param {string} label Its usual text.
   */
  async #ready(place, label) {
    if (!this.#start) {
      const [, loading, failed] = labels(this.#figure.closest("[lang]")?.getAttribute("lang") ?? "");
      place.textContent = loading;
      await this.#begin();
      place.textContent = this.#start ? label : failed;
    }
    return this.#start;
  }

  /**
   * @param {string} actions
   * @param {string} label
   */
  #addButton(actions, label) {
    const button = Object.assign(make("button", label), { id: "act" });
    button.onclick = async () => {
      const start = await this.#ready(button, label);
      if (!start) return;
      // Records can be sent one after the other. A fault happens anew where the figure rests.
      const isUnderWay = this.#figure.hasAttribute("autoplay") && this.script === this.#chosen && this.#clock.time < start.end;
      const goesOn = /^\s*produce [^;]*$/.test(actions) || isUnderWay;
      const time = goesOn ? Math.round(this.#clock.time / 1e3) * 1e3 : start.time;
      const end = Math.max(time + start.end - start.time, goesOn ? this.#clock.end : 0);
      const script = start.engine.figurePress(goesOn ? this.script : this.#chosen, actions, time, end, start.lang);
      await this.#play(script, time);
    };
    this.bar.append(button, this.#again);
  }

  /**
   * @param {string} choice As for `choose` in crates/scenario/src/edit/figure.rs, which checks it.
   * @param {string | null} label
   */
  #addChoice(choice, label) {
    const [, words = "", values = ""] = /(\S+)\s*=(.*)/.exec(choice) ?? /(.*?) (\S+\s*,.*)/.exec(choice) ?? /(.*) (\S+)/.exec(choice) ?? [];
    // A long setting breaks at its dots.
    const text = label ?? words.replaceAll(".", ".\u200b");
    const name = make(label ? "span" : "code", text);
    const isRange = /^[^,]+\.\.[^,]+$/.test(values);
    this.#values = isRange ? new Length(label ?? words) : new Options(values.split(","), label ?? words);
    this.#values.box.oninput = async () => {
      const start = await this.#ready(name, text);
      if (start) await (this.isLeadIn ? this.#play(this.#chosen, start.time) : this.#show(this.#chosen, this.#instantAfterChange(start)));
    };
    this.bar.append(name, this.#values.box);
  }

  /**
   * Another value is shown at the instant that the reader looks at, or else where the figure rests.
   * @param {Start} start
   */
  #instantAfterChange(start) {
    const { time, end, isPlaying } = this.#clock;
    if (this.#again.isConnected) return start.time;
    if (this.#figure.hasAttribute("autoplay")) return end;
    return isPlaying || time >= end ? start.time : time;
  }

  /**
   * @param {string} script
   * @param {number} time
   */
  #show(script, time) {
    this.script = script;
    return this.#figure.load(script, time);
  }

  /**
   * A reader who prefers less motion sees the end at once.
   * @param {string} script
   * @param {number} time
   */
  async #play(script, time) {
    await this.#show(script, time);
    if (script !== this.script) return;
    if (prefersStill()) this.#figure.seek(Infinity);
    else this.#figure.play();
  }

  #startAgain() {
    this.bar.querySelector("button")?.focus();
    return this.#show(this.#chosen, this.#start?.time ?? 0);
  }
}
