// The line that holds the cursor is unfinished, not wrong.
import assert from "node:assert/strict";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, open, script } from "../page.mjs";

const PANELS = ["verdict", "flow", "charts"].map(by);
const places = (page) => Promise.all(PANELS.map((panel) => page.locator(panel).boundingBox()));

async function typeAtTheEnd(page, text) {
  await (await editor(page)).press("Control+End");
  await page.keyboard.type(text);
}

test("an unfinished line moves nothing, however long the reader pauses", async ({ page, url }) => {
  await page.clock.install();
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, url);
  await editor(page);
  const before = await places(page);
  await typeAtTheEnd(page, "at 5s crash ");
  await page.waitForSelector(ui.unfinished);
  await page.clock.runFor(10_000);
  await page.keyboard.press("ArrowLeft");
  assert.equal(await page.locator(`.stale, ${by("stale")}, .problems li, .cm-lintRange-error`).count(), 0);
  assert.deepEqual(await places(page), before);
  assert.ok(await page.locator(ui.crashLeader).isVisible());

  await page.keyboard.press("End");
  await page.keyboard.type("broker 1");
  await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
  assert.equal(await page.locator(ui.unfinished).count(), 0);
});

for (const [width, lang] of [[1280, "en"], [1000, "en"], [1280, "zh-TW"], [390, "en"]]) {
  test(`the script stays in its place while one types, at ${width} in ${lang}`, async ({ page, url }) => {
    await page.setViewportSize({ width, height: 800 });
    await open(page, `${url}?lang=${lang}`);
    if (width < 800) await use(page, ui.tab("script")).click();
    await editor(page);
    const top = async () => (await page.locator(".editor").boundingBox()).y;
    const before = await top();
    await typeAtTheEnd(page, "at 5s crash ");
    await page.waitForSelector(ui.unfinished);
    assert.equal(await top(), before);
    if (width !== 1000) assert.ok(await page.locator(ui.unfinished).evaluate((it) => it.scrollWidth <= it.clientWidth), "its words are whole");
    await page.keyboard.press("Enter");
    await page.waitForSelector(ui.problemCount);
    assert.equal(await top(), before);
  });
}

test("after a typo, the verdict fades, and offers nothing that was meant for another run", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(ui.cure);
  await (await editor(page)).press("Control+Home");
  await page.locator(".cm-line", { hasText: "acks=1" }).evaluate((line) => {
    const value = line.querySelector(".tok-value");
    getSelection().collapse(value, value.childNodes.length);
  });
  await page.keyboard.press("Backspace");
  await page.keyboard.type("alll");
  assert.match(await script(page), /acks=alll/);
  await page.waitForSelector(ui.unfinished);
  await page.waitForFunction(() => getComputedStyle(document.querySelector(".verdict .sentence")).opacity < 1);
  assert.equal(await page.locator(`${by("verdict")}[data-tone="good"] ${ui.cure}`).count(), 0);
});

for (const [way, leave] of Object.entries({
  "a new line": (page) => page.keyboard.press("Enter"),
  "another line": (page) => page.keyboard.press("Control+Home"),
  "a click on its note": (page) => use(page, ui.unfinished).click(),
})) {
  test(`an unfinished line's error is shown after ${way}, without frames`, async ({ page, url }) => {
    await open(page, url);
    await typeAtTheEnd(page, "at 5s crash ");
    await page.waitForSelector(ui.unfinished);
    await leave(page);
    await page.waitForSelector(by("stale"));
    await page.locator(`${by("problems")} li`, { hasText: "a node is missing" }).waitFor();
    assert.match(await script(page), /at 5s crash /);
    const borders = await page.locator(".stale").evaluateAll((all) => all.map((it) => getComputedStyle(it).borderStyle));
    assert.ok(borders.length >= PANELS.length && !borders.join().includes("dashed"), `${borders}`);
  });
}
