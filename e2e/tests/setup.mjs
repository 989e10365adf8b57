// "Check my setup": files that are pasted, dropped or chosen, their findings, and their secrets.
import assert from "node:assert/strict";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, editor, fitsAcross, open, script } from "../page.mjs";

const service = (id) => `  kafka-${id}:
    image: confluentinc/cp-kafka:7.6.0
    volumes: [kafka-${id}:/var/lib/kafka/data]
    environment:
      KAFKA_BROKER_ID: ${id}
      KAFKA_ZOOKEEPER_CONNECT: secret-host:2181
      KAFKA_SSL_KEY_PASSWORD: secret-word
`;
const COMPOSE = `services:\n${[1, 2, 3].map(service).join("")}`;
const WORKSPACE = by("setup");

const says = (page, text) => page.locator(WORKSPACE).getByText(text).first().waitFor();

test("a Compose file pasted into the editor gives findings, and a click plays one", async ({ page, url }) => {
  const requests = [];
  page.context().on("request", (request) => requests.push(`${request.method()} ${request.url()}`));
  await open(page, url);
  await (await editor(page)).click();
  const before = await script(page);
  assert.ok(!requests.some((request) => request.includes("readers")), "the readers load when they are used");
  await bring(page, ui.editor, COMPOSE);
  await says(page, "With any one of brokers 1..3 down, writes and reads stop.");
  assert.equal(await page.textContent(`${WORKSPACE} .findings pre`), "KAFKA_DEFAULT_REPLICATION_FACTOR: 3");
  assert.equal(await script(page), before);
  await page.locator(by("simulated")).getByText(/Writes stopped/).waitFor();

  await use(page, ui.playFinding).click();
  await page.locator(by("verdict")).getByText(/Writes stopped/).first().waitFor();
  assert.match(await script(page), /topic events replicas=\[1\].*crash broker 1/s);
  await use(page, ui.backToFiles).click();
  await use(page, ui.openSetup).click();
  await page.waitForFunction((field) => document.querySelector(field).value.includes("# Imported from"), ui.plainEditor);
  const kept = await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, document.body.innerHTML]));
  assert.doesNotMatch(kept + (await script(page)), /secret/);
  assert.deepEqual(requests.filter((request) => !request.startsWith(`GET ${new URL(url).origin}`)), []);
});

test("a pasted file is saved with the ending of its format", async ({ page, url }) => {
  for (const [text, name] of [[COMPOSE, "pasted text.yml"], ["broker.id=1\nlog.dirs=/data\nzookeeper.connect=zk:2181\n", "pasted text.properties"]]) {
    await open(page, url);
    await bring(page, "header.bar", text);
    const [download] = await Promise.all([page.waitForEvent("download"), use(page, ui.saveFile).click()]);
    assert.equal(download.suggestedFilename(), name);
  }
});

test("parts of a script are still pasted into the editor, and a dropped script opens", async ({ page, url }) => {
  await open(page, url);
  await (await editor(page)).click();
  await page.keyboard.press("Control+End");
  await bring(page, ui.editor, "\n# acks: all\nconsumer late\n");
  await page.waitForFunction((field) => document.querySelector(field).value.includes("consumer late"), ui.plainEditor);
  await bring(page, "header.bar", { "mine.hw": "topic dropped replicas=[1,2,3]\nrun 5s\n" });
  await page.waitForFunction((field) => document.querySelector(field).value.startsWith("topic dropped"), ui.plainEditor);
  assert.equal(await page.locator(WORKSPACE).count(), 0);
});

test("on a phone, files are added and removed, and one that can't be read is named", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, `${url}?lang=zh-CN`);
  await use(page, ui.firstSetup).click();
  await use(page, ui.setupExample).click();
  await says(page, "发现 2 个问题");
  await bring(page, WORKSPACE, { "kcat.sh": "kcat -P -t t -X acks=0", "notes.txt": "Buy milk." });
  await says(page, "已确认的消息可能丢失");
  assert.match(await page.textContent(`${WORKSPACE} [role=alert]`), /^notes.txt: 在这个文件中没有找到/);
  await fitsAcross(page);
  await page.locator(ui.removeFile).nth(1).click();
  await says(page, "发现 2 个问题");
  await use(page, ui.closeSetup).click();
  await page.waitForSelector(WORKSPACE, { state: "detached" });
});

test("a file of Kafka's from the menu is checked, after a second try if the readers didn't load", async ({ page, url }) => {
  await open(page, url);
  const before = await script(page);
  await page.context().route("**/readers_bg.wasm*", (route) => route.fulfill({ contentType: "application/wasm", body: "" }), { times: 1 });
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), use(page, ui.openFile).click()]);
  // The readers fail before the file reaches them.
  await page.evaluate(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (data) {
      if (!data.files) return post.call(this, data);
      Worker.prototype.postMessage = post;
      window.releaseFiles = () => post.call(this, data);
    };
  });
  const failing = page.context().waitForEvent("requestfinished", (request) => request.url().includes("readers_bg.wasm"));
  const starting = page.waitForEvent("worker");
  await chooser.setFiles({ name: "compose.yml", mimeType: "text/yaml", buffer: Buffer.from(COMPOSE) });
  await failing;
  // The worker refuses the empty module before this later one.
  await (await starting).evaluate(() => WebAssembly.compileStreaming(new Response("", { headers: { "content-type": "application/wasm" } })).catch(() => {}));
  await page.waitForFunction(() => window.releaseFiles);
  await page.evaluate(() => window.releaseFiles());
  await use(page, ui.again).click();
  await says(page, "In compose.yml, add to the environment of each Kafka service:");
  assert.equal(await script(page), before);
});

test("a finding leads to its line, and an edit of that line is checked", async ({ page, url }) => {
  await open(page, url);
  await bring(page, "header.bar", { "server.properties": "process.roles=broker,controller\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\ndefault.replication.factor=1\n" });
  await use(page, `.findings ${ui.showLine}`).click();
  assert.equal(await page.textContent(".source .marked"), "3");
  const [field, found] = [page.locator(ui.fileText), await page.textContent(by("answer"))];
  await field.fill((await field.inputValue()).replace("factor=1", "factor=3\nmin.insync.replicas=2"));
  await page.waitForSelector(`${by("answer")}[data-tone="good"]`);
  assert.notEqual(await page.textContent(by("answer")), found);
});

test("a patch that is asked for right after an edit is made for the edited file", async ({ page, url }) => {
  await open(page, url);
  await bring(page, "header.bar", { "compose.yml": COMPOSE });
  await page.waitForSelector(ui.applyFix);
  await page.locator(ui.fileText).evaluate((field, apply) => {
    field.value += "# mine\n";
    field.dispatchEvent(new InputEvent("input", { bubbles: true }));
    document.querySelector(apply).click();
  }, ui.applyFix);
  await page.waitForSelector(by("patch"));
  assert.match(await page.inputValue(ui.fileText), /KAFKA_DEFAULT_REPLICATION_FACTOR: 3.*# mine/s);
});
