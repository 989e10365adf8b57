// The charts are the page: their size on three screens, their marks, and the time axis that zooms.
import assert from "node:assert/strict";
import { by, tab, tabByKeys, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { link, open, script } from "../page.mjs";

const LOSS_DRAWN = ':root:not([data-busy]) [data-mark="lost"]';

/** The first and the last instant that the charts show, in seconds. */
const shown = (page) =>
  page.locator(`:root:not([data-busy]) ${by("charts")}[data-to-us]`).evaluate(({ dataset }) => [dataset.fromUs / 1e6, dataset.toUs / 1e6]);
const now = async (page) => (await page.getAttribute(by("time"), "data-time-us")) / 1e6;

function assertNear(found, wanted, within) {
  assert.ok(found.every((value, i) => Math.abs(value - wanted[i]) <= within), `${found} instead of ${wanted}`);
}

const FAST = `brokers 1..3
network latency=3ms
topic orders replicas=[1,2,3]
producer web acks=1 rate=1000/s
at 4s crash broker 1
run 20s
`;

/** Opens that script at its crash. Returns where an instant of it is. */
async function crash(page, address) {
  await open(page, `${address}${link(FAST)}&t=4s`);
  await page.waitForSelector(LOSS_DRAWN);
  const { x, y, width, height } = await page.locator('[data-chart="offsets"]').boundingBox();
  return (seconds) => [x + (width * seconds) / 20, y + height / 2];
}

const SCREENS = [["a laptop", 1366, 768, "", 16], ["a phone", 390, 844, "", 18], ["a frame", 640, 360, "?embed", 25]];
for (const [name, width, height, query, percent] of SCREENS) {
  test(`on ${name} the charts are in sight, and their plots take ${percent}% of the screen`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    await open(page, url + query);
    await tab(page, "charts");
    for (const state of ["before", "after"]) {
      if (state === "after") await use(page, ui.crashLeader).click();
      await page.waitForSelector(`:root:not([data-busy]):has(${state === "after" ? ui.cure : ui.crashLeader}) [data-chart]`);
      const parts = ['[data-chart="isr"]', '[data-chart="offsets"]', by("verdict"), ui.scrub, ".canvas svg"];
      const boxes = await Promise.all(parts.map((part) => page.locator(part).boundingBox()));
      const canvas = await page.locator(".charts .canvas").boundingBox();
      for (const [i, box] of boxes.entries()) {
        const bottom = Math.min(height, canvas.y + canvas.height + 1);
        assert.ok(box.x >= 0 && box.y >= 0 && box.x + box.width <= width && box.y + box.height <= bottom, `${parts[i]} ${state} the crash`);
      }
      const share = ((boxes[0].width * boxes[0].height + boxes[1].width * boxes[1].height) / (width * height)) * 100;
      assert.ok(share >= percent, `${share}% ${state} the crash`);
    }
    const mark = await page.locator('[data-mark="lost"]').first().boundingBox();
    assert.ok(Math.min(mark.width, mark.height) >= 6, JSON.stringify(mark));
  });
}

test("a drag moves the clock; the menu and the wheel zoom, and the track and the offsets follow", async ({ page, url }) => {
  const at = await crash(page, url);
  const ticks = () => page.locator(".canvas svg .tick").allTextContents();
  assert.ok((await ticks()).includes("15,000"));
  await page.mouse.move(...at(5));
  await page.mouse.down();
  await page.mouse.move(...at(3), { steps: 3 });
  assertNear([await now(page)], [3], 0.05);
  await page.mouse.move(at(4)[0], 100);
  await page.mouse.up();
  assertNear([await now(page)], [4], 0.05);
  assert.deepEqual(await shown(page), [0, 20]);
  for (let i = 0; i < 3; i += 1) await use(page, ui.zoomIn).click();
  await page.keyboard.press("Escape");
  assertNear(await shown(page), [2.75, 5.25], 0.05);
  assert.ok(!(await ticks()).includes("15,000"), "the offsets have a new scale");
  const fault = await page.locator(ui.faultHandle).boundingBox();
  assertNear([fault.x], [at(10)[0]], 30);

  await page.mouse.dblclick(...at(10));
  await page.waitForSelector(`${by("charts")}[data-to-us="20000000"]`);
  await page.mouse.wheel(0, -150);
  assert.deepEqual(await shown(page), [0, 20], "without Ctrl the wheel is the page's");
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -150);
  await page.keyboard.up("Control");
  await page.waitForSelector(ui.zoomWhole);
  assertNear(await shown(page), [5, 15], 0.1);
  await page.keyboard.down("Shift");
  await page.mouse.down();
  await page.mouse.move(...at(14), { steps: 2 });
  await page.mouse.up();
  await page.keyboard.up("Shift");
  assertNear(await shown(page), [3, 13], 0.1);
  await use(page, ui.zoomWholeInMenu).click();
  assert.deepEqual(await shown(page), [0, 20]);
});

test("the clock can be dragged on the track too, and adds no fault", async ({ page, url }) => {
  const at = await crash(page, url);
  const { y } = await page.locator(ui.faultTrack).boundingBox();
  await page.mouse.move(at(10)[0], y + 10);
  await page.mouse.down();
  await page.mouse.move(at(14)[0], y + 10, { steps: 3 });
  await page.mouse.up();
  assertNear([await now(page)], [14], 0.05);
  assert.equal(await page.locator(".popup").count(), 0);
});

test("keys zoom down to a millisecond, and the window and the values follow the clock", async ({ page, url }) => {
  await crash(page, url);
  const values = await page.textContent(by("values"));
  assert.match(values, /3 of 3.*3,984/);
  for (let i = 0; i < 16; i += 1) await page.keyboard.press("+");
  assert.deepEqual(await shown(page), [3.9995, 4.0005]);
  await page.keyboard.press("Shift+ArrowRight");
  assert.equal(await now(page), 4.0001);
  await use(page, ui.scrub).fill("4000.25");
  assert.equal(await now(page), 4.00025);
  await page.keyboard.press("End");
  assert.deepEqual(await shown(page), [19.999, 20]);
  assert.notEqual(await page.textContent(by("values")), values);
  await page.keyboard.press("-");
  assert.deepEqual(await shown(page), [19.998, 20]);
  await page.keyboard.press("0");
  assert.deepEqual(await shown(page), [0, 20]);
});

test("the page stays busy until the charts fit the room that a view leaves", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  // The answers of the engine may be drawn before the browser reports the new size. Here they always are.
  await page.addInitScript(() => {
    window.ResizeObserver = class extends ResizeObserver {
      constructor(callback) {
        super((...args) => window.holdsSizes || callback(...args));
      }
    };
  });
  await open(page, url);
  await tab(page, "charts");
  const heights = () => page.locator(".charts .canvas").evaluate((it) => [it.clientHeight, it.querySelector("svg").viewBox.baseVal.height]);
  const [before] = await heights();
  await page.evaluate(() => (window.holdsSizes = true));
  await tab(page, "logs");
  const [room, drawn] = await heights();
  assert.ok(room < before, `${room} after ${before}`);
  assert.equal(drawn, room);
});

test("two fingers zoom", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const at = await crash(page, url);
  const client = await page.context().newCDPSession(page);
  await client.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  const touch = (type, ...seconds) => {
    const touchPoints = seconds.map(at).map(([x, y], id) => ({ x, y, id }));
    return client.send("Input.dispatchTouchEvent", { type, touchPoints });
  };
  await touch("touchStart", 4, 10);
  for (const second of [12, 14, 16]) await touch("touchMove", 4, second);
  await touch("touchEnd");
  await page.waitForSelector(ui.zoomWhole);
  await page.waitForFunction(() => document.querySelector("section.charts").dataset.toUs < 12.5e6);
  assertNear(await shown(page), [2, 12], 0.4);
});

test("Why? zooms to what it explains, and a link keeps all that is in view", async ({ newPage, page, url }) => {
  await crash(page, url);
  await use(page, ui.explainWorst).click();
  const [from, to] = await shown(page);
  assert.ok(from > 2 && from < 4 && to > 11.275 && to < 14, `${from} to ${to}`);
  assert.equal(await now(page), 11.275);
  assert.equal(await page.getAttribute(by("why"), "data-time-us"), "11275000");
  await page.waitForSelector('.reason:has-text("Broker 1")');
  await use(page, ui.storyToggle).click();
  await page.waitForFunction(() => location.hash.includes("story"));
  const other = await newPage();
  for (const address of [page.url(), page.url().replace("#", "?embed#")]) {
    await open(other, address);
    assert.deepEqual([await shown(other), await now(other)], [[from, to], 11.275]);
    await other.waitForSelector('.reason:has-text("Broker 1")');
    assert.equal(await other.textContent(by("why")), await page.textContent(by("why")));
    await other.waitForSelector(`${by("why-story")}[open]`);
  }
  await use(page, ui.cure).click();
  await page.locator(`${by("charts")} text`, { hasText: /^0 lost/ }).waitFor();
  assert.match(await script(page), /acks=all/);
  assert.deepEqual(await shown(page), [from, to], "the fix is seen in the same window");
});

test("every view takes the place of the picture by keyboard, and the time axis stays", async ({ page, url }) => {
  await crash(page, url);
  for (const [name, part] of [["why", "why"], ["logs", "stage"], ["requests", "messages"], ["controller", "controller"], ["events", "events"], ["records", "records"], ["details", "details"], ["compare", "compare"]]) {
    await tabByKeys(page, name);
    await page.waitForSelector(`${by("pane")}:focus ${by(part)}`);
    assert.deepEqual([await page.isVisible(ui.scrub), await page.isVisible(by("flow"))], [true, false], name);
  }
  await use(page, ui.otherView("logs")).press("Enter");
  await page.waitForSelector(by("stage"));
  await use(page, ui.closeTab).press("Enter");
  await page.waitForSelector(`.run:focus-within ${by("flow")} svg`);
  assert.equal(await page.locator(by("pane")).count(), 0);
});

const ZONES = `brokers 1..2 broker.rack=a
brokers 3..4 broker.rack=b
brokers 5..6 broker.rack=c
topic orders partitions=24 replication.factor=3 min.insync.replicas=2
producer web acks=all rate=48/s
at 10s crash broker 1 for 20s
run 40s
`;

test("a row of the overview opens its partition, by mouse and by keyboard", async ({ page, url }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, url + link(ZONES));
  const rows = page.locator(ui.overviewRow);
  await rows.nth(1).waitFor();
  assert.ok((await rows.count()) < 12, "equal histories are grouped");
  const partitions = await rows.evaluateAll((all) => all.map((row) => row.dataset.partition));
  assert.equal(await page.getAttribute(by("charts"), "data-partition"), partitions[0], "the worst comes first");
  const [row, plot] = [await rows.last().boundingBox(), await page.locator('[data-chart="isr"]').boundingBox()];
  assert.ok(row.y < plot.y);
  await page.mouse.click(plot.x + plot.width / 2, row.y + row.height / 2);
  await page.waitForSelector(`${by("charts")}[data-partition="${partitions.at(-1)}"]`);
  for (let i = 1; i < partitions.length; i += 1) await use(page, ui.overviewRows).press("ArrowUp");
  await page.waitForSelector(`${by("charts")}[data-partition="${partitions[0]}"]`);
  await tab(page, "logs");
  assert.equal(await page.getAttribute(by("stage"), "data-partition"), partitions[0]);
});
