// The further charts, and the data of all charts.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { highwater } from "../cli.mjs";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross, link, open, ready, seek } from "../page.mjs";

const STALL = `topic orders replicas=[1,2,3] min.insync.replicas=2
producer web acks=all rate=20/s
at 10s crash broker 3 for 20s
run 40s
`;
const METRIC = "UnderReplicatedPartitions";
const shown = (page) => page.locator(".graph").evaluateAll((all) => all.map((it) => it.dataset.testid.slice("graph-".length)));

async function saved(page, control) {
  const [file] = await Promise.all([page.waitForEvent("download"), use(page, control).click()]);
  return readFile(await file.path(), "utf8");
}

for (const viewport of [{ width: 1280, height: 800 }, { width: 390, height: 844 }]) {
  test(`a chart is added below the main ones, and comes into sight, at ${viewport.width} px`, async ({ page, url }) => {
    await page.setViewportSize(viewport);
    const height = async () => (await page.locator('[data-chart="offsets"]').boundingBox()).height;
    await open(page, `${url}${link(STALL)}&t=15s&charts=main`);
    const before = await height();
    await use(page, ui.metric(METRIC)).click();
    await page.waitForFunction((graph) => {
      const box = document.querySelector(graph)?.getBoundingClientRect();
      return box && box.top >= 0 && box.bottom <= innerHeight;
    }, by(`graph-${METRIC}`));
    assert.equal(await height(), before);
    await fitsAcross(page);
    await use(page, ui.removeChart(METRIC)).click();
    await page.waitForSelector(".graph", { state: "detached" });
  });
}

test("the charts follow the clock, and stay after a reload", async ({ page, url }) => {
  await open(page, `${url}${link(STALL)}&t=1s`);
  assert.deepEqual(await shown(page), ["latency"]);
  await use(page, ui.metric(METRIC)).click();
  await page.waitForSelector(by(`graph-${METRIC}`));
  for (const [millis, wanted] of [[15_000, "0 0 0 –"], [25_000, "1 1 0 –"], [39_000, "0 0 0 0"]]) {
    await seek(page, millis);
    const values = await page.locator(`${by("values")} span`).allTextContents();
    assert.equal(values.slice(-4).join(" "), wanted);
  }
  await page.waitForFunction((name) => location.hash.includes(name), METRIC);
  await page.reload();
  await ready(page);
  assert.deepEqual(await shown(page), ["latency", METRIC]);
});

test("the page's CSV is the tool's", async ({ page, url }) => {
  await open(page, `${url}${link(STALL)}&t=1s&lang=zh-Hans`);
  const { stdout } = await highwater(["run", "-", "--format", "csv", "--lang", "zh-Hans"], STALL);
  assert.equal(await saved(page, ui.csv("all")), stdout);
  assert.match(await saved(page, ui.saveCsv("latency")), /^\ufeff时间 \(s\),"写入延迟：web \(ms\)"\n0,\d/);
});
