// "Can this lose data?" in the verdict's menu, and from when on a loss was certain.
import assert from "node:assert/strict";
import { highwater } from "../cli.mjs";
import { by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross, hasFocus, link, open, script, write } from "../page.mjs";

const CLUSTER = "brokers 1..3\ntopic orders replicas=[1,2,3]\nproducer web acks=1 rate=100/s\nrun 30s\n";
const DECIDED = CLUSTER.replace("run", "at 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\nrun");

const found = (page) => page.waitForSelector(`${by("losses-list")}[data-finished="true"]`);

test("the page finds what the tool finds, and opens it beside the reader's script", async ({ page, url }) => {
  await open(page, url + link(CLUSTER));
  await use(page, ui.losses).click();
  await use(page, ui.lossesPause).fill("0");
  await use(page, ui.lossesPause).press("Tab");
  // It can't be less, but more.
  const step = (sign) => page.locator(ui.lossesPauseStep, { hasText: sign });
  assert.deepEqual([await step("−").isEnabled(), await step("+").isEnabled()], [false, true]);
  await use(page, ui.lossesSearch).click();
  await found(page);
  const told = (await highwater(["search", "-", "--faults", "crash=1"], CLUSTER)).stdout;
  const [sentence] = told.split("\n");
  assert.match(sentence, /acknowledged records were lost/);
  const list = page.locator(by("losses-list"));
  assert.ok((await list.textContent()).includes(sentence));
  await use(page, ui.lossesOpen).click();
  const opened = await script(page);
  assert.ok(told.includes(opened.trim()), `${opened}\nisn't in\n${told}`);
  await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
  await use(page, ui.undo).click();
  assert.equal((await script(page)).trim(), CLUSTER.trim());
});

test("what prevents the loss that was found is tried, and written into the script by a click", async ({ page, url }) => {
  const light = CLUSTER.replace("100/s", "10/s");
  await open(page, url + link(light));
  await use(page, ui.losses).click();
  await use(page, ui.lossesSearch).click();
  await use(page, ui.lossesPrevent).click();
  // Hundreds of schedules are run first, which takes long on a busy machine.
  await use(page, ui.lossesRemedy).click({ timeout: 45_000 });
  await page.waitForFunction((id) => document.querySelector(id).value.includes("acks=all"), ui.plainEditor);
  await use(page, ui.undo).click();
  assert.equal((await script(page)).trim(), light.trim());
});

test("a search is stopped by keyboard, and the page answers meanwhile", async ({ page, url }) => {
  await open(page, url + link(CLUSTER.replace("acks=1", "acks=all")));
  await use(page, ui.losses).press("Enter");
  await use(page, ui.lossesSearch).focus();
  await page.keyboard.press("Enter");
  await page.waitForSelector(`${by("losses-list")} progress`);
  await use(page, ui.scrub).fill("5000");
  await page.waitForSelector(`${by("time")}[data-time-us="5000000"]`);
  // That closed the list, but not the search.
  await use(page, ui.losses).press("Enter");
  await use(page, ui.lossesSearch).focus();
  await page.keyboard.press("Enter");
  await found(page);
  assert.match(await page.textContent(by("losses-list")), /Stopped after [\d,]+ schedules/);
  await page.keyboard.press("Escape");
  assert.ok(await page.isHidden(by("losses-list")));
  assert.ok(await hasFocus(page, ui.more));
});

test("a row below the charts shows when a loss was decided, and leads there", async ({ page, url }) => {
  await open(page, url + link(DECIDED));
  await tab(page, "why");
  await use(page, ui.decidedToggle).click();
  await page.waitForSelector(`${by("decided")}[data-finished="true"]`);
  const shares = await page.locator(ui.decidedMoment).evaluateAll((all) =>
    all.map((button) => Number(button.dataset.percent)),
  );
  assert.equal(shares.length, 3);
  assert.ok(shares[0] < shares[1] && shares[1] < 100 && shares[2] === 100, `${shares}`);
  for (const certain of [ui.certainMoment, ui.certainStrip]) {
    await page.locator(ui.decidedMoment).nth(1).click();
    await page.waitForSelector(`${by("time")}[data-time-us="5000000"]`);
    await use(page, certain).click();
    await page.waitForSelector(`${by("time")}[data-time-us="6000000"]`);
  }
});

test("on a phone, dark and in Chinese, both fit", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: "dark" });
  await open(page, `${url}?lang=zh-Hans${link(DECIDED)}`);
  await tab(page, "charts");
  await use(page, ui.losses).click();
  await use(page, ui.lossesAlone).check();
  await use(page, ui.lossesSearch).click();
  await found(page);
  assert.match(await page.textContent(by("losses-list")), /丢失了 [\d,]+ 条已确认的消息/);
  const [list, result] = await Promise.all(
    ["losses-list", "losses-result"].map((id) => page.locator(by(id)).boundingBox()),
  );
  const ends = [result, list].map(({ y, height }) => Math.round(y + height));
  assert.ok(result.y >= list.y && ends[0] <= ends[1], "the result is in view");
  await fitsAcross(page);
  await page.keyboard.press("Escape");
  await tab(page, "why");
  await use(page, ui.decidedToggle).click();
  await page.waitForSelector(`${by("decided")}[data-finished="true"]`);
  await fitsAcross(page);
});

test("where there are racks, the failure of one is tried by default", async ({ page, url }) => {
  await open(page, url + link(CLUSTER));
  await use(page, ui.losses).click();
  await page.waitForSelector(ui.lossesCrash);
  assert.equal(await page.locator(ui.lossesRack).count(), 0);
  await page.keyboard.press("Escape");
  await write(page, `${CLUSTER.replace("acks=1", "acks=all")}brokers 1..3 broker.rack=a\n`);
  await use(page, ui.losses).click();
  assert.equal(await page.inputValue(ui.lossesRack), "1");
  await use(page, ui.lossesSearch).click();
  await found(page);
  assert.match(await page.textContent(by("losses-result")), /power-loss rack a/);
});
