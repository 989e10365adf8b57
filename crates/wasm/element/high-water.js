// <high-water>: a script that runs in any page. See docs/embedding.md.
//
// All figures of a page share one engine, which is loaded when the first comes into view or is clicked.
// There is no inline style or script, so it works with a strict content security policy.

import { CLOCK_STYLE, edges, showClock } from "./clock.js";
import { Control, CONTROL_STYLE, SIGNS } from "./control.js";
import { adoptPicture, awaitsHydration, beside, blockAround, blockOf, FENCES, figureIn, make, scriptIn } from "./markup.js";
import { Panes, PANES_STYLE } from "./side-by-side.js";
import { fill, labels, playground } from "./surroundings.js";

let loading;
// Some sites have only the package's own module beside this script.
const engine = () =>
  (loading ??= import("./highwater_figure.js")
    .catch(() => import("./highwater_wasm.js"))
    .then(async (module) => {
      await module.default();
      return module;
    })
    .catch((error) => {
      loading = undefined;
      throw error;
    }));

/** Real time to play a whole run, and between two of its pictures. */
const PLAYED_MS = 15_000;
const PICTURE_MS = 50;
/** Events between two pauses in which the page can draw. */
const SLICE = 20_000;
const MICROS = { ms: 1e3, s: 1e6, m: 6e7, h: 3.6e9 };
const PARTS = ["verdict", "stage", "controls"];
const PANELS = ["actions", "overview", "controllers", "leaders", "leader_count", "replicas", "isr", "offsets", "groups", "producers"];
const SHOWN = "verdict stage controls actions overview replicas isr offsets groups";
/** With one of these attributes, a figure has a bar above it and plays in real time. */
const CONTROLS = ["button", "slider", "side-by-side"];

const looks = new CSSStyleSheet();
looks.replaceSync(`
:host{display:block;contain:layout style;margin:1em 0;transition:color 1ms}
:host([hidden]),[hidden]{display:none!important}
.live::slotted(:not(pre)){display:none!important}
:host #hw{font:inherit;line-height:1.5;--hw-ink:currentColor}
:host([theme]) #hw{--hw-ink:initial;color:var(--c-ink);background:var(--c-panel);padding:.8em}
p{margin:0 0 .8em;white-space:pre-line}
svg{display:block;max-width:100%}
svg .bg{fill:none!important}
table{margin:0 0 .8em;font-size:13px}
caption,th,td{padding:0 1em 0 0;text-align:left}
#stage{margin-bottom:.5em}
#stage .f-ground{fill:none}
#timed,#chart{position:relative}
#controls{display:flex;align-items:center;gap:4px}
#controls span{min-width:4em}
.waits::slotted(:not(pre)){cursor:pointer}
::slotted(img){max-width:100%}
#start{display:block;min-height:44px;margin-top:.5em;padding:0 1em;border:1px solid;border-radius:8px;background:none;color:inherit;font:inherit;cursor:pointer}
#controls button{width:32px;height:32px;padding:8px;border:0;background:none;cursor:pointer}
button path{fill:var(--c-accent)!important}
input{flex:1;margin:0;accent-color:var(--c-accent)}
#controls:has(+:not([hidden])) input{position:absolute;z-index:1;bottom:0;left:var(--left);width:var(--width);height:28px;opacity:0;cursor:pointer}
a{font-size:13px;color:var(--c-accent)}${CLOCK_STYLE}${CONTROL_STYLE}${PANES_STYLE}
@media print{#bar,#hw:has(#bar) a,slot:has(+.has-still)+#hw{display:none}.live:has(+.has-still)::slotted(:not(pre)){display:block!important}}`);

const SHAPE = `<slot></slot><div id="hw" hidden><p id="verdict" role="status"></p><table id="compared" data-testid="before-after" hidden></table><div id="stage"></div>
<div id="timed"><div id="controls" hidden><button><svg viewBox="0 0 16 16"><path/></svg></button><span></span><input type="range"></div>
<div id="chart" hidden><div></div><i></i><b></b></div></div><a target="_blank" rel="noopener"></a></div>`;

const split = (parts) => parts?.split(/[\s,]+/).filter(Boolean) ?? [];

const STYLE = /<style>(.*)<\/style>/s;
/** A picture without its styles and its id: the figure has both. */
const bare = (svg) => svg.replace(STYLE, "").replace('id="hw"', "");

class HighWater extends HTMLElement {
  static observedAttributes = ["show", "theme", "lang", "partition", "loading", "parts"];

  #root = this.attachShadow({ mode: "open" });
  #colours = new CSSStyleSheet();
  #css = "";
  #engine;
  #run;
  #earlier;
  #reports;
  #script;
  #link;
  #width;
  #end = 0;
  #time = 0;
  #playing = false;
  #seen = false;
  #frame;
  /** Only while the figure waits for a click. */
  #button;
  #begun;
  #control;
  #panes;

  constructor() {
    super();
    this.#root.adoptedStyleSheets = [this.#colours, looks];
    fill(this.#root, SHAPE);
    this.#part("slot").onclick = (event) => {
      if (!this.#button || event.target.closest?.("pre")) return;
      event.preventDefault();
      this.#button.click();
    };
    this.#part("#controls button").onclick = () => (this.#playing ? this.pause() : this.play());
    this.#part("#controls input").oninput = ({ target }) => this.seek(+target.value);
    this.#part("#chart").onclick = ({ clientX }) => {
      const [left, right] = edges(this.#part("#chart"));
      this.seek(((clientX - this.#part("#chart").getBoundingClientRect().left - left) / (right - left)) * this.#end);
    };
    // When a site switches between light and dark, the colour of its text changes.
    this.ontransitionend = () => this.#dress();
    new ResizeObserver(() => this.#draw()).observe(this);
    new IntersectionObserver((seen) => this.#see(seen.at(-1).isIntersecting)).observe(this);
  }

  attributeChangedCallback(name, _, value) {
    const unknown = name === "show" && split(value).filter((part) => ![...PARTS, "cluster", ...PANELS].includes(part));
    if (unknown.length) console.warn(`<high-water show>: no ${unknown}; there are ${[...PARTS, "cluster", ...PANELS]}`);
    if (name === "loading") this.#see(this.#seen);
    this.#draw();
  }

  connectedCallback() {
    this.#offer();
  }

  disconnectedCallback() {
    this.pause();
    this.#run?.free();
    this.#earlier?.free();
    this.#run = this.#earlier = this.#script = undefined;
    this.#panes?.box.remove();
    this.#panes = undefined;
  }

  /** Runs a script: the one in the element or before it, if none is given. */
  async load(script = this.#written(), time = this.#start()) {
    this.pause();
    this.#script = script;
    try {
      this.#offer(1);
      this.#engine = await engine();
      if (!/^\s*[^#\s]/m.test(script)) throw Object.assign(new Error(this.#engine.words(this.#language).empty), { diagnostics: [] });
      const runs = [script, this.#before].map((text) => (text === undefined ? text : new this.#engine.Simulation(text)));
      for (const run of runs) while (run?.advance(SLICE)) await new Promise((resolve) => setTimeout(resolve));
      // Meanwhile it may have got another script, or have been removed from the page.
      if (script !== this.#script) return runs.forEach((run) => run?.free());
      for (const run of [this.#run, this.#earlier]) run?.free();
      [this.#run, this.#earlier] = runs;
      this.#reports = {};
      const shown = await this.#equip(script, time);
      if (script !== this.#script) return;
      if (shown !== script) return this.load(shown, time);
    } catch (error) {
      return this.#fail(error);
    }
    this.#end = this.#run.progress.now_us;
    this.#time = Math.min(time, this.#end);
    this.#link = this.#engine.encodeLink(script, { before: this.#before });
    this.#draw();
    this.#dismiss();
    this.#tell("ready");
    this.#tell("verdict", this.#report);
    if (!this.hasAttribute("autoplay") || matchMedia("(prefers-reduced-motion)").matches) return;
    if (this.#control) this.#control.playWhenSeen();
    else this.play();
  }

  /** Gives a producer or topic another setting, and runs the script again. */
  async set(name, key, value) {
    const { setSetting } = await engine();
    return this.load(setSetting(this.#script ?? this.#written(), name, key, value), this.#time);
  }

  play() {
    if (this.#button) return void this.#begin().then(() => this.#run && this.play());
    if (this.#time >= this.#end) this.#time = 0;
    this.#playing = true;
    this.#next(performance.now());
  }

  pause() {
    this.#playing = false;
    this.#move();
  }

  /** Shows an instant, in microseconds of simulated time. */
  seek(time) {
    if (this.#button) return void this.#begin().then(() => this.#run && this.seek(time));
    this.#time = Math.min(Math.max(time, 0), this.#end);
    this.#move();
    this.#tell("time", { time_us: this.#time });
  }

  #part(selector) {
    return this.#root.querySelector(selector);
  }

  #tell(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }

  #written() {
    return scriptIn(blockOf(this));
  }

  get #hasControl() {
    return CONTROLS.some((name) => this.hasAttribute(name));
  }

  get #shown() {
    const isPlain = this.#hasControl || this.hasAttribute("parts");
    const shown = split(this.getAttribute("show") ?? (this.#hasControl ? "stage" : isPlain ? "stage controls" : SHOWN));
    return shown.filter((part) => part !== "controls" || !this.#hasControl);
  }

  /** Gives a new script its control and its panes. Returns the script to show: a slider may begin with another. */
  async #equip(script, time) {
    const [lang, end, choice] = [this.#language, this.#run.progress.now_us, this.getAttribute("side-by-side")];
    try {
      this.#engine.figureParts(this.getAttribute("parts") ?? "", lang);
      if (this.#hasControl && this.#control?.script !== script) {
        this.#control?.bar.remove();
        this.#control = new Control(this, this.#engine, { script, time: Math.min(this.#start(), end), end, lang });
        this.#part("#hw").prepend(this.#control.bar);
      }
      if (choice !== null) {
        this.#panes ??= new Panes(this);
        if (!this.#panes.box.isConnected) this.#part("#stage").after(this.#panes.box);
        await this.#panes.load(this.#engine.figureChoice(script, choice, lang), { time, show: this.#shown.join(" "), lang });
      }
    } catch (error) {
      throw Object.assign(error, { diagnostics: [] });
    }
    return this.#control?.script ?? script;
  }

  get #waits() {
    return this.getAttribute("loading") === "click";
  }

  /** Shows the button of a figure that waits for a click, with one of its labels. */
  #offer(label = 0) {
    if (!this.#waits || this.#run) return this.#dismiss();
    this.#button ??= Object.assign(make("button", ""), { id: "start", onclick: () => this.#watch() });
    this.#button.textContent = `${label === 1 ? "" : "▶\ufe0e "}${labels(this.#language)[label]}`;
    this.#button.ariaLive = "polite";
    if (!this.#button.isConnected) this.#part("slot").after(this.#button);
    this.#part("slot").className = "waits";
  }

  #begin() {
    return (this.#begun ??= this.load().finally(() => (this.#begun = undefined)));
  }

  /** Plays from the start, unless the author has chosen an instant. */
  async #watch() {
    await this.#begin();
    if (this.#run && !this.hasAttribute("at") && !matchMedia("(prefers-reduced-motion)").matches) this.play();
  }

  #dismiss() {
    if (this.#button && this.#root.activeElement === this.#button) this.#part(this.#control ? "#bar :is(button,input)" : "#controls button").focus({ preventScroll: true });
    this.#button?.remove();
    this.#button = undefined;
    this.#part("slot").classList.remove("waits");
  }

  /** The script of the element that the attribute `before` selects. */
  get #before() {
    const selector = this.getAttribute("before");
    const block = selector && this.getRootNode().querySelector(selector);
    if (selector && !block) console.warn(`<high-water before>: nothing matches ${selector}`);
    return block ? scriptIn(block) : undefined;
  }

  /** The table of before and after. From then on, the charts have the earlier run too. */
  #compare() {
    const table = this.#part("#compared");
    if ((table.hidden = !this.#earlier)) return;
    const { changes, results, fate } = (this.#reports[`diff ${this.#language}`] ??= this.#run.compareWith(this.#earlier, this.#language));
    const rows = [{ ...this.#engine.words(this.#language), name: "" }, ...changes, ...results].map(({ name, before, after }, index) => {
      const row = make("tr", "");
      row.append(make("th", name), ...[before, after].map((cell) => make(index ? "td" : "th", cell || "–")));
      return row;
    });
    table.replaceChildren(make("caption", fate ?? ""), ...rows);
  }

  /** The instant in the attribute `at`, such as `6.5s`; by default the end, or the start if there is a control. */
  #start() {
    const [, count, unit] = /^([\d.]+)(\w+)$/.exec(this.getAttribute("at")) ?? [];
    return count * MICROS[unit] || (this.#hasControl ? 0 : Infinity);
  }

  get #language() {
    return this.closest("[lang]")?.lang;
  }

  /** The run's report, made once per language: a figure is drawn again with every new width. */
  get #report() {
    return (this.#reports[this.#language] ??= this.#run.report(this.#language));
  }

  get #options() {
    return { lang: this.#language, partition: this.getAttribute("partition") ?? undefined };
  }

  get #drawing() {
    return { ...this.#options, id: "hw", width: this.#width, all_partitions: this.#shown.includes("cluster") };
  }

  #see(seen) {
    this.#seen = seen;
    if (this.isConnected && this.#script === undefined) this.#offer();
    if (seen && this.#script === undefined && !this.#waits) this.load();
    if (seen && this.#playing) this.#next(performance.now());
  }

  /** Draws the next picture while the run plays. It pauses while the figure is out of view. */
  #next(before) {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame((now) => {
      if (!this.#playing || !this.#seen) return;
      const speed = Number(this.getAttribute("speed")) || Number(this.#hasControl);
      if (now - before < PICTURE_MS && !this.hasAttribute("parts")) return this.#next(before);
      // A tab in the background gets no frames. Its figure goes on where it was.
      const passed = Math.min(Math.max(now - before, 0), 1000);
      this.seek(this.#time + passed * (speed > 0 ? speed * 1e3 : this.#end / PLAYED_MS));
      if (this.#time < this.#end) this.#next(now);
      else this.pause();
    });
  }

  /** Shows the errors of the script. If the engine didn't load, the picture stays. */
  #fail(error) {
    if (error.diagnostics) {
      // Nothing of an earlier run is shown, also after a change of width.
      this.#run?.free();
      this.#run = undefined;
      for (const part of [...PARTS, "chart", "compared"]) this.#part(`#${part}`).hidden = part !== "verdict";
      for (const part of [this.#control?.bar, this.#panes?.box]) part?.remove();
      this.#control = this.#panes = undefined;
      const found = this.#engine.check(this.#script, this.#language);
      const lines = this.#script.split("\n");
      const told = found.flatMap(({ line, message, help }) => [
        lines[line - 1]?.trim(),
        `→ ${message}${help ? `: ${help}` : ""}`,
      ]);
      this.#part("#verdict").textContent = (error.diagnostics.length ? told.filter(Boolean).join("\n") : error.message).replaceAll("`", "");
      this.#part("#hw").hidden = false;
      this.#dismiss();
    } else this.#offer(2);
    this.#tell("error", error);
  }

  /** Draws everything for the current width. */
  #draw() {
    const run = this.#run;
    if (!run) return;
    const box = this.#part("#hw");
    box.hidden = false;
    this.#part("slot").className = "live";
    box.classList.toggle("has-still", this.#hasControl && this.querySelector("img") !== null);
    const shown = (this.#panes ? [] : this.#shown).map((part) => (part === "cluster" ? "stage" : part));
    for (const part of PARTS) this.#part(`#${part}`).hidden = !shown.includes(part);
    const [first, ...others] = this.#report.verdict;
    this.#part("#verdict").replaceChildren(make("b", first), `\n${others.join("\n")}`);
    this.#compare();
    const panels = PANELS.filter((panel) => shown.includes(panel));
    const chart = this.#part("#chart");
    chart.hidden = !panels.length;
    // The text below a control stays where it is, also if a value makes the picture lower.
    const stage = this.#part("#stage");
    const width = this.#part("#timed").clientWidth;
    stage.style.minHeight = this.#control && this.#width === width ? `${stage.offsetHeight}px` : "";
    this.#width = width;
    // Beside the cluster, the values of the run's end would contradict those of its instant.
    const svg = run.svg({ ...this.#drawing, panels, no_values: shown.includes("stage") });
    const [ofChart, ofCluster] = [svg, this.#cluster].map((it) => STYLE.exec(it)?.[1] ?? "");
    // The charts' rules for text must not reach the cluster.
    this.#css = ofChart.replaceAll("#hw ", "#chart ") + ofCluster;
    fill(chart.firstChild, bare(svg));
    const [left, right] = edges(chart);
    box.style.setProperty("--left", `${left - 8}px`);
    box.style.setProperty("--width", `${Math.min(right + 8, width) - left + 8}px`);
    const { open, time } = this.#engine.words(this.#language);
    this.#part("a").textContent = open;
    this.#part("#controls input").ariaLabel = time;
    this.#dress();
    this.#move();
  }

  /** Chooses light or dark by the colour of the text around it. */
  #dress() {
    const { color } = getComputedStyle(this);
    // An element that was removed has none.
    if (!color) return;
    const [first, green, blue] = color.match(/[\d.]+/g).map(Number);
    // Colours such as `oklch(0.9 …)` begin with the lightness.
    const light = color.startsWith("rgb") ? first + green + blue > 382 : first > 0.6;
    const theme = this.getAttribute("theme") ?? (light ? "dark" : "light");
    const query = theme === "dark" ? "all" : "not all";
    this.#colours.replaceSync(this.#css.replaceAll("(prefers-color-scheme:dark)", query));
  }

  /** Updates what changes with time. */
  #move() {
    const run = this.#run;
    if (!run || !this.#css) return;
    const time = this.#time;
    const words = this.#engine.words(this.#language);
    const said = `${(time / 1e6).toFixed(1)} s`;
    Object.assign(this.#part("#controls input"), { max: this.#end, value: time, ariaValueText: said });
    this.#part("#controls span").textContent = said;
    this.#part("#controls button").ariaLabel = this.#playing ? words.pause : words.play;
    const shape = this.#playing ? SIGNS.pause : SIGNS.play;
    this.#part("#controls path").setAttribute("d", shape);
    showClock(this.#part("#chart"), time / this.#end, said);
    const open = this.getAttribute("playground") ?? playground;
    this.#part("a").hidden = open === undefined || this.#panes !== undefined;
    this.#part("a").href = `${new URL(open ?? "", document.baseURI)}${this.#link}&t=${Math.round(time / 1e3)}ms`;
    fill(this.#part("#stage"), bare(this.#cluster));
    this.#panes?.seek(time);
    const describe = () => this.#panes?.describe() ?? this.#part("#stage svg")?.ariaLabel ?? "";
    this.#control?.follow({ time, end: this.#end, isPlaying: this.#playing }, words, describe);
  }

  /** The cluster at the instant shown; nothing if it is hidden, or if the script has no topic. */
  get #cluster() {
    const at_us = Math.round(this.#time);
    const isShown = !this.#part("#stage").hidden && this.#run.readings(at_us, this.#options).length > 0;
    const parts = this.getAttribute("parts") ?? undefined;
    return isShown ? this.#run.svg({ ...this.#drawing, view: "cluster", at_us, parts }) : "";
  }
}

customElements.define("high-water", HighWater);

/** The figure after each block. */
const figures = new Map();
let retry;

/** Puts a figure after each block. */
function illustrate() {
  clearTimeout(retry);
  if (awaitsHydration()) return void (retry = setTimeout(illustrate, 100));
  for (const [block, figure] of figures) {
    // Some sites draw their page again after it has loaded.
    if (!block.isConnected && figures.delete(block)) figure.remove();
  }
  for (const fence of document.querySelectorAll(FENCES)) {
    if (fence.parentElement.closest(`high-water,${FENCES}`)) continue;
    const block = blockAround(fence);
    if (!figureIn(beside(block))) {
      figures.set(block, make("high-water", ""));
      block.after(figures.get(block));
    }
    adoptPicture(figureIn(beside(block)));
  }
  // Some tools don't say which language a block has.
  document.querySelectorAll('high-water[loading="click"]').forEach(adoptPicture);
}

illustrate();
// Many sites load their next page without leaving this one.
new MutationObserver(illustrate).observe(document, { childList: true, subtree: true });
