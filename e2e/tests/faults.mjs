// Faults without a word typed: dropped on the time line, dragged, stretched, and taken back.
import assert from "node:assert/strict";
import { actOn, by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, link, open, script, seek, uncovered } from "../page.mjs";

const holds = (page, words) =>
  page.waitForFunction(
    ([selector, part]) => document.querySelector(selector).value.includes(part),
    [ui.plainEditor, words],
  );

test("a crash is dropped on the time line, dragged to 5 s, and taken back", async (tools) => {
  const { page, url } = tools;
  await open(page, url);
  await editor(page);
  const before = await script(page);
  const box = await page.locator(ui.faultTrack).boundingBox();
  const middle = box.y + box.height / 2;
  const second = box.width / 20;
  await page.mouse.click(box.x + 6 * second, middle);
  const panel = await page.locator(`${by("fault-panel")} .popup`).boundingBox();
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
  for (const [broker, act] of [["2", "Crash"], ["1", "Start"], ["3", "Crash"]]) {
    await use(page, ui.faultBroker(broker)).click();
    await page.locator(ui.fault(act)).waitFor();
  }
});

test("a pause is added by menu and stretched", async ({ page, url }) => {
  await open(page, url);
  await editor(page);
  await seek(page, 4_000);
  await actOn(page, "more-2", "Pauses", "Pause");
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

test("a fault's menu moves it to another broker, with its start", async ({ page, url }) => {
  await open(page, url + link("topic t replicas=[1,2,3]\nat 5s crash broker 1\nat 15s start broker 1\nrun 20s\n"));
  await use(page, ui.grip).click();
  await use(page, ui.segment("fault-broker", "2")).click();
  await holds(page, "at 5s crash broker 2\nat 15s start broker 2\n");
  await page.waitForSelector(ui.entry("Remove"), { state: "detached" });
});

test("the keyboard goes into a submenu and back, and one undo takes back a fault with its longer run", async ({ page, url }) => {
  await open(page, url);
  await editor(page);
  const before = await script(page);
  await use(page, ui.part("more-3")).press("Enter");
  const way = [["Home", "Crash"], ["ArrowDown", "Stop"], ["ArrowDown", "PowerLoss"], ["ArrowDown", "Pauses"], ["ArrowRight", "PauseUntilOut"], ["ArrowLeft", "Pauses"], ["Enter", "PauseUntilOut"]];
  for (const [key, id] of way) {
    await page.keyboard.press(key);
    await page.waitForSelector(`${ui.entry(id)}:focus`);
  }
  await page.keyboard.press("Enter");
  await holds(page, "pause broker 3 for 15s\nrun 25s");
  await page.waitForSelector(`${ui.part("more-3")}:focus`);
  await page.keyboard.press("Control+z");
  assert.equal(await script(page), before);
  await page.keyboard.press("Enter");
  await use(page, ui.entry("LastRecord")).press("Enter");
  await page.waitForSelector(`${ui.entry("Stage")}:focus`);
  await page.keyboard.press("Escape");
  await page.waitForSelector(`${ui.part("more-3")}:focus`);
});

test("the sign of a cut and its name have the same menu", async ({ page, url }) => {
  await open(page, `${url}${link("topic t replicas=[1,2,3]\nproducer p rate=2/s\nat 3s cut broker 1 <-> broker 3\nrun 20s\n")}&t=9s`);
  await actOn(page, "link-broker-1-broker-3", "Length");
  await holds(page, "at 3s cut broker 1 <-> broker 3 for 6s\n");
  for (const [list, label] of [["fault-time", "5 s"], ["fault-length", "2 s"]]) {
    await use(page, ui.grip).click();
    await use(page, ui.menuList(list)).selectOption({ label });
  }
  await holds(page, "at 5s cut broker 1 <-> broker 3 for 2s\n");
  await use(page, ui.grip).click();
  await use(page, ui.entry("Lengths")).click();
  await page.waitForSelector(ui.sweepCell);
});

test("a release that would break the script is refused, with what to do", async ({ page, url }) => {
  const text = "controller broker.session.timeout.ms=3s\ntopic t\nrun 5s\n";
  await open(page, url + link(text));
  await use(page, ui.releases).selectOption("2.8");
  await page.locator(by("note"), { hasText: "First change or remove line 1" }).waitFor();
  assert.equal(await script(page), text);
  assert.notEqual(await page.inputValue(ui.releases), "2.8");
});

for (const [name, width, height, query] of [["phone", 390, 844, ""], ["frame", 640, 360, "?embed"]]) {
  test(`a submenu takes its menu's place, with a way back: ${name}`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    await open(page, url + query);
    await actOn(page, "broker-3", "Disk");
    await use(page, ui.menuBack).click();
    await use(page, ui.entry("Link")).click();
    await use(page, ui.segment("fault-kind", "slow")).click();
    await uncovered(page, ".tree .popup:visible");
    await use(page, ui.entry("SlowUntilOut")).click();
    await page.waitForSelector(`${ui.scrub}:not([max="20000"])`, { state: "attached" });
    await seek(page, 46_000);
    await page.waitForSelector(`${by("flow")} svg[aria-label*="ISR [1,2]"]`);
  });
}
