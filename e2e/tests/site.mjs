// `highwater site`: the folder that it writes, served under a sub-path, and a link before its engine is there.
import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { highwater } from "../cli.mjs";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { copiedText, fitsAcross, hold, ready, seek, write } from "../page.mjs";
import { serve } from "../server.mjs";

const SCRIPT = "# Two pauses & a <crash>. 两次暂停\nbrokers 1..3\ntopic orders replicas=[1,2,3]\nproducer web acks=1 rate=100/s\nrun 9s\n";

test("a link shows its title and script while the engine loads", async ({ context, url }) => {
  const packed = (await highwater(["link", "-", "--base", url], SCRIPT)).stdout.trim();
  assert.match(packed, /#d1:/);
  for (const link of [`${packed}&t=2s`, `${url}#p:${encodeURIComponent(SCRIPT)}`]) {
    const page = await context.newPage();
    const release = await hold(page);
    await page.goto(link, { waitUntil: "commit" });
    await page.locator(`${by("linked")} pre`, { hasText: "两次暂停" }).waitFor();
    assert.equal(await page.innerText(`${by("linked")} h2`), "Two pauses & a <crash>. 两次暂停");
    assert.match(await page.innerText(`${by("linked")} pre`), /^producer web acks=1 rate=100\/s$/m);
    assert.ok(await page.isVisible("#placeholder progress"));
    release();
    await ready(page);
    assert.equal(await page.locator(by("linked")).count(), 0);
    await page.close();
  }
});

/** Every link of these pages leads to a file, and each page has a title of its own and a description. */
function checkPages(folder, pages) {
  const titles = new Set();
  for (const name of pages) {
    const html = readFileSync(join(folder, name), "utf8");
    titles.add(dirname(name) + /<title>(.+?)<\/title>/.exec(html)[1]);
    assert.match(html, /<meta name="description" content="[^"]{8,}"/, name);
    for (const [, link] of html.matchAll(/ (?:href|src)="(?!\w+:)([^"?#]*)/g)) {
      assert.ok(!link.startsWith("/") && existsSync(join(folder, dirname(name), link)), `${name} -> ${link}`);
    }
  }
  assert.equal(titles.size, pages.length);
}

test("the tool writes a site with a page for each example and error, and an example is shared as its page", async ({ page, context }) => {
  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  const site = await serve(folder);
  try {
    const { status, stderr } = await highwater(["site", folder]);
    assert.deepEqual([status, stderr.replaceAll(/^Drawing pages: \d+%\n/gm, "")], [0, ""]);
    const [examples, errors] = await Promise.all([["presets"], ["lookup", "--list"]].map(async (args) => JSON.parse((await highwater([...args, "--json"])).stdout)));
    const wanted = [...examples.map(({ id }) => `examples/${id}`), ...errors.map(({ id }) => `errors/${id}`), "examples/index", "errors/index"];
    const pages = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".html") && dirname(name) !== ".");
    assert.deepEqual(pages.sort(), [...new Set(["", "zh-Hans/", "zh-Hant/"].flatMap((lang) => wanted.map((name) => `${lang}${name}.html`)))].sort());
    checkPages(folder, pages);
    const published = readFileSync(new URL("../../stored/site/list.txt", import.meta.url), "utf8").match(/\S+\.html$/gm);
    assert.deepEqual(published.filter((name) => !existsSync(join(folder, name))), [], "a release had these addresses");

    await page.setViewportSize({ width: 390, height: 844 });
    for (const name of ["errors/index", "errors/not-enough-replicas", "zh-Hans/examples/two-zones"]) {
      await page.goto(`${site.url}${name}.html`);
      await fitsAcross(page);
      await page.addScriptTag({ path: createRequire(import.meta.url).resolve("axe-core") });
      assert.deepEqual(await page.evaluate(async () => (await globalThis.axe.run()).violations.map(({ id }) => id)), [], name);
    }
    await page.locator("high-water").scrollIntoViewIfNeeded();
    await page.locator("high-water #stage [data-state=down]").first().waitFor();
    assert.ok(existsSync(join(folder, "learn.zh-Hans.html")));
    await page.setViewportSize({ width: 1366, height: 768 });
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    const share = async () => {
      await page.evaluate(() => navigator.clipboard.writeText(""));
      await use(page, ui.share).click();
      return copiedText(page);
    };
    await use(page, ui.openExample).click();
    await ready(page);
    await seek(page, 7_125);
    const link = await share();
    assert.ok(link.startsWith(`${site.url}zh-Hans/examples/two-zones.html#d1:`), link);
    await page.goto(link, { waitUntil: "commit" });
    await use(page, ui.changeIt).click();
    assert.equal(await page.getAttribute("html", "lang"), "en", "the reader's own language");
    await page.waitForSelector(`${by("time")}[data-time-us="7125000"]`);
    await page.waitForSelector(".cm-line[data-role]"); // the causes redraw the editor
    await write(page, SCRIPT);
    await page.waitForFunction(() => document.title.startsWith("Two pauses"));
    assert.match(await share(), /\/(index\.html)?#d1:/);

    await page.goto(site.put("book.html", `<!doctype html><link rel="icon" href="data:,"><script type="module" src="high-water.js"></script><meta charset="utf-8"><pre class="language-hw">${SCRIPT.replace("<", "&lt;")}</pre>`));
    await page.locator("high-water #verdict b", { hasText: "No acknowledged record was lost." }).waitFor();
  } finally {
    await page.close();
    site.close();
    rmSync(folder, { recursive: true });
  }
});

test("the small site has the playground and figures, and a preview that states no result", async ({ page }) => {
  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  const site = await serve(folder);
  try {
    const { status, stderr } = await highwater(["site", folder, "--only", "playground", "--base", "https://example.org/hw/"]);
    assert.deepEqual([status, stderr], [0, ""]);
    const names = readdirSync(folder, { recursive: true });
    assert.ok(["high-water.js", "preview.png"].every((name) => names.includes(name)) && !names.includes("examples"));
    const html = readFileSync(join(folder, "index.html"), "utf8");
    assert.match(html, /property="og:image" content="https:\/\/example.org\/hw\/preview.png"/);
    assert.doesNotMatch(html, /name="highwater-pages"/);
    await page.goto(site.url);
    await ready(page);
  } finally {
    await page.close();
    site.close();
    rmSync(folder, { recursive: true });
  }
});
