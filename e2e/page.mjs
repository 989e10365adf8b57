// What tests do with the page: open it, read it, move through time, edit the script.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { by, tab, ui, use } from "./controls.mjs";

/** Waits until a run is on screen and the page (or a frame) responds. */
export async function ready(page) {
  await page.waitForSelector(`:root:not([data-busy], :has(#placeholder)) :is(${by("verdict")}, ${by("stage")}, ${by("sweep")}, .slide, .lesson ~ * ${by("flow")})`);
}

/** Opens the page and waits until it is ready. */
export async function open(page, address) {
  await page.goto(address);
  await ready(page);
}

/** The fragment that holds a script as it is. */
export const link = (text) => `#p:${encodeURIComponent(text)}`;

/** Opens an example by a link, at its own instant. `preset` takes the menu, after another run. */
export function openExample(page, url, id) {
  return open(page, url + link(readFileSync(new URL(`../crates/scenario/presets/${id}.hw`, import.meta.url), "utf8")));
}

/** Whether a control has the focus. */
export const hasFocus = (page, control) => page.evaluate((control) => document.activeElement.matches(control), control);

/** The clipboard's text, once it has one. `waitForFunction` would take the first promise for its answer. */
export function copiedText(page) {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 1_200; frame++) {
      const text = await navigator.clipboard.readText();
      if (text) return text;
      await new Promise(requestAnimationFrame);
    }
    throw new Error("nothing was copied");
  });
}

/** Pastes a text into an element, or drops files on it by their names. */
export function bring(page, selector, brought) {
  return page.locator(selector).evaluate((target, brought) => {
    const [data, isText] = [new DataTransfer(), typeof brought === "string"];
    if (isText) data.setData("text/plain", brought);
    else for (const [name, text] of Object.entries(brought)) data.items.add(new File([Array.isArray(text) ? new Uint8Array(text) : text], name));
    const options = { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data };
    target.dispatchEvent(isText ? new ClipboardEvent("paste", options) : new DragEvent("drop", options));
  }, brought);
}

/** Keeps files from loading, by default those that start the page, until the result is called. */
export async function hold(page, files = "**/*_bg.wasm") {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(files, (route) => released.then(() => route.continue()));
  return release;
}

/** For `page.evaluate`: holds back the messages to the engine until `releaseEngine()`, so that the test chooses the order of things. */
export function holdEngine() {
  const post = Worker.prototype.postMessage;
  const held = [];
  Worker.prototype.postMessage = function (...message) {
    held.push(() => post.apply(this, message));
  };
  window.releaseEngine = () => {
    delete window.releaseEngine;
    Worker.prototype.postMessage = post;
    held.forEach((send) => send());
  };
}

/** For `page.addInitScript`: what a browser does that blocks the site's data. */
export function blockStorage() {
  const get = () => {
    throw new DOMException("Access is denied for this document.", "SecurityError");
  };
  for (const name of ["localStorage", "sessionStorage"]) Object.defineProperty(window, name, { get });
}

/** The values in the browser's storage. */
export const stored = (page) => page.evaluate(() => Object.values(localStorage).join("\n"));

/** Opens the page with the worked example of the articles, where broker 3 has just been elected. */
export async function openWorked(page, url) {
  await openExample(page, url, "article-example");
  await leads(page, 3);
}

/** Waits until the full editor has taken the place of the plain field. */
export async function editor(page) {
  await page.waitForSelector(`.editor[data-full="true"] ${ui.editor}`);
  return page.locator(ui.editor);
}

/** The script as the page has it. */
export function script(page) {
  return page.locator(ui.plainEditor).inputValue();
}

/** `fill` selects in the document and not in the editor, which drops that selection when it redraws a line. */
export async function replaceAll(field, text) {
  await field.press("ControlOrMeta+a");
  await (text ? field.page().keyboard.insertText(text) : field.press("Delete"));
}

/** Replaces the script by typing into the full editor. */
export async function write(page, text) {
  const field = await editor(page);
  await replaceAll(field, text);
  await page.waitForFunction(
    ([selector, wanted]) => document.querySelector(selector).value.trim() === wanted.trim(),
    [ui.plainEditor, text],
  );
}

/** Goes to an instant, in milliseconds. */
export async function seek(page, millis) {
  await use(page, ui.scrub).fill(String(millis));
  await page.waitForFunction(
    ([selector, us]) => document.querySelector(selector)?.dataset.timeUs === String(us),
    [`:root:not([data-busy]) ${by("time")}`, millis * 1000],
  );
  await page.waitForSelector(`${by("stage")}:not([data-time-us="${millis * 1000}"])`, { state: "detached" });
}

/** What the stage says: leader, ISR and high watermark of the partition shown, and each replica. */
export async function stage(page) {
  await tab(page, "logs");
  return page.locator(by("stage")).evaluate((stage) => ({
    timeUs: Number(stage.dataset.timeUs),
    partition: stage.dataset.partition,
    leader: Number(stage.dataset.leader),
    leaderEpoch: Number(stage.dataset.leaderEpoch),
    isr: stage.dataset.isr === "" ? [] : stage.dataset.isr.split(",").map(Number),
    highWatermark: Number(stage.dataset.hw),
    replicas: Object.fromEntries(
      [...stage.querySelectorAll(".lane")].map((lane) => [
        lane.dataset.testid.replace("broker-", ""),
        { logEnd: Number(lane.dataset.logEnd), highWatermark: Number(lane.dataset.hw) },
      ]),
    ),
  }));
}

/** Waits until the stage shows this leader (-1 for none). */
export async function leads(page, broker) {
  await tab(page, "logs");
  return page.waitForSelector(`${by("stage")}[data-leader="${broker}"]`);
}

/** Loads an example by its id. */
export async function preset(page, id) {
  await use(page, ui.findScript).fill(id);
  await use(page, ui.foundExample(id)).click();
  await page.waitForSelector(`${ui.examples}:not([aria-expanded="true"])`);
}

/** Fails if anything stands out at the right of the window. */
export async function fitsAcross(page) {
  const widths = await page.evaluate(() => {
    const wide = document.documentElement.clientWidth;
    const out = [...document.querySelectorAll("body *")].filter((element) => {
      const box = element.getBoundingClientRect();
      // Fields may scroll within themselves.
      const scrolls = element.closest(".cm-scroller, .tabs, .overview, pre, .visually-hidden, .skip");
      return element.checkVisibility() && box.right > wide + 1 && !scrolls;
    });
    return out.map((element) => `${element.tagName}.${element.className}`);
  });
  assert.deepEqual(widths, []);
}

/** Fails unless all that matches is in the window, with nothing over its upper or lower edge. */
export async function uncovered(page, selector) {
  await page.locator(selector).first().waitFor();
  const covered = await page.locator(selector).evaluateAll((all) =>
    all.flatMap((element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      const found = [top + 2, bottom - 2].map((y) => document.elementFromPoint((left + right) / 2, y));
      return found.filter((it) => !element.contains(it)).map((it) => `at ${top}: ${it?.outerHTML.slice(0, 80)}`);
    }),
  );
  assert.deepEqual(covered, [], selector);
}

/** Waits until a figure has its reason. Before that, it may still be drawn again. */
export async function drawn(place) {
  await place.locator("#stage svg").first().waitFor();
  await place.locator("#verdict", { hasText: /\n\S/ }).first().waitFor({ state: "attached" });
}

/** Waits until a figure's line one has these words, and its reason is there. */
export const told = (place, words = "99 acknowledged records were lost.") =>
  place.locator("#verdict", { hasText: /\n\S/ }).locator("b", { hasText: words }).waitFor();
