// Opens the built page in Chromium and saves its HTML for the first example, before and after the crash.
// Readers see that until the page has started; previews and search engines see nothing else. The English
// picture goes into index.html, the others into files beside it. src/start/picture.js shows them.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";
import { LANGUAGES } from "./languages.mjs";
import { serve } from "./server.mjs";

const PLACE = /(?<=<div class="first-picture">)(?=<\/div>)/;
const CRASH = '[data-testid="crash-leader"]';
const WIDE = { width: 1366, height: 768 };
/** Further screens that get drawings of their own. web/style/layout.css chooses among them. */
const SCREENS = { "wide-low": { width: 1366, height: 640 }, narrow: { width: 375, height: 844 }, "narrow-low": { width: 360, height: 660 } };

/**
 * Runs in the page. Returns its HTML, with every control inert except the one that `live` selects.
 * @param {string} live
 */
export function picture(live) {
  for (const field of document.querySelectorAll("#app :is(input, select, textarea)")) {
    if (field instanceof HTMLSelectElement) field.selectedOptions[0]?.setAttribute("selected", "");
    else if (field instanceof HTMLTextAreaElement) field.textContent = field.value;
    else if (field instanceof HTMLInputElement) field.setAttribute("value", field.value);
  }
  const copy = document.createElement("div");
  copy.innerHTML = document.getElementById("app")?.innerHTML ?? "";
  for (const control of copy.querySelectorAll("button, input, select, textarea, summary, [tabindex='0']")) {
    control.toggleAttribute("inert", !control.matches(live));
  }
  // Two things differ from one visit to the next: timers fill and clear these texts, and Yew sets attributes in hash order.
  for (const region of copy.querySelectorAll('[data-testid="state"], .notes')) region.replaceChildren();
  for (const element of copy.querySelectorAll("*")) {
    const sorted = [...element.attributes].sort((a, b) => (a.name < b.name ? -1 : 1));
    for (const attribute of sorted) element.setAttributeNode(element.removeAttributeNode(attribute));
  }
  // Tests must not take the picture for the page.
  return copy.innerHTML.replaceAll(" data-testid=", " data-early=");
}

/**
 * What `take` finds in the page before and after the crash, in a language and on a screen.
 * @param {import("playwright-core").Browser} browser
 * @param {string} url
 * @param {{locale: string, viewport: {width: number, height: number}}} screen
 * @param {(live: string) => string} take
 */
async function visit(browser, url, screen, take) {
  const page = await browser.newPage({ ...screen, colorScheme: "light", reducedMotion: "reduce" });
  page.setDefaultTimeout(120_000);
  // The pictures have the plain text field, so this request is never answered.
  await page.route("**/editor.js*", () => {});
  await page.goto(url);
  const settled = ":root:not([data-busy], :has(#placeholder, .running))";
  await page.waitForSelector(`${settled} [data-testid="charts"] svg`);
  const first = await page.evaluate(take, CRASH);
  await page.dispatchEvent(CRASH, "click");
  await page.waitForSelector(`${settled} [data-testid="cure"]`);
  await page.waitForSelector(`${settled} [data-testid="story"]`, { state: "attached" });
  const crashed = await page.evaluate(take, CRASH);
  await page.close();
  return [first, crashed];
}

/** Runs in the page. Returns the cluster, the charts and the heights that the cluster asks for, as JSON. */
function drawings() {
  const drawn = [".flow .drawn", ".charts .canvas"].map((part) => document.querySelector(`#app ${part} > svg`)?.outerHTML);
  return JSON.stringify([...drawn, document.querySelector("#app .run")?.getAttribute("style")]);
}

/**
 * The two pictures in a language. Each has the cluster and the charts for every screen.
 * @param {import("playwright-core").Browser} browser
 * @param {string} url
 * @param {string} locale
 */
async function draw(browser, url, locale) {
  const places = [/<div [^>]*class="drawn"[^>]*>/, /<div [^>]*class="canvas"[^>]*>/];
  const wide = await visit(browser, url, { locale, viewport: WIDE }, picture);
  let pictures = wide.map((html) => html.replace(/(?<=class="(drawn|canvas)"[^>]*><svg) /g, ' data-screen="wide" '));
  for (const [name, viewport] of Object.entries(SCREENS)) {
    const drawn = await visit(browser, url, { locale, viewport }, drawings);
    pictures = pictures.map((html, index) => {
      const [cluster, charts, heights] = JSON.parse(drawn[index]);
      const own = [cluster, charts.replace(/(?<=#|id="|by="|-title )charts/g, name)].map((svg) => svg.replace("<svg", `<svg data-screen="${name}"`));
      const sized = name === "narrow" ? html.replace("--least:", `${heights.replaceAll("--", "--narrow-")} --least:`) : html;
      return places.reduce((all, place, part) => all.replace(place, (start) => start + own[part]), sized);
    });
  }
  const [first, crashed] = pictures;
  return { first, crashed };
}

/**
 * Adds the pictures to the page in this folder. Without a browser the page has none. If the page
 * fails in the browser, so does the build.
 * @param {string} folder
 */
export async function addFirstPicture(folder) {
  const executablePath = process.env.CHROMIUM ?? "/usr/bin/chromium";
  const browser = await chromium.launch({ executablePath }).catch((/** @type {Error} */ error) => {
    console.error(`[build] index.html has no first picture: ${error.message.split("\n")[0]}`);
  });
  if (!browser) return;
  const site = await serve(folder);
  try {
    const path = join(folder, "index.html");
    const document = readFileSync(path, "utf8");
    if (!PLACE.test(document)) throw new Error("index.html has no place for the first picture");
    const files = new Map();
    for (const language of LANGUAGES) {
      const { first, crashed } = await draw(browser, site.url, language);
      files.set(`crashed-${language}.txt`, crashed);
      if (language === "en") files.set("index.html", document.replace(PLACE, () => first));
      else files.set(`first-${language}.txt`, first);
    }
    for (const [name, text] of files) writeFileSync(join(folder, name), text);
  } finally {
    await browser.close();
    site.close();
  }
}
