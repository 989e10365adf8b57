// The editor leads: it offers what may follow, and repairs errors. No change by mouse is a dead end.
import assert from "node:assert/strict";
import { actOn, by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, link, open, replaceAll, script, seek } from "../page.mjs";

const CLUSTER = "topic orders replicas=[1,2,3]\nproducer web acks=all rate=2/s\nrun 20s\n";
const offered = (page, label) => page.locator(".cm-tooltip-autocomplete li", { has: page.getByText(label, { exact: true }) });
const hasLine = (page, line) =>
  page.waitForFunction(([field, line]) => document.querySelector(field).value.split("\n").some((own) => own.trim() === line), [ui.plainEditor, line]);

async function typeAtTheEnd(page, url, text) {
  await open(page, url + link(CLUSTER));
  await (await editor(page)).press("Control+End");
  await page.keyboard.type(text);
}

test("a whole line is written from the list, and each word has its help", async ({ page, url }) => {
  await typeAtTheEnd(page, url, "at ");
  for (const label of ["5s", "crash", "leader of", "orders/0", "for", "15s"]) {
    assert.notEqual(await offered(page, label).locator(".cm-completionDetail").textContent(), "");
    await offered(page, label).click();
  }
  await hasLine(page, "at 5s crash leader of orders/0 for 15s");
  await page.locator(by("verdict")).getByText("Writes stopped").first().waitFor();
});

test("Enter takes a word that was begun or chosen, and otherwise begins a line", async ({ page, url }) => {
  await typeAtTheEnd(page, url, "at 5s crash broker 1 ");
  await offered(page, "for").waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.type("at 6s produce web 10 ");
  await offered(page, "every").waitFor();
  await page.keyboard.type("ev");
  await page.waitForSelector('.cm-tooltip-autocomplete [aria-selected]:has-text("every")');
  await page.keyboard.press("Enter");
  await hasLine(page, "at 6s produce web 10 every");
  await hasLine(page, "at 5s crash broker 1");
});

/** Types, and lets the pause pass after which the editor asks for completions. The page's clock must be installed. */
async function typeAndRest(page, text) {
  await page.keyboard.type(text);
  for (let round = 0; round < 2; round += 1) {
    await page.clock.runFor(500);
    await page.waitForSelector(":root:not([data-busy])");
  }
}

test("no key replaces a name that is being invented", async ({ page, url }) => {
  await page.clock.install();
  await open(page, url + link("run 5s\n"));
  const field = await editor(page);
  const lines = ["topic order", "producer w", "consumer a", "consumer b group.id=bill", "broker 1 log.dirs=d", "at 1s create topic o"];
  for (const keys of [["Enter"], ["Tab"], ["ArrowDown", "Enter"]]) {
    await replaceAll(field, "run 5s\n");
    for (const line of lines) {
      await typeAndRest(page, line);
      for (const key of keys) await page.keyboard.press(key);
      // Without a completion, Tab leaves the editor.
      for (const key of keys[0] === "Tab" ? ["Control+End", "Enter"] : []) await field.press(key);
    }
    assert.equal(await script(page), `run 5s\n${lines.join("\n")}\n`, `${keys}`);
  }
});

test("Enter leaves the start of a known name as it is, and Tab completes it", async ({ page, url }) => {
  await typeAtTheEnd(page, url, "consumer a topic=order");
  await offered(page, "orders").waitFor();
  await page.keyboard.press("Enter");
  await page.keyboard.type("consumer b topic=order");
  await offered(page, "orders").waitFor();
  await page.keyboard.press("Tab");
  await hasLine(page, "consumer b topic=orders");
  await hasLine(page, "consumer a topic=order");
});

test("a fault that is dragged opens no list", async ({ page, url }) => {
  await page.clock.install();
  await open(page, url + link(`${CLUSTER}at 5s crash broker 1 \n`));
  await (await editor(page)).press("Control+End");
  await page.keyboard.press("ArrowLeft");
  await use(page, ui.grip).press("ArrowRight");
  await hasLine(page, "at 5.1s crash broker 1");
  await use(page, ui.grip).press("ArrowRight");
  await hasLine(page, "at 5.2s crash broker 1");
  await typeAndRest(page, "");
  assert.equal(await page.locator(".cm-tooltip-autocomplete").count(), 0);
});

test("a click on an error's help repairs it, also in another line", async ({ page, url }) => {
  await typeAtTheEnd(page, url, "consumer audit\nat 5s slow consumer audit process.time=1s\n");
  await use(page, ui.correct).click();
  await hasLine(page, "consumer audit group.id=audit");
  await page.waitForSelector(`${by("problems")}[data-count="0"]`);
});

test("any rate can be typed in a producer's menu", async ({ page, url }) => {
  await open(page, url + link(CLUSTER));
  await seek(page, 5000);
  await actOn(page, "producer-web", "Rates", "AnyRate");
  await page.keyboard.type("4");
  await page.keyboard.press("Enter");
  await hasLine(page, "at 5s rate web 4/s");
});

test("a refused release offers to remove the line in its way", async ({ page, url }) => {
  await open(page, url + link(`kafka 4.3\ncontrollers 101..103\n${CLUSTER}`));
  await (await editor(page)).press("Control+Home");
  await page.keyboard.press("End");
  await page.keyboard.press("Alt+Enter");
  await use(page, ui.valueChoice("2.8")).click();
  await use(page, ui.wayOut).click();
  await hasLine(page, "kafka 2.8");
  assert.doesNotMatch(await script(page), /controllers/);
});
