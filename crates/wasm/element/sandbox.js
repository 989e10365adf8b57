// <high-water sandbox>: a cluster that keeps running, with settings above it and tasks beside it.
// This is a script of its own, which loads with the first sandbox of a page.
import { showClock } from "./clock.js";
import { make } from "./markup.js";
import { Buttons } from "./sandbox/buttons.js";
import { looks } from "./sandbox/looks.js";
import { Tasks } from "./sandbox/tasks.js";

/**
 * @typedef {import("./sandbox/types.js").Cluster} Cluster
 * @typedef {object} Host What the element shares with its sandbox.
 * @property {HTMLElement} figure
 * @property {{ FigureSandbox: new (script: string, attributes: object, time: number, lang?: string) => Cluster }} engine
 * @property {string} script
 * @property {number} time Where the cluster begins, in microseconds.
 * @property {(charts: string, cluster: string) => void} paint
 * @property {(element: Element) => boolean} isVisible
 * @property {() => boolean} prefersStill
 * @property {URL | undefined} playground
 * @property {() => string} looksInLink The figure's language and theme, as options of a link.
 */

/** Real time between two pictures, and the most that one step may take. */
const PICTURE_MS = 200;
const STEP_MS = 1000;
/** Real time for which a notice stays. */
const NOTICE_MS = 8000;

export class Sandbox {
  #host;
  #root;
  #cluster;
  #words;
  #buttons;
  #tasks;
  #bar = Object.assign(make("div", ""), { id: "settings" });
  #pause = make("button", "");
  #status = Object.assign(make("p", ""), { id: "status", role: "status" });
  /** @type {HTMLSelectElement[]} */
  #selects = [];
  /** @type {(IntersectionObserver | ResizeObserver)[]} */
  #observers = [];
  #isPlaying = false;
  #isSeen = false;
  #frame = 0;
  #noticeTimer = 0;
  #width = 0;
  #height = 0;

  /**
   * Throws if the script or an attribute has an error.
   * @param {Host} host
   */
  constructor(host) {
    const { figure } = host;
    this.#host = host;
    this.#root = /** @type {ShadowRoot} */ (figure.shadowRoot);
    this.#cluster = startCluster(host);
    this.#words = this.#cluster.words();
    const playground = figure.getAttribute("playground") ?? host.playground;
    this.#tasks = new Tasks(this.#cluster, playground === undefined ? undefined : new URL(playground, document.baseURI), host.looksInLink);
    this.#buttons = new Buttons(this.#cluster, () => this.#goOn());
    this.#addBar();
    this.#root.adoptedStyleSheets = [...this.#root.adoptedStyleSheets, looks];
    this.#part("#hw").classList.add("sandbox");
    this.#part("#hw").prepend(this.#bar, this.#buttons.box);
    this.#part("#stage").after(this.#status);
    this.#part("#hw").append(this.#tasks.box);
    for (const part of ["#hw", "#stage", "#chart"]) this.#part(part).hidden = false;
    this.#watch();
    this.#setPlaying(!host.prefersStill());
    this.#draw();
  }

  play() {
    this.#setPlaying(true);
  }

  pause() {
    this.#setPlaying(false);
  }

  close() {
    this.pause();
    clearTimeout(this.#noticeTimer);
    for (const observer of this.#observers) observer.disconnect();
    for (const part of [this.#bar, this.#buttons.box, this.#status, this.#tasks.box]) part.remove();
    this.#root.adoptedStyleSheets = this.#root.adoptedStyleSheets.filter((sheet) => sheet !== looks);
    this.#part("#hw").classList.remove("sandbox");
    this.#cluster.free();
  }

  /** @param {string} selector */
  #part(selector) {
    return /** @type {HTMLElement} */ (this.#root.querySelector(selector));
  }

  #addBar() {
    for (const [index, { key, label, values }] of this.#cluster.settings().entries()) {
      const select = make("select", "");
      select.append(...values.map((value) => make("option", value)));
      select.ariaLabel = label;
      select.title = key;
      select.onchange = () => {
        this.#notify(this.#cluster.choose(index, select.selectedIndex));
        this.#showSettings();
        this.#goOn();
      };
      this.#selects.push(select);
      this.#bar.appendChild(make("label", "")).append(label, select);
    }
    this.#showSettings();
    const again = make("button", this.#words.again);
    again.onclick = () => {
      this.#cluster.startAgain();
      this.#notify("");
      this.#draw();
    };
    this.#pause.onclick = () => this.#setPlaying(!this.#isPlaying);
    this.#bar.appendChild(make("span", "")).append(this.#pause, again);
  }

  #showSettings() {
    for (const [index, { chosen }] of this.#cluster.settings().entries()) this.#selects[index].selectedIndex = chosen;
  }

  #watch() {
    const inView = new IntersectionObserver((seen) => {
      this.#isSeen = seen.at(-1)?.isIntersecting ?? false;
      this.#setPlaying(this.#isPlaying);
    });
    inView.observe(this.#host.figure);
    const resized = new ResizeObserver(() => this.#part("#timed").clientWidth !== this.#width && this.#draw());
    resized.observe(this.#part("#ruler"));
    this.#observers = [inView, resized];
  }

  /** After a click, the reader wants to see what follows from it. */
  #goOn() {
    this.play();
    this.#draw();
  }

  /** @param {boolean} isPlaying */
  #setPlaying(isPlaying) {
    this.#isPlaying = isPlaying;
    this.#pause.textContent = isPlaying ? this.#words.pause : this.#words.play;
    cancelAnimationFrame(this.#frame);
    if (isPlaying && this.#isSeen) this.#next(performance.now());
  }

  /** @param {number} before */
  #next(before) {
    this.#frame = requestAnimationFrame((now) => {
      if (!this.#host.isVisible(this.#host.figure)) return this.#next(now);
      if (now - before < PICTURE_MS) return this.#next(before);
      const speed = Number(this.#host.figure.getAttribute("speed"));
      this.#notify(this.#cluster.advance(Math.min(now - before, STEP_MS) * 1e3 * (speed > 0 ? speed : 1)));
      this.#next(now);
      this.#draw();
    });
  }

  /** @param {string | undefined} text */
  #notify(text) {
    if (text === undefined) return;
    this.#status.textContent = text;
    clearTimeout(this.#noticeTimer);
    this.#noticeTimer = window.setTimeout(() => (this.#status.textContent = ""), NOTICE_MS);
  }

  #draw() {
    const width = this.#part("#timed").clientWidth;
    if (!width) return;
    const picture = this.#cluster.draw(width, width === this.#width ? this.#height : 0);
    this.#width = width;
    this.#height = picture.height;
    this.#host.paint(picture.charts, picture.cluster);
    showClock(this.#part("#chart"), picture.present, `${(picture.time / 1e6).toFixed(1)} s`, false);
    this.#buttons.place(picture.buttons);
    // A narrow picture has no room for "Crash", so it says where that is.
    const tap = picture.buttons.every((button) => button.is_menu) ? this.#words.tap : "";
    this.#status.dataset.idle = picture.wait ?? tap;
    this.#notify(this.#tasks.update());
    this.#host.figure.dispatchEvent(new CustomEvent("time", { detail: { time_us: picture.time } }));
  }
}

/** @param {Host} host */
function startCluster({ figure, engine, script, time }) {
  const names = ["sandbox", "parts", "partition"].filter((name) => figure.hasAttribute(name));
  const attributes = Object.fromEntries(names.map((name) => [name, figure.getAttribute(name)]));
  try {
    const cluster = new engine.FigureSandbox(script, attributes, Math.round(time), figure.closest("[lang]")?.getAttribute("lang") ?? undefined);
    // This fails if the script has no partition.
    cluster.draw(0, 0);
    return cluster;
  } catch (error) {
    // With diagnostics, the element shows the message in its place.
    throw Object.assign(/** @type {Error} */ (error), { diagnostics: Reflect.get(Object(error), "diagnostics") ?? [] });
  }
}
