// What axe-core finds, and what it cannot: every state of the page, on a desk, on a phone, in a frame.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { by, find, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, editor, fitsAcross, open, openWorked, preset, ready, write } from "../page.mjs";

const AXE = readFileSync(join(import.meta.dirname, "../../node_modules/axe-core/axe.min.js"), "utf8");
const TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
/** The rules among those that look at colours. Light and dark differ in nothing else. */
const COLOURS = ["color-contrast", "link-in-text-block"];

/** Adds to `found` what axe-core finds in the page as it stands. */
async function look(page, state, found, rules = TAGS) {
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(AXE);
  // The editor scrolls within itself and is reached by Tab: axe-core does not see that.
  const { violations } = await page.evaluate(
    (runOnly) => axe.run({ exclude: [".cm-scroller"] }, { runOnly, resultTypes: ["violations"] }),
    rules,
  );
  for (const { id, nodes } of violations) {
    for (const { target, failureSummary } of nodes.slice(0, 3)) {
      found.push(`${state}: ${id} at ${target}: ${failureSummary?.split("\n")[1]?.trim()}`);
    }
  }
}

/** The same in light and in dark. */
async function lookInBoth(page, state, found) {
  await page.emulateMedia({ colorScheme: "dark" });
  await look(page, `${state}, dark`, found, COLOURS);
  await page.emulateMedia({ colorScheme: "light" });
  await look(page, `${state}, light`, found);
}

test("no violation on a desk, light and dark", async ({ page, url }) => {
  const found = [];
  await open(page, url);
  await editor(page);
  await lookInBoth(page, "the opening", found);
  await use(page, ui.part("log-1")).click();
  await lookInBoth(page, "the life of a record", found);
  await page.keyboard.press("Escape");
  await preset(page, "three-zones");
  await page.waitForSelector("[data-replica]");
  await lookInBoth(page, "the whole cluster", found);
  await use(page, ui.build).click();
  await lookInBoth(page, "the menu that adds parts", found);
  await preset(page, "crash-the-leader");
  await use(page, ui.addGroup).click();
  await use(page, ui.menuOf("consumer-a")).click();
  await lookInBoth(page, "the menu of a member", found);
  await page.keyboard.press("Escape");
  await use(page, ui.openReference).click();
  await lookInBoth(page, "a group, and the reference", found);
  await find.closeReference(page).click();
  await use(page, ui.details).click();
  await lookInBoth(page, "the table of groups", found);
  await preset(page, "crash-the-leader");
  await tab(page, "charts");
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(ui.cure);
  await lookInBoth(page, "a loss", found);
  await use(page, ui.details).click();
  await lookInBoth(page, "details of the verdict", found);
  await page.keyboard.press("Escape");
  await use(page, ui.losses).click();
  await lookInBoth(page, "the search for losses", found);
  await page.keyboard.press("Escape");
  await use(page, ui.explainWorst).click();
  await lookInBoth(page, "its reason", found);
  await use(page, ui.sweep).click();
  await use(page, ui.sweepStart).click();
  await page.waitForSelector(`${by("sweep")}[data-finished="true"]`);
  await lookInBoth(page, "all values of a setting", found);
  await use(page, `${ui.sweepCell}.bad >> nth=-1`).click();
  await use(page, ui.sweepWatch).click();
  await page.waitForSelector(by("before-after"));
  await lookInBoth(page, "before and after", found);
  await use(page, ui.againstFailures).click();
  await page.waitForSelector(`${by("sweep")}[data-finished="true"]`);
  await use(page, `${ui.sweepCell}.bad >> nth=0`).click();
  await lookInBoth(page, "designs against failures", found);
  await use(page, ui.editPart("A")).click();
  await lookInBoth(page, "the editor of a design", found);
  await use(page, ui.sweepClose).click();
  await use(page, ui.examples).click();
  await lookInBoth(page, "the menu of examples", found);
  await page.keyboard.press("Escape");
  await tab(page, "logs");
  await use(page, ui.logMenu(2)).click();
  await lookInBoth(page, "the menu of a broker", found);
  await page.keyboard.press("Escape");
  await page.keyboard.press("?");
  await page.waitForSelector("dialog.help[open]");
  await lookInBoth(page, "the help", found);
  await page.keyboard.press("Escape");
  for (const [name, fold] of [["why", ui.decidedToggle], ["requests"], ["controller"], ["events", ui.chartsTable], ["records"], ["compare"]]) {
    await tab(page, name);
    if (fold) await use(page, fold).click();
    await lookInBoth(page, `the tab ${name}`, found);
  }
  await write(page, "brokers 1..3\ntopik orders\nrun 5s\n");
  await page.waitForSelector(by("stale"));
  await lookInBoth(page, "a script with an error", found);
  await bring(page, "header.bar", "default.replication.factor=1\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\nprocess.roles=broker,controller\n");
  await page.waitForSelector(`${by("simulated")} ~ * ${by("charts")} svg`);
  await lookInBoth(page, "a setup", found);
  await use(page, ui.applyFix).click();
  await page.waitForSelector(`${by("answer")}:not(.stale) ~ .applied`);
  await page.waitForSelector(`.applied ~ * ${by("fate")}`);
  await lookInBoth(page, "its patch", found);
  assert.deepEqual(found, []);
});

/** Dialogs and panels by the button that opens them. */
const IN_A_FRAME = [ui.speedMenu, ui.inFrameMenu("legend"), ui.inFrameMenu("tab-why")];
const IN_A_PAGE = [ui.speedMenu, ui.legend, ui.zoomIn, ui.more, ui.addFault, ui.examples];
const SHAPES = [["a desk", 1280, 680, ""], ["a phone", 390, 844, ""], ["a frame", 640, 360, "?embed"]];
for (const [shape, width, height, query] of SHAPES) {
  test.long(`no violation in what opens on ${shape}, light and dark`, async ({ page, url }) => {
    const found = [];
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await open(page, url + query);
    await use(page, ui.crashLeader).click();
    await page.waitForSelector(ui.cure);
    await look(page, "the cluster", found);
    await tab(page, "charts");
    for (const opener of query ? IN_A_FRAME : [...IN_A_PAGE, width < 960 ? ui.shareInMore : ui.shareMenu]) {
      await use(page, opener).focus();
      await page.keyboard.press("Enter");
      await lookInBoth(page, opener, found);
      await page.keyboard.press("Escape");
    }
    assert.deepEqual(found, []);
  });
}

test("no violation in larger clusters, on a phone, in Chinese, in a frame", async (tools) => {
  const { page, url } = tools;
  const found = [];
  await openWorked(page, url);
  await tab(page, "events");
  await look(page, "events before and after", found);
  await preset(page, "five-brokers");
  await tab(page, "controller");
  await page.waitForSelector(by("overview"));
  await look(page, "many partitions", found);
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, `${url}?lang=zh-Hans`);
  for (const name of ["charts", "logs", "records", "compare", "events", "details", "story", "script"]) {
    await tab(page, name);
    await look(page, `the phone's tab ${name}`, found);
  }
  await page.setViewportSize({ width: 640, height: 360 });
  await open(page, `${url}?embed`);
  await look(page, "a frame", found);
  assert.deepEqual(found, []);
});

test("letters are shortcuts only as long as the reader wants them", async ({ page, url }) => {
  await openWorked(page, url);
  await page.keyboard.press("?");
  const choice = page.locator(ui.shortcuts);
  assert.ok(await choice.isChecked());
  await choice.uncheck();
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog.help", { state: "detached" });
  await page.keyboard.press("r");
  await page.keyboard.press("?");
  // Keys with a name of their own go on working.
  await page.keyboard.press("End");
  await page.waitForSelector(`${by("time")}[data-time-us="34000000"]`);
  assert.equal(await page.locator("dialog.help").count(), 0);
  assert.equal(await page.locator(by("records")).count(), 0);
  await page.waitForLoadState("networkidle");
  await page.reload();
  await ready(page);
  await use(page, ui.help).click();
  assert.ok(!(await choice.isChecked()), "the choice is kept");
});

test("magnified four times, everything can be reached and nothing stays in the way", async (tools) => {
  const { page, url } = tools;
  await page.setViewportSize({ width: 320, height: 256 });
  await open(page, url);
  await fitsAcross(page);
  await page.locator(ui.crashLeader).scrollIntoViewIfNeeded();
  const fixed = await page.evaluate(() =>
    [...document.querySelectorAll("body *")].filter((element) => {
      const { position } = getComputedStyle(element);
      const stays = position === "fixed" || position === "sticky";
      return stays && element.checkVisibility() && element.clientHeight > 0;
    }).length,
  );
  assert.equal(fixed, 0);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
});
