// Room to write: panes that can be resized, lines that fit, completion, and the reference.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { by, find, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, holdEngine, open, script, uncovered, write } from "../page.mjs";

const PRESETS = join(import.meta.dirname, "../../crates/scenario/presets");

test("on a laptop at most one line in ten of the examples wraps", async ({ page, url }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, url);
  await editor(page);
  const files = readdirSync(PRESETS).filter((name) => name.endsWith(".hw"));
  const lines = files.flatMap((name) => readFileSync(join(PRESETS, name), "utf8").split(/\r?\n/)).filter(Boolean);
  await write(page, "# a script\n");
  const wrapped = await page.locator(".cm-line").first().evaluate((line, texts) => {
    // The editor draws only the lines in sight, so each text goes through a copy of one.
    const copy = line.parentElement.appendChild(line.cloneNode());
    const height = (text) => Object.assign(copy, { textContent: text }).offsetHeight;
    const count = texts.filter((text) => height(text) > height("x")).length;
    copy.remove();
    return count;
  }, lines);
  assert.ok(wrapped > 0 && wrapped <= lines.length / 10, `${wrapped} of ${lines.length}`);
});

test("panes are resized by pointer and by keyboard, and stay so", async ({ page, url }) => {
  await open(page, url);
  const box = (selector) => page.locator(selector).boundingBox();
  const sizes = async () => [(await box(".script")).width, (await box(by("flow"))).height];
  const [width] = await sizes();
  await page.mouse.move(width, 400);
  await page.mouse.down();
  await page.mouse.move(width + 100, 400);
  await page.mouse.up();
  // The picture's own height depends on its width.
  const [, height] = await sizes();
  await use(page, ui.splitCluster).press("ArrowUp");
  assert.deepEqual(await sizes(), [width + 100, height - 24]);
  await open(page, url);
  assert.deepEqual(await sizes(), [width + 100, height - 24]);
  await use(page, ui.splitScript).press("Enter");
  assert.equal((await sizes())[0], width);
});

test("a half-typed word is no error, Tab completes it, and Escape and Tab leave the editor", async ({ page, url }) => {
  await open(page, url);
  const field = await editor(page);
  await field.press("Control+End");
  await page.keyboard.type("consu");
  await page.waitForSelector(".cm-tooltip-autocomplete");
  assert.equal(await page.getAttribute(by("problems"), "data-count"), "0");
  await page.keyboard.press("Tab");
  await page.waitForSelector('.cm-line:has-text("consumer")');
  assert.match(await script(page), /\nconsumer ?$/);
  await page.keyboard.type(" a gro");
  await page.waitForSelector(".cm-tooltip-autocomplete");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await page.waitForSelector(`${by("problems")}[data-count="1"] .editor:not(:focus-within)`);
  assert.match(await script(page), /gro$/);
});

test("completions come after the engine was slow to say that a name has none", async ({ page, url }) => {
  await page.clock.install();
  await open(page, url);
  const field = await editor(page);
  await field.press("Control+End");
  await page.keyboard.insertText("consumer ");
  await page.evaluate(holdEngine);
  for (const typed of ["a", " gro"]) {
    await page.evaluate((typed) => document.execCommand("insertText", false, typed), typed);
    // The editor asks for completions after a pause.
    await page.clock.runFor(500);
  }
  await page.evaluate(() => window.releaseEngine());
  await page.waitForSelector('.cm-tooltip-autocomplete :text("group")');
});

test("the reference opens beside the script, and is searched", async ({ page, url }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, url);
  await editor(page);
  await use(page, ui.openReference).click();
  const reference = page.locator(by("reference"));
  await find.searchReference(page).fill("power-loss");
  await reference.getByText("linger.ms", { exact: true }).waitFor({ state: "detached" });
  assert.match(await reference.textContent(), /power-loss/);
  await uncovered(page, `.cm-line, ${by("reference")} header, ${by("verdict")}`);
});
