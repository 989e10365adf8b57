// Words, phases and the zoom lead to the point of a run.
import assert from "node:assert/strict";
import { by, find, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross, link, open, script, seek, uncovered } from "../page.mjs";

const PHASES = `topic orders replicas=[1,2,3] min.insync.replicas=2
producer web acks=all rate=10/s
at 8s pause broker 3 for 42s
at 32s crash broker 1
run 60s
`;

test("a term gives its sentence and a link to a pointer and to keys", async ({ page, url }) => {
  await open(page, url + link(PHASES));
  await use(page, ui.term("ISR")).hover();
  assert.match(await page.textContent(by("meaning")), /^The ISR, or in-sync replicas/);
  assert.match(await page.getAttribute(ui.termLink, "href"), /#the-isr$/);
  await use(page, ui.termInCharts).hover();
  await page.waitForSelector(`${by("charts")} ${by("meaning")}`);
  await page.mouse.move(0, 0);
  await page.waitForSelector(by("meaning"), { state: "detached" });
  await use(page, ui.term("replicas")).press("Enter");
  await uncovered(page, by("meaning"));
  await page.keyboard.press("Escape");
  await page.waitForSelector(by("meaning"), { state: "detached" });
});

const GROUP = `topic orders replicas=[1,2,3]
producer web acks=1 rate=2/s
consumer a group.id=app
at 12s crash broker 1
run 23s
`;

/** The middle of a label of the cluster's picture. */
async function middleOf(page, words) {
  const label = page.locator(`${by("flow")} .drawn text`, { hasText: words }).first();
  await label.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await label.boundingBox();
  return [x + width / 2, y + height / 2];
}

const means = (page, words) => page.locator(`${by("flow")} ${by("meaning")}`, { hasText: words }).waitFor();

test("a label of the picture explains itself to a pointer, and a click keeps that", async ({ page, url }) => {
  await open(page, url + link(GROUP));
  await seek(page, 11_000);
  await page.mouse.move(...(await middleOf(page, "acks=1")));
  await means(page, "When the leader acknowledges a record");
  await page.mouse.move(...(await middleOf(page, "high watermark")));
  await means(page, "The high watermark is where");
  await page.mouse.move(0, 0);
  await page.waitForSelector(by("meaning"), { state: "detached" });
  await page.mouse.click(...(await middleOf(page, "committed offset")));
  await page.waitForSelector(`${ui.termLink}[href$="#a-groups-committed-offset"]`);
  await page.mouse.move(0, 0);
  await uncovered(page, by("meaning"));
  await page.keyboard.press("Escape");
  await page.waitForSelector(by("meaning"), { state: "detached" });
});

test("the first tap on a card's label explains it, and the second opens the card's menu", async ({ context, url }) => {
  const page = await (await context.browser().newContext({ viewport: { width: 1366, height: 900 }, hasTouch: true })).newPage();
  await open(page, url + link(GROUP));
  await seek(page, 11_000);
  await page.touchscreen.tap(...(await middleOf(page, "committed offset")));
  await means(page, "A group's committed offset");
  await page.keyboard.press("Escape");
  const [place, card] = [await middleOf(page, "acks=1"), page.locator(ui.menuOf("producer-web"))];
  await page.touchscreen.tap(...place);
  await means(page, "When the leader acknowledges a record");
  assert.equal(await card.getAttribute("aria-expanded"), "false");
  await page.touchscreen.tap(...place);
  await card.and(page.locator('[aria-expanded="true"]')).waitFor();
  await page.waitForSelector(by("meaning"), { state: "detached" });
});

test("the tables of Logs and Controller are not cut after one row", async ({ page, url }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, url + link(GROUP));
  await tab(page, "logs");
  await uncovered(page, `${by("stage")} tbody td.status`);
  await tab(page, "controller");
  await uncovered(page, `${by("controller")} dd`);
});

test("faults that the run doesn't reach are named beside the axis", async ({ page, url }) => {
  await open(page, url + link(`${GROUP}at 40s pause broker 2 for 2s\nat 41s crash broker 3\n`));
  await page.locator(ui.faultTrack).getByText("2 later faults").waitFor();
  await fitsAcross(page);
});

test("a setting is changed where the verdict names it", async ({ page, url }) => {
  await open(page, url + link(PHASES));
  await use(page, ui.settingInReason("min.insync.replicas")).click();
  await use(page, ui.entry("Value1")).click();
  await page.locator(`${by("reason")}:not(.outdated)`, { hasNotText: "min.insync.replicas" }).waitFor();
  assert.match(await script(page), /min\.insync\.replicas=1\n/);
});

test("a phase has the same number in chart and story, and a click on either goes there", async ({ page, url }) => {
  await open(page, url + link(PHASES));
  const current = (number) => page.locator(`${by("story")} [aria-current] .phase`, { hasText: number }).waitFor();
  for (const number of ["3", "1"]) {
    const { x, y, width, height } = await page.locator(`${by("charts")} .t-ph`, { hasText: number }).boundingBox();
    await page.mouse.click(x + width / 2, y + height / 2);
    await current(number);
  }
  await find.storyStep(page.locator(by("story")), "broker 1, was down").click();
  await current("2");
});

for (const [width, height] of [[1366, 768], [390, 844]]) {
  test(`one click zooms to the failures of a long run: ${width}`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    await open(page, url + link(PHASES.replace("run 60s", "run 10m")));
    await fitsAcross(page);
    await use(page, ui.zoomFailures).click();
    await page.locator(`${by("charts")} .t-ph`, { hasText: "3" }).waitFor();
    await use(page, ui.zoomWhole).click();
    await page.waitForSelector(ui.zoomFailures);
  });
}

test("a suggestion on a phone plays, and rests at what it promised", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, url);
  await use(page, ui.tab("story")).click();
  await use(page, ui.suggestion("RefuseWrites")).click();
  await page.locator(`${by("flow")} text`, { hasText: "NOT_ENOUGH_" }).waitFor();
  await page.waitForSelector(`${ui.play}[data-playing="false"]`);
});
