// What the marks mean, where they stand: the legend, the box under the pointer, the slider, the
// table, and what screen readers hear.
import assert from "node:assert/strict";
import { by, find, reach, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross, open, openWorked, seek, stage } from "../page.mjs";

const PAUSED = `brokers 1..3
topic orders replicas=[1,2,3]
producer web rate=20/s
at 5s pause broker 2 for 900ms
at 10s crash broker 3
at 12s start broker 3
run 30s
`;

test("a band too short for a word says its state, to a mouse and the keyboard", async (tools) => {
  const { page, url } = tools;
  await open(page, `${url}#p:${encodeURIComponent(PAUSED)}`);
  const at = await page.locator(`${by("charts")} svg rect.b-pi`).boundingBox();
  await page.mouse.move(at.x + at.width / 2, at.y + at.height / 2);
  const readout = page.locator(by("readout"));
  assert.match(await readout.locator("p").textContent(), /^broker 2: paused, still in the ISR/);
  assert.match(await readout.locator("tr", { hasText: "broker 2" }).textContent(), /broker 2paused, still in the ISR\d+/);
  await page.mouse.move(0, 0);
  await readout.waitFor({ state: "detached" });

  await seek(page, 5_500);
  await use(page, ui.scrub).focus();
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  assert.match(await readout.locator("p").textContent(), /^broker 2: paused/);
  await page.keyboard.press("Escape");
  await readout.waitFor({ state: "detached" });
  assert.equal((await stage(page)).timeUs, 5_500_000);
});

test("a finger that scrolls over the charts leaves time alone", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 500 });
  await openWorked(page, url);
  await tab(page, "charts");
  const time = async () => Number(await page.getAttribute(by("time"), "data-time-us"));
  const before = await time();
  const box = await page.locator(`${by("charts")} .canvas`).boundingBox();
  const client = await page.context().newCDPSession(page);
  await client.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  const touch = (type, x, y) =>
    client.send("Input.dispatchTouchEvent", { type, touchPoints: type === "touchEnd" ? [] : [{ x, y }] });
  const [x, y] = [box.x + box.width * 0.7, 410];
  await touch("touchStart", x, y);
  for (let step = 1; step <= 8; step += 1) await touch("touchMove", x, y - step * 20);
  await touch("touchEnd");
  await page.waitForFunction(() => scrollY > 50);
  assert.equal(await time(), before);
  // A tap moves time, and what it has tapped stays explained.
  await touch("touchStart", x, 400);
  await touch("touchEnd");
  const readout = await page.waitForSelector(by("readout"));
  // The box is no higher than what it says.
  const empty = (box) => box.getBoundingClientRect().bottom - box.lastElementChild.getBoundingClientRect().bottom;
  assert.ok((await readout.evaluate(empty)) < 20);
  const moved = (us) =>
    page.waitForFunction(
      ([selector, us]) => document.querySelector(selector).dataset.timeUs !== String(us),
      [by("time"), us],
    );
  await moved(before);
  // So does a finger that moves sideways.
  const tapped = await time();
  await touch("touchStart", x, 400);
  for (const step of [15, 30, 60]) await touch("touchMove", x - step, 402);
  await touch("touchEnd");
  await moved(tapped);
});

test("the slider's stops say what happened, and page keys go through them", async (tools) => {
  const { page, url } = tools;
  await open(page, `${url}#p:${encodeURIComponent(PAUSED)}`);
  const slider = await reach(page, ui.scrub);
  await slider.focus();
  await page.keyboard.press("Home");
  const seen = [];
  for (let i = 0; i < 12; i += 1) {
    await page.keyboard.press("PageUp");
    seen.push(await slider.getAttribute("aria-valuetext"));
  }
  assert.ok(seen.some((said) => /ISR/.test(said)), seen.join("\n"));
  await page.waitForSelector(by("mark"));
  assert.match(await page.locator(by("mark")).textContent(), /\d s: \w+/);
});

test("the charts can be read as a table, and the state is heard", async ({ page, url }) => {
  await open(page, `${url}#p:${encodeURIComponent(PAUSED)}`);
  await tab(page, "events");
  await use(page, ui.chartsTable).click();
  const rows = page.locator(`${by("charts-rows")} tbody tr`);
  assert.ok((await rows.count()) >= 4);
  const heads = await page.locator(`${by("charts-rows")} thead th`).allTextContents();
  assert.deepEqual(heads, ["time", "what changed", "leader", "ISR", "high watermark"]);
  const crash = rows.filter({ hasText: /broker 3 crashes/i });
  await find.buttonOf(crash).click();
  assert.equal((await stage(page)).timeUs, 10_000_000);
  const heard = page.locator(by("state"));
  await heard.filter({ hasText: "10.000 s: leader 1" }).waitFor({ state: "attached" });
  assert.match(await heard.textContent(), /broker 3: down, still in the ISR\./);
  // What changes without a move is heard, too.
  await use(page, ui.quick(2)).click();
  await heard.filter({ hasText: "broker 2: down" }).waitFor({ state: "attached" });
});

test("the legend fits a phone and opens from the help", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url);
  await use(page, ui.legend).click();
  await page.waitForSelector("dialog.legend[open]");
  await fitsAcross(page);
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog.legend", { state: "detached" });
});
