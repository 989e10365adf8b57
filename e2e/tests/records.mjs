// What became of the records: sums, list, availability; and from a row to its instant and its why.
import assert from "node:assert/strict";
import { highwater } from "../cli.mjs";
import { by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross, open, openExample, script, uncovered } from "../page.mjs";

const rows = (page) => page.locator(ui.recordRow);
const chip = (page, fate) => page.locator(ui.fate(fate));

test("lost records are listed, and lead to when and why they were lost", async ({ page, url }) => {
  await openExample(page, url, "sync-vs-async");
  const report = JSON.parse((await highwater(["run", "-", "--json"], await script(page))).stdout);
  const lost = report.records.filter(({ fates }) => fates.includes("lost"));
  const many = lost.reduce((sum, { count }) => sum + count, 0);
  assert.ok(many > 0);
  await use(page, ui.listLost).click();
  await page.waitForSelector(`${by("records")}[data-fate="lost"]`);
  assert.equal(await chip(page, "lost").getAttribute("data-value"), String(many));
  const counts = await rows(page).evaluateAll((all) => all.map((row) => Number(row.dataset.count)));
  assert.equal(counts.reduce((sum, count) => sum + count, 0), many);
  assert.ok(counts.length < lost.length, "records with the same fate are in one row");
  const first = rows(page).first();
  assert.equal(await first.getAttribute("data-first"), String(lost[0].first));
  assert.match(await first.textContent(), /Broker \d became leader without \d+ records/);
  await first.click();
  await page.waitForSelector(`${by("time")}[data-time-us="${lost[0].lost_at.time_us}"]`);
  const why = await page.textContent(by("why"));
  assert.match(why, /lost/);
  assert.match(why, new RegExp(`${lost[0].first}`));
});

test("on a phone the verdict stays in sight above the lost records", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await use(page, ui.listLost).click();
  await page.waitForSelector(`${by("pane")}:focus`);
  await uncovered(page, `.verdict .sentence, ${ui.fate("lost")}`);
});

test("every fate is counted as the tool counts, and filters the list", async ({ page, url }) => {
  await openExample(page, url, "min-insync-replicas");
  await page.keyboard.press("r");
  await page.waitForSelector(`${by("records")} .chips`);
  const report = JSON.parse((await highwater(["run", "-", "--json"], await script(page))).stdout);
  const words = { late: "late", refused: "refused", "in-doubt": "in_doubt", duplicated: "duplicated" };
  for (const [fate, word] of Object.entries(words)) {
    const of = report.records.filter(({ fates }) => fates.includes(word));
    const many = of.reduce((sum, { count }) => sum + count, 0);
    assert.equal(await chip(page, fate).getAttribute("data-value"), String(many), fate);
    if (many === 0) continue;
    await chip(page, fate).click();
    await page.waitForSelector(`${by("records")}[data-fate="${fate}"]`);
    assert.ok((await rows(page).count()) <= of.length, fate);
  }
  const [known] = report.availability;
  const cells = page.locator(`${by("availability")} [data-partition="0"] td`);
  const shown = await cells.evaluateAll((all) => all.map((cell) => Number(cell.dataset.ppm)));
  const lifetime = report.end_us - known.since_us;
  const led = Math.floor(((lifetime - known.no_working_leader_us) * 1e6) / lifetime);
  const written = Math.floor(((lifetime - known.writes_stopped_us) * 1e6) / lifetime);
  assert.deepEqual(shown, [led, known.progress_ppm, written]);
  assert.ok((await page.locator(`${by("latency")} tbody tr`).count()) > 0);
});

test("a long list is shown in parts", async ({ page, url }) => {
  await openExample(page, url, "five-brokers");
  await page.keyboard.press("r");
  await chip(page, "any").click();
  const more = page.locator(ui.recordsMore);
  await more.waitFor();
  assert.equal(await rows(page).count(), 25);
  await more.click();
  await rows(page).nth(25).waitFor();
});

test("on a phone the records have a tab, in Chinese too", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openExample(page, `${url}?lang=zh-Hant`, "sync-vs-async");
  await tab(page, "records");
  await chip(page, "notable").click();
  await rows(page).first().waitFor();
  assert.equal(await page.isVisible(by("stage")), false);
  await fitsAcross(page);
  await rows(page).first().click();
  await page.waitForSelector(`${by("why")}`, { state: "visible" });
});
