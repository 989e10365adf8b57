// Figures on paper. A browser prints at once, so a figure that has no picture to print runs ahead of its reader.
import { engine } from "./engine.js";
import { hasPicture } from "./markup.js";

/** The longest that a page's call of `print` waits for figures. */
const PATIENCE_MS = 20_000;

// The figure brings its own white, since a dark page may print its background.
// Without a run and a picture, the script is all that there is to print.
export const PRINT_STYLE = `
@media print{
:host{break-inside:avoid}
slot{color-scheme:light}
slot.expects{min-height:0!important}
#hw,#notice,#unprinted{color-scheme:light;color:#17202b;background:#fff;print-color-adjust:exact}
#hw{box-shadow:0 0 0 6px #fff}
#stage svg,#chart svg{height:auto}
#chart text{visibility:visible!important}
a,button,#chart>:not(div){visibility:hidden}
#all:has(>#unprinted:not([hidden])) ::slotted(pre[hidden]){display:block!important}
}`;

/** @typedef {{ begin(): Promise<unknown> | undefined, fit(): void }} Hooks `begin` runs the figure, unless it has run. */

/** @type {Map<Element, Hooks>} The figures that are in the page. */
const figures = new Map();
/** @type {WeakSet<Hooks>} Those that have had their turn. */
const prepared = new WeakSet();
let isPlanned = false;

const unprepared = () => [...figures].filter(([figure, hooks]) => !prepared.has(hooks) && !hasPicture(figure) && !figure.matches('[loading="click"]'));

/** Runs one figure after the other. If the engine doesn't load, each tries again when it comes into view. */
async function prepare() {
  for (const [figure, hooks] of unprepared()) {
    try {
      await engine();
    } catch {
      return;
    }
    if (figure.isConnected) await hooks.begin();
    prepared.add(hooks);
    // The page can draw between two figures.
    await new Promise((resolve) => setTimeout(resolve));
  }
}

function prepareWhenIdle() {
  if (isPlanned || Reflect.get(navigator, "connection")?.saveData) return;
  isPlanned = true;
  const start = () => {
    isPlanned = false;
    prepare();
  };
  const plan = () => (globalThis.requestIdleCallback ?? setTimeout)(start);
  if (document.readyState === "complete") plan();
  else addEventListener("load", plan, { once: true });
}

/**
 * @param {Element} figure
 * @param {Hooks} hooks
 */
export function enrol(figure, hooks) {
  figures.set(figure, hooks);
  prepareWhenIdle();
}

/** @param {Element} figure */
export const withdraw = (figure) => figures.delete(figure);

export function watchPrinting() {
  // No observer reports the paper's width.
  matchMedia("print").addEventListener("change", () => figures.forEach(({ fit }) => fit()));
  // Some pages, such as mdBook's page for print, call this as soon as they have loaded.
  const print = globalThis.print.bind(globalThis);
  globalThis.print = () => {
    if (unprepared().length === 0) return print();
    const limit = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
    Promise.race([prepare(), limit]).finally(print);
  };
}
