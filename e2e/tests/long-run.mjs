// A long run shows its charts on the way.
import assert from "node:assert/strict";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { open, write } from "../page.mjs";

test("a long run draws its charts as far as it has got, until it is stopped", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(by("story"));
  await write(page, "topic orders replicas=[1,2,3]\nproducer web rate=2000/s linger.ms=0\nrun 50m\n");
  await page.waitForSelector(`${by("charts-so-far")} svg`);
  // The previous run's story must not pass for this run's.
  await page.waitForFunction(() => getComputedStyle(document.querySelector(".stories")).opacity < 0.1);
  await use(page, ui.stopRun).click();
  await page.waitForSelector(ui.runAgain);
  assert.equal(await page.locator(by("charts-so-far")).count(), 0);
});
