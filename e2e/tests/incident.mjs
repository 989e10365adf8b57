// A cluster's logs in the page: a folder of them, a pasted line, Stop, and that nothing of them is kept.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, editor, fitsAcross, open, script } from "../page.mjs";

const CASES = join(import.meta.dirname, "../../crates/incident/tests/cases");
const LINE = "[2024-05-01 03:10:12,031] INFO [Partition orders-0 broker=1] ISR updated to 1,2 and version updated to 8 (secret.Logger)";
const [WORKSPACE, CHARTS] = [by("setup"), `${by("setup")} ${by("charts")}`];

const says = (page, text) => page.locator(WORKSPACE).getByText(text).first().waitFor();
const draws = (page, text) => page.locator(`${CHARTS} svg`).filter({ hasText: text }).first().waitFor();

/** Drops that many copies of a text as one file. */
function dropCopies(page, selector, text, copies, name = "server.log") {
  return page.locator(selector).evaluate(
    (target, [text, copies, name]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(Array(copies).fill(new Blob([text])), name));
      target.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
    },
    [text, copies, name],
  );
}

test("a folder of logs gives a verdict, charts and a replay, and no line of it is kept", async ({ page, url }) => {
  const requests = [];
  page.context().on("request", (request) => requests.push(`${request.method()} ${request.url()}`));
  await open(page, url);
  await use(page, ui.checkSetup).click();
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), use(page, ui.chooseFolder).click()]);
  await chooser.setFiles(join(CASES, "unclean-election"));
  await says(page, "Committed records were lost in orders/0.");
  assert.match(await page.textContent(by("answer")), /unclean election/i);
  await draws(page, "broker 1 truncates to 28");
  await use(page, ui.incidentPartition).selectOption("orders/2");
  await page.locator(CHARTS).filter({ hasNotText: "broker 1 truncates to 28" }).waitFor();
  const event = page.locator(`${WORKSPACE} li`).filter({ hasText: "broker 1 truncated orders/0" }).last();
  await event.locator(ui.showMoment).click();
  await draws(page, "broker 1 truncates to 28");
  await event.locator(ui.showLine).click();
  assert.match(await page.textContent(`${by("quote")} .marked`), /Truncating orders-0 to offset 28/);
  const range = () => page.textContent(`${CHARTS} desc`);
  const before = await range();
  await use(page, `${WORKSPACE} ${ui.zoomIn}`).click();
  await page.waitForFunction(([charts, old]) => document.querySelector(`${charts} desc`).textContent !== old, [CHARTS, before]);

  await use(page, ui.playAgain).click();
  await page.locator(by("verdict")).getByText(/records were lost/).first().waitFor();
  assert.match(await script(page), /reproduces 7 of 7.*crash broker 2.*expect isr/s);
  const kept = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.body.innerHTML]));
  assert.doesNotMatch(kept + (await script(page)), /\] INFO |kafka\.cluster\.|kafka-1\//);
  assert.deepEqual(requests.filter((request) => !request.startsWith(`GET ${new URL(url).origin}`)), []);
});

test("one line of a log that is pasted into the editor is read instead, and fits a phone", async ({ page, url }) => {
  await open(page, `${url}?lang=zh-CN`);
  const before = await script(page);
  await (await editor(page)).click();
  await bring(page, ui.editor, `kafka-1  | ${LINE}`);
  await page.setViewportSize({ width: 390, height: 844 });
  await says(page, "orders/0：leader 1，ISR [1, 2]");
  await draws(page, "03:10:12");
  await fitsAcross(page);
  assert.equal(await script(page), before);
});

test("reading a large log shows progress and can be stopped; one without a known line says what is needed", async ({ page, url }) => {
  await open(page, url);
  const other = "[2024-05-01 03:10:12,031] INFO Hello (a.Logger)\n";
  await dropCopies(page, "header.bar", other.repeat(20_000), 4_000);
  await page.waitForFunction((dialog) => document.querySelector(`${dialog} progress`)?.value > 0, WORKSPACE);
  await use(page, ui.stopReading).click();
  await page.waitForSelector(ui.again);
  await use(page, ui.removeFile).click();
  await dropCopies(page, WORKSPACE, other, 1);
  await says(page, "state-change.log");
});

test("the answer quotes the cause, and its line opens", async ({ page, url }) => {
  await open(page, url);
  await dropCopies(page, "header.bar", readFileSync(join(CASES, "pasted/start-fails.log"), "utf8"), 1);
  await page.setViewportSize({ width: 390, height: 844 });
  const sentence = page.locator(`${by("answer")} .sentence`).filter({ hasText: "NodeExistsException" });
  await sentence.locator(ui.showLine).first().click();
  assert.match(await page.textContent(`${by("quote")} .marked`), /KeeperErrorCode = NodeExists/);
  await fitsAcross(page);
});

test("a file that can't be opened is named, with the reason", async ({ page, url }) => {
  await open(page, url);
  await dropCopies(page, "header.bar", "BZh91AY", 1, "server.log.1.bz2");
  await says(page, "it is compressed with bzip2");
});
