// Links, reloads, and what the browser keeps.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { highwater, serveFile } from "../cli.mjs";
import { by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { copiedText, editor, link, open, preset, script, seek, stage, write } from "../page.mjs";

const SCRIPT = `brokers 1..3
topic shared replicas=[3,1,2]
producer web rate=20/s
at 4s crash broker 3
run 20s
`;

test("sharing copies a link to this very moment", async ({ page, context, url, newPage }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, url);
  await write(page, SCRIPT);
  await page.waitForSelector(`${by("charts")}[data-partition="shared/0"]`);
  await seek(page, 7_125);
  await use(page, ui.share).click();
  await page.waitForSelector(by("note"));
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  assert.ok(copied.startsWith(`${url}#d1:`), copied);
  assert.equal(`${page.url()}&charts=shared`, copied, "the sender's own address keeps the editor");
  const other = await newPage();
  await open(other, copied);
  assert.deepEqual(await stage(other), await stage(page));
});

test("a link opens its view, and embed code opens the picture", async ({ page, context, url, newPage }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const [other, fragment] = [await newPage(), `#p:${encodeURIComponent(SCRIPT)}&t=7s`];
  await open(other, `${url}?embed${fragment}`);
  await other.waitForSelector(`${by("charts")} svg`);
  assert.ok(!(await other.isVisible(by("flow"))), "a frame that names no view has only the charts, as in earlier releases");
  await open(page, `${url}${fragment}&charts=details`);
  await page.waitForSelector(by("promises"));
  await use(page, ui.shareAs("html")).click();
  await page.waitForSelector(by("note"));
  const code = await page.evaluate(() => navigator.clipboard.readText());
  await open(other, /src="(.*?)"/.exec(code)[1].replaceAll("&amp;", "&"));
  await other.waitForSelector(`${by("flow")} svg`);
  assert.ok(await page.isVisible(by("details")));
});

/** Shares a form that is a text, and gives what is then on the clipboard. */
async function copy(page, form) {
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await use(page, ui.shareAs(form)).click();
  return copiedText(page);
}

async function save(page, form) {
  const download = page.waitForEvent("download");
  await use(page, ui.shareAs(form)).click();
  return { name: (await download).suggestedFilename(), text: readFileSync(await (await download).path(), "utf8") };
}

test("every text is copied within its click, as WebKit demands", async ({ page, context, url }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.addInitScript(() => {
    for (const name of ["write", "writeText"]) {
      const write = navigator.clipboard[name].bind(navigator.clipboard);
      navigator.clipboard[name] = (content) => (!content || window.event?.type === "click" ? write(content) : Promise.reject(new Error("too late")));
    }
  });
  await open(page, url + link(SCRIPT));
  const forms = { link: /^http.*#d1:/, html: /^<iframe.*"border: 0"/s, mdx: /\{\{ border: 0 \}\}/, markdown: /^\[!\[shared/ };
  for (const [form, expected] of Object.entries(forms)) assert.match(await copy(page, form), expected);
});

test("embed code keeps the language and the theme, and a Chinese title names its file", async ({ page, context, url, newPage }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, `${url}?lang=zh-Hant&theme=dark${link(`# 週二的部署\n${SCRIPT}`)}`);
  const [code, other] = [await copy(page, "html"), await newPage()];
  assert.equal((await save(page, "png")).name, "週二的部署.png");
  await open(other, /src="(.*?)"/.exec(code)[1].replaceAll("&amp;", "&"));
  await other.waitForSelector('html[lang="zh-Hant"][data-theme="dark"]');
  await open(other, await other.getAttribute(ui.openPlayground, "href"));
  await other.waitForSelector('html[lang="zh-Hant"][data-theme="dark"]');
});

test("nothing that leaves the page of `highwater open` has its secret path", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  writeFileSync(join(folder, "o.hw"), SCRIPT);
  const tool = await serveFile(join(folder, "o.hw"));
  try {
    await open(page, tool.url);
    const secret = new URL(tool.url).pathname.slice(1, 9);
    for (const form of ["link", "html", "mdx"]) assert.ok(!(await copy(page, form)).includes(secret), form);
    for (const form of ["markdown", "svg", "png", "slide", "animation", "page"]) assert.ok(!(await save(page, form)).text.includes(secret), form);
    assert.match((await highwater(["run", await copy(page, "link")])).stdout, /shared\/0/);
  } finally {
    await page.close();
    tool.end();
    rmSync(folder, { recursive: true });
  }
});

test("the picture of a stopped run says that it was stopped", async ({ page, url }) => {
  await open(page, url);
  await write(page, "topic orders partitions=6 replication.factor=3\nproducer web acks=1 rate=1000/s\nat 50m pause brokers 2..3 for 2s\nat 3001s crash broker 1\nrun 1h\n");
  await page.waitForSelector(`${by("charts-so-far")} svg`);
  await use(page, ui.stopRun).click();
  await page.locator(`${by("verdict")}[data-tone="neutral"]`, { hasText: "Stopped at" }).waitFor();
  await use(page, ui.shareMenu).click();
  await page.locator(by("share-caveats"), { hasText: "The link runs the script again" }).waitFor();
  const { text } = await save(page, "svg");
  assert.match(text, />Stopped at .* of 60 min\. Until then: No acknowledged record was lost/);
  assert.doesNotMatch(text, /Nothing has failed/);
});

test("a reload finds script and instant again", async ({ page, url }) => {
  await open(page, url);
  await write(page, SCRIPT.replace("brokers 1..3", "brokers   1..3   # mine"));
  await page.waitForSelector(`${by("charts")}[data-partition="shared/0"]`);
  await seek(page, 3_000);
  await page.waitForFunction(() => location.hash.includes("t=3s"));
  const text = await script(page);
  await page.waitForLoadState("networkidle");
  await page.reload();
  await page.waitForSelector(`${by("time")}[data-time-us="3000000"]`);
  assert.equal(await script(page), text, "with the reader's own spacing");
  await page.waitForLoadState("networkidle");
  await page.goto("about:blank");
  await open(page, url);
  assert.equal(await script(page), text, "without a fragment too");
});

test("another link in the same page is followed", async ({ page, url }) => {
  await open(page, url);
  const { stdout } = await highwater(["link", "-"], SCRIPT);
  const follow = (hash) => {
    location.hash = hash;
    // The page can write its own address before it hears of the change.
    history.replaceState(null, "", "#");
  };
  await page.evaluate(follow, stdout.slice(stdout.indexOf("#")).trim());
  await page.waitForSelector(`${by("charts")}[data-partition="shared/0"]`);
});

test("a link that cannot be read gives a message and a page", async ({ page, url }) => {
  const { stdout } = await highwater(["link", "-"], SCRIPT);
  await open(page, url + stdout.slice(stdout.indexOf("#")).trim().slice(0, -9));
  assert.ok((await page.textContent(by("bad-link"))).length > 40);
  await write(page, SCRIPT);
  await page.waitForSelector(`${by("charts")}[data-partition="shared/0"]`);
  assert.equal(await page.locator(by("bad-link")).count(), 0);
  // As long as the browser lets an address be.
  await page.evaluate(() => (location.hash = `#d1:${"A".repeat(2_000_000)}`));
  await page.waitForSelector(by("bad-link"));
  assert.equal(await script(page), SCRIPT, "what was there stays");
  assert.match(await page.textContent(by("bad-link")), /Your script is unchanged/);
});

test("a link that is cut in its earlier run says that only that is missing", async ({ page, url }) => {
  await open(page, `${url}#d1:Qw59_EGGP3CAYQNyNih7AACMBZg&b=Qw59_EGGJ`);
  assert.match(await page.textContent(by("bad-link")), /^This link's earlier run can't be read.* the link's script without the comparison/);
});

test("without the editor's module the plain field does", async ({ page, context, url }) => {
  await context.route("**/editor.js*", (route) =>
    route.fulfill({ status: 200, contentType: "text/javascript", body: "export {};" }),
  );
  await open(page, url);
  await use(page, ui.plainEditor).fill(SCRIPT);
  await page.waitForSelector(`${by("charts")}[data-partition="shared/0"]`);
  await tab(page, "logs");
  await use(page, ui.quick(1)).click();
  await page.waitForSelector(`${by("broker-1")}[data-status="down"]`);
  await use(page, ui.undo).click();
  await page.waitForSelector(`${by("broker-1")}:not([data-status="down"])`);
  assert.equal(await script(page), SCRIPT);
});

test("a link leaves the reader's own script alone", async ({ page, url, newPage }) => {
  await open(page, url);
  await write(page, SCRIPT);
  await page.waitForSelector(`${by("charts")}[data-partition="shared/0"]`);
  await page.evaluate(() => (location.hash = "#p:topic%20other%20replicas=[1,2]%0Arun%205s"));
  await page.waitForSelector(`${by("charts")}[data-partition="other/0"]`);
  assert.match(await page.title(), /^other, 2 brokers/);
  await preset(page, "five-brokers");
  await page.waitForSelector(ui.overviewRows);
  const later = await newPage();
  await open(later, url);
  assert.equal(await script(later), SCRIPT);
  // The menu leads back there too, with its name.
  await use(page, ui.ownScript).click();
  await page.waitForSelector(`${by("charts")}[data-partition="shared/0"]`);
  assert.match(await page.title(), /^shared, 3 brokers/);
});
