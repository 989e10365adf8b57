// The page in other shapes: narrow, in a frame, dark, in Chinese.
import assert from "node:assert/strict";
import { actOnLog, by, find, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, fitsAcross, leads, link, open, openExample, preset, ready, seek, uncovered } from "../page.mjs";

test("on a narrow screen everything is in reach and fits", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url);
  for (const name of ["charts", "logs", "requests", "controller", "records", "compare", "events", "details", "story", "script"]) {
    await tab(page, name);
    await fitsAcross(page);
    const small = await page.evaluate((problemCount) => {
      const shown = (e) => e.checkVisibility({ visibilityProperty: true }) && e.offsetWidth > 0;
      const parts = document.querySelectorAll("button, .pick, input, a.button");
      // The picture gives its own buttons their size.
      const least = (e) => (e.closest(".nodes") ? 24 : 39.5);
      const low = [...parts].filter((e) => shown(e) && e.getBoundingClientRect().height < least(e));
      return low
        .filter((e) => !e.closest(`.overview, .verdict, ${problemCount}, .skip, label:has([type=checkbox])`))
        .map((e) => e.outerHTML.slice(0, 90));
    }, ui.problemCount);
    assert.deepEqual(small, [], `large enough for fingers: ${name}`);
  }
  await editor(page);
  await tab(page, "logs");
  await seek(page, 5_000);
  await actOnLog(page, 1, "Stop");
  await page.waitForSelector(`${by("broker-1")}:not([data-status="leader"])`);
  await use(page, ui.tab("script")).click();
  assert.ok(await page.isVisible(ui.editor));
});

test("a phone shows the run, the story or the script, and More has what the header lacks", async ({ context, page, url }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url);
  await use(page, ui.crashLeader).click();
  const seen = () => Promise.all([by("flow"), by("stories"), ".editor"].map((it) => page.isVisible(it)));
  assert.deepEqual(await seen(), [true, false, false]);
  await tab(page, "script");
  assert.deepEqual(await seen(), [false, false, true]);
  await tab(page, "story");
  assert.deepEqual(await seen(), [false, true, false]);
  const story = page.locator(by("story"));
  await find.storyStep(story, "became leader").click();
  assert.deepEqual(await seen(), [true, false, false], "a step is shown in the picture");
  await use(page, ui.shareInMore).click();
  await use(page, ui.share).click();
  assert.match(await page.evaluate(() => navigator.clipboard.readText()), /#d1:/);
  await use(page, ui.undoInMore).click();
  await page.waitForSelector(ui.crashLeader);
});

test("on a phone, all of More is in sight, and a fault at the charts' edge doesn't widen the page", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 667 });
  await open(page, `${url}${link("brokers 1..3\ntopic orders\nproducer web rate=2/s\nat 5200ms pause broker 3 for 10s\nrun 20s\n")}&t=5s&w=4s-6.01s`);
  await page.locator(ui.faultHandle).nth(1).waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await use(page, ui.more).click();
  await uncovered(page, ui.theme("dark"));
});

test("a frame has a language, and takes a crash back", async ({ page, url }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  await open(page, `${url}?embed`);
  await use(page, ui.crashLeader).click();
  await use(page, ui.language).selectOption("zh-Hans");
  await page.waitForSelector(`html[lang="zh-Hans"] ${ui.cure}`);
  await use(page, ui.inFrameMenu("Undo")).click();
  await page.waitForSelector(ui.crashLeader);
});

test("between a phone and a desk the page fits", async ({ page, url }) => {
  await openExample(page, url, "late-metadata-forgets-proposal");
  for (const width of [820, 960, 1024, 1100, 1280]) {
    await page.setViewportSize({ width, height: 768 });
    await fitsAcross(page);
  }
});

test("the verdict has room for long remedies", async ({ page, url }) => {
  await open(page, url);
  for (const id of ["retries-duplicate", "min-insync-replicas", "all-replicas-die"]) {
    await preset(page, id);
    for (const [width, height] of [[1440, 900], [1280, 680], [390, 844]]) {
      await page.setViewportSize({ width, height });
      await page.waitForSelector(ui.cure);
      if (width < 800) await fitsAcross(page);
      const overlap = await page.locator(by("verdict")).evaluate((verdict) => {
        const box = (part) => verdict.querySelector(part).getBoundingClientRect();
        const [sentence, next, second] = [".sentence", ".next", ".second"].map(box);
        const meet = (a, b) => a.right > b.left && b.right > a.left && a.bottom > b.top && b.bottom > a.top;
        return [meet(sentence, next), meet(sentence, second), meet(next, second)];
      });
      assert.deepEqual(overlap, [false, false, false], `${id} at ${width}`);
    }
  }
});

const FRAME = (url) => `<!doctype html><title>A page of a book</title><link rel="icon" href="data:,">
<iframe sandbox="allow-scripts" width="640" height="360" src="${url}"></iframe>`;

test("in a sandboxed frame: stage, charts, transport, and no editor", async (tools) => {
  const { page, site, url } = tools;
  await page.goto(site.put("book.html", FRAME(`${url}?embed`)));
  const frame = page.frames().find((f) => f.url().includes("?embed"));
  await ready(frame);
  await tab(frame, "charts");
  for (const part of ["charts", "transport"]) {
    const box = await frame.locator(`.${part}`).boundingBox();
    const outer = await page.locator("iframe").boundingBox();
    assert.ok(box.height > 24 && box.y + box.height <= outer.y + outer.height + 1, part);
  }
  assert.equal(await frame.locator(".editor").count(), 0);
  assert.ok((await frame.locator(`${by("charts")} svg [data-chart]`).count()) === 2);
  await fitsAcross(frame);
  await use(frame, ui.scrub).fill("3000");
  await leads(frame, 1);
  await use(frame, ui.quick(1)).click();
  await frame.waitForSelector(`${by("broker-1")}[data-status="down"]`);
  const link = await frame.getAttribute(ui.openPlayground, "href");
  assert.match(link, /\/\?lang=en#d1:[\w-]+&t=3s&charts=logs$/, "the full page opens with what is shown");
  await page.goto(link);
  await page.waitForSelector(`${by("broker-1")}[data-status="down"]`);
});

test("in a frame, every fault is named and can be grasped", async ({ page, site, url }) => {
  const script = "brokers 1..3\ntopic orders\nat 5s pause brokers 2..3 for 12s\nat 11s crash broker 1\nrun 30s\n";
  await page.goto(site.put("book.html", FRAME(`${url}?embed#p:${encodeURIComponent(script)}`)));
  const frame = page.frames().find((f) => f.url().includes("?embed"));
  await ready(frame);
  for (const hasText of ["pause", "crash 1", "resume"]) await frame.locator(`${by("charts")} text`, { hasText }).first().waitFor();
  assert.equal(await frame.locator(ui.faultHandle).count(), 3);
  await uncovered(frame, ui.faultHandle);
});

test("in a frame, the values of an instant are all in sight", async ({ page, site, url }) => {
  await page.goto(site.put("book.html", FRAME(`${url}?embed`)));
  const frame = page.frames().find((f) => f.url().includes("?embed"));
  await ready(frame);
  await tab(frame, "charts");
  const canvas = frame.locator(`${by("charts")} .canvas`);
  await canvas.hover();
  await frame.locator(by("readout")).waitFor();
  const [box, room] = [await frame.locator(by("readout")).boundingBox(), await canvas.boundingBox()];
  assert.ok(box.y >= room.y && box.y + box.height <= room.y + room.height, JSON.stringify([box, room]));
});

test("dark, by the system or by choice", async ({ page, url }) => {
  const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  await page.emulateMedia({ colorScheme: "dark" });
  await open(page, url);
  const dark = await background();
  await use(page, ui.theme("light")).click();
  const light = await background();
  assert.notEqual(dark, light);
  await page.waitForLoadState("networkidle");
  await page.reload();
  await ready(page);
  assert.equal(await background(), light, "the choice is kept");
  await use(page, ui.theme("auto")).click();
  assert.equal(await background(), dark);
});

test("a browser without light-dark() has the same colours", async ({ page, url }) => {
  await open(page, url);
  const styles = await page.evaluate(() => Array.from(document.querySelectorAll("style"), (style) => style.textContent).join());
  assert.match(styles, /--hw-panel:/);
  assert.doesNotMatch(styles, /light-dark\(/);
});

test("in Chinese, simplified and traditional", async ({ page, url }) => {
  await openExample(page, url, "article-example");
  for (const [tag, words] of [["zh-Hans", "已确认的消息没有丢失。"], ["zh-Hant", "已確認的訊息沒有遺失。"]]) {
    await use(page, ui.language).selectOption(tag);
    await page.waitForSelector(`html[lang="${tag}"]`);
    assert.match(await page.textContent(by("verdict")), new RegExp(words));
    const chart = await page.getAttribute(`${by("charts")} svg`, "lang");
    assert.equal(chart, tag);
    await page.waitForSelector(`${by("charts")} svg[lang="${tag}"]`);
  }
  // A page that is left while it loads something has that request aborted.
  await page.waitForLoadState("networkidle");
  await page.reload({ waitUntil: "networkidle" });
  await page.waitForSelector('html[lang="zh-Hant"]');
  await page.goto(`${url}?lang=zh-CN`);
  await page.waitForSelector('html[lang="zh-Hans"]');
});
