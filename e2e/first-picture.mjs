// Puts a picture of the first example into a built index.html. Those in Chinese become files beside it, and
// so does what the first click changes in each.
// Readers see it until the page has started. Previews, search engines and readers without scripts see
// nothing else.
// Release builds call it (web/js/minify.mjs).
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LANGUAGES } from "../web/js/languages.mjs";
import { launch } from "./browser.mjs";
import { by, open } from "./page.mjs";
import { serve } from "./server.mjs";

const PLACE = /(?<=<div class="first-picture">)(?=<\/div>)/;

/** The page's HTML, without what only its own code needs. */
function picture() {
  const app = document.getElementById("app");
  const copy = app.cloneNode(true);
  const fields = (root) => root.querySelectorAll("input, select, textarea");
  fields(app).forEach((field, i) => {
    const own = fields(copy)[i];
    if (field.matches("select")) own.options[field.selectedIndex].setAttribute("selected", "");
    else if (field.matches("textarea")) own.textContent = field.value;
    else own.setAttribute("value", field.value);
  });
  // index.html finds the page's element by this name; tests find only the page's.
  for (const { dataset } of copy.querySelectorAll("[data-testid]")) {
    dataset.early = dataset.testid;
    delete dataset.testid;
  }
  return copy.innerHTML;
}

/**
 * What makes one picture of another: elements with the places of the old ones, each the number of a
 * child within the one before.
 */
function changes([before, after]) {
  const [old, now] = [before, after].map((html) => {
    const root = document.createElement("div");
    root.innerHTML = html;
    return root;
  });
  const found = [];
  const compare = (a, b, place) => {
    if (a.isEqualNode(b)) return;
    const [own, other] = [a, b].map((element) => {
      const copy = element.cloneNode(true);
      for (const child of copy.children) child.replaceWith(document.createElement("i"));
      return copy;
    });
    if (place.length > 0 && !own.isEqualNode(other)) return found.push([place, b.outerHTML]);
    Array.from(a.children).forEach((child, i) => compare(child, b.children[i], [...place, i]));
  };
  compare(old, now, []);
  return found;
}

/** The picture in a language, and what the first click changes in it. */
async function draw(browser, url, locale) {
  const viewport = { width: 1440, height: 900 };
  const page = await browser.newPage({ viewport, locale, colorScheme: "light" });
  // The full editor is loaded after the first picture.
  await page.route("**/editor.js*", () => {});
  await open(page, url);
  await page.waitForSelector(`${by("charts")} svg`);
  const first = await page.evaluate(picture);
  await page.click(by("crash-leader"));
  await page.waitForSelector(`:root:not([data-busy]) ${by("cure")}`);
  const crashed = await page.evaluate(changes, [first, await page.evaluate(picture)]);
  await page.close();
  return [first, JSON.stringify(crashed)];
}

/** Takes the pictures from the page in this folder, and puts them into that page. */
export async function addFirstPicture(folder) {
  const browser = await launch();
  const site = await serve(folder);
  try {
    const path = join(folder, "index.html");
    const document = readFileSync(path, "utf8");
    if (!PLACE.test(document)) throw new Error("index.html has no place for the first picture");
    for (const name of LANGUAGES) {
      const [first, crashed] = await draw(browser, site.url, name);
      writeFileSync(join(folder, `crashed-${name}.txt`), crashed);
      if (name === "en") writeFileSync(path, document.replace(PLACE, () => first));
      else writeFileSync(join(folder, `first-${name}.txt`), first);
    }
  } finally {
    await browser.close();
    site.close();
  }
}
