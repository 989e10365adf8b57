// What the controls do: each edits the script, or moves through time.
import assert from "node:assert/strict";
import { actOnLog, by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, hasFocus, leads, open, openExample, openWorked, script, seek, stage } from "../page.mjs";

test("a click on a broker adds a line, runs it, and undo takes it back", async ({ page, url }) => {
  await openWorked(page, url);
  await editor(page);
  const before = await script(page);
  await seek(page, 12_500);
  await actOnLog(page, 3, "Crash");
  await page.waitForFunction(
    ([selector, old]) => document.querySelector(selector).value !== old,
    [ui.plainEditor, before],
  );
  assert.match(await script(page), /at 12500ms +crash broker 3\n|at 12\.5s +crash broker 3\n/);
  assert.equal((await stage(page)).timeUs, 12_500_000, "the page stays at its instant");
  await page.waitForSelector(`${by("broker-3")}[data-status="down"]`);
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+z");
  await page.waitForFunction(
    ([selector, old]) => document.querySelector(selector).value === old,
    [ui.plainEditor, before],
  );
  await page.waitForSelector(`${by("broker-3")}[data-status="leader"]`);
});

test("time moves by keys, buttons, events, charts and playing", async ({ page, url }) => {
  await openWorked(page, url);
  await tab(page, "events");
  const time = async () => Number(await page.getAttribute(by("time"), "data-time-us"));
  await page.keyboard.press("Home");
  assert.equal(await time(), 0);
  await page.keyboard.press("ArrowRight");
  assert.equal(await time(), 1_500_000, "the first crash");
  await page.keyboard.press("Shift+ArrowRight");
  assert.equal(await time(), 2_500_000);
  await page.keyboard.press("ArrowLeft");
  assert.equal(await time(), 1_500_000);
  await page.keyboard.press("End");
  assert.equal(await time(), 34_000_000);
  await use(page, ui.previous).click();
  assert.equal(await time(), 30_000_000);
  await use(page, ui.next).click();
  assert.equal(await time(), 34_000_000);
  await use(page, ui.eventAt(8_000_000)).click();
  assert.equal(await time(), 8_000_000);
  assert.equal(await page.textContent(by("time")), "8.0 s");
  assert.match(await page.textContent(`${by("events")} li.now`), /Broker 1 crashes \(kill -9\)/);
  assert.match(await page.textContent(by("events")), /because: broker 1 was fenced/);

  const box = await page.locator(`${by("charts")} .canvas`).boundingBox();
  await page.mouse.move(box.x + box.width * 0.4, box.y + 100);
  await page.waitForSelector(".readout");
  const later = (than) =>
    page.waitForFunction(([s, us]) => Number(document.querySelector(s).dataset.timeUs) > us, [
      by("time"),
      than,
    ]);
  await page.mouse.down();
  await page.mouse.up();
  await later(8_000_000);

  // The choice of speed appears with the first playing.
  await use(page, ui.play).click();
  await use(page, `${ui.play}[data-playing="true"]`).click();
  await page.keyboard.press("Home");
  await use(page, ui.speed("¼×")).click();
  await use(page, ui.eventsHeading).click();
  await page.keyboard.press("Space");
  await later(0);
  await use(page, `${ui.play}[data-playing="true"]`).click();
  const stopped = await time();
  for (let frames = 0; frames < 5; frames += 1) await page.evaluate(() => new Promise(requestAnimationFrame));
  assert.equal(await time(), stopped);

  // At the speed before, this would take minutes.
  await use(page, ui.speed("16×")).click();
  await use(page, ui.play).click();
  await later(34_000_000 - 1);
});

test("events can be filtered and searched", async ({ page, url }) => {
  await openWorked(page, url);
  await tab(page, "events");
  const count = async () => Number(await page.getAttribute(by("events"), "data-count"));
  const key = await count();
  await use(page, ui.filter).selectOption("all");
  assert.ok((await count()) > key);
  await use(page, ui.search).fill("unfenced");
  const found = await page.locator(`${by("events")} li span:nth-child(3)`).allTextContents();
  assert.deepEqual(found, ["Broker 2 is unfenced", "Broker 1 is unfenced"]);
});

test("menus and dialogs open, close and keep the focus", async ({ page, url }) => {
  await openWorked(page, url);
  await use(page, ui.logMenu(1)).click();
  await page.keyboard.press("ArrowDown");
  assert.ok(await hasFocus(page, ui.entry("Link")), "broker 1 is down: start, then its links");
  await page.keyboard.press("Escape");
  assert.ok(await hasFocus(page, ui.logMenu(1)));
  await page.keyboard.press("?");
  await page.waitForSelector("dialog.help[open]");
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog.help", { state: "detached" });
  await use(page, ui.examples).click();
  await page.waitForSelector(".presets nav");
  await page.keyboard.press("Escape");
  await page.waitForSelector(".presets nav", { state: "detached" });
});

test("many partitions: choose one in the overview", async ({ page, url }) => {
  await openExample(page, url, "five-brokers");
  await tab(page, "controller");
  await page.waitForSelector(by("overview"));
  await use(page, ui.partitionInTable(4)).click();
  await page.waitForSelector(`${by("charts")}[data-partition="orders/3"]`);
  await use(page, ui.partition).selectOption({ label: "orders/7" });
  await page.waitForSelector(`${by("charts")}[data-partition="orders/7"]`);
  await seek(page, 5_000);
  const leads = await page
    .locator(`${by("overview")} th[data-broker]`)
    .evaluateAll((heads) => heads.map((head) => Number(head.dataset.leads)));
  assert.deepEqual(leads, [2, 2, 2, 2, 2]);
});

test("the full editor offers words and explains settings", async ({ page, url }) => {
  await openWorked(page, url);
  const field = await editor(page);
  await field.click();
  await page.keyboard.press("Control+End");
  await page.keyboard.type("prod");
  await page.waitForSelector(".cm-tooltip-autocomplete");
  const words = await page.locator(".cm-completionLabel").allTextContents();
  assert.ok(words.includes("producer"), words.join());
  await page.keyboard.press("Escape");
  await page.keyboard.type("# on");
  assert.match(await script(page), /prod# on$/, "Escape alone doesn't leave the editor");
  // The first one closes the list, if that has come again.
  for (let i = 0; i < 3; i += 1) await page.keyboard.press("Escape");
  assert.ok(await field.evaluate((field) => !field.contains(document.activeElement)));
  const { x, y } = await page.locator(ui.value("all")).boundingBox();
  await page.mouse.move(x - 20, y + 8);
  await page.waitForSelector(".hover-text");
  assert.match(await page.textContent(".hover-text"), /acks/);
  await leads(page, 3);
});

test("the focus stays with its entry while the others of a menu change", async ({ page, url }) => {
  await open(page, `${url}#p:${encodeURIComponent("topic orders replicas=[1,2,3]\nat 5s crash broker 1\nrun 10s")}&t=1s`);
  await tab(page, "logs");
  await use(page, ui.logMenu(1)).click();
  await use(page, ui.entry("Disk")).focus();
  // The clock passes the crash, as it does while playing.
  await page.locator(ui.scrub).evaluate((slider) => {
    slider.value = 6_000;
    slider.dispatchEvent(new Event("input", { bubbles: true }));
  });
  await page.waitForSelector(ui.entry("Start"));
  assert.ok(await hasFocus(page, ui.entry("Disk")));
});
