// The playground as one HTML file, from the tool, from the page and from itself; and `site --only figures`.
import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { highwater } from "../cli.mjs";
import { by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, editor, open, ready, script, seek, write } from "../page.mjs";
import { serve } from "../server.mjs";

const SCRIPT = `# Odd text. </pre></script><!-- <img src="x"> &amp; $& $' \0 两次 id="files">{}
brokers   1..3
topic shared replicas=[1,2,3]
producer web acks=1 rate=20/s
run 20s
`;

/** A test that also gets `at`, for paths in a folder of its own. */
const withFolder = (body) => async (tools) => {
  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  await body({ ...tools, at: (name) => join(folder, name) }).finally(() => rmSync(folder, { recursive: true }));
};

const share = (page, form) => use(page, ui.shareAs(form)).click();

async function save(page, path) {
  const [download] = await Promise.all([page.waitForEvent("download"), share(page, "page")]);
  await download.saveAs(path);
  return download.suggestedFilename();
}

const says = (page, hasText) => page.locator(by("note"), { hasText }).waitFor();

test("the single file opens offline, a broker crashes, and it is saved again", withFolder(async ({ page, context, at }) => {
  const requests = [];
  context.on("request", (request) => /^(blob|data):/.test(request.url()) || requests.push(request.url().split("#")[0]));
  await context.setOffline(true);
  const [first, second] = [at("first.html"), at("second.html")];
  const made = await highwater(["site", "--single", first, "--script", "-"], SCRIPT.replaceAll("\n", "\r\n"));
  assert.deepEqual([made.status, made.stderr], [0, ""]);
  assert.ok(statSync(first).size <= 6_000_000, `${statSync(first).size} bytes`);
  await open(page, pathToFileURL(first).href);
  await editor(page);
  assert.equal(await script(page), SCRIPT);
  assert.equal(page.workers().length, 1);

  await seek(page, 4_000);
  await tab(page, "logs");
  await use(page, ui.quick(1)).click();
  await page.waitForSelector(`${by("broker-1")}[data-status="down"]`);
  const crashed = await script(page);
  assert.match(await save(page, second), /^odd-text[\w-]*两次\.html$/);
  assert.match(readFileSync(second, "utf8"), /^at 4s crash broker 1$/m);
  await use(page, ui.share).click();
  await says(page, "nobody else can open it");
  await page.reload();
  await ready(page);
  assert.equal(await script(page), crashed, "a reload keeps the change");

  await page.evaluate(() => localStorage.clear());
  await open(page, pathToFileURL(second).href);
  await page.waitForSelector(`${by("stage")}[data-time-us="4000000"] ${by("broker-1")}[data-status="down"]`);
  assert.equal(await script(page), crashed);
  await bring(page, "body", { "compose.yml": "services:\n  kafka:\n    image: apache/kafka\n" });
  await page.waitForSelector(by("no-readers"));
  await bring(page, "body", { "mine.hw": "topic dropped\nrun 1s\n" });
  await page.waitForFunction(() => document.title.startsWith("dropped"));
  await open(page, pathToFileURL(first).href);
  assert.equal(await script(page), SCRIPT, "the file's script, not the one stored last");
  assert.deepEqual(new Set(requests), new Set([first, second].map((path) => pathToFileURL(path).href)));

  const refused = await highwater(["site", "--single", second]);
  assert.deepEqual([refused.status, /didn't make this file/.test(refused.stderr)], [2, true]);
  assert.match((await highwater(["site", "--single", first, "--script", "preset:five-brokers"])).stdout, /had another script/);
  await page.reload();
  await page.waitForSelector(ui.overviewRows);
}));

test("the page saves the same file as the tool, without passwords, or says why it can't", withFolder(async ({ page, context, url, at }) => {
  const text = `${SCRIPT}# ssl.key.password=hunter2\n`;
  await open(page, url);
  await write(page, text);
  // This note comes a moment after the typing, and would replace the next one.
  await says(page, "in the browser's storage");
  await page.waitForSelector(`${by("charts")}[data-partition="shared/0"]`);
  await seek(page, 2_000);
  await context.route("**/single.txt*", (route) => route.fulfill({ contentType: "text/html", body: "Sign in" }), { times: 1 });
  await share(page, "page");
  await says(page, "Check your connection");
  await save(page, at("page.html"));
  await says(page, "replaced by *** in it");
  const link = `#p:${encodeURIComponent(text)}&t=2s`;
  assert.match((await highwater(["site", "--single", at("tool.html"), "--script", link])).stderr, /replaced by/);
  const [saved, written] = ["page.html", "tool.html"].map((name) => readFileSync(at(name), "utf8"));
  assert.ok(written.startsWith(saved) && !saved.includes("hunter2"));
}));

test("the tool writes only what a figure needs, and the figure links to no playground", withFolder(async ({ page, at }) => {
  assert.equal((await highwater(["site", at(""), "--only", "figures"])).status, 0);
  const names = readdirSync(at("")).filter((name) => name !== "NOTICES.txt");
  assert.deepEqual(names.sort(), [".highwater-site", "high-water.js", "highwater_figure.js", "highwater_figure_bg.wasm", "highwater_figure_sandbox.js", "highwater_figure_sweep.js", "highwater_figure_zh-Hans.js", "highwater_figure_zh-Hant.js"]);
  const head = '<!doctype html><link rel="icon" href="data:,"><script type="module" src="high-water.js"></script>';
  writeFileSync(at("index.html"), `${head}<pre class="language-hw">topic orders\nproducer web\nrun 2s</pre>`);
  const site = await serve(at(""));
  try {
    await page.goto(site.url);
    await page.locator("high-water #verdict b").waitFor();
    assert.equal(await page.locator("high-water a:visible").count(), 0);
  } finally {
    site.close();
  }
}));

test("a saved page has no link to a file that it lacks", withFolder(async ({ page, url, at }) => {
  await open(page, url);
  await save(page, at("saved.html"));
  await open(page, pathToFileURL(at("saved.html")).href);
  const local = () => page.evaluate(() => [...document.links].filter((it) => it.protocol === "file:" && it.checkVisibility()).map((it) => it.href));
  for (const [width, menu, entry] of [[1440, ui.examples, ui.anyExample], [390, ui.more, ui.help]]) {
    await page.setViewportSize({ width, height: 844 });
    await use(page, menu).click();
    await page.waitForSelector(entry);
    assert.deepEqual(await local(), []);
    await page.keyboard.press("Escape");
  }
}));
