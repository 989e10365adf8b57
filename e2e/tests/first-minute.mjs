// The first minute: lose records with one click, read why, and prevent it with the second; on a desk
// and on a phone, without scrolling.
import assert from "node:assert/strict";
import { by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, fitsAcross, open, ready, script, seek, stage, uncovered } from "../page.mjs";

/** Fails unless the element is wholly in the window as it stands. */
async function inSight(page, selector) {
  const element = page.locator(selector);
  await element.waitFor();
  await ready(page);
  const box = await element.boundingBox();
  const { width, height } = page.viewportSize();
  const within = box.x >= 0 && box.y >= 0 && box.x + box.width <= width;
  assert.ok(within && box.y + box.height <= height, `${selector} at ${JSON.stringify(box)}`);
  assert.equal(await page.evaluate(() => scrollY), 0, "nobody scrolled");
  return box;
}

for (const [name, width, height] of [["a desk", 1280, 680], ["a phone", 390, 844]]) {
  test(`lost, understood, prevented in two clicks on ${name}`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    await open(page, url);
    assert.match(await page.textContent(by("verdict")), /^What if a Kafka broker fails\?.*Copies are slowed/);
    assert.equal((await script(page)).trim().split("\n").length, 5);
    const before = await inSight(page, by("charts"));
    await inSight(page, ui.crashLeader);
    await use(page, ui.crashLeader).click();
    await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
    await inSight(page, ui.cure);
    assert.equal(await page.textContent(".verdict .sentence"), "2 acknowledged records were lost.");
    assert.equal(await page.textContent(`${by("reason")}:not(.outdated)`), "Only broker 1 had them when it crashed: acks=1 doesn't wait for followers.");
    const after = await inSight(page, by("charts"));
    assert.ok(Math.abs(after.y - before.y) <= 1, `the charts moved from ${before.y} to ${after.y}`);
    await inSight(page, by("flow"));
    await inSight(page, '[data-mark="lost"] >> nth=0');
    await uncovered(page, `.verdict .sentence, ${ui.faultHandle}, ${ui.play}`);
    // The crash causes the outage. Shown only after the fix, it would look like its price.
    await inSight(page, `${by("charts")} text:has-text("8.3 s")`);
    const loss = await inSight(page, by("verdict"));
    await use(page, ui.cure).click();
    await page.waitForSelector(`${by("verdict")}[data-tone="fair"]`);
    assert.match(await script(page), /^producer web acks=all rate=2\/s$/m);
    assert.match(await page.textContent(by("verdict")), /^With acks=all, no acknowledged record was lost\..*ordinary network.* about 1 ms/);
    for (const hasText of [/^2 lost/, /^0 lost/]) await page.locator(`${by("charts")} text`, { hasText }).waitFor();
    const verdict = await inSight(page, by("verdict"));
    if (name === "a desk") assert.equal(verdict.height, loss.height, "the verdict keeps its height");
    await use(page, ui.revert).click();
    await use(page, ui.cure).click();
    await use(page, ui.unpin).click();
    await page.waitForSelector(by("before-after"), { state: "detached" });
    assert.match(await script(page), /acks=all/);
  });
}

for (const [width, height] of [[640, 360], [460, 420], [320, 400], [280, 420]]) {
  test(`the same in a frame of ${width} by ${height}, with nothing cut off`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    await open(page, `${url}?embed`);
    await inSight(page, ui.crashLeader);
    await tab(page, "logs");
    // The browser refuses to click what something else covers.
    for (const broker of [1, 2, 3]) await use(page, ui.quick(broker)).click({ trial: true });
    await tab(page, "charts");
    await use(page, ui.crashLeader).click();
    await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
    await inSight(page, ui.faultHandle);
    await fitsAcross(page);
    await inSight(page, `${by("reason")}:has-text("Only broker 1")`);
    await uncovered(page, by("reason"));
    await inSight(page, ui.cure);
    await fitsAcross(page);
    await use(page, ui.cure).click();
    await page.waitForSelector(`${by("verdict")}[data-tone="fair"]`);
    await page.waitForSelector(`${by("charts")} svg`);
    if (width >= 640) await inSight(page, `${by("charts")} .canvas`);
    await uncovered(page, ".verdict .sentence");
  });
}

test("long advice leaves room for the verdict in a small window", async ({ page, url }) => {
  await page.setViewportSize({ width: 640, height: 360 });
  const text = `brokers 1..3
topic events replicas=[1,2,3] min.insync.replicas=2
producer app acks=1 rate=30/s
consumer dash
at 10s stop broker 2 for 60s
at 20s stop broker 3 for 30s
run 90s`;
  await open(page, `${url}#p:${encodeURIComponent(text)}`);
  const advice = page.locator(ui.cure);
  const [button, sentence] = [await advice.boundingBox(), await page.locator("#app .verdict .sentence").boundingBox()];
  assert.ok(sentence.width >= 240 && sentence.x + sentence.width <= button.x, JSON.stringify([sentence, button]));
});

for (const [query, width] of [["", 1280], ["?embed", 640], ["?embed", 400]]) {
  test(`the high watermark's line stands at the end of a log that ends there: ${width}${query}`, async ({ page, url }) => {
    await page.setViewportSize({ width, height: 680 });
    await open(page, `${url}${query}#p:${encodeURIComponent("topic orders replicas=[1,2,3]\nproducer web rate=1/s\nrun 5s")}&t=3500ms`);
    const { replicas, highWatermark } = await stage(page);
    assert.equal(replicas[2].logEnd, highWatermark);
    const [line, log] = await Promise.all([".f-mark", "rect.f-solid.f-accent"].map((it) => page.locator(`${by("stage")} ${it}`).last().boundingBox()));
    const apart = line.x + line.width / 2 - (log.x + log.width);
    assert.ok(apart >= 0 && apart <= 3, `${apart} px apart`);
  });
}

test("a small phone shows the reason and the lost records", async ({ page, url }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await open(page, url);
  const [play, add] = [await inSight(page, ui.play), await inSight(page, ui.addFault)];
  assert.ok(add.y < play.y + play.height, "the buttons are in one row");
  await use(page, ui.crashLeader).click();
  await use(page, ui.explainWorst).click();
  // The reason grows when its causes are found.
  await page.waitForSelector(`:root:not([data-busy]) ${by("pane")}:focus .reason:has-text("Broker 1")`);
  await uncovered(page, ".why .reason");
  await tab(page, "charts");
  await use(page, ui.listLost).click();
  await page.waitForSelector(`${by("pane")}:focus`);
  await uncovered(page, ui.fate("lost"));
  await tab(page, "charts");
  await inSight(page, ".verdict .sentence");
  await uncovered(page, ui.play);
});

test("the longest verdict fits on a phone", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const lines = [
    "topic orders replicas=[1,2] min.insync.replicas=2",
    "producer web acks=all rate=50/s",
    "at 4s crash broker 2",
    "run 20s",
  ];
  await open(page, `${url}#p:${encodeURIComponent(lines.join("\n"))}`);
  const sentence = page.locator(`${by("verdict")} .sentence span`).last();
  assert.match(await sentence.textContent(), /No write has succeeded since/);
  const [{ y, height }, next] = [await sentence.boundingBox(), await inSight(page, ".verdict .next")];
  assert.ok(y + height <= next.y, `${y + height} reaches into the buttons at ${next.y}`);
});

test("the second half of a double click doesn't try the fix", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await use(page, ui.cure).dispatchEvent("click", { detail: 2 });
  await seek(page, 1_000);
  assert.match(await script(page), /acks=1/);
});

test("on a phone the tab Script begins with the script", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url);
  await use(page, ui.tab("script")).click();
  const { y } = await (await editor(page)).boundingBox();
  assert.ok(y < 300, `the script at ${y}`);
});
