// The script as the settings panel: values that are chosen and dragged, folds, and problems under their lines.
import assert from "node:assert/strict";
import { by, find, reach, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, fitsAcross, hasFocus, hold, link, open, openExample, preset, script, uncovered, write } from "../page.mjs";

const SCRIPT = `brokers 1..3
link broker 1 <-> brokers 2..3 latency=500ms
topic orders replicas=[1,2,3]
producer web acks=1 rate=2/s
at 5.2s crash broker 1
run 20s
`;

const has = (page, words) => page.waitForFunction(([field, words]) => document.querySelector(field).value.includes(words), [ui.plainEditor, words]);

async function middle(page, value) {
  const { x, y, width, height } = await page.locator(ui.value(value)).boundingBox();
  return [x + width / 2, y + height / 2];
}

test("a click on a value offers its meaning, its choices, all values and the reference", async ({ page, url }) => {
  await open(page, url + link(SCRIPT));
  await use(page, ui.value("1")).click();
  assert.match(await page.textContent(by("value-menu")), /^acks: who must have a record.*Java's default/);
  assert.equal(await page.locator(`${ui.undo}, ${ui.redo}`).count(), 0);
  await use(page, ui.valueChoice("all")).click();
  await has(page, "acks=all rate");
  await use(page, ui.undo).click();
  await has(page, SCRIPT);
  await use(page, ui.redo).click();
  for (const [value, name] of [["all", "web:acks"], ["2/s", "web:rate"]]) {
    await use(page, ui.value(value)).click();
    await use(page, ui.valueChoice("try-all")).click();
    await page.locator(`${by("sweep")} thead`, { hasText: name }).waitFor();
    assert.equal(await page.inputValue(ui.sweepName(0)), name);
    await use(page, ui.sweepClose).click();
  }
  await use(page, ui.value("all")).click();
  await use(page, ui.valueChoice("reference")).click();
  await page.locator(`${by("reference")} dt`).first().filter({ hasText: "acks" }).waitFor();
  assert.equal(await find.searchReference(page).inputValue(), "acks");
});

test("a number is typed in its menu, and Undo stays in its place", async ({ page, url }) => {
  await open(page, url + link(SCRIPT));
  for (const [value, typed, words] of [["500ms", "120", "latency=120ms\ntopic"], ["120ms", "1.2 s", "latency=1.2s\ntopic"]]) {
    await use(page, ui.value(value)).click();
    await use(page, ui.valueField).fill(typed);
    await page.keyboard.press("Enter");
    await has(page, words);
  }
  const place = await page.locator(ui.undo).boundingBox();
  await use(page, ui.undo).click();
  await page.waitForSelector(ui.redo);
  assert.deepEqual(await page.locator(ui.undo).boundingBox(), place);
});

test("a dragged value redraws the charts on its way, as one step that Escape cancels", async ({ page, url }) => {
  await open(page, url + link(SCRIPT));
  const [[x, y], charts] = [await middle(page, "5.2s"), `${by("charts")} .canvas > svg`];
  await page.mouse.move(x, y);
  await page.mouse.down();
  for (const [pixels, time] of [[40, "6.2s"], [72, "7s"]]) {
    const before = await page.innerHTML(charts);
    await page.mouse.move(x + pixels, y + 30);
    await has(page, `at ${time} crash`);
    await page.waitForFunction(([charts, before]) => document.querySelector(charts).innerHTML !== before, [charts, before]);
  }
  await page.mouse.up();
  await use(page, ui.undo).click();
  await has(page, SCRIPT);
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + 40, y);
  await has(page, "at 6.2s");
  await page.keyboard.press("Escape");
  await page.mouse.up();
  await has(page, SCRIPT);
  assert.equal(await page.locator(by("value-menu")).count(), 0);
});

test("keys choose a value and slide it, and typing goes on after a click", async ({ page, url }) => {
  await open(page, url + link(SCRIPT));
  await editor(page);
  await use(page, ui.editor).press("Alt+Enter");
  await page.waitForSelector(`${ui.valueChoice("3")}:focus`);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await has(page, "brokers 1..4");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Alt+Enter");
  await page.waitForSelector(`${ui.valueChoice("500ms")}:focus`);
  for (const key of ["ArrowDown", "ArrowDown", "ArrowRight", "ArrowRight", "Escape"]) await page.keyboard.press(key);
  await has(page, "latency=700ms");
  assert.ok(await hasFocus(page, ui.editor));
  await page.keyboard.press("Control+z");
  await has(page, SCRIPT.replace("1..3", "1..4"));

  await use(page, ui.value("2/s")).click({ position: { x: 2, y: 8 } });
  await page.waitForSelector(by("value-menu"));
  await page.keyboard.type("1");
  await has(page, "rate=12/s");
  await page.waitForSelector(by("value-menu"), { state: "detached" });
  await (await reach(page, ui.value("5.2s"))).dblclick();
  await page.keyboard.type("3s");
  await has(page, "at 3s crash");
});

test("a finger drags a value, and taps one without the screen's keyboard", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url + link(SCRIPT));
  await tab(page, "script");
  const client = await page.context().newCDPSession(page);
  await client.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  const touch = (type, x, y) => client.send("Input.dispatchTouchEvent", { type, touchPoints: x ? [{ x, y }] : [] });
  await touch("touchStart", ...(await middle(page, "1")));
  await touch("touchEnd");
  await page.waitForSelector(`${ui.valueChoice("1")}:focus`);
  await fitsAcross(page);
  await use(page, ui.valueChoice("0")).click();
  await has(page, "acks=0");
  assert.ok(!(await hasFocus(page, ui.editor)));
  const [x, y] = await middle(page, "5.2s");
  await touch("touchStart", x, y);
  for (const [pixels, time] of [[40, "6.2s"], [80, "7.2s"]]) {
    await touch("touchMove", x + pixels, y);
    await has(page, `at ${time}`);
  }
  await touch("touchEnd");
});

test("an example opens folded, alike before and after the full editor has come", async ({ page, url }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const release = await hold(page, "**/editor.js*");
  await openExample(page, url, "all-replicas-die");
  const places = () => page.locator(".editor, .tok-value:visible").evaluateAll((all) => all.map((it) => ["left", "bottom"].map((side) => Math.round(it.getBoundingClientRect()[side]))));
  const plain = await places();
  release();
  const field = await editor(page);
  assert.deepEqual(await places(), plain);
  assert.doesNotMatch(await field.textContent(), /#|expect /);
  await uncovered(page, ".cm-line:has(.tok-time)");
  await page.locator(ui.unfold).last().press("Enter");
  assert.match(await field.textContent(), /#.*expect /);
  await preset(page, "exactly-once");
  await page.waitForSelector(ui.refold, { state: "detached" });
});

test("typing leaves a fold closed, until it reaches what is hidden", async ({ page, url }) => {
  await openExample(page, url, "all-replicas-die");
  const [field, before] = [await editor(page), await script(page)];
  await field.press("Control+End");
  await page.keyboard.type("# mine");
  await has(page, `${before}# mine`);
  assert.deepEqual((await field.textContent()).match(/#.{5}/g), ["# mine"]);
  await page.keyboard.press("Home");
  await page.keyboard.press("Backspace");
  assert.match(await field.textContent(), /expect .*# mine/);
});

test("a problem stands under its line", async ({ page, url }) => {
  await open(page, url);
  await write(page, "topic orders\ncontrollers 101..102\nrun 5s\n");
  await page.waitForSelector('.cm-line:has-text("controllers") + .problems .warning');
  await use(page, ui.problemCount).click();
  await page.waitForSelector(`${ui.editor}:focus`);
});
