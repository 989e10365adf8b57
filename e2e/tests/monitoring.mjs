// What Kafka promises, and what its metrics would have shown.
import assert from "node:assert/strict";
import { highwater } from "../cli.mjs";
import { by, find, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross, openExample, openWorked, script, seek } from "../page.mjs";

test("guarantees are listed by name, as on the command line", async ({ page, url }) => {
  await openExample(page, url, "sync-vs-async");
  await use(page, ui.details).click();
  const summary = page.locator(by("promises"));
  await summary.waitFor();
  const report = JSON.parse((await highwater(["run", "-", "--json"], await script(page))).stdout);
  const ids = report.promises.map(({ id }) => id).sort();
  const told = page.locator("[data-promise]");
  assert.deepEqual((await told.evaluateAll((all) => all.map((e) => e.dataset.promise))).sort(), ids);
  assert.equal(await summary.getAttribute("data-broken"), "0");
  assert.match(await told.first().textContent(), /With acks=0 or acks=1, .* Lost here: 4 records/);
});

test("metrics are those of the tool, at the instant shown", async ({ page, url }) => {
  await openWorked(page, url);
  await tab(page, "controller");
  await use(page, ui.metricsToggle).click();
  const report = JSON.parse((await highwater(["run", "-", "--json"], await script(page))).stdout);
  for (const millis of [0, 9000, 15000]) {
    await seek(page, millis);
    const shown = await page.locator(`${by("metrics")} tr[data-metric]`).evaluateAll((rows) =>
      rows.map(({ dataset }) => `${dataset.metric} ${dataset.value}`),
    );
    const wanted = report.metrics.map(({ name, points }) => {
      const value = points.filter(([time]) => time <= millis * 1000).at(-1)[1];
      return `${name.split("name=")[1]} ${value < 0 ? "" : value}`;
    });
    assert.deepEqual(shown, wanted, `at ${millis} ms`);
  }
  const row = page.locator(`${by("metrics")} tr[data-metric="FencedBrokerCount"]`);
  await find.buttonOf(row).first().click();
  await page.waitForSelector(`${by("time")}:not([data-time-us="15000000"])`);
});

test("on a phone metrics stand with the controller, within the page", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openWorked(page, url);
  assert.ok(!(await page.isVisible(by("metrics"))));
  await tab(page, "controller");
  await use(page, ui.metricsToggle).click();
  await page.waitForSelector(`${by("metrics")} table`);
  await fitsAcross(page);
});
