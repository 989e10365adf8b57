// Ordinary tasks by mouse, on a laptop. More are in clicks.mjs, and elsewhere: sharing before and after, and fixing a Compose file
// (before-after.mjs), crashing a member (cluster.mjs), a pasted exception (lookup.mjs), a folder of logs (incident.mjs),
// and what the menus of the cluster's parts write (web/engine/tests/pages/cluster.txt).
import assert from "node:assert/strict";
import { actOn, by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, fitsAcross, link, open, openExample, script, seek, uncovered } from "../page.mjs";

const says = (page, id, words) => page.locator(by(id)).getByText(words).first().waitFor();
const draws = (page, words) => page.waitForSelector(`${by("flow")} svg[aria-label*="${words}"]`);
const ONE_RECORD = link("brokers 1..4\ntopic orders replicas=[1,2,3]\nproducer web acks=all\nconsumer audit\nrun 3s\n");

const onLaptop = (rest, body) => async (tools) => {
  await tools.page.setViewportSize({ width: 1366, height: 768 });
  await open(tools.page, tools.url + rest);
  await body(tools.page, tools);
};

test("all leaders move, and a partition opens and is shared", async ({ page, url, newPage }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openExample(page, url, "five-brokers");
  await page.waitForSelector(ui.part("partition-orders/9"));
  for (const [millis, led] of [[5_000, 2], [12_000, 0], [44_000, 2]]) {
    await seek(page, millis);
    assert.equal(await page.locator('[data-replica$="@2"][data-role="leader"]').count(), led);
    assert.equal(await page.locator(`${ui.part("broker-2")}[data-state="down"]`).count(), led ? 0 : 1);
  }
  await use(page, ui.replicaOf("orders/3")).click();
  await page.waitForURL(/r=orders\/3$/);
  const other = await newPage();
  await open(other, page.url());
  await draws(other, "orders/3");
  await other.waitForSelector(ui.part("log-3"));
  await use(other, ui.wholeCluster).click();
  await other.waitForSelector(ui.part("partition-orders/9"));
});

test("a second producer comes and goes, with undo", onLaptop("", async (page) => {
  const before = await script(page);
  await uncovered(page, [ui.sendOne, ui.step, ui.addFault].join());
  await use(page, ui.addProducer).click();
  await actOn(page, "producer-mobile", "Remove");
  assert.equal(await script(page), before);
  await use(page, ui.undo).click();
  await page.waitForSelector(ui.part("send-mobile"));
}));

test("crash 2, crash 1 and start 2, while it plays", async ({ page, url }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, url + link("topic orders replicas=[1,2,3]\nproducer web rate=5/s\nrun 600s"));
  await use(page, ui.speed("8×")).click();
  for (const [broker, entry, isr] of [[2, "Crash", "[1,3]"], [1, "Crash", "[3]"], [2, "Start", "[2,3]"]]) {
    await actOn(page, `broker-${broker}`, entry);
    await draws(page, `ISR ${isr}`);
  }
});

test("it plays past the end", onLaptop(`${ONE_RECORD}&t=3s`, async (page) => {
  await use(page, ui.keepGoing).click();
  await page.waitForFunction((time) => document.querySelector(time).dataset.timeUs > 3_000_000, by("time"));
  assert.match(await script(page), /^run 13s$/m);
}));

test("a sweep of two settings is in the address", onLaptop("", async (page, { newPage }) => {
  const cells = async (own) => {
    await own.waitForSelector(`:root:has(${by("sweep")}[data-finished="true"]) ${ui.sweepCell}`);
    return own.locator(`${by("sweep")} td`).allTextContents();
  };
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(ui.cure);
  await use(page, ui.sweep).click();
  await use(page, ui.sweepName(1)).selectOption("min.insync.replicas");
  await use(page, ui.sweepStart).click();
  assert.ok(new Set(await cells(page)).size > 1);
  await page.waitForURL(/&s=/);
  const other = await newPage();
  await open(other, page.url());
  assert.deepEqual(await cells(other), await cells(page));
}));

test("a finding cites a pasted text by its line", onLaptop("", async (page) => {
  await bring(page, "body", "process.roles=broker,controller\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\ndefault.replication.factor=1\n");
  await page.locator(".findings", { hasText: "(line 3)" }).waitFor();
}));

test("the focus stays near a button that goes, and a click on the loss zooms", onLaptop("", async (page) => {
  await use(page, ui.crashLeader).press("Enter");
  await page.waitForSelector(ui.cure);
  await page.keyboard.press("Tab");
  await page.waitForSelector(`${ui.cure}:focus`);
  assert.ok((await page.locator('[data-chart="isr"]').boundingBox()).height >= 70);
  await seek(page, 15_000);
  for (const label of [ui.part("lost"), ui.zoomLoss]) {
    await use(page, label).click();
    await use(page, ui.entry("ZoomLost")).press("Enter");
    await page.waitForSelector(`${by("charts")}:not([data-to-us="20000000"])`);
    await page.keyboard.press("0");
    await page.waitForSelector(`${by("charts")}[data-to-us="20000000"]`);
  }
}));

for (const [screen, width, height, query] of [["laptop", 1366, 768, ""], ["phone", 390, 844, ""], ["frame", 640, 360, "?embed"]]) {
  test(`one record is sent, stepped to its read, and tells its life: ${screen}`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    await open(page, url + query + ONE_RECORD);
    // The frame has no room for the producer's card.
    await (screen === "frame" ? actOn(page, "broker-1", "SendOne") : use(page, ui.sendOne).click());
    await says(page, "caption", "Producer web sends record 0 to broker 1.");
    const told = [];
    for (let step = 0; step < 8; step++) {
      await use(page, ui.step).click();
      told.push(await page.textContent(by("caption")));
    }
    assert.match(told.join(), /appends.*fetches record 0.*fetches again.*high watermark(?=.*acknowledges)(?=.*reads record 0)/);
    await use(page, ui.stepBack).click();
    assert.equal(await page.textContent(by("caption")), told.at(-2));
    await use(page, ui.part("log-2")).click({ position: { x: 5, y: 4 } });
    assert.match(await page.textContent(by("node-menu")), /Life of record 0.*appended by broker 1.*copied by broker 2.*committed.*read by/);
    await fitsAcross(page);
  });

  test(`both charts are in sight on arrival: ${screen}`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    await open(page, url + query + link("brokers 1..5\ntopic t partitions=10 replication.factor=3\nproducer p rate=9/s\nat 2s crash broker 1"));
    const box = (chart) => page.locator(`[data-chart="${chart}"]`).boundingBox();
    const [isr, offsets] = [await box("isr"), await box("offsets")];
    const bottom = screen === "phone" ? (await page.locator(".tabs").boundingBox()).y + 1 : height;
    assert.ok(isr.height > 15 && offsets.height > 25 && offsets.y + offsets.height <= Math.min(bottom, height));
    if (screen !== "frame") return;
    const room = async () => (await page.locator(".charts .canvas").boundingBox()).height;
    const before = await room();
    await tab(page, "charts");
    assert.ok((await room()) > 1.5 * before);
  });
}

test("on a phone a broker changes its zone, with undo and redo", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url + link("brokers 1..2 broker.rack=a\nbroker 3 broker.rack=b\ntopic t replicas=[1,2,3]\n"));
  const before = await script(page);
  await actOn(page, "broker-1");
  await use(page, ui.segment("broker-zone", "b")).click();
  await use(page, ui.undoInMore).click();
  assert.equal(await script(page), before);
  await use(page, ui.tab("script")).click();
  await use(page, ui.redo).click();
  assert.match(await script(page), /^broker 2 broker.rack=a\nbrokers 1,3 broker.rack=b$/m);
});
