// Errors and questions that are pasted or searched for, the examples' cards, and the way back from an example.
import assert from "node:assert/strict";
import { by, reach, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, editor, fitsAcross, holdEngine, open, preset, ready, script, write } from "../page.mjs";

const WORKSPACE = by("setup");
const TRACE = `java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected
\tat com.Zq7.Orders.send(Orders.java:41)
\tat java.base/java.lang.Thread.run(Thread.java:840)`;

const entry = (page, name) => page.locator(by("answer")).getByText(name).first().waitFor();
const shows = (page, part) => page.waitForFunction(([field, part]) => document.querySelector(field).value.includes(part), [ui.plainEditor, part]);

test("a pasted stack trace is explained, stays in memory, and opens its example", async ({ page, url }) => {
  const requests = [];
  page.context().on("request", (request) => requests.push(request.url()));
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url);
  assert.ok(!requests.some((request) => request.includes("readers")));
  await bring(page, "body", TRACE);
  await entry(page, "NOT_ENOUGH_REPLICAS");
  assert.match(await page.innerText(WORKSPACE), /record written\?[^]*retry safe\?[^]*Usual causes[^]*What to check/);
  await fitsAcross(page);
  await use(page, ui.playError).click();
  await shows(page, "min.insync.replicas=2");
  const kept = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, location.href]));
  assert.doesNotMatch(kept + requests.join(), /Zq7/);
});

test("an error's name goes into the script only where a statement waits for it", async ({ page, url }) => {
  await open(page, url);
  await (await editor(page)).click();
  const before = await script(page);
  await bring(page, ui.editor, "NOT_LEADER_OR_FOLLOWER");
  await entry(page, "NOT_LEADER_OR_FOLLOWER");
  assert.equal(await script(page), before);

  // The next text takes its place, pasted or typed.
  await bring(page, ui.question, "How do I avoid losing messages?");
  await page.waitForSelector(ui.playExample);
  assert.doesNotMatch(await page.textContent(WORKSPACE), /NOT_LEADER_OR_FOLLOWER/);
  await use(page, ui.question).fill("Which colour has the logo?");
  await page.keyboard.press("Enter");
  await page.locator(WORKSPACE).getByText("knows no error").waitFor();
  await use(page, ui.closeSetup).click();

  await (await editor(page)).click();
  await page.keyboard.press("Control+End");
  await page.keyboard.insertText("expect errors of web include ");
  await bring(page, ui.editor, "NOT_LEADER_OR_FOLLOWER");
  await shows(page, "include NOT_LEADER_OR_FOLLOWER");
});

test("a question gets a sentence and then an example, in its own language", async ({ page, url }) => {
  await open(page, url);
  await bring(page, "body", "what is ISR in kafka");
  await entry(page, "the leader and every follower that keeps up");
  await page.waitForSelector(ui.playExample);
  await bring(page, ui.question, "三台kafka挂了一台就不能消费了");
  await entry(page, "只有一个副本");
  assert.doesNotMatch(await page.textContent(WORKSPACE), /One broker is down\. Why/);
  await use(page, ui.playExample).click();
  await shows(page, "group.id");
});

test("several sentences get three questions, and a chosen one gets its answer", async ({ page, url }) => {
  await open(page, url);
  await bring(page, "body", "We run three brokers. Now the consumers stop whenever one broker is down.");
  await entry(page, "Choose one of these questions");
  assert.equal(await page.locator(ui.chooseQuestion).count(), 3);
  assert.doesNotMatch(await page.textContent(WORKSPACE), /__consumer_offsets/);
  await use(page, ui.chooseQuestion).click();
  await entry(page, "__consumer_offsets");
});

test("a search that finds no example offers to look the text up", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.findScript).fill("SaslAuthenticationException");
  await page.getByText("No example matches.").waitFor();
  await page.keyboard.press("Enter");
  await entry(page, /sasl/i);
});

test("cards show outcomes, and Back returns from an example to what the reader wrote", async ({ page, url }) => {
  await open(page, url);
  await write(page, "brokers 1..2\ntopic mine\nrun 7s\n");
  const card = await reach(page, ui.example("sync-vs-async"));
  assert.match(await card.innerText(), /\d+ records lost/);
  assert.equal(await card.locator("svg .loss").count(), 1);
  await card.click();
  await shows(page, "acks=0");
  await preset(page, "moving-replicas");
  await shows(page, "reassign");
  await page.goBack();
  await shows(page, "acks=0");
  await page.goBack();
  await shows(page, "topic mine");
  await page.goForward();
  await shows(page, "acks=0");
  await use(page, ui.examples).click();
  await page.waitForSelector(ui.ownScript);
  assert.equal(await page.locator(ui.ownScript).count(), 1);
});

test("Back before the engine has answered leaves the history as it was", async ({ page, url }) => {
  await open(page, `${url}#p:${encodeURIComponent("topic mine\nrun 7s\n")}`);
  await preset(page, "moving-replicas");
  await shows(page, "reassign");
  await use(page, ui.examples).click();
  const card = await page.waitForSelector(ui.example("sync-vs-async"));
  await page.evaluate(holdEngine);
  await card.evaluate((card) => card.click());
  await page.evaluate(() => new Promise((then) => (addEventListener("hashchange", () => then()), history.back())));
  await page.evaluate(() => window.releaseEngine());
  await ready(page);
  await shows(page, "topic mine");
  await page.goForward();
  await shows(page, "reassign");
});

test("a symptom that begins like a statement is answered, and an unknown error is quoted", async ({ page, url }) => {
  await open(page, url);
  await bring(page, "body", "consumer stops when one broker is down");
  await entry(page, "__consumer_offsets");
  await bring(page, ui.question, "a.OuterException: x\nCaused by: a.OddException: no moon");
  await entry(page, "a.OddException: no moon");
});
