// Why something happened, what would have helped, and whose rules hold.
import assert from "node:assert/strict";
import { by, find, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, link, open, openExample, openWorked, script, seek } from "../page.mjs";

test("the page says why the leader changed, and goes back to the fault", async ({ page, url }) => {
  await openWorked(page, url);
  await tab(page, "events");
  const why = page.locator(by("why"));
  const told = await why.textContent();
  assert.match(told, /Broker 3 became the leader of orders\/0 in place of broker 1/);
  assert.match(await page.textContent(by("why-reason")), /^Broker 1 crashed at 8 s/);
  assert.doesNotMatch(told, /R\d+\.\d+/, "rules are for contributors");
  const story = page.locator(by("why-story"));
  await use(page, ui.storyToggle).click();
  assert.match(await why.locator("a").first().getAttribute("href"), /^https:\/\//);
  await find.storyStep(story, "Broker 1 crashed at 8 s").click();
  await page.waitForSelector(`${by("time")}[data-time-us="8000000"]`);
  const place = () => why.locator(".figures").textContent();
  await seek(page, 0);
  assert.match(await place(), /^1 \/ \d+$/);
  const next = find.whyNext(why);
  const places = [];
  while (await next.isEnabled()) {
    await next.click();
    places.push(await place());
    assert.ok(places.length < 50, places.join());
  }
  assert.equal(new Set(places).size, places.length, "each once");
  const previous = find.whyPrevious(why);
  const back = [await place()];
  while (await previous.isEnabled()) {
    await previous.click();
    back.push(await place());
  }
  assert.deepEqual(back.toReversed(), places, "and the same way back");
  assert.ok(await story.evaluate((details) => details.open), "it stays open meanwhile");
});

test("what would have helped is found by trying, and tried with a click", async ({ page, url }) => {
  await openExample(page, url, "sync-vs-async");
  await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
  await editor(page);
  const before = await script(page);
  await tab(page, "details");
  assert.deepEqual(await page.locator(by("lost-by")).allTextContents(), ["lost (acks-1)2", "lost (acks-0)2"]);
  assert.equal(await page.textContent(ui.listLost), "4");
  const place = () => page.locator(by("charts")).boundingBox();
  const [button, list] = [page.locator(ui.more), page.locator(by("advice"))];
  const charts = await place();
  await use(page, ui.advise).press("Enter");
  await page.waitForSelector(`${by("advice")}[data-finished="true"]`);
  assert.deepEqual(await place(), charts, "the list lies over the charts");
  await page.keyboard.press("Escape");
  await list.waitFor({ state: "detached" });
  assert.equal(await button.evaluate((node) => node === document.activeElement), true);
  await use(page, ui.advise).press("Enter");
  const first = list.locator(".harm li.fully").first();
  assert.match(await first.textContent(), /Prevents it: acks=all/);
  await find.buttonOf(first).press("Enter");
  await page.waitForSelector('[data-number="lost"][data-value="0"]', { state: "attached" });
  assert.equal(await list.count(), 0);
  const changed = before.replace("acks-1 acks=1", "acks-1 acks=all").replace("acks-0 acks=0", "acks-0 acks=all");
  assert.equal(await script(page), changed);
  assert.match(await page.textContent(by("before-after")), /lost\D*4\D*0/i);
  await use(page, ui.undo).click();
  await page.waitForSelector('[data-number="lost"][data-value="4"]');
  assert.equal(await script(page), before);
});

test("one click runs the script by the rules of another release", async ({ page, url }) => {
  const text = [
    "kafka 4.0",
    "brokers 1..3",
    "topic orders replicas=[1,2,3]",
    "producer web rate=20/s",
    "run 5s",
    "expect acknowledged records lost = 0 since kafka 4.1",
    "expect acknowledged records lost > 9 before kafka 4.1",
  ].join("\n");
  await open(page, url + link(text));
  await page.waitForSelector(`${by("verdict")}[data-held="0"][data-expected="1"]`, { state: "attached" });
  await use(page, ui.settingsToggle).click();
  const release = page.locator(by("release"));
  assert.equal(await release.locator("[aria-pressed=true]").textContent(), "4.0");
  await use(page, ui.release("4.1")).click();
  await page.waitForSelector(`${by("verdict")}[data-held="1"][data-expected="1"]`, { state: "attached" });
  assert.match(await script(page), /^kafka 4\.1\n/);
  await page.keyboard.press("Escape");
});
