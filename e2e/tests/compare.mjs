// The same failures under other replication schemes, beside the run.
import assert from "node:assert/strict";
import { highwater } from "../cli.mjs";
import { by, reach, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross, link, open, openExample, script, write } from "../page.mjs";

const stage = (page, name) => page.waitForSelector(`${by("compare")}[data-stage="${name}"]`);

test("the page compares as the tool does, and says when that is of an earlier script", async ({
  page,
  url,
}) => {
  await openExample(page, url, "compare");
  await page.keyboard.press("c");
  await use(page, ui.compareRun).click();
  await stage(page, "done");
  const text = await script(page);
  const report = JSON.parse((await highwater(["compare", "-", "--json"], text)).stdout);
  const rows = await page.locator(`${by("compare")} tbody tr`).evaluateAll((all) =>
    all.map((row) => [
      row.dataset.scheme,
      Number(row.dataset.lost),
      Number(row.querySelector("td span").textContent.replaceAll(",", "")),
    ]),
  );
  const wanted = report.schemes.map(({ id, lost, acknowledged }) => [id, lost, acknowledged]);
  assert.deepEqual(rows, wanted);
  assert.ok(wanted.some(([, lost]) => lost > 0) && wanted.some(([, lost]) => lost === 0));
  assert.equal(await page.locator(ui.compareRun).count(), 0, "there is nothing more to compare");
  const raft = page.locator(`${by("compare")} tr[data-scheme="majority-quorum"] td`);
  assert.equal(await raft.last().locator("span").textContent(), "3", "copies to survive a crash");
  await page.waitForSelector(`${by("compare-chart")} svg`);
  const docs = page.locator(`${by("compare")} .assumed a`);
  assert.match(await docs.getAttribute("href"), /docs\/comparison\.md$/);
  await write(page, text.replace("crash broker 1", "crash broker 2"));
  await stage(page, "stale");
  const stale = page.locator(`${by("compare")} .results.stale tbody tr`);
  assert.equal(await stale.count(), rows.length, "still there, and marked");
  await use(page, ui.compareRun).click();
  await stage(page, "done");
  await write(page, `${text}\nnonsense`);
  await stage(page, "stale");
  assert.ok(await page.isDisabled(ui.compareRun));
});

test("every column is visible on a laptop, for the partition that lost records", async ({ page, url }) => {
  const lines = [
    "brokers 1..5",
    "topic payments replicas=[[1,2,3],[4,5,2]]",
    "producer shop acks=1 rate=100/s",
    "producer audit acks=all rate=10/s",
    "at 5s pause brokers 2,5 for 2s",
    "at 6s crash broker 4",
    "run 20s",
  ];
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, `${url}#p:${encodeURIComponent(lines.join("\n"))}&charts=compare`);
  await stage(page, "done");
  const partition = await reach(page, ui.comparePartition);
  assert.equal(await partition.inputValue(), "payments/1");
  const own = page.locator(`${by("compare")} tr[data-scheme="kafka"]`);
  assert.match(await own.textContent(), /acks=all\/1 by producer, min\.insync\.replicas=1/);
  assert.notEqual(await own.getAttribute("data-lost"), "0");
  await fitsAcross(page);
  const [panel, last] = [page.locator(by("compare")), own.locator("td").last()];
  const [room, box] = [await panel.boundingBox(), await last.boundingBox()];
  assert.ok(box.x + box.width <= room.x + room.width, JSON.stringify([box, room]));
  await partition.selectOption("payments/0");
  await use(page, ui.compareRun).click();
  await stage(page, "done");
  await page.waitForSelector(`${by("compare")} tr[data-scheme="kafka"][data-lost="0"]`);
});

test("it is stopped with a click, and the page answers meanwhile", async ({ page, url }) => {
  const long = [
    "brokers 1..5",
    "topic orders partitions=2 replication.factor=3",
    "producer web acks=all rate=1000/s",
    "run 120s",
  ].join("\n");
  await open(page, url + link(long));
  await page.waitForSelector(`${ui.scrub}[max="120000"]`);
  await tab(page, "compare");
  await use(page, ui.compareRun).click();
  await stage(page, "running");
  // Time goes on meanwhile.
  await use(page, ui.scrub).fill("5000");
  await page.waitForSelector(`${by("time")}[data-time-us="5000000"]`);
  await use(page, ui.compareStop).click();
  await page.waitForFunction(
    (selector) => ["idle", "stopped"].includes(document.querySelector(selector).dataset.stage),
    by("compare"),
  );
  assert.ok(await page.isVisible(ui.compareRun));
});

test("on a phone the comparison has a tab, dark and in Chinese", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: "dark" });
  await open(page, `${url}?lang=zh-Hans`);
  await tab(page, "compare");
  await use(page, ui.compareRun).click();
  await stage(page, "done");
  await page.waitForSelector(`${by("compare-chart")} svg[lang="zh-Hans"]`);
  await fitsAcross(page);
  assert.match(await page.textContent(by("compare")), /多数派/);
});
