// Settings as controls: what they write, what undo takes back, and how they answer.
import assert from "node:assert/strict";
import { by, find, reach, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, fitsAcross, hasFocus, open, script, seek } from "../page.mjs";

const STORY = [
  "brokers 1..3",
  "link broker 1 <-> brokers 2..3 latency=200ms",
  "topic orders replicas=[1,2,3]",
  "producer web acks=1 rate=50/s",
  "run 20s",
];

const link = (url, lines) => `${url}#p:${encodeURIComponent(lines.join("\n"))}`;

/** Waits until a line of the script, counted from 1, is this. */
const line = (page, number, wanted) =>
  page.waitForFunction(
    ([field, index, words]) => document.querySelector(field).value.split("\n")[index] === words,
    [ui.plainEditor, number - 1, wanted],
  );

test("a setting writes its line, shows it, and undo takes it back", async ({ page, url }) => {
  await open(page, link(url, STORY));
  await editor(page);
  await seek(page, 4_000);
  const before = await script(page);
  await use(page, ui.setting("acks")).selectOption("all");
  await line(page, 4, "producer web acks=all rate=50/s");
  await page.waitForSelector(".cm-pointed");
  assert.equal(await page.textContent(".cm-pointed"), "all");
  assert.equal(await page.getAttribute(by("time"), "data-time-us"), "4000000", "the page stays at its instant");
  await use(page, ui.undo).click();
  await line(page, 4, STORY[3]);
  assert.equal(await script(page), before);
  // A list that has been used before follows the script, too.
  for (const acks of ["all", "1", "all"]) {
    await use(page, ui.setting("acks")).selectOption(acks);
    await line(page, 4, `producer web acks=${acks} rate=50/s`);
  }
  await use(page, ui.undo).click();
  await line(page, 4, STORY[3]);
  assert.equal(await page.inputValue(ui.setting("acks")), "1");
});

test("numbers are typed, stepped by button and by key, and checked", async ({ page, url }) => {
  await open(page, link(url, [...STORY, "at 4s crash broker 3"]));
  await editor(page);
  const brokers = await reach(page, ui.setting("brokers"));
  await brokers.fill("5");
  await page.keyboard.press("Tab");
  await line(page, 1, "brokers 1..5");
  await brokers.focus();
  await page.keyboard.press("ArrowUp");
  await line(page, 1, "brokers 1..6");
  assert.ok(await hasFocus(page, ui.setting("brokers")));
  await use(page, ui.stepBrokers("less")).click();
  await line(page, 1, "brokers 1..5");
  // Both clicks count, although the engine hasn't answered the first.
  const twice = (direction) => page.$eval(ui.stepBrokers(direction), (button) => [button.click(), button.click()]);
  await twice("more");
  await line(page, 1, "brokers 1..7");
  await twice("less");
  await line(page, 1, "brokers 1..5");

  const before = await script(page);
  await brokers.fill("2");
  await page.keyboard.press("Enter");
  assert.match(await page.textContent(by("refused")), /Line 6 .*no broker `3`/);
  assert.equal(await script(page), before);
  assert.equal(await brokers.inputValue(), "5", "the control shows what holds");
  await use(page, ui.setting("lag")).fill("2.5");
  await page.keyboard.press("Enter");
  await line(page, 1, "brokers 1..5 replica.lag.time.max.ms=2.5s");
  await page.waitForSelector(by("refused"), { state: "detached" });
});

test("with two topics the chosen one's settings change", async ({ page, url }) => {
  const lines = ["topic a replicas=[1,2]", "topic b replicas=[1,2]", "producer p topic=a", "run 5s"];
  await open(page, link(url, lines));
  await editor(page);
  await use(page, ui.setting("topic")).selectOption("b");
  await page.waitForSelector(`${by("charts")}[data-partition="b/0"]`);
  await use(page, ui.setting("min-insync")).selectOption("2");
  await line(page, 2, "topic b replicas=[1,2] min.insync.replicas=2");
  await line(page, 1, lines[0]);
});

test("settings on a phone, folded for the next visit", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, link(url, STORY));
  await use(page, ui.tab("script")).click();
  await use(page, ui.moreSettings).click();
  await page.waitForSelector(ui.setting("racks"));
  await fitsAcross(page);
  await use(page, ui.settingsToggle).click();
  await page.waitForSelector(ui.setting("acks"), { state: "detached" });
  await page.reload();
  await page.waitForSelector(`${ui.settingsToggle}[aria-expanded="false"]`, { state: "attached" });
});

test("the settings that matter come first, and a key opens the others", async ({ page, url }) => {
  await open(page, url);
  const settings = page.locator(by("settings"));
  assert.equal(await settings.locator("button, input, select").count(), 3);
  assert.ok((await settings.boundingBox()).height <= 120);
  await use(page, ui.moreSettings).focus();
  await page.keyboard.press("Enter");
  await settings.locator(by("release")).waitFor();
  assert.equal(await page.getAttribute(ui.moreSettings, "aria-expanded"), "true");
});

test("controls alone turn three brokers into three zones, and one of them fails", async ({ page, url }) => {
  const has = (words, wanted = true) =>
    page.waitForFunction(
      ([field, text, is]) => document.querySelector(field).value.includes(text) === is,
      [ui.plainEditor, words, wanted],
    );
  await open(page, link(url, ["brokers 1..3", "topic orders replicas=[1,2,3]", "producer web acks=1 rate=5/s", "run 20s"]));
  await editor(page);
  await use(page, ui.setting("acks")).selectOption("all");
  await has("acks=all");
  await use(page, ui.setting("min-insync")).selectOption("2");
  await has("min.insync.replicas=2");
  for (const [id, value, words] of [
    ["brokers", "6", "brokers 1..6"],
    ["racks", "3", "brokers 5..6 broker.rack=c"],
    ["controllers", "3", "controller 101 broker.rack=a"],
    ["partitions", "24", "replication.factor=3 min.insync.replicas=2 partitions=24"],
    ["consumers", "1", "consumer reader-1"],
    ["length", "30", "run 30s"],
  ]) {
    await use(page, ui.setting(id)).fill(value);
    await page.keyboard.press("Enter");
    await has(words);
  }
  await page.waitForSelector(`${by("verdict")}[data-tone="good"]`);
  await use(page, ui.faultRack).selectOption({ label: "rack c" });
  await find.cutPowerOf(page, "rack c").click();
  await has("power-loss rack c");
});
