// The menu of scripts, the reader's own among them; and the forms in which one shares.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, fitsAcross, link, open, openExample, preset, script, seek, stage, write } from "../page.mjs";

const SCRIPT = `brokers 1..3
topic mine replicas=[3,1,2]
producer web acks=1 rate=20/s
run 20s
`;

test("scripts are found by typing and chosen with the keyboard", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.examples).click();
  await page.waitForSelector(`${ui.findScript}:focus`);
  // Until the engine answers, the list shows what it found for the text before.
  await page.keyboard.insertText("can't write");
  const items = page.locator(ui.anyExample);
  await items.first().and(page.locator(`${ui.example("two-replicas-minimum-two")}[data-found]`)).waitFor();
  const found = await items.evaluateAll((all) => all.map((item) => item.dataset.preset));
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  assert.equal(await page.evaluate(() => document.activeElement.dataset.preset), found[1]);
  // A letter goes into the field, not to the page, where `e` would open the editor.
  await page.keyboard.press("e");
  assert.equal(await page.inputValue(ui.findScript), "can't writee");
  await page.keyboard.press("Backspace");
  await page.keyboard.press("Enter");
  await page.waitForSelector(ui.findScript, { state: "detached" });
  await page.waitForSelector(`${ui.examples}:focus`);
  assert.match(await page.title(), /^Two replicas, min.insync.replicas=2, one broker down/);
  // It opens when writes are refused, with the answer and the thread that asks.
  const about = page.locator(by("about"));
  assert.match(await about.innerText(), /both replicas must be in sync/);
  assert.match(await about.locator("a").first().getAttribute("href"), /^https:\/\/github\.com\//);
  await page.waitForSelector(`${by("time")}[data-time-us="8000000"]`);
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await page.waitForSelector(ui.findScript, { state: "detached" });
  await page.waitForSelector(`${ui.examples}:focus`);
});

test("the menu begins with a dozen examples, and restores one that was changed", async ({ page, url }) => {
  await open(page, url);
  const original = await script(page);
  await write(page, original.replace("acks=1", "acks=0"));
  await page.locator(ui.examples).getByText("(edited)").waitFor();
  await use(page, ui.restoreExample).click();
  await page.locator(ui.examples).getByText("Examples").waitFor();
  assert.equal(await script(page), original);
  await use(page, ui.examples).click();
  await page.waitForSelector(ui.anyExample);
  assert.equal(await page.locator(".examples").first().locator(ui.anyExample).count(), 12);
  assert.equal(await page.locator(`${ui.restoreExample}, ${ui.example("min-isr-freeze")}`).count(), 0);
  await preset(page, "min-isr-freeze");
  await page.locator(ui.examples).getByText("the high watermark is stuck").waitFor();
});

test("a link to an example opens at its answer", async ({ page, url }) => {
  await openExample(page, url, "zombie-leader");
  await page.waitForSelector(`${by("time")}[data-time-us="12000000"]`);
});

test("an example plays up to its answer, and stays there", async ({ page, url }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, url);
  await preset(page, "two-replicas-minimum-two");
  await page.waitForSelector(by("about"));
  await page.waitForFunction((time) => Number(document.querySelector(time).dataset.timeUs) < 8e6, by("time"));
  // The address gets an instant only when the clock has stopped.
  await page.waitForURL(/&t=8s/);
  await page.waitForSelector(`${by("time")}[data-time-us="8000000"]`);
});

test("a menu that is closed before it has opened gives the focus back", async ({ page, url }) => {
  await open(page, url);
  const isFocused = await page.evaluate(async (button) => {
    const presets = document.querySelector(button);
    const changed = () =>
      new Promise((then) => {
        new MutationObserver(then).observe(presets, { attributeFilter: ["aria-expanded"] });
      });
    const opens = changed();
    presets.focus();
    presets.click();
    await opens;
    const closes = changed();
    presets.dispatchEvent(new KeyboardEvent("keydown", { key: "Escape", bubbles: true }));
    await closes;
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    return document.activeElement.matches(button);
  }, ui.examples);
  assert.ok(isFocused);
});

test("one's own scripts are named, deleted and brought back", async ({ page, url }) => {
  await open(page, url);
  await write(page, SCRIPT);
  await page.waitForSelector(`${by("charts")}[data-partition="mine/0"]`);
  await use(page, ui.newScript).click();
  await page.waitForSelector(by("empty"));
  assert.equal(await script(page), "");
  await page.waitForSelector(`${ui.editor}:focus`);
  await use(page, ui.renameScript).click();
  await page.waitForSelector(`${ui.scriptName}:focus`);
  await page.keyboard.type("Before the upgrade");
  await page.keyboard.press("Enter");
  const own = page.locator(ui.ownScript);
  await own.getByText("Before the upgrade").waitFor();
  await use(page, ui.deleteScript).click();
  await page.waitForSelector(`${ui.restoreScript}:focus`);
  assert.equal(await own.count(), 0);
  await page.keyboard.press("Enter");
  await own.click();
  await page.waitForSelector(`${by("charts")}[data-partition="mine/0"]`);
  assert.match(await page.title(), /^Before the upgrade/);
});

test("on a phone both menus fit, and no keyboard covers them", async ({ context, url }) => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const page = await (await context.browser().newContext(phone)).newPage();
  await open(page, url);
  for (const menu of [ui.examples, ui.more]) {
    await use(page, menu).tap();
    const popup = page.locator(".bar .popup");
    await popup.waitFor();
    await fitsAcross(page);
    const box = await popup.boundingBox();
    assert.ok(box.x >= 0 && box.y + box.height <= 844, JSON.stringify(box));
    assert.notEqual(await page.evaluate(() => document.activeElement.tagName), "INPUT");
    const buttons = popup.locator("button");
    const heights = await buttons.evaluateAll((all) => all.map((e) => e.offsetHeight));
    assert.ok(Math.min(...heights) >= 40, "large enough for fingers");
    await page.keyboard.press("Escape");
    await popup.waitFor({ state: "detached" });
  }
  await page.context().close();
});

const share = (page, form) => use(page, ui.shareAs(form)).click();

test("the embed code shows the same instant", async ({ page, context, site, url, newPage }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, url + link(SCRIPT));
  await page.waitForSelector(`${by("charts")}[data-partition="mine/0"]`);
  await seek(page, 7_125);
  await share(page, "html");
  await page.waitForSelector(by("note"));
  await page.waitForSelector(`${ui.shareMenu}:focus`);
  const code = await page.evaluate(() => navigator.clipboard.readText());
  const book = await newPage();
  const head = '<!doctype html><title>A book</title><link rel="icon" href="data:,">';
  await book.goto(site.put("frame.html", `${head}${code}`));
  const frame = await (await book.waitForSelector("iframe")).contentFrame();
  await frame.waitForSelector(by("verdict"));
  assert.deepEqual(await stage(frame), await stage(page));
});

/** Saves the charts in a form; gives the file's name and its bytes. */
async function save(page, form) {
  const [download] = await Promise.all([page.waitForEvent("download"), share(page, form)]);
  return [download.suggestedFilename(), await readFile(await download.path())];
}

test("pictures have a heading, charts, and a background of their own", async ({ page, url }) => {
  await open(page, url + link(SCRIPT));
  await page.waitForSelector(`${by("charts")}[data-partition="mine/0"]`);
  const [svgName, svg] = await save(page, "svg");
  assert.equal(svgName, "mine-3-brokers-acks-1.svg");
  assert.match(svg.toString(), />mine, 3 brokers, acks=1<\/text>/);
  assert.match(svg.toString(), />No acknowledged record was lost\.<\/text>/);
  const grounds = { light: [255, 255, 255, 255], dark: [23, 30, 38, 255] };
  for (const [theme, ground] of Object.entries(grounds)) {
    await use(page, ui.theme(theme)).click();
    const [name, png] = await save(page, "png");
    assert.equal(name, "mine-3-brokers-acks-1.png");
    const seen = await page.evaluate(async (base64) => {
      const image = new Image();
      image.src = `data:image/png;base64,${base64}`;
      await image.decode();
      const canvas = new OffscreenCanvas(image.width, image.height);
      const context = canvas.getContext("2d");
      context.drawImage(image, 0, 0);
      const pixels = context.getImageData(0, 0, image.width, image.height).data;
      const colours = new Set(new Uint32Array(pixels.buffer));
      const corners = [0, pixels.length - 4].map((at) => [...pixels.slice(at, at + 4)]);
      return { width: image.width, colours: colours.size, corners };
    }, png.toString("base64"));
    assert.deepEqual(seen.corners, [ground, ground], theme);
    assert.ok(seen.width === 2048 && seen.colours > 50, JSON.stringify(seen));
  }
});

test("what cannot be copied is shown to be copied by hand", async ({ page, url }) => {
  // Without the permission, as in a frame of another page.
  await page.addInitScript(() => {
    Object.defineProperty(navigator, "clipboard", { value: undefined });
  });
  await open(page, url);
  await editor(page);
  const forms = { link: /#d1:/, mdx: /\{\{ border: 0 \}\}/, markdown: /\.svg\)\]\(http/ };
  for (const [form, words] of Object.entries(forms)) {
    await share(page, form);
    assert.match(await page.inputValue(ui.copyText), words);
    await page.keyboard.press("Escape");
    await page.waitForSelector("dialog", { state: "detached" });
    await page.waitForSelector(`${ui.shareMenu}:focus`);
  }
});
