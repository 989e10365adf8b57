// Designs against failures: building the table, opening a cell, and handing the table on.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { copiedText, fitsAcross, hasFocus, link, open, script } from "../page.mjs";

const SCRIPT = "topic orders replicas=[1,2,3] min.insync.replicas=2\nproducer web acks=all rate=5/s\nrun 20s\n";
const COMPOSE = `services:
  kafka:
    image: apache/kafka:4.1.1
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@secret-host:9093
      KAFKA_SSL_KEY_PASSWORD: Zq7
`;
const TABLE = by("sweep");
const HANG = 2;

/** The words of all cells, row by row, once the table has so many columns and all its cells. */
async function cells(page, columns) {
  await page.waitForSelector(`${TABLE}[data-finished="true"] thead th:nth-child(${columns + 1}):last-child`);
  return page.locator(`${TABLE} tbody tr`).evaluateAll((rows) => rows.map((row) => [...row.cells].map((it) => it.textContent)));
}

async function twoDesigns(page, url) {
  await open(page, url + link(SCRIPT));
  await use(page, ui.againstFailures).click();
  await use(page, ui.newDesign("acks=1")).click();
  return cells(page, 2);
}

async function saved(page, form) {
  const [download] = await Promise.all([page.waitForEvent("download"), use(page, ui.tableAs(form)).click()]);
  return readFileSync(await download.path());
}

for (const [screen, width, height] of [["laptop", 1366, 768], ["phone", 390, 844]]) {
  test(`on a ${screen}, a cell opens its run, and table and script are there on return`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    const before = await twoDesigns(page, url);
    const [, lost] = /^(\d+) lost/.exec(before[HANG][2]);
    assert.match(await page.textContent(`${TABLE} thead`), /as A, but acks=1/);
    await use(page, `${ui.sweepCell} >> nth=${HANG * 2 + 1}`).click();
    await page.locator(by("sweep-second")).getByText("acks=1").waitFor();
    await fitsAcross(page);
    await use(page, ui.sweepWatch).click();
    await page.locator(by("verdict")).getByText(`${lost} acknowledged records were lost`).waitFor();
    await use(page, ui.backToTable).click();
    assert.deepEqual(await cells(page, 2), before);
    await use(page, ui.sweepClose).click();
    await page.waitForSelector(ui.againstFailures);
    assert.equal(await script(page), SCRIPT);
  });
}

test("the table works by keyboard, and the browser leads back to it", async ({ page, url }) => {
  const before = await twoDesigns(page, url);
  await page.waitForURL(/&d=/);
  await use(page, ui.sweepCell).focus();
  for (const key of ["ArrowDown", "ArrowDown", "ArrowRight", "Enter"]) await page.keyboard.press(key);
  await page.locator(by("sweep-reason")).getByText("B · The leader hangs").waitFor();
  await page.keyboard.press("Tab");
  assert.ok(await hasFocus(page, ui.addFailure));
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.waitForSelector(ui.backToTable);
  await page.goBack();
  assert.deepEqual(await cells(page, 2), before);
  await page.keyboard.press("Escape");
  await page.waitForSelector("#cluster:focus");
  await page.waitForURL((address) => !address.hash.includes("&d="));
  await page.reload();
  await page.goBack();
  assert.deepEqual(await cells(page, 2), before);
});

test("the reason doesn't cover its cell", async ({ page, url }) => {
  await page.setViewportSize({ width: 1366, height: 600 });
  const rows = await twoDesigns(page, url);
  await use(page, `${ui.sweepCell} >> nth=${rows.length * 2 - 1}`).click();
  await page.waitForSelector(`${by("sweep-second")}[aria-busy="false"]`);
  const [cell, reason] = [await page.locator("td > [aria-current]").boundingBox(), await page.locator(by("sweep-reason")).boundingBox()];
  assert.ok(cell.y + cell.height <= reason.y, JSON.stringify([cell, reason]));
});

test("after a run was watched, the address has the table again", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.againstFailures).click();
  await use(page, ui.newDesign("Two replicas")).click();
  const before = await cells(page, 2);
  await use(page, `${ui.sweepCell} >> nth=${HANG * 2}`).click();
  await use(page, ui.sweepWatch).click();
  await page.waitForURL((address) => !address.hash.includes("&d="));
  await use(page, ui.backToTable).click();
  await page.waitForURL(/&d=/);
  await page.reload();
  assert.deepEqual(await cells(page, 2), before);
});

test("an edit changes its column, a failure adds a row, and undo takes each back", async ({ page, url }) => {
  const before = await twoDesigns(page, url);
  await use(page, ui.editPart("B")).click();
  await use(page, ui.partSetting("acks")).selectOption("all");
  await page.locator(`${TABLE} thead`).getByText("the same as A").waitFor();
  await use(page, ui.addFailure).click();
  await use(page, ui.partText).fill("crush leader");
  await page.locator(by("sweep-editor")).getByText("there is no action").waitFor();
  await use(page, ui.partText).fill("# Both followers hang\npause brokers other than leader for 5s");
  await use(page, ui.partDone).click();
  await page.locator(`${TABLE} tbody th`).getByText("Both followers hang").waitFor();
  assert.deepEqual((await cells(page, 2)).at(-1).slice(1), ["no writes for 5 s", "no writes for 5 s"]);
  for (let steps = 0; steps < 3; steps += 1) await use(page, ui.sweepUndo).click();
  await page.locator(`${TABLE} thead`).getByText("as A, but acks=1").waitFor();
  assert.deepEqual(await cells(page, 2), before);
});

test("a pasted setup becomes a design, without its secrets", async ({ page, url }) => {
  await open(page, url + link(SCRIPT));
  await use(page, ui.againstFailures).click();
  await use(page, ui.newDesign("Paste")).click();
  await use(page, ui.partText).fill(COMPOSE);
  await page.locator(`${TABLE} thead`).getByText("1 replica,").waitFor();
  assert.doesNotMatch(await page.inputValue(ui.partText), /Zq7|secret-host/);
  assert.match((await cells(page, 2))[1][2], /no writes for [67]\d.*a single copy/);
});

test("the table travels as a link, a frame, Markdown, CSV, JSON and pictures", async ({ page, url, context, newPage, site }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  const copied = async (control) => {
    await page.bringToFront();
    await page.evaluate(() => navigator.clipboard.writeText(""));
    await use(page, control).click();
    return copiedText(page);
  };
  const own = await twoDesigns(page, url);
  const [, lost] = /^(\d+) lost/.exec(own[HANG][2]);
  const other = await newPage();
  await open(other, await copied(ui.sweepShare));
  assert.deepEqual(await cells(other, 2), own);
  site.put("host-of-table.html", `<link rel="icon" href="data:,">${await copied(ui.tableAs("embed"))}`, "text/html");
  await other.goto(`${url}host-of-table.html`);
  assert.deepEqual(await cells(other.frames()[1], 2), own);
  assert.ok((await copied(ui.tableAs("markdown"))).includes(`| **${lost} lost**;`));
  assert.ok(String(await saved(page, "csv")).includes(`\nleader-hang,B,bad,${lost},`));
  assert.equal(JSON.parse(await saved(page, "json")).runs[own.length + HANG].result.lost, Number(lost));
  assert.ok(String(await saved(page, "svg")).includes(`>${lost} lost<`));
  assert.ok((await saved(page, "png")).includes("&d="));
});

test("without workers, the page runs the cells itself", async ({ page, url, newPage }) => {
  const alone = await newPage();
  await alone.addInitScript(() => delete globalThis.Worker);
  assert.deepEqual(await twoDesigns(alone, url), await twoDesigns(page, url));
});

test("a table that can't be loaded says so, and loads at the next try", async ({ page, url }) => {
  let isMissing = true;
  await page.route("**/sweeps_bg.wasm*", (route) => (isMissing ? route.fulfill({ contentType: "text/html", body: "<p>Log in" }) : route.continue()));
  await open(page, url + link(SCRIPT));
  await use(page, ui.againstFailures).click();
  await page.getByText("The table couldn't be loaded").waitFor();
  isMissing = false;
  await use(page, ui.again).click();
  assert.match((await cells(page, 1))[HANG][1], /no writes for 20 s/);
});

test("on paper, no cell and no note is cut off", async ({ page, url }) => {
  await twoDesigns(page, url);
  await use(page, `${ui.sweepCell} >> nth=0`).click();
  await page.emulateMedia({ media: "print" });
  for (const [width, height] of [[400, 700], [1040, 500], [1040, 720]]) {
    await page.setViewportSize({ width, height });
    const clipped = await page.locator(`${TABLE} table`).evaluate((table) => {
      const found = [];
      for (let box = table; box !== document.documentElement; box = box.parentElement) {
        if (box.scrollWidth > box.clientWidth || box.scrollHeight > box.clientHeight + 1) found.push(box.className || box.tagName);
      }
      return found;
    });
    assert.deepEqual(clipped, []);
    assert.ok(await page.locator(`${TABLE} .cells`).getByText("Each cell is the worst").isVisible());
  }
});
