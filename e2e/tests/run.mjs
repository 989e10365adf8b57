// A script runs in the page: what is on screen, at any instant, is what the tool says.
import assert from "node:assert/strict";
import { highwater } from "../cli.mjs";
import { by, find, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, leads, open, openExample, openWorked, preset, replaceAll, script, seek, stage, write } from "../page.mjs";

/** Waits until the cursor is in this line of the script. */
const cursorAt = (page, text) =>
  page.waitForFunction((wanted) => {
    const line = document.getSelection().anchorNode?.parentElement?.closest(".cm-line");
    return line?.textContent === wanted;
  }, text);

test("an example is on screen where it gets interesting, with charts", async ({ page, url }) => {
  await open(page, url);
  await preset(page, "article-example");
  await leads(page, 3);
  assert.match(await page.title(), /^Two brokers crash and return/);
  assert.equal(await page.getAttribute(by("verdict"), "data-tone"), "fair");
  const shapes = await page.locator(`${by("charts")} svg rect, ${by("charts")} svg path`).count();
  assert.ok(shapes > 30, `${shapes} shapes in the charts`);
  const expectations = page.locator(by("verdict"));
  assert.equal(await expectations.getAttribute("data-held"), "5");
  assert.equal(await expectations.getAttribute("data-expected"), "5");
  // A click on one leads to its line.
  await editor(page);
  await use(page, ui.details).click();
  await page.locator(ui.heldExpectation).nth(1).click();
  await cursorAt(page, "expect leader of orders/0 = 3 at 12s");
});

test("leader, ISR and offsets at three instants are those of the tool", async ({ page, url }) => {
  await openExample(page, url, "sync-vs-async");
  await leads(page, 2);
  const text = await script(page);
  for (const millis of [10_500, 14_250, 22_310]) {
    await seek(page, millis);
    const shown = await stage(page);
    const { stdout } = await highwater(["run", "-", "--json", "--at", `${millis}ms`], text);
    const report = JSON.parse(stdout);
    const [partition] = report.state.partitions;
    assert.equal(shown.leader, partition.leader);
    assert.equal(shown.leaderEpoch, partition.leader_epoch);
    assert.deepEqual(shown.isr, partition.isr);
    assert.equal(shown.highWatermark, partition.high_watermark);
    for (const replica of partition.replicas) {
      const { logEnd, highWatermark } = shown.replicas[replica.broker];
      assert.equal(logEnd, replica.log_end_offset, `broker ${replica.broker} at ${millis} ms`);
      assert.equal(highWatermark, replica.high_watermark, `broker ${replica.broker}`);
    }
  }
});

test("editing the script runs it anew", async ({ page, url }) => {
  await open(page, url);
  await write(
    page,
    `brokers 1..3 broker.heartbeat.interval.ms=300ms
controller broker.session.timeout.ms=3s
topic events replicas=[2,3,1]
producer p rate=50/s
at 2s crash broker 2
run 10s
`,
  );
  await page.waitForSelector(`${by("charts")}[data-partition="events/0"]`);
  await use(page, ui.scrub).press("End");
  await leads(page, 3);
  await use(page, ui.scrub).press("Home");
  await leads(page, 2);
});

test("a broken script keeps the last run, and says what is wrong where", async ({ page, url }) => {
  await openWorked(page, url);
  const broken = `brokers 1..3
topik orders
topic orders replicas=[1,2,3] min.insync.replica=2
producer web topic=orders acks=2
at 5x crash broker 1
at 6s crash broker 9
run 10s
`;
  await write(page, broken);
  await page.waitForSelector(by("stale"));
  assert.equal((await stage(page)).leader, 3, "the last run is still there");
  const { status, stdout, stderr } = await highwater(["check", "-"], broken);
  assert.equal(status, 1);
  const told = [...`${stdout}${stderr}`.matchAll(/:(\d+):(\d+)/g)].map((m) => `${m[1]}:${m[2]}`);
  const items = page.locator(`${by("problems")} li`);
  await items.nth(4).waitFor();
  const shown = await items.evaluateAll((list) =>
    list.map((item) => `${item.dataset.line}:${item.dataset.column}`),
  );
  assert.equal(shown.length, 5);
  for (const place of shown) assert.ok(told.includes(place), `${place} in ${told}`);
  assert.ok((await page.locator(".cm-lintRange-error").count()) >= 5, "squiggles");
  await find.buttonOf(items.nth(3)).first().click();
  // A click jumps to the place.
  await cursorAt(page, "at 5x crash broker 1");
});

test("what was meant is written by a click or by Enter, each as one step", async ({ page, url }) => {
  await open(page, url);
  const lines = ["topic orders min.insync.replica=2", "producer web rat=10/s", "run 5s"];
  await write(page, lines.join("\n"));
  const correct = page.locator(ui.correct);
  assert.deepEqual(await correct.allTextContents(), [
    "did you mean min.insync.replicas?",
    "did you mean rate?",
  ]);
  await correct.first().click();
  await correct.nth(1).waitFor({ state: "detached" });
  assert.equal(await script(page), lines.join("\n").replace("replica=", "replicas="));
  await correct.press("Enter");
  await correct.waitFor({ state: "detached" });
  assert.match(await script(page), /^producer web rate=10\/s$/m);
  // The focus is at the word, so the reader can undo or keep typing.
  await page.keyboard.press("Control+z");
  await correct.waitFor();
  assert.match(await script(page), /replicas=2\nproducer web rat=/);
});

test("an empty script offers a start", async ({ page, url }) => {
  await open(page, url);
  await replaceAll(await editor(page), "");
  await page.waitForSelector(by("empty"));
  await use(page, ui.useLines).click();
  await page.waitForSelector(by("verdict"));
  assert.match(await script(page), /^brokers 1\.\.3\n/);
});
