// <high-water>: a script that runs in any page. See docs/reference/element.md.
//
// All figures of a page share one engine, which is loaded when the first comes into view or is clicked, or for print.
// There is no inline style or script, so it works with a strict content security policy.

import { earlierBlock, instantIn, isPanel, PARTS, split } from "./attributes.js";
import { dragClock, showClock } from "./clock.js";
import { Control } from "./control.js";
import { classOf, engine } from "./engine.js";
import { keepGestures } from "./gestures.js";
import { hideScripts } from "./host-style.js";
import { illustratePage } from "./illustrate.js";
import { Intro } from "./intro.js";
import { loadLanguage } from "./languages.js";
import { blockOf, make, scriptIn } from "./markup.js";
import { Notice } from "./notice.js";
import { enrol, watchPrinting, withdraw } from "./printing.js";
import { looks, SHAPE } from "./shape.js";
import { Panes } from "./side-by-side.js";
import { fill, heightOf, isVisible, labels, looksInLink, playground, prefersStill, themeOf } from "./surroundings.js";
import { share } from "./timeline.js";
import { Tour } from "./tour.js";

/** Real time to play a whole run, and between two of its pictures. */
const PLAYED_MS = 15_000;
const PICTURE_MS = 50;
const SHOWN = "stage controls timeline";
/** With one of these attributes, a figure has a bar above it and plays in real time. */
const CONTROLS = ["button", "slider", "side-by-side"];
const SIGNS = { play: "M4 2l10 6-10 6z", pause: "M3 2h4v12H3zM9 2h4v12H9z" };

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
  #theme;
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
  /** Of the cluster and the small chart, if the figure has that. */
  #heights;
  /** Whether it shows its point, from which playing begins at the start. */
  #rests = false;
  #playsWhenSeen = false;
  /** Whether it was hidden when it should have been drawn. */
  #isStale = false;
  /** The room that it had at each width, for when it returns from print. */
  #rooms = new Map();
  #notice;
  #leg;
  #intro = new Intro(this, () => this.#playIntro());
  /** The sandbox or the table, if the figure is one. It draws by itself. */
  #special;
  #tour = new Tour({ seek: (time) => this.seek(time), pause: () => this.pause(), playTo: (leg) => this.#playTo(leg) });

  constructor() {
    super();
    this.#root.adoptedStyleSheets = [this.#colours, looks];
    fill(this.#root, SHAPE);
    this.#notice = new Notice(this, this.#part("slot"));
    this.#part("slot").onclick = (event) => {
      if (!this.#button || event.target.closest?.("pre")) return;
      event.preventDefault();
      this.#button.click();
    };
    this.#part("#controls button").onclick = () => (this.#playing ? this.pause() : this.#playForReader());
    this.#part("#hw").append(this.#tour.row);
    this.#part("#chart").append(this.#tour.marks);
    this.#part("#controls input").oninput = ({ target }) => this.seek(+target.value);
    dragClock(this.#part("#chart"), (passed) => {
      this.#playing = false;
      this.seek(passed * this.#end);
      this.#part("#controls input").focus({ preventScroll: true, focusVisible: false });
    });
    // When a site switches between light and dark, the colour of its text changes.
    this.ontransitionend = () => this.#dress();
    // The ruler has no height. Drawing changes the figure's, which its observer would report as an error.
    new ResizeObserver(() => this.#fit()).observe(this.#part("#ruler"));
    new IntersectionObserver((seen) => this.#see(seen.at(-1).isIntersecting)).observe(this);
  }

  attributeChangedCallback(name) {
    if (name === "loading") this.#see(this.#seen);
    this.#draw();
  }

  connectedCallback() {
    this.#see(this.#seen);
    enrol(this, { begin: () => (this.#script === undefined ? this.#begin() : this.#begun), fit: () => this.#fit() });
  }

  disconnectedCallback() {
    withdraw(this);
    this.pause();
    this.#run?.free();
    this.#earlier?.free();
    this.#run = this.#earlier = this.#script = this.#begun = undefined;
    this.#tour.connect();
    this.#intro.cancel();
    this.#closeSpecial();
    this.#panes?.box.remove();
    this.#panes = undefined;
  }

  /** Runs a script: the one in the element or before it, if none is given. */
  async load(script = this.#written(), time) {
    this.pause();
    this.#script = script;
    try {
      this.#offer(1);
      await loadLanguage(this.#language, engine);
      this.#engine = await engine();
      time ??= this.#start();
      if (!/^\s*[^#\s]/m.test(script)) throw Object.assign(new Error(this.#engine.words(this.#language).empty), { diagnostics: [] });
      const kind = ["sandbox", "sweep"].find((name) => this.hasAttribute(name));
      if (kind) return await this.#openSpecial(kind, script);
      this.#closeSpecial();
      const runs = [script, this.#before].map((text) => (text === undefined ? text : new this.#engine.Simulation(text)));
      for (const run of runs) while (run?.figurePrepare()) await new Promise((resolve) => setTimeout(resolve));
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
    this.#time = Math.min(time === Infinity && this.#hasTimeline ? (this.#choose() ?? time) : time, this.#end);
    if (time === Infinity) this.#time = this.#run.figureNearest?.(this.#time) ?? this.#time;
    this.#rests = time === Infinity || (this.#hasControl && !this.#playsFromStart && !this.#control?.isLeadIn && time === this.#start());
    this.#link = this.#engine.encodeLink(script, { before: this.#before });
    // Line one doesn't wait for a reason that takes long.
    const diagnose = () => script === this.#script && [this.#run, this.#earlier].some((run) => run?.figureDiagnose());
    if (diagnose()) {
      this.#draw();
      do await new Promise((resolve) => setTimeout(resolve));
      while (diagnose());
      if (script !== this.#script) return;
      this.#reports = {};
    }
    this.#draw();
    this.#tell("ready");
    this.#tell("verdict", this.#run.report(this.#language));
    if (this.hasAttribute("from") && !prefersStill()) this.#intro.expect();
    if (!this.hasAttribute("autoplay") || this.hasAttribute("from") || prefersStill()) return;
    if (this.#control) this.#control.playWhenSeen();
    else if (this.#seen) this.#playByItself();
    else this.#playsWhenSeen = true;
  }

  /** Gives a producer or topic another setting, and runs the script again. */
  async set(name, key, value) {
    const { setSetting } = await engine();
    return this.load(setSetting(this.#script ?? this.#written(), name, key, value), this.#time);
  }

  play() {
    if (this.#button) return void this.#begin().then(() => this.#run && this.play());
    if (this.#special) return this.#special.play();
    if (this.#rests || this.#time >= this.#end) this.#time = instantIn(this, "from", this.#engine) ?? (this.#control?.isLeadIn ? this.#start() : 0);
    this.#playTo();
  }

  /** Plays up to the instant that the figure shows now. */
  #playIntro() {
    const goal = this.#time;
    this.#time = Math.min(instantIn(this, "from", this.#engine) ?? 0, goal);
    this.#playTo({ goal, rests: this.#rests });
  }

  async #openSpecial(kind, script) {
    const Special = await classOf(kind);
    if (script !== this.#script) return;
    this.#closeSpecial();
    const paint = (charts, cluster) => {
      this.#paintCharts(charts, cluster);
      fill(this.#part("#stage"), bare(cluster));
    };
    const special = new Special({ figure: this, engine: this.#engine, script, time: instantIn(this, "at", this.#engine) ?? 0, paint, isVisible, prefersStill, playground, looksInLink: () => looksInLink(this.#language, themeOf(this)) });
    this.#special = special;
    this.#clearNotice();
    this.#dismiss();
    this.#part("slot").className = "live";
    if (kind === "sweep") await special.play();
    if (special === this.#special) this.#tell("ready");
  }

  #closeSpecial() {
    this.#special?.close();
    this.#special = undefined;
  }

  #playTo(leg) {
    this.#intro.cancel();
    this.#leg = leg;
    this.#playing = true;
    this.#playsWhenSeen = false;
    this.#next(performance.now());
  }

  /** From the start, a figure tells its notes. One with the verdict and its usual pace has the story's steps instead. */
  #playForReader() {
    const isAtStart = this.#rests || this.#time <= 0 || this.#time >= this.#end;
    const hasSteps = () => this.#shown.includes("verdict") && !this.#hasControl && !this.hasAttribute("speed") && this.#tour.addSteps();
    if (this.#tour.isUnderWay || (isAtStart && (this.#tour.hasNotes || hasSteps()))) this.#tour.go();
    else this.play();
  }

  #playByItself() {
    this.#playsWhenSeen = false;
    if (this.#tour.hasNotes) this.#tour.go(true);
    else this.play();
  }

  pause() {
    this.#special?.pause();
    this.#playing = this.#playsWhenSeen = false;
    this.#move();
  }

  /** Shows an instant, in microseconds of simulated time. */
  seek(time) {
    if (this.#button) return void this.#begin().then(() => this.#run && this.seek(time));
    this.#intro.cancel();
    this.#rests = false;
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

  get #playsFromStart() {
    return this.hasAttribute("button") || (this.#hasControl && this.hasAttribute("autoplay"));
  }

  get #shown() {
    const isPlain = this.#hasControl || this.hasAttribute("parts");
    const shown = split(this.getAttribute("show") ?? (isPlain ? SHOWN : `verdict ${SHOWN}`));
    if (this.#hasControl) shown.push("controls");
    // Two runs need the whole charts.
    return this.#earlier && shown.includes("timeline") ? [...shown, "actions", "isr", "offsets", "groups"] : shown;
  }

  get #hasTimeline() {
    return this.#shown.includes("timeline") && !this.#shown.some((word) => isPanel(word, this.#engine));
  }

  /** Tells the run what the figure shows. Returns the instant that shows most; nothing if the script has no topic. */
  #choose() {
    const all_partitions = this.hasAttribute("show") || !this.#hasTimeline ? this.#shown.includes("cluster") : undefined;
    return this.#run.figureChoose({ ...this.#options, all_partitions, parts: this.getAttribute("parts") ?? undefined });
  }

  #addControl() {
    this.#control?.bar.remove();
    this.#control = new Control(this, () => this.#begin());
    this.#part("#top").prepend(this.#control.bar);
    this.#part("#hw").hidden = false;
  }

  /** Gives a new script its control and its panes. Returns the script to show: a slider may begin with another. */
  async #equip(script, time) {
    const [lang, end, choice] = [this.#language, this.#run.progress.now_us, this.getAttribute("side-by-side")];
    try {
      this.#choose();
      if (this.#hasControl && this.#control?.script !== script) {
        if (this.#control?.script !== "") this.#addControl();
        this.#control.connect({ engine: this.#engine, script, time: this.#start(), end, lang });
      }
      if (choice !== null) {
        this.#panes ??= new Panes(this);
        if (!this.#panes.box.isConnected) this.#part("#stage").after(this.#panes.box);
        await this.#panes.load(this.#engine.figureChoice(script, choice, lang), { time, show: this.#shown.filter((part) => part !== "controls").join(" "), lang });
      }
    } catch (error) {
      throw Object.assign(error, { diagnostics: [] });
    }
    return this.#control?.script ?? script;
  }

  #clearNotice() {
    this.#notice.clear((name, value) => this.#engine.figureIgnored(name, value, this.#language));
  }

  get #waits() {
    return this.getAttribute("loading") === "click";
  }

  /** Shows the button of a figure that waits for a click, with one of its labels. */
  #offer(label = 0) {
    const isExpected = !this.#waits && !this.#css && label < 2;
    if (isExpected && this.#hasControl && !this.#control) this.#addControl();
    this.#part("slot").classList.toggle("expects", isExpected && !this.matches("[show],[parts],[side-by-side]"));
    if (this.#css) this.#clearNotice();
    else this.#notice.expect(label === 1);
    if (!this.#waits || this.#run || this.#special) return this.#dismiss();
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
    if (this.#run && !this.hasAttribute("at") && !prefersStill()) this.#playByItself();
  }

  #dismiss() {
    if (this.#button && this.#root.activeElement === this.#button) this.#part(this.#control ? "#bar :is(button,input)" : "#controls button").focus({ preventScroll: true });
    this.#button?.remove();
    this.#button = undefined;
    this.#part("slot").classList.remove("waits");
  }

  /** The script of the element that the attribute `before` selects. */
  get #before() {
    const block = earlierBlock(this);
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

  /** The instant in the attribute `at`, such as `6.5s`; by default the one that shows most, or the start. */
  #start() {
    return instantIn(this, "at", this.#engine) ?? (this.#playsFromStart ? 0 : Infinity);
  }

  get #language() {
    return this.closest("[lang]")?.lang;
  }

  /** If the texts of the figure's language are on their way, it is drawn when they are there. */
  #awaitsLanguage() {
    return loadLanguage(this.#language, engine)?.then(() => {
      this.#reports = {};
      this.#draw();
    });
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
    if (seen && this.#script === undefined && !this.#waits) this.#begin();
    if (seen && this.#playsWhenSeen) this.#playByItself();
    if (seen && this.#playing) this.#next(performance.now());
  }

  /** Draws the next picture while the run plays. It pauses while the figure is out of view. */
  #next(before) {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame((now) => {
      if (!this.#playing || !this.#seen) return;
      if (!isVisible(this)) return this.#next(now);
      const speed = Number(this.getAttribute("speed")) || Number(this.#hasControl);
      if (now - before < PICTURE_MS && !this.hasAttribute("parts")) return this.#next(before);
      // A tab in the background gets no frames. Its figure goes on where it was.
      const passed = Math.min(Math.max(now - before, 0), 1000);
      const { goal, rate } = this.#leg ?? { goal: this.#end };
      const perMilli = speed > 0 ? speed * 1e3 : (rate ? rate / 1e3 : this.#end / PLAYED_MS);
      this.seek(Math.min(this.#time + passed * perMilli, goal));
      if (this.#time < goal) return this.#next(now);
      this.#rests = Boolean(this.#leg?.rests);
      this.pause();
    });
  }

  /** Shows the errors of the script. If the engine didn't load, the picture stays. */
  #fail(error) {
    if (error.diagnostics) {
      // Nothing of an earlier run is shown, also after a change of width.
      this.#run?.free();
      this.#run = undefined;
      this.#closeSpecial();
      this.#tour.connect();
      for (const part of [...PARTS, "chart", "compared"]) this.#part(`#${part}`).hidden = part !== "verdict";
      for (const part of [this.#control?.bar, this.#panes?.box]) part?.remove();
      this.#control = this.#panes = undefined;
      const told = error.diagnostics.length && this.#engine.figureProblems(error.design ?? this.#script, this.#language);
      this.#part("#verdict").textContent = (told || error.message).replaceAll("`", "");
      this.#part("#hw").hidden = false;
      this.#part("a").hidden = true;
      this.#part("slot").classList.remove("expects");
      this.#clearNotice();
      this.#dismiss();
    } else {
      this.#offer(2);
      this.#notice.fail(error);
    }
    this.#tell("error", error);
  }

  /** Draws again if the width has changed. A hidden figure has none, and stays as it is. */
  #fit() {
    const width = this.#part("#timed").clientWidth;
    if (this.#isStale || (width && width !== this.#width)) this.#draw();
  }

  /** Draws everything for the current width. */
  #draw() {
    const run = this.#run;
    if (!run || this.#awaitsLanguage()) return;
    this.#isStale = !this.#part("#ruler").clientWidth;
    if (this.#isStale) return this.#dismiss();
    const [box, stage, chart, height] = [...["#hw", "#stage", "#chart"].map((part) => this.#part(part)), heightOf(this)];
    this.#clearNotice();
    const isSmall = this.#choose() !== undefined && !this.#panes && this.#hasTimeline;
    box.hidden = false;
    box.classList.toggle("small", isSmall);
    this.#part("slot").className = "live";
    const shown = (this.#panes ? ["controls"] : this.#shown).map((part) => (part === "cluster" ? "stage" : part));
    const { first, others, tone, stopped } = (this.#reports[`answer ${this.#language}`] ??= run.figureAnswer(this.#language));
    // Only the verdict says that a run was stopped.
    if (stopped) shown.push("verdict");
    for (const part of PARTS) this.#part(`#${part}`).hidden = !shown.includes(part);
    this.#dismiss();
    this.#part("#verdict").replaceChildren(make("b", first), `\n${others}`);
    this.#part("#verdict").className = tone;
    const { open, time } = this.#engine.words(this.#language);
    this.#part("a span").textContent = this.#part("a").ariaLabel = this.#part("a").title = open;
    this.#part("a").hidden = (this.getAttribute("playground") ?? playground) === undefined || this.#panes !== undefined;
    this.#compare();
    this.#tour.connect(shown.includes("controls") ? run : undefined, this.#language);
    const panels = shown.filter((word) => isPanel(word, this.#engine));
    chart.hidden = !isSmall && !panels.length;
    const width = this.#part("#timed").clientWidth;
    const keepsHeight = (this.#width ?? width) === width && !stage.hidden;
    // The text below a control stays where it is, also if a value makes the picture lower.
    stage.style.minHeight = this.#control && keepsHeight && !isSmall ? `${stage.offsetHeight}px` : "";
    const drawn = (stage.firstChild?.clientHeight ?? 0) + chart.offsetHeight;
    if (keepsHeight) this.#rooms.set(width, Math.round(height - heightOf(this) + drawn));
    const room = this.#rooms.get(width) ?? 0;
    this.#heights = isSmall ? share(run.figureHeights(width), room, this.#control && this.#heights?.[1]) : undefined;
    this.#width = width;
    // Beside the cluster, the values of the run's end would contradict those of its instant.
    const svg = isSmall ? run.figureTimeline(width, this.#heights[1]) : run.svg({ ...this.#drawing, panels, no_values: shown.includes("stage") });
    this.#part("#controls input").ariaLabel = time;
    this.#paintCharts(svg, this.#cluster);
    this.#move();
  }

  #paintCharts(svg, cluster) {
    const [ofChart, ofCluster] = [svg, cluster].map((it) => STYLE.exec(it)?.[1] ?? "");
    // The charts' rules for text must not reach the cluster.
    this.#css = ofChart.replaceAll("#hw ", "#chart ") + ofCluster;
    fill(this.#part("#chart").firstChild, bare(svg));
    this.#dress();
  }

  #dress() {
    this.#theme = themeOf(this) ?? this.#theme;
    const query = this.#theme === "dark" ? "screen" : "not all";
    this.#colours.replaceSync(this.#css.replaceAll("(prefers-color-scheme:dark)", query));
    this.#renewLink();
  }

  /** The playground opens with what the figure shows. */
  #renewLink() {
    if (!this.#run) return;
    const open = new URL(this.getAttribute("playground") ?? playground ?? "", document.baseURI);
    const view = `&t=${Math.round(this.#time / 1e3)}ms${looksInLink(this.#language, this.#theme)}${this.#run.figureView()}`;
    this.#part("a").href = `${open}${this.#link}${view}`;
  }

  /** Updates what changes with time. */
  #move() {
    const run = this.#run;
    if (!run || !this.#css || this.#awaitsLanguage()) return;
    const time = this.#time;
    const words = this.#engine.words(this.#language);
    const said = `${(time / 1e6).toFixed(1)} s`;
    Object.assign(this.#part("#controls input"), { max: this.#end, step: 10 ** Math.floor(Math.log10(this.#end / 50 + 1)), value: time, ariaValueText: said });
    this.#part("#controls span").textContent = said;
    this.#part("#controls button").ariaLabel = this.#playing ? words.pause : words.play;
    const shape = this.#playing ? SIGNS.pause : SIGNS.play;
    this.#part("#controls path").setAttribute("d", shape);
    showClock(this.#part("#chart"), time / this.#end, said);
    this.#renewLink();
    fill(this.#part("#stage"), bare(this.#cluster));
    this.#panes?.seek(time);
    this.#tour.follow({ time, end: this.#end, isPlaying: this.#playing }, this.#part("#chart"), words.pause);
    const describe = () => this.#panes?.describe() ?? this.#part("#stage svg")?.ariaLabel ?? "";
    this.#control?.follow({ time, end: this.#end, isPlaying: this.#playing }, words, describe);
  }

  /** The cluster at the instant shown; nothing if it is hidden, or if the script has no topic. */
  get #cluster() {
    const at_us = Math.round(this.#time);
    const isShown = !this.#part("#stage").hidden && this.#run.readings(at_us, this.#options).length > 0;
    if (isShown && this.#heights) return this.#run.figureCluster(at_us, this.#width, this.#heights[0]);
    const parts = this.getAttribute("parts") ?? undefined;
    return isShown ? this.#run.svg({ ...this.#drawing, view: "cluster", at_us, parts }) : "";
  }
}

// A page may load this script from two addresses.
if (!customElements.get("high-water")) {
  customElements.define("high-water", HighWater);
  hideScripts();
  keepGestures();
  watchPrinting();
  illustratePage();
}
