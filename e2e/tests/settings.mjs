// Settings as controls: what they write, what undo takes back, and how they answer.
import assert from "node:assert/strict";
import { by, reach, tab, ui, use } from "../controls.mjs";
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
  await use(page, ui.settingValue("acks", "all")).click();
  await line(page, 4, "producer web acks=all rate=50/s");
  await page.waitForSelector(".cm-pointed");
  assert.equal(await page.textContent(".cm-pointed"), "all");
  assert.equal(await page.getAttribute(by("time"), "data-time-us"), "4000000", "the page stays at its instant");
  await use(page, ui.undo).click();
  await line(page, 4, STORY[3]);
  assert.equal(await script(page), before);
  // A list that has been used before follows the script, too.
  for (const rate of ["10/s", "2/s", "10/s"]) {
    await use(page, ui.setting("rate")).selectOption(rate);
    await line(page, 4, `producer web acks=1 rate=${rate}`);
  }
  await use(page, ui.undo).click();
  await line(page, 4, "producer web acks=1 rate=2/s");
  await page.waitForFunction((list) => document.querySelector(list).value === "2/s", ui.setting("rate"));
});

test("numbers are typed, stepped by button and by key, and checked", async ({ page, url }) => {
  await open(page, link(url, [...STORY, "at 4s crash broker 3"]));
  await editor(page);
  const brokers = await reach(page, ui.clusterSetting("brokers"));
  await brokers.fill("5");
  await page.keyboard.press("Tab");
  await line(page, 1, "brokers 1..5");
  await brokers.focus();
  await page.keyboard.press("ArrowUp");
  await line(page, 1, "brokers 1..6");
  assert.ok(await hasFocus(page, ui.clusterSetting("brokers")));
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
  await use(page, ui.clusterSetting("lag")).selectOption({ label: "Other…" });
  await page.waitForSelector(`${ui.otherValue}:focus`);
  await page.keyboard.type("2.5 s");
  await page.keyboard.press("Enter");
  await line(page, 1, "brokers 1..5 replica.lag.time.max.ms=2.5s");
  await page.waitForSelector(by("refused"), { state: "detached" });
});

test("with two topics each has its own settings", async ({ page, url }) => {
  const lines = ["topic a replicas=[1,2]", "topic b replicas=[1,2]", "producer p topic=a", "run 5s"];
  await open(page, link(url, lines));
  await editor(page);
  await use(page, ui.settingValue("min-insync-2", "2")).click();
  await line(page, 2, "topic b replicas=[1,2] min.insync.replicas=2");
  await line(page, 1, lines[0]);
});

test("settings fit a phone", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, link(url, STORY));
  await tab(page, "script");
  await use(page, ui.moreSettings).click();
  await page.waitForSelector(ui.clusterSetting("racks"));
  await fitsAcross(page);
  await use(page, ui.settingsToggle).click();
  await page.waitForSelector(ui.setting("acks"), { state: "detached" });
});

test("settings take the story's place, find any key, and close by Escape", async ({ page, url }) => {
  await open(page, link(url, [...STORY, "at 4s crash broker 1"]));
  await page.waitForSelector(by("story"));
  await use(page, ui.settingsToggle).press("Enter");
  await page.waitForSelector(by("story"), { state: "hidden" });
  await use(page, ui.findSetting).fill("linger");
  await page.waitForSelector(ui.setting("acks"), { state: "detached" });
  await use(page, ui.setting("linger.ms")).selectOption("10ms");
  await line(page, 4, `${STORY[3]} linger.ms=10ms`);
  await use(page, ui.findSetting).press("Escape");
  await page.waitForSelector(by("story"));
  assert.ok(await hasFocus(page, ui.settingsToggle));
});

test("a setting stays under the pointer while it adds lines to the script", async ({ page, url }) => {
  await open(page, link(url, STORY));
  await editor(page);
  const racks = await reach(page, ui.clusterSetting("racks"));
  await racks.fill("3");
  const { y } = await racks.boundingBox();
  await racks.press("Enter");
  await page.waitForSelector('.cm-line:has-text("broker.rack=c")');
  await page.waitForFunction(([field, y]) => Math.abs(document.querySelector(field).getBoundingClientRect().y - y) < 2, [ui.clusterSetting("racks"), y]);
});

test("controls alone turn three brokers into three zones, and one of them fails", async ({ page, url }) => {
  const has = (words, wanted = true) =>
    page.waitForFunction(
      ([field, text, is]) => document.querySelector(field).value.includes(text) === is,
      [ui.plainEditor, words, wanted],
    );
  await open(page, link(url, ["brokers 1..3", "topic orders replicas=[1,2,3]", "producer web acks=1 rate=5/s", "run 20s"]));
  await editor(page);
  await use(page, ui.settingValue("acks", "all")).click();
  await has("acks=all");
  await use(page, ui.settingValue("min-insync", "2")).click();
  await has("min.insync.replicas=2");
  for (const [id, value, words] of [
    ["brokers", "6", "brokers 1..6"],
    ["racks", "3", "brokers 5..6 broker.rack=c"],
    ["controllers", "3", "controller 101 broker.rack=a"],
    ["partitions", "24", "replication.factor=3 min.insync.replicas=2 partitions=24"],
    ["consumers", "1", "consumer reader-1"],
    ["length", "30", "run 30s"],
  ]) {
    await use(page, (["partitions", "consumers"].includes(id) ? ui.topicSetting : ui.clusterSetting)(id)).fill(value);
    await page.keyboard.press("Enter");
    await has(words);
  }
  await page.waitForSelector(`${by("verdict")}[data-tone="good"]`);
  await use(page, ui.faultRack("c")).click();
  await use(page, ui.entry("RackPowerLoss")).click();
  await has("power-loss rack c");
});
