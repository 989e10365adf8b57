// A long run shows its charts on the way.
import assert from "node:assert/strict";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { open, write } from "../page.mjs";

test("a long run draws its charts as far as it has got, until it is stopped", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.addGroup).click();
  await page.waitForSelector(by("group-table"));
  await write(page, "topic orders replicas=[1,2,3]\nproducer web rate=2000/s linger.ms=0\nrun 50m\n");
  await page.waitForSelector(`${by("charts-so-far")} svg`);
  // The previous run's "0 skipped" must not pass for this run's.
  await page.waitForFunction((table) => getComputedStyle(document.querySelector(table)).opacity < 0.1, by("group-table"));
  await use(page, ui.stopRun).click();
  await page.waitForSelector(ui.runAgain);
  assert.equal(await page.locator(by("charts-so-far")).count(), 0);
});
