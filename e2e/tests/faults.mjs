// Faults without a word typed: dropped on the time line, dragged, stretched, and taken back.
import assert from "node:assert/strict";
import { by, reach, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, link, open, script, seek } from "../page.mjs";

const holds = (page, words) =>
  page.waitForFunction(
    ([selector, part]) => document.querySelector(selector).value.includes(part),
    [ui.plainEditor, words],
  );

/** Adds a fault of broker 2 by the menu. */
async function add(page, act) {
  await use(page, ui.faultBroker).selectOption({ label: "broker 2" });
  await use(page, ui.fault(act)).click();
}

test("a crash is dropped on the time line, dragged to 5 s, and taken back", async (tools) => {
  const { page, url } = tools;
  await open(page, url);
  await editor(page);
  const before = await script(page);
  const box = await page.locator(ui.faultTrack).boundingBox();
  const middle = box.y + box.height / 2;
  const second = box.width / 20;
  await page.mouse.click(box.x + 6 * second, middle);
  const panel = await page.locator(by("fault-panel")).boundingBox();
  assert.ok(panel.x >= 0 && panel.x + panel.width <= 1440 && panel.y + panel.height <= 900);
  await use(page, ui.fault("Crash")).click();
  await holds(page, "\nat 6s crash broker 1\n");
  const dropped = await script(page);
  const grip = page.locator(ui.grip).first();
  const { x, y, width, height } = await grip.boundingBox();
  // A drag that ends where it began leaves no tooltip behind.
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  for (const by of [8, 0]) await page.mouse.move(x + width / 2 + by, y + height / 2);
  await page.mouse.up();
  await page.mouse.move(0, 0);
  await grip.locator(".said").waitFor({ state: "hidden" });
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 - second / 2, y + height / 2, { steps: 3 });
  await page.mouse.move(x + width / 2 - second, y + height / 2, { steps: 3 });
  await page.mouse.up();
  await holds(page, "\nat 5s crash broker 1\n");
  // By keyboard too: a tenth of a second a key.
  await grip.press("ArrowRight");
  await holds(page, "\nat 5.1s crash broker 1\n");
  await grip.press("Control+z");
  await holds(page, "\nat 5s crash broker 1\n");
  await use(page, ui.grip).press("Control+z");
  await page.waitForFunction(
    ([selector, text]) => document.querySelector(selector).value === text,
    [ui.plainEditor, dropped],
  );
  await use(page, ui.grip).press("Control+z");
  await page.waitForFunction(
    ([selector, text]) => document.querySelector(selector).value === text,
    [ui.plainEditor, before],
  );
});

test("the menu of faults stays open for brokers that are down", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await seek(page, 6000);
  const choice = await reach(page, ui.faultBroker);
  for (const [broker, act] of [["2", "Crash"], ["1", "Start"], ["3", "Crash"]]) {
    await choice.selectOption({ label: `broker ${broker}` });
    await page.locator(ui.fault(act), { hasText: `broker ${broker}` }).waitFor();
  }
});

test("a pause is added by menu and stretched", async ({ page, url }) => {
  await open(page, url);
  await editor(page);
  await add(page, "Pause");
  await holds(page, "\nat 4s pause broker 2 for 2s\n");
  await page.locator(`${by("charts")} text`, { hasText: "pause 2" }).waitFor();
  const end = page.locator(`${ui.faultHandle}.end`);
  const { x, y, width, height } = await end.boundingBox();
  const { width: all } = await page.locator(ui.faultTrack).boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width / 2 + all / 20, y + height / 2, { steps: 5 });
  await page.mouse.up();
  await holds(page, "\nat 4s pause broker 2 for 3s\n");
  assert.equal(await page.locator(ui.grip).count(), 2);
});

test("faults at one instant share a handle, and each can be chosen and moved", async ({ page, url }) => {
  await open(page, url + link("topic t replicas=[1,2,3]\nat 5s crash broker 1\nat 5s pause broker 2\nrun 20s\n"));
  assert.equal(await page.locator(ui.grip).count(), 1);
  await use(page, ui.grip).press("Enter");
  await use(page, `${ui.entry("Pick")} >> nth=1`).press("Enter");
  await page.waitForSelector(ui.entry("Remove"));
  await page.keyboard.press("Escape");
  await page.keyboard.press("Shift+ArrowRight");
  await holds(page, "at 5s crash broker 1\nat 6s pause broker 2\n");
});
