// The causes of a harm: its steps, and the part that each fault's line plays.
import assert from "node:assert/strict";
import { by, find, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { link, open, write } from "../page.mjs";

const SCRIPT = `brokers 1..4
topic orders replicas=[1,2,3]
producer web acks=1 rate=20/s
at 2s crash broker 4 for 3s
at 10s pause brokers 2..3 for 3s
at 12s crash broker 1
run 30s
`;

const labels = (page) =>
  page.locator(".cm-line[data-role]").evaluateAll((lines) => lines.map((line) => [line.textContent, line.dataset.label]));

test("the editor marks each fault, and the steps to a loss lead to their instants", async ({ page, url }) => {
  await open(page, url + link(SCRIPT));
  await page.waitForSelector('.cm-line[data-role="bystander"]');
  assert.deepEqual(await labels(page), [
    ["at 2s crash broker 4 for 3s", "plays no part"],
    ["at 10s pause brokers 2..3 for 3s", "cause"],
    ["at 12s crash broker 1", "cause"],
  ]);
  await find.storyStep(page.locator(by("story")), "were paused").click();
  await page.waitForSelector(`${by("time")}[data-time-us="10000000"]`);
  const told = await page.locator(`${by("story")} li > span`).allTextContents();
  await use(page, ui.everyStep).click();
  await page.waitForSelector(by("why-steps"));
  const listed = await page.locator(`${ui.whyStep} > span`).allTextContents();
  assert.deepEqual(listed, told);
  await write(page, SCRIPT.replace(/^at 1.*\n/gm, ""));
  await page.waitForSelector(".cm-line[data-role]", { state: "detached" });
  assert.deepEqual(await labels(page), [], "without a harm there are no causes");
});

test("an outage's story stands beside the picture, and follows the clock", async ({ page, url }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, url + link("topic t replicas=[1,2,3]\nproducer p rate=5/s\nat 5s power-loss broker 1\nrun 45s\n"));
  await page.locator(by("reason"), { hasText: "closes no connections" }).waitFor();
  for (const [hasText, drawn] of [["was without power", /session/], ["closes no connections", /waits/]]) {
    await find.storyStep(page.locator(by("story")), hasText).click();
    await page.locator(`${by("story")} [aria-current]`, { hasText }).waitFor();
    await page.locator(`${by("flow")} text`, { hasText: drawn }).first().waitFor();
  }
});

test("the story lists what each client saw, and folds the rows of the other harms", async ({ page, url }) => {
  await open(page, url + link(SCRIPT));
  await page.locator(by("clients-saw"), { hasText: /39 records lost; no writes for/ }).waitFor();
  const fold = page.locator(by("fold"), { hasText: "Why: no writes" });
  const row = find.storyStep(fold, "The leader, broker 1, was down");
  assert.equal(await row.isVisible(), false);
  await find.summaryOf(fold).click();
  await row.click();
  await page.waitForSelector(`${by("time")}[data-time-us^="15"]`);
});

test("after a normal failover the verdict says to change nothing", async ({ page, url }) => {
  await open(page, url + link("topic t replicas=[1,2,3]\nproducer p rate=5/s\nat 5s crash broker 1 for 10s\nrun 25s\n"));
  await page.locator(by("change-nothing"), { hasText: "normal failover" }).waitFor();
  await use(page, ui.advise).click();
  await page.locator(by("first-advice"), { hasText: "change nothing" }).waitFor();
});
