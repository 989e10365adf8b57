// The picture of the cluster: it plays by itself, and its parts offer faults and settings.
import assert from "node:assert/strict";
import { actOn, by, crashPart, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { hasFocus, link, open, openExample, script, seek, uncovered } from "../page.mjs";

const now = async (page) => Number(await page.getAttribute(by("time"), "data-time-us"));
const plays = (page, is) => page.waitForSelector(`${ui.play}[data-playing="${is}"]`);
const shows = (page, words) => page.locator(`${by("flow")} .drawn svg`).getByText(words).first().waitFor();

test("the picture plays on arrival, and the crash is watched with its verdict already there", async ({ page, url }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, url);
  await plays(page, true);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
  assert.match(await script(page), /^at \S+ crash broker 1$/m);
  await plays(page, true);
  const start = await now(page);
  assert.equal(await page.getAttribute(ui.part("broker-1"), "data-state"), "down");
  await page.waitForFunction(([time, from]) => document.querySelector(time).dataset.timeUs > from, [by("time"), start]);
  await shows(page, "session ends in");
});

test("the clock rests while the browser's tab is hidden", async ({ page, url }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, url);
  await plays(page, true);
  const hide = (hidden) => page.evaluate((value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
  }, hidden);
  const frames = () => page.evaluate(async () => {
    for (let count = 0; count < 30; count += 1) await new Promise(requestAnimationFrame);
  });
  await hide(true);
  // A frame may still be under way.
  await page.keyboard.press("Escape");
  await frames();
  const rested = await now(page);
  await frames();
  assert.equal(await now(page), rested);
  await hide(false);
  await page.waitForSelector(`${by("time")}:not([data-time-us="${rested}"])`);
});

test("on a laptop the picture and the charts are both in sight", async ({ page, url }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openExample(page, url, "two-zones");
  await page.waitForSelector(`${ui.scrub}[max="60000"]`);
  await seek(page, 40_000);
  await shows(page, "1 of 3 up: no majority");
  await uncovered(page, `${ui.part("controller-101")}, ${ui.part("rack-a")}, ${ui.part("broker-4")}, .charts .plot`);
});

for (const [name, width, height, query] of [["a phone", 390, 844, ""], ["a frame", 640, 360, "?embed"]]) {
  test(`on ${name} the picture comes first, and the charts are one tap away`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    await open(page, url + query);
    await crashPart(page, "broker-1");
    await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
    await tab(page, "charts");
    await page.locator('[data-mark="lost"]').first().waitFor();
    const [plot, canvas] = await Promise.all(['[data-chart="offsets"]', ".charts .canvas"].map((it) => page.locator(it).boundingBox()));
    assert.ok(plot.y + plot.height <= Math.min(height, canvas.y + canvas.height));
  });
}

test("a group is built, given a client and crashed without typing", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.addGroup).click();
  await tab(page, "details");
  const cells = page.locator(`${by("group-table")} tbody :is(th, td)`);
  await cells.first().waitFor();
  assert.deepEqual(await cells.allTextContents(), ["app", "0", "0", "0 s"]);
  await tab(page, "charts");
  await actOn(page, "consumer-a", "Settings");
  await use(page, ui.partField("client")).selectOption("librdkafka");
  await use(page, ui.partField("commit")).selectOption("after");
  await page.keyboard.press("Escape");
  await seek(page, 9_000);
  await crashPart(page, "consumer-a");
  assert.match(await script(page), /^consumer a group.id=app client=librdkafka commit=after\nat 9s crash consumer a$/m);
  await tab(page, "details");
  await page.waitForSelector(`${by("group-table")} .hot`);
});

test("the keyboard reaches a controller's crash, and returns to the controller", async ({ page, url }) => {
  await open(page, `${url}#p:${encodeURIComponent("controllers 101..103\ntopic orders\nproducer web\nrun 20s\n")}&t=3s`);
  await use(page, ui.part("producer-web")).focus();
  const focused = () => page.evaluate(() => document.activeElement.dataset.node);
  for (let stops = 0; stops < 12 && (await focused()) !== "controller-101"; stops += 1) await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.waitForSelector(`${ui.crashPart}:focus`);
  await page.keyboard.press("Enter");
  assert.match(await script(page), /^at 3s crash controller 101$/m);
  await page.waitForSelector(`${ui.part("controller-101")}:focus`);
});

test("a broker's button crashes and starts it, and the label of a loss lists its records", async ({ page, url }) => {
  await open(page, url);
  await seek(page, 4_000);
  await use(page, ui.part("crash-1")).press("Enter");
  await page.waitForSelector(`${ui.part("start-1")}:focus`);
  await seek(page, 15_000);
  await use(page, ui.part("start-1")).click();
  assert.match(await script(page), /^at 4s crash broker 1\nat 15s start broker 1$/m);
  await actOn(page, "lost", "ListLost");
  await page.waitForSelector(ui.recordRow);
});

test("the menu of either end leads to a link's faults", async ({ page, url }) => {
  await open(page, url);
  await seek(page, 4_000);
  for (const [end, id, line] of [["more-2", "Cut", "cut broker 2 <-> broker 1"], ["broker-1", "Heal", "heal broker 1 <-> broker 2"], ["producer-web", "Slow", "slow producer web <-> broker 1"]]) {
    await actOn(page, end, "Link");
    if (id === "Slow") await use(page, ui.segment("fault-kind", "slow")).click();
    await use(page, ui.entry(id)).click();
    assert.ok((await script(page)).includes(`at 4s ${line}`), await script(page));
  }
});

test("a picture that can't get low enough scrolls, by keyboard too, and the charts stay", async ({ page, url }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  await open(page, `${url}?embed${link("brokers 1..7\ntopic t replication.factor=7\nproducer p rate=2/s\nrun 5s")}`);
  await use(page, ui.crashLeader).focus();
  await page.keyboard.press("Tab");
  assert.ok(await hasFocus(page, by("flow")));
  await page.keyboard.press("PageDown");
  await page.waitForFunction((flow) => document.querySelector(flow).scrollTop > 0, by("flow"));
  await uncovered(page, ".charts .plot");
});
