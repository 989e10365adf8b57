// <high-water sweep>: a table of runs, such as designs against failures.
// This is a script of its own, which loads with the first table of a page.
import { make, scriptIn } from "./markup.js";
import { looks } from "./sweep/looks.js";

/**
 * @typedef {import("./sweep/types.js").Table} Table
 * @typedef {Omit<import("./sandbox.js").Host, "engine"> & { engine: Engine, figure: Figure }} Host
 * @typedef {{ FigureSweep: new (script: string, options: object) => Table }} Engine
 * @typedef {{ load(script: string): Promise<void> }} Figure
 */

/** Real time for which a table computes before the page has its turn. */
const SLICE_MS = 8;

export class Sweep {
  #host;
  #root;
  #table;
  #frame;
  #running = Object.assign(make("div", ""), { id: "running" });
  #bar = make("progress", "");
  #count = make("span", "");
  #button = make("button", "");
  #scroller = Object.assign(make("div", ""), { id: "cells", role: "region", tabIndex: 0 });
  #notes = Object.assign(make("p", ""), { id: "notes" });
  /** @type {HTMLAnchorElement[]} Row by row. */
  #cells = [];
  /** How many of them show their result. */
  #known = 0;
  /** @type {Map<HTMLAnchorElement, string>} The fragment of each link. */
  #links = new Map();
  /** @type {object | undefined} Stands for the call of `play` that is computing. */
  #turn;
  #observer = new MutationObserver((changes) => this.#follow(changes));

  /**
   * Throws if a design, a failure or the attribute has an error.
   * @param {Host} host
   */
  constructor(host) {
    this.#host = host;
    this.#root = /** @type {ShadowRoot} */ (host.figure.shadowRoot);
    this.#table = startTable(host);
    this.#frame = this.#table.frame();
    this.#root.adoptedStyleSheets = [...this.#root.adoptedStyleSheets, looks];
    this.#addCells();
    this.#addTop();
    this.#part("#top").after(this.#scroller, this.#notes);
    for (const part of ["#hw", "#verdict"]) this.#part(part).hidden = false;
    this.#observer.observe(host.figure, { attributeFilter: ["sweep", "lang", "theme"] });
    host.figure.addEventListener("transitionend", this.#dress);
    this.#dress();
    this.#draw();
  }

  /** Runs the remaining cells. Resolves when all have run, or the table was stopped. */
  async play() {
    if (this.#known === this.#cells.length) return;
    const turn = {};
    this.#setTurn(turn);
    while (this.#turn === turn && this.#known < this.#cells.length) {
      const end = performance.now() + SLICE_MS;
      while (this.#table.step() && performance.now() < end);
      if (this.#table.done() > this.#known) this.#draw();
      await new Promise((resolve) => setTimeout(resolve));
    }
  }

  pause() {
    this.#setTurn(undefined);
  }

  close() {
    this.#turn = undefined;
    this.#observer.disconnect();
    this.#host.figure.removeEventListener("transitionend", this.#dress);
    for (const part of [this.#running, this.#scroller, this.#notes]) part.remove();
    for (const part of ["#verdict", "#top>a"]) this.#part(part).hidden = true;
    this.#root.adoptedStyleSheets = this.#root.adoptedStyleSheets.filter((sheet) => sheet !== looks);
    this.#table.free();
  }

  /** @param {string} selector */
  #part(selector) {
    return /** @type {HTMLElement} */ (this.#root.querySelector(selector));
  }

  #addCells() {
    const { corner, columns, rows } = this.#frame;
    const table = this.#scroller.appendChild(make("table", ""));
    const head = table.createTHead().insertRow();
    for (const [name, detail] of [["", corner], ...columns]) {
      const cell = head.appendChild(name || detail ? heading("col", name) : make("td", ""));
      cell.append(make("small", plain(detail)));
    }
    const body = table.createTBody();
    for (const name of rows) {
      const row = body.insertRow();
      row.append(heading("row", name));
      const addCell = () => row.insertCell().appendChild(Object.assign(make("a", ""), { className: "void" }));
      this.#cells.push(...columns.map(addCell));
    }
    this.#scroller.ariaLabel = corner;
    // Only then do the rows' names need a ground, which can differ from the page's.
    this.#scroller.onscroll = () => this.#scroller.classList.toggle("scrolled", this.#scroller.scrollLeft > 0);
  }

  #addTop() {
    const { link, words } = this.#frame;
    Object.assign(this.#bar, { max: this.#cells.length, ariaLabel: words.running });
    this.#button.onclick = () => (this.#turn ? this.pause() : this.play());
    this.#running.append(this.#bar, this.#count, this.#button);
    this.#part("#top").prepend(this.#running);
    this.#part("#verdict").className = "";
    const open = /** @type {HTMLAnchorElement} */ (this.#part("#top>a"));
    this.#part("#top>a span").textContent = open.ariaLabel = open.title = words.open;
    this.#link(open, link);
    open.hidden = !this.#links.has(open);
  }

  /** @param {object | undefined} turn */
  #setTurn(turn) {
    const { stop, go_on, not_run } = this.#frame.words;
    this.#turn = turn;
    this.#button.textContent = turn ? stop : go_on;
    for (const cell of this.#cells.slice(this.#known)) cell.textContent = turn ? "…" : not_run;
  }

  /** Shows the cells that have run since the last call. */
  #draw() {
    const { headline, notes, progress, cells } = this.#table.news(this.#known);
    for (const { shade, lines, verdict, link } of cells) {
      const cell = Object.assign(this.#cells[this.#known++], { className: shade, title: plain(verdict) });
      cell.replaceChildren(...lines.map((line, index) => make(index ? "small" : "div", plain(line))));
      this.#link(cell, link);
    }
    this.#part("#verdict").replaceChildren(make("b", headline[0]), " ", make("b", headline[1]));
    this.#notes.textContent = plain(notes.join("\n"));
    this.#bar.value = this.#known;
    this.#count.textContent = progress;
    if (this.#known < this.#cells.length) return;
    if (this.#root.activeElement === this.#button) this.#scroller.focus({ preventScroll: true });
    this.#running.hidden = true;
  }

  /**
   * @param {HTMLAnchorElement} anchor
   * @param {string | null} fragment
   */
  #link(anchor, fragment) {
    const { figure, looksInLink } = this.#host;
    const playground = figure.getAttribute("playground") ?? this.#host.playground;
    if (playground === undefined || fragment === null) return;
    const href = `${new URL(playground, document.baseURI)}${fragment}${looksInLink()}`;
    Object.assign(anchor, { href, target: "_blank", rel: "noopener" });
    this.#links.set(anchor, fragment);
  }

  /** Follows the theme, which the links carry too. */
  #dress = () => {
    this.#host.paint("", this.#frame.colours);
    for (const [anchor, fragment] of this.#links) this.#link(anchor, fragment);
  };

  /**
   * Results are in words, so another language needs the runs again.
   * @param {MutationRecord[]} changes
   */
  #follow(changes) {
    if (changes.every((change) => change.attributeName === "theme")) this.#dress();
    else this.#host.figure.load(this.#host.script);
  }
}

/** @param {string} text */
const plain = (text) => text.replaceAll("`", "");

/**
 * @param {"col" | "row"} scope
 * @param {string} text
 */
const heading = (scope, text) => Object.assign(make("th", text), { scope });

/** @param {Host} host */
function startTable({ figure, engine, script }) {
  /** @param {string} selector */
  const texts = (selector) => [...figure.querySelectorAll(selector)].map(scriptIn);
  const options = {
    vary: figure.getAttribute("sweep")?.match(/\S+/g),
    with: texts("pre:not([data-failure])").slice(1),
    failures: texts("pre[data-failure]"),
    lang: figure.closest("[lang]")?.getAttribute("lang"),
  };
  try {
    return new engine.FigureSweep(script, options);
  } catch (error) {
    // With diagnostics, the element shows the message in its place.
    throw Object.assign(/** @type {Error} */ (error), { diagnostics: Reflect.get(Object(error), "diagnostics") ?? [] });
  }
}
