// A figure tells its notes, or else the steps of its story.
import assert from "node:assert/strict";
import { test } from "../harness.mjs";
import { drawn } from "../page.mjs";

const LOSS = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=100/s\nat 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\nrun 30s\n";
const NOTED = `${LOSS}at 1s note "Calm"\nat 15s note "Look at &lt;b>broker 1&lt;/b>"\n`;

async function show(page, site, script, attributes = "") {
  const figure = `<high-water ${attributes}><pre hidden>${script}</pre></high-water>`;
  await page.goto(site.put("notes.html", `<!doctype html><link rel="icon" href="data:,"><script type="module" src="high-water.js"></script><body>${figure}`));
  await drawn(page);
}

const stop = (page, words) => page.locator("#stops .shown", { hasText: words }).waitFor();
const height = (page) => page.locator("high-water").evaluate(({ offsetHeight }) => offsetHeight);

test("a figure rests at a note, and plays from note to note", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await show(page, site, NOTED);
  await stop(page, "Note 2 of 2, at 15.0 sLook at <b>broker 1</b>");
  assert.equal(await page.locator("#marks i").count(), 2);
  const before = await height(page);
  await page.getByRole("button", { name: "Play from the start" }).click();
  await stop(page, "Calm");
  await page.getByRole("button", { name: "Next note" }).click();
  await stop(page, "Look at");
  await page.getByRole("button", { name: "Play to the end" }).waitFor();
  await page.getByRole("button", { name: "Back" }).click();
  await stop(page, "Calm");
  assert.equal(await height(page), before);
});

test("a figure lays out only the nearby notes, and reaches each", async ({ page, site }) => {
  const notes = Array.from({ length: 2_000 }, (_, index) => `at ${(index + 1) * 10}ms note "N"\n`);
  await show(page, site, LOSS + notes.join(""), 'at="10s"');
  await stop(page, "Note 1,000 of 2,000");
  assert.deepEqual([await page.locator("#stops p:not(#hint)").count(), await page.locator("#marks i").count()], [50, 50]);
  await page.getByRole("button", { name: "Play from the start" }).click();
  await stop(page, "Note 1 of 2,000");
  await page.locator("high-water").evaluate((figure) => figure.seek(30e6));
  await stop(page, "Only the nearest 50 of 2,000 notes are marked.");
  await page.getByRole("button", { name: "Back" }).click();
  await stop(page, "Note 2,000 of 2,000");
});

test("with autoplay, a figure goes on from a note by itself", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await show(page, site, NOTED, "autoplay");
  await stop(page, "Calm");
  await stop(page, "Look at");
});

test("without notes, the play button goes through the story's steps, in the page's language", async ({ page, site }) => {
  await show(page, site, LOSS, 'lang="zh-Hans"');
  assert.ok(await page.locator("#tour").isHidden());
  await page.locator("#controls button").click();
  await stop(page, "第 1 步（共 5 步）");
  await page.getByRole("button", { name: "下一步" }).click();
  await stop(page, "第 2 步");
});

test("a figure without the verdict doesn't give its story away", async ({ page, site }) => {
  await show(page, site, LOSS, 'show="stage controls timeline"');
  await page.locator("#controls button").click();
  await page.getByRole("button", { name: "Pause" }).waitFor();
  assert.ok(await page.locator("#tour").isHidden());
});
