// Passwords that are pasted or typed reach neither the browser's storage nor the address. `Zq7` marks them.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, editor, open, ready, script, write } from "../page.mjs";

const FOREIGN = [
  "ssl.key.password=Zq7",
  'sasl.jaas.config=a.ScramLoginModule required username="app" password="Zq7";',
  "docker run -d \\\n  -e KAFKA_CLIENT_PASSWORDS=Zq7 \\\n  kafka",
  "kafka-console-consumer.sh --topic a --consumer-property ssl.keystore.password=Zq7",
  'KafkaServer {\n  a.PlainLoginModule required\n  user_admin="Zq7";\n};',
  "export API_TOKEN=Zq7",
  '{"sasl.password": "Zq7"}',
  'props.put("ssl.key.password", "Zq7");',
  "postgres://app:Zq7@db/orders",
  "-----BEGIN PRIVATE KEY-----\nZq7\n-----END PRIVATE KEY-----",
  "<login>\n  <password>Zq7</password>\n</login>",
  "name,word\nadmin,Zq7",
];
const OWN = ["\n# password: Zq7\n", "\nconsumer late ssl.key.password=Zq7\n"];
const WORKSPACE = by("setup");

const paste = (page, text) => bring(page, ui.editor, text);

const stored = (page) => page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, location.href, document.title]));

test("no pasted password is stored or linked", async ({ page, url }) => {
  await open(page, url);
  await (await editor(page)).click();
  const before = await script(page);
  for (const text of FOREIGN) {
    await paste(page, text);
    await use(page, `${WORKSPACE} ${ui.closeSetup}`).click();
    await page.waitForSelector(WORKSPACE, { state: "hidden" });
    assert.equal(await script(page), before, text);
    assert.doesNotMatch(await stored(page), /Zq7/, text);
  }
  await (await editor(page)).click();
  await page.keyboard.press("Control+End");
  for (const text of OWN) await paste(page, text);
  await page.getByText("Passwords and keys are replaced").first().waitFor();
  await page.waitForFunction(() => Object.values(localStorage).join().includes("password=***"));
  assert.equal((await script(page)).match(/Zq7/g).length, OWN.length);
  assert.doesNotMatch(await stored(page), /Zq7/);

  // The address is compressed, so only opening it shows what it holds.
  const address = page.url();
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await open(page, address);
  assert.match(await script(page), /# password: \*\*\*\n.*password=\*\*\*/s);
  assert.doesNotMatch(await script(page), /Zq7/);
});

test("a password that is typed as the page goes is not stored", async ({ page, url }) => {
  await open(page, url);
  await write(page, "topic last\nproducer web ssl.key.password=Zq7\n");
  await page.evaluate(() => dispatchEvent(new Event("pagehide")));
  assert.match(await stored(page), /password=\*\*\*/);
  assert.doesNotMatch(await stored(page), /Zq7/);
});

test("a script that was stored with a password opens whole, and stays stored", async ({ page, url }) => {
  const old = "a.1\t\t\ttopic old # password=Zq7\\nrun 2s\\n\n";
  await open(page, url);
  await page.evaluate((old) => localStorage.setItem("highwater.scripts.1", old), old);
  await page.goto("about:blank");
  await open(page, url);
  await page.waitForFunction(() => location.hash.startsWith("#d1:"));
  await page.reload();
  await ready(page);
  assert.match(await script(page), /password=Zq7/);
  assert.ok((await page.evaluate(() => Object.values(localStorage).join("\n") + "\n")).includes(old.slice("a.1".length)));
});

test("a lesson that speaks of tokens and secrets is whole after a reload", async ({ page, url }) => {
  const prose = ["The epoch is a fencing token: brokers refuse an older one.", "First pass: guess. The secret: the order decides."];
  const step = '```hw\ntopic a replicas=[1,2,3]\nrun 2s\nask "Who leads?" leader of a/0 = 1\n```';
  await open(page, url);
  await bring(page, "header.bar", { "epochs.md": ["# Epochs", ...prose, step, "The first replica leads.\n"].join("\n\n") });
  await page.waitForFunction(() => location.hash.startsWith("#t1:"));
  await page.reload();
  for (const paragraph of prose) await page.locator(by("lesson")).getByText(paragraph).waitFor();
});

test("the file of `highwater open` gets its password, and the browser doesn't when saving fails", async ({ page, url }) => {
  const text = "topic mine # password=Zq7\nrun 2s\n";
  const opened = { address: "/file", name: "mine.hw", text };
  const source = readFileSync(new URL("../../crates/cli/src/open/file.js", import.meta.url), "utf8");
  await page.addInitScript(source.replace("OPENED", JSON.stringify(opened)));
  // The response to saving is no JSON.
  await page.route("**/file", (route) => route.fulfill({ body: text }));
  await open(page, url);
  const saving = page.waitForRequest((request) => request.method() === "PUT");
  await write(page, text.replace("2s", "3s"));
  assert.match((await saving).postDataJSON().text, /password=Zq7\nrun 3s/);
  await page.getByText("mine.hw isn't saved").waitFor();
  const kept = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }]));
  assert.match(kept, /topic mine # password=\*\*\*/);
  assert.doesNotMatch(kept, /Zq7/);
  assert.match(await script(page), /password=Zq7\nrun 3s/);
});
