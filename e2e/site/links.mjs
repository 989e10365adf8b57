// The site of `cargo xtask site`: every link, the search, and the scripts in the documents.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { by, find, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { open } from "../page.mjs";

/** The links of a page, and the anchors in it. */
function read(html) {
  const values = (name) => [...html.matchAll(new RegExp(`\\s${name}="([^"]*)"`, "g"))].map((m) => m[1]);
  const links = [...values("href"), ...values("src"), ...values("srcset")];
  return { links: links.map((link) => link.replaceAll("&amp;", "&")), ids: new Set(values("id")) };
}

test("every link leads somewhere, wherever the site stands", async ({ url }) => {
  const pages = new Map();
  const dead = [];
  /** The page at an address; null if it is another kind of file. */
  async function visit(address, from) {
    if (pages.has(address)) return pages.get(address);
    pages.set(address, null);
    const response = await fetch(address);
    if (!response.ok) dead.push(`${from} -> ${address}: ${response.status}`);
    const isPage = response.headers.get("content-type") === "text/html" && response.ok;
    const text = await response.text();
    if (isPage) pages.set(address, read(text));
    const count = (mark) => text.split(mark).length;
    if (isPage && count('class="language-hw') !== count("<high-water>")) {
      dead.push(`${address}: a script without its figure`);
    }
    return pages.get(address);
  }
  const queue = [`${url}docs/`, url, `${url}examples/index.html`];
  for (const from of queue) {
    const page = await visit(from, "the start");
    for (const link of page?.links ?? []) {
      if (/^(https?:)?\/\/(127|localhost)/.test(link)) dead.push(`${from} -> ${link}`);
      if (/^[a-z]+:/.test(link)) continue;
      if (link.startsWith("/")) dead.push(`${from} -> ${link} is not relative`);
      const [address, fragment] = new URL(link, from).href.replace(/\?lang=[\w-]+/, "").split("#");
      const there = await visit(address, from);
      if (there && !queue.includes(address)) queue.push(address);
      // A link into the playground holds a script, or names a lesson.
      if (there && fragment && !/^([dp]\d?:|lesson=)/.test(fragment) && !there.ids.has(decodeURIComponent(fragment))) {
        dead.push(`${from} -> ${link}: no such part`);
      }
    }
  }
  assert.deepEqual(dead, []);
  assert.ok(queue.length > 90, `${queue.length} pages`);
});

/** Searches for words, and returns the first results. */
async function search(page, words) {
  await use(page, ui.docsSearch).click();
  await use(page, ui.docsSearchField).fill(words);
  const results = page.locator(".VPLocalSearchBox .result");
  await results.first().waitFor();
  return results;
}

test("search finds settings and Chinese words", async ({ page, url }) => {
  await page.goto(`${url}docs/durability.html`);
  const english = await search(page, "min.insync.replicas");
  assert.match((await english.allInnerTexts()).join(), /min\.insync\.replicas/);
  await page.goto(`${url}docs/zh-Hans/`);
  const chinese = await search(page, "消息丢失");
  await chinese.filter({ hasText: "丢失" }).first().click();
  await page.waitForURL(/\/docs\/zh-Hans\/.*#/);
  await page.locator("h1, h2", { hasText: "丢失" }).first().waitFor();
});

test("scripts run in the documents and open in the playground", async ({ page, url }) => {
  await page.goto(`${url}docs/manual.html`);
  await use(page, ui.docsEmbedding).click();
  await page.waitForURL(/embedding\.html$/);
  const figure = page.locator("high-water").first();
  await figure.scrollIntoViewIfNeeded();
  await figure.locator("#verdict b", { hasText: "99 acknowledged records were lost." }).waitFor();
  assert.equal(await figure.locator("picture").isVisible(), false);
  const [opened] = await Promise.all([page.waitForEvent("popup"), find.playgroundOf(figure).click()]);
  await opened.locator(by("verdict")).waitFor();
  assert.match(await opened.locator(by("verdict")).innerText(), /99 acknowledged records were lost/);
});

test("figures and text are accessible, in light and dark", async ({ page, url }) => {
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    await page.goto(`${url}docs/zh-Hant/`);
    await page.locator("high-water").scrollIntoViewIfNeeded();
    await page.locator("high-water #verdict b").waitFor();
    await page.addScriptTag({ path: createRequire(import.meta.url).resolve("axe-core") });
    const { violations } = await page.evaluate(() => globalThis.axe.run(".vp-doc"));
    assert.deepEqual(violations.map(({ id, nodes }) => [id, nodes[0].target]), [], colorScheme);
  }
});

test("the playground leads to the documents beside it", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.docs).hover();
  const link = page.locator(ui.docs).first();
  assert.equal(await link.getAttribute("href"), "docs/manual.html");
});

test("the address of the eight experiments leads to the article", async ({ page, url }) => {
  for (const [old, now] of [["learn.html", "learn.html"], ["zh-Hant/learn.html", "learn.zh-Hant.html"]]) {
    await page.goto(`${url}docs/${old}`);
    await page.waitForURL(url + now);
  }
});

test("lessons keep their answers, hints and solutions until they are wanted", async ({ page, url }) => {
  await page.goto(`${url}docs/lessons/02-who-becomes-leader.html`);
  const text = page.locator(".vp-doc");
  assert.doesNotMatch(await text.innerText(), /leader of orders\/0 = 2|notices the crash/);
  await find.fold(page, "Who is the leader at the end?").click();
  await page.getByText("notices the crash").waitFor();
  assert.doesNotMatch(await text.innerText(), /replicas=\[1,3,2\]/);
  await find.fold(page, "Solution", { exact: true }).click();
  await page.getByText("replicas=[1,3,2]").first().waitFor();
});

test("each instant of a story opens in the playground", async ({ page, url }) => {
  await page.goto(`${url}docs/zh-Hans/stories/01-forgotten-follower.html`);
  const links = find.link(page, "在实验台里看这一刻");
  assert.equal(await links.count(), 5);
  await links.last().click();
  await page.locator(by("verdict")).waitFor();
  assert.match(page.url(), /&t=14\.7/);
});
