// A sender writes a title and notes. A receiver sees them first, in the page and in a frame.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross, hold, link, open, ready, script, seek } from "../page.mjs";

const LOSS = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=100/s\nat 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\nrun 30s\n";
const TITLE = "Why <b>Tuesday</b> lost orders";
const LAST = "Look at broker 1: <i>only</i> it has the last orders.";
const TOLD = `# ${TITLE}\n${LOSS}at 5.5s note "Paused."\nat 15s note "${LAST}"\n`;

const stop = (page, words) => page.locator(by("stop"), { hasText: words }).waitFor();

async function violations(page) {
  await page.addScriptTag({ path: createRequire(import.meta.url).resolve("axe-core") });
  return page.evaluate(async () => (await globalThis.axe.run()).violations.map(({ id, nodes }) => `${id} ${nodes[0].html}`));
}

test("a sender writes a title and notes, and changes one at its mark", async ({ page, context, url, newPage }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, `${url}${link(LOSS)}&t=5.5s`);
  await use(page, ui.shareTitle).fill(TITLE);
  await use(page, ui.shareNote).fill("First try");
  assert.deepEqual(await violations(page), []);
  await page.keyboard.press("Enter");
  await stop(page, "First try");
  await seek(page, 15_000);
  await use(page, ui.shareNote).fill(LAST);
  await page.keyboard.press("Escape");
  await stop(page, LAST);
  await page.locator(ui.noteMark).first().click();
  await stop(page, "First try");
  await use(page, ui.noteText).click();
  assert.equal(await page.inputValue(ui.shareNote), "First try");
  await use(page, ui.shareNote).fill("长".repeat(250));
  await page.getByRole("alert").getByText("the limit is 200 characters").waitFor();
  assert.equal(await page.inputValue(ui.shareNote), "长".repeat(200));
  await use(page, ui.shareNote).fill('Say "paused"');
  await use(page, ui.share).click();
  await page.locator(by("note"), { hasText: "Link copied" }).waitFor();
  assert.match(await script(page), /^# Why .*\n(.*\n)*at 5.5s note "Say “paused”"\n/);

  const other = await newPage();
  await open(other, await page.evaluate(() => navigator.clipboard.readText()));
  assert.equal(await other.innerText(by("told-title")), TITLE);
  await stop(other, "Note 1 of 2, at 5.5 s");
});

for (const [width, height] of [[390, 844], [1366, 768]]) {
  test(`a receiver's first screen of ${width} pixels has the title, the verdict, the instant and the note`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    const release = await hold(page);
    await page.goto(`${url}${link(TOLD)}&t=15s&charts=shared`, { waitUntil: "commit" });
    await page.locator(by("linked"), { hasText: LAST }).waitFor();
    assert.equal(await page.innerText(`${by("linked")} h2`), TITLE);
    assert.ok(await page.isVisible("#placeholder progress"));
    release();
    await ready(page);
    await page.locator(by("reason"), { hasText: "Only broker 1" }).waitFor();
    await stop(page, LAST);
    for (const part of [by("told-title"), by("verdict"), by("flow"), by("stop"), ".pill", ui.tourGo, ui.changeIt]) {
      const box = await page.locator(part).boundingBox();
      assert.ok(box.y >= 0 && box.y + box.height <= height, part);
    }
    assert.equal(await page.innerText(".pill"), "15.0 s");
    await fitsAcross(page);
    assert.deepEqual(await violations(page), []);

    await page.emulateMedia({ reducedMotion: "no-preference" });
    const place = await page.locator(by("charts")).boundingBox();
    await use(page, ui.tourGo).click();
    await stop(page, "Paused.");
    assert.deepEqual([await page.innerText(".pill"), await page.innerText(ui.tourGo)], ["5.5 s", "Next note"]);
    assert.deepEqual(await page.locator(by("charts")).boundingBox(), place, "nothing moves");
    await use(page, ui.changeIt).click();
    await page.waitForSelector(`${by("time")}[data-time-us="5500000"]`, { state: "attached" });
    await page.waitForSelector(ui.cure);
    await page.waitForSelector(".panel.script");
  });
}

test("on a phone, a link to a script with an error shows that script", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${url}${link(TOLD.replace("rate", "rat"))}&charts=shared`);
  await page.waitForSelector(by("no-run"));
  await page.waitForSelector(".panel.script");
  assert.match(await script(page), /rat=100/);
});

test("on a phone that lies on its side, the note is on the first screen", async ({ page, url }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  await open(page, `${url}${link(TOLD)}&t=15s&charts=shared`);
  await stop(page, LAST);
  const [note, button] = [await page.locator(by("stop")).boundingBox(), await page.locator(ui.tourGo).boundingBox()];
  assert.ok(note.y + note.height <= button.y);
});

test("a frame has the title, and goes through the notes or the story's steps", async ({ page, url, newPage }) => {
  await page.setViewportSize({ width: 720, height: 720 });
  await open(page, `${url}?embed${link(TOLD)}&t=15s&charts=animation`);
  assert.equal(await page.innerText(by("told-title")), TITLE);
  await use(page, ui.tourBack).click();
  await stop(page, "Paused.");
  assert.ok(await page.locator(".center").evaluate((center) => center.scrollHeight <= center.clientHeight));

  const other = await newPage();
  await open(other, `${url}?embed${link(LOSS)}&t=15s&charts=animation,shared`);
  await other.locator(by("tour"), { hasText: "step by step" }).waitFor();
  await use(other, ui.tourGo).click();
  await stop(other, "Step 1 of 5");
});
