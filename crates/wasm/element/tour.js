// A figure that tells its run: it plays from note to note, or through the steps of its story, and waits at each.
import { edges } from "./clock.js";
import { make } from "./markup.js";
import { prefersStill } from "./surroundings.js";

/**
 * @typedef {{ time: number, label: string, text: string, stays: number }} Stop Times are in microseconds.
 * @typedef {{ stops: Stop[], from_start: string, next: string, to_end: string, back: string, hint: string, nearby: number }} Told
 * @typedef {object} Run The calls of crates/wasm/src/simulation/tour.rs.
 * @property {(ofStory: boolean, lang?: string) => Told} [figureTour] Earlier engines lack it.
 * @property {(way: number, stops: number) => number} figureRate
 * @typedef {{ goal: number, rate: number }} Leg The rate is the run's microseconds in a second.
 * @typedef {{ seek(time: number): void, pause(): void, playTo(leg: Leg): void }} Player
 */

export const TOUR_STYLE = `
#tour{display:flex;flex-wrap:wrap;align-items:center;justify-content:end;gap:4px 8px;margin-top:4px}
#stops{display:grid;flex:1 1 280px}
#stops p{grid-area:1/1;align-self:start;padding-left:10px;border-left:3px solid;overflow-wrap:anywhere;visibility:hidden}
#stops .shown{visibility:inherit}
#stops small{display:block;font-size:12px;opacity:.75}
#stops #hint{align-self:center;padding:0;border:0;opacity:.75}
#tour button{min-height:32px;padding:0 12px;border:1px solid #8886}
#tour #go{min-width:140px}
#tour [aria-disabled]{opacity:.5;cursor:default}
@container (width<480px){#stops{flex-basis:100%}#tour #go{flex:1}}
#marks i{position:absolute;top:0;left:0;width:7px;height:7px;margin:-6px -4px;rotate:45deg;background:var(--c-panel);border:1px solid;pointer-events:none}`;

export class Tour {
  row = Object.assign(make("div", ""), { id: "tour", hidden: true });
  /** They lie over the chart. */
  marks = Object.assign(make("span", ""), { id: "marks" });
  hasNotes = false;

  #player;
  #stops = Object.assign(make("div", ""), { id: "stops", role: "status" });
  #hint = Object.assign(make("p", ""), { id: "hint" });
  #back = Object.assign(make("button", ""), { id: "back", onclick: () => this.#goBack() });
  #go = Object.assign(make("button", ""), { id: "go", onclick: () => this.go() });
  /** @type {{ run: Run, lang: string | undefined, told: Told } | undefined} */
  #source;
  #clock = { time: 0, end: 0, isPlaying: false };
  /** @type {Stop[]} The stops that are laid out and marked: those near the instant shown. */
  #listed = [];
  #isBegun = false;
  /** Whether it goes on by itself, once the words of a stop have been read. */
  #isAutomatic = false;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {Player} player */
  constructor(player) {
    this.#player = player;
    this.row.append(this.#stops, this.#back, this.#go);
  }

  /**
   * Takes the notes of a run, unless it has them already. Without a run, the figure tells nothing.
   * @param {Run | undefined} run
   * @param {string | undefined} lang
   */
  connect(run, lang) {
    if (run && run === this.#source?.run && lang === this.#source.lang) return;
    const told = run?.figureTour?.(false, lang);
    this.#source = run && told && { run, lang, told };
    this.#isBegun = this.#isAutomatic = false;
    this.hasNotes = Boolean(told?.stops.length);
    this.#list();
  }

  /** Takes the steps of the story, where there are no notes. Returns whether there is anything to tell. */
  addSteps() {
    const source = this.#source;
    if (source && this.row.hidden) {
      source.told = source.run.figureTour?.(true, source.lang) ?? source.told;
      this.#list();
    }
    return !this.row.hidden;
  }

  /** Whether playing goes on from the instant shown, and not from the start. */
  get isUnderWay() {
    return this.#isBegun && this.#clock.time < this.#clock.end;
  }

  /** Plays from the start, plays on to the next stop, or pauses. */
  go(isAutomatic = false) {
    if (!this.#source) return;
    this.#isAutomatic = isAutomatic;
    if (this.#clock.isPlaying) return this.#player.pause();
    const [{ run, told }, begins] = [this.#source, !this.isUnderWay];
    const from = begins ? 0 : this.#clock.time;
    const goal = told.stops.find(({ time }) => begins || time > from)?.time ?? this.#clock.end;
    this.#isBegun = true;
    if (prefersStill() || goal === from) return this.#player.seek(goal);
    this.#player.seek(from);
    this.#player.playTo({ goal, rate: run.figureRate(goal - from, told.stops.length) });
  }

  /**
   * Follows the figure's clock.
   * @param {{ time: number, end: number, isPlaying: boolean }} clock
   * @param {Element} chart
   * @param {string} pause The word for it.
   */
  follow(clock, chart, pause) {
    this.#clock = clock;
    clearTimeout(this.#timer);
    if (!this.#source || this.row.hidden) return;
    const { stops, from_start, next, to_end, hint } = this.#source.told;
    if (this.#nearby[0] !== this.#listed[0]) this.#list();
    const shown = this.#listed.findIndex(({ time }) => time === clock.time);
    this.#listed.forEach((_, index) => this.#stops.children[index].classList.toggle("shown", index === shown));
    this.#hint.textContent = hint;
    this.#hint.classList.toggle("shown", shown < 0 && !clock.isPlaying && !this.isUnderWay);
    this.#back.ariaDisabled = stops[0].time < clock.time ? null : "true";
    const onwards = stops.some(({ time }) => time > clock.time) ? next : to_end;
    const resting = this.isUnderWay ? onwards : from_start;
    this.#go.textContent = clock.isPlaying ? pause : resting;
    this.#placeMarks(this.#listed, chart);
    if (this.#isAutomatic && shown >= 0 && !clock.isPlaying && this.isUnderWay) {
      this.#timer = setTimeout(() => this.go(true), this.#listed[shown].stays / 1e3);
    }
  }

  get #nearby() {
    const { stops = [], nearby = stops.length } = this.#source?.told ?? {};
    const next = stops.findLastIndex(({ time }) => time < this.#clock.time) + 1;
    return stops.slice(0, Math.max(next + nearby / 2, nearby)).slice(-nearby);
  }

  /** The stops lie in one place, so that the longest decides its height and nothing moves. */
  #list() {
    const [stops, back] = [(this.#listed = this.#nearby), this.#source?.told.back ?? ""];
    this.marks.replaceChildren(...(this.hasNotes ? stops : []).map(() => make("i", "")));
    const paragraphs = stops.map(({ label, text }) => {
      const paragraph = make("p", text);
      paragraph.prepend(make("small", label));
      return paragraph;
    });
    this.#stops.replaceChildren(...paragraphs, this.#hint);
    this.#back.textContent = `‹ ${back}`;
    this.row.hidden = stops.length === 0;
  }

  /**
   * @param {Stop[]} stops
   * @param {Element} chart
   */
  #placeMarks(stops, chart) {
    const [left, right, , bottom] = edges(chart);
    this.marks.querySelectorAll("i").forEach(({ style }, index) => {
      style.translate = `${left + ((right - left) * stops[index].time) / this.#clock.end}px ${bottom}px`;
    });
  }

  #goBack() {
    const earlier = this.#source?.told.stops.findLast(({ time }) => time < this.#clock.time);
    if (!earlier) return;
    [this.#isBegun, this.#isAutomatic] = [true, false];
    this.#player.pause();
    this.#player.seek(earlier.time);
  }
}
