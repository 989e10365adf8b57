// The three comparisons, on a laptop and a phone, by mouse and by keyboard: a fix, a patch, and last night's logs.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { by, reach, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { illegible } from "../legibility.mjs";
import { bring, fitsAcross, link, open, script, write } from "../page.mjs";

const LOGS = join(import.meta.dirname, "../../crates/incident/tests/cases/unclean-election");
const service = (id) => `  kafka-${id}:
    image: apache/kafka:4.1.1 # pinned
    volumes: [kafka-${id}:/tmp/kafka-logs]
    environment:
      KAFKA_NODE_ID: ${id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
`;
const COMPOSE = `services:\n${[1, 2, 3].map(service).join("")}`;
const TABLE = by("before-after");

/** Goes to a control with Tab, or with the arrow keys in a menu, and presses Enter. */
async function byKeyboard(page, selector) {
  const target = (await reach(page, selector, (opener) => byKeyboard(page, opener))).first();
  await target.waitFor();
  const key = (await target.getAttribute("role")) === "menuitem" ? "ArrowDown" : "Tab";
  const focus = () => target.evaluate((it, editor) => (it === document.activeElement ? "there" : document.activeElement.matches(editor) && "editor"), ui.editor);
  for (let presses = 0, place; (place = await focus()) !== "there"; presses++) {
    assert.ok(presses < 200, `the keyboard doesn't reach ${selector}`);
    if (place === "editor") await page.keyboard.press("Escape");
    await page.keyboard.press(key);
  }
  await page.keyboard.press("Enter");
}

const byMouse = (page, selector) => use(page, selector).click();
const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());
const rows = (page) => page.locator(`${TABLE} tr`).evaluateAll((all) => all.map((row) => [...row.cells].map((it) => it.textContent)));

/** The cells before and after in the row with this heading. */
async function measure(page, heading) {
  await page.locator(`${TABLE} th`).getByText(heading, { exact: true }).waitFor({ state: "attached" });
  return (await rows(page)).find(([name]) => name === heading).slice(1);
}

const WAYS = [["laptop", 1366, 768], ["phone", 390, 844]].flatMap((screen) => [[...screen, "mouse", byMouse], [...screen, "keyboard", byKeyboard]]);
for (const [screen, width, height, means, press] of WAYS) {
  const journey = (name, body) =>
    test(`${name}: on a ${screen}, by ${means}`, async (tools) => {
      await tools.context.grantPermissions(["clipboard-read", "clipboard-write"]);
      await tools.page.setViewportSize({ width, height });
      await open(tools.page, tools.url);
      await body(tools);
    });

  journey("crash, fix, compare, share both", async ({ page, newPage }) => {
    await press(page, ui.crashLeader);
    await press(page, ui.cure);
    assert.deepEqual(await measure(page, "lost"), ["2", "0"]);
    assert.deepEqual(await measure(page, "on an ordinary network"), ["6 ms", "7 ms"]);
    assert.deepEqual(await measure(page, "producer web"), ["acks=1", "acks=all"]);
    assert.match(await page.textContent(by("fate")), /The same 2 records are safe: they were written later, from 13\.7 s on/);
    await fitsAcross(page);
    if (screen === "phone") await press(page, ui.shareInMore);
    await press(page, ui.share);
    await page.getByText("Link copied").waitFor();
    const other = await newPage();
    await open(other, await clipboard(page));
    for (const [part, hasText] of [["charts", "2 lost"], ["charts", "After: acks=all"], ["flow", "Before: acks=1"], ["flow", "After: acks=all"]]) {
      await other.locator(`${by(part)} text`, { hasText }).first().waitFor();
    }
    await other.locator(by("verdict"), { hasText: "acks=all" }).waitFor();
    await use(other, ui.changeIt).click();
    assert.deepEqual(await rows(other), await rows(page));
    await use(other, ui.unpin).click();
    await other.waitForFunction(() => !location.hash.includes("&b="));
    assert.equal(await other.locator(TABLE).count(), 0);
  });

  journey("paste, apply, clean, copy", async ({ page }) => {
    await bring(page, "body", COMPOSE);
    await page.waitForSelector(`${by("answer")}[data-tone="fair"]`);
    await press(page, ui.applyFix);
    await page.waitForSelector(`${by("answer")}[data-tone="good"]`);
    assert.deepEqual(await measure(page, "findings"), ["2", "0"]);
    await fitsAcross(page);
    await press(page, ui.copyFixed);
    await page.locator(by("answer")).getByText("copied").waitFor();
    const fixed = await clipboard(page);
    assert.equal(fixed.match(/# pinned/g).length, 3);
    assert.equal(fixed.match(/KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3/g).length, 3);
    await press(page, ui.undoFix);
    await page.waitForSelector(`${by("answer")}[data-tone="fair"]`);
    assert.equal(await page.inputValue(ui.fileText), COMPOSE);
  });

  journey("drop logs, see the outage, try what would have helped", async ({ page }) => {
    const names = readdirSync(LOGS, { recursive: true }).filter((name) => name.endsWith(".gz"));
    await bring(page, "header.bar", Object.fromEntries(names.map((name) => [name, [...readFileSync(join(LOGS, name))]])));
    await page.locator(by("answer")).getByText("Committed records were lost in orders/0.").waitFor();
    await page.locator(`${by("setup")} ${by("charts")} rect`, { hasText: "no working leader" }).first().waitFor();
    assert.deepEqual(await page.locator(".charts .canvas").evaluateAll(illegible), []);
    await fitsAcross(page);
    await press(page, ui.playAgain);
    await page.locator(by("clock")).getByText(/\d\d:\d\d:\d\d/).waitFor();
    await press(page, ui.cure);
    const [before, after] = await measure(page, "lost");
    assert.ok(Number(before) > 0 && after === "0", `${before} and ${after}`);
    await press(page, ui.backToFiles);
    await page.locator(by("answer")).getByText("Committed records were lost in orders/0.").waitFor();
  });
}

const PAUSE = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=20/s\nat 5s pause broker 1 for 3s\nrun 30s\n";

test("a pinned run stays through edits", async ({ page, url }) => {
  await open(page, url + link(PAUSE));
  await page.locator(by("verdict")).getByText("Writes stopped").first().waitFor();
  await use(page, ui.pinRun).click();
  for (const [length, lost] of [["10s", "201"], ["13s", "261"]]) {
    await write(page, PAUSE.replace("3s", length));
    await page.locator(TABLE).getByText(lost).waitFor();
    assert.deepEqual(await measure(page, "lost"), ["0", lost]);
  }
});

test("a grid shows how long a pause may last, and a cell opens its run", async ({ page, url }) => {
  await open(page, `${url}#p:${encodeURIComponent(PAUSE)}`);
  await use(page, ui.sweep).click();
  assert.equal(await page.getAttribute(ui.sweepValues(0), "aria-label"), 'Values of length of "pause broker 1"');
  await use(page, ui.sweepValues(0)).fill("1s..200s:10ms");
  await use(page, ui.sweepStart).click();
  await page.locator(by("sweep")).getByText("the limit is 10,000").waitFor();

  await use(page, ui.sweepValues(0)).fill("1s..60s:10ms");
  await use(page, ui.sweepStart).click();
  await page.waitForSelector(ui.sweepCell);
  await use(page, ui.sweepStop).click();
  await page.waitForSelector(`${by("sweep")}[data-finished="true"]`);
  assert.ok((await page.locator(ui.sweepCell).count()) < 5_901, "it stopped");

  await use(page, ui.sweepValues(0)).fill("5s,10s");
  await use(page, ui.sweepName(1)).selectOption("acks");
  await use(page, ui.sweepStart).click();
  await page.locator(`${by("sweep")}[data-finished="true"] th`, { hasText: "acks=0" }).waitFor();
  const cells = page.locator(ui.sweepCell);
  assert.deepEqual((await cells.allTextContents()).map((text) => text.includes("201 lost")), [false, false, false, false, true, true]);
  await cells.nth(4).click();
  await use(page, ui.sweepWatch).click();
  assert.deepEqual(await measure(page, "lost"), ["0", "201"]);
  assert.match(await script(page), /pause broker 1 for 10s/);
});
