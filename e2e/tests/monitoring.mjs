// What Kafka promises.
import assert from "node:assert/strict";
import { highwater } from "../cli.mjs";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { openExample, script } from "../page.mjs";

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
  assert.ok(!(await told.first().isVisible()));
  await summary.click();
  await told.first().waitFor();
  assert.match(await told.first().textContent(), /With acks=0 or acks=1, .* Lost here: 4 records/);
});
