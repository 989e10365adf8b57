// The first minute, a link, copying, an embed, the article and the single file in another browser than Chromium. Takes the page from dist/.
// Both need a display: without one, Firefox's clipboard takes no picture.
//   node e2e/browsers.mjs firefox PROGRAM     by WebDriver BiDi
//   node e2e/browsers.mjs webkit PROGRAM      PROGRAM is WebKitGTK's driver
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import puppeteer from "puppeteer-core";
import { by, ui, way } from "./controls.mjs";
import { serve } from "./server.mjs";

/** WebDriver's sign for that key. */
const CONTROL = "\uE009";

/** Repeats a question until the answer is truthy. */
async function until(what, ask) {
  for (let tries = 0; tries < 1_200; tries += 1) {
    const answer = await ask().catch(() => false);
    if (answer) return answer;
    await pause(100);
  }
  throw new Error(`gave up waiting for ${what}`);
}

async function firefox(executablePath) {
  const browser = await puppeteer.launch({ browser: "firefox", executablePath, headless: false, timeout: 120_000 });
  const tab = await browser.newPage();
  await tab.setViewport({ width: 1366, height: 768 });
  return {
    go: (url) => tab.goto(url, { timeout: 120_000 }),
    evaluate: (expression) => tab.evaluate(expression),
    click: (selector) => tab.click(selector),
    async paste(selector) {
      await tab.click(selector);
      await tab.keyboard.down("Control");
      await tab.keyboard.press("v");
      await tab.keyboard.up("Control");
    },
    close: () => browser.close(),
  };
}

async function webkit(program) {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address();
  await once(probe.close(), "close");
  const driver = spawn(program, [`--port=${port}`], { stdio: "ignore" });
  process.on("exit", () => driver.kill());
  async function call(path, body, method = "POST") {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error} ${value.message}`);
    return value;
  }
  await until("the driver", () => call("/status", undefined, "GET"));
  const session = `/session/${(await call("/session", { capabilities: {} })).sessionId}`;
  await call(`${session}/window/rect`, { width: 1366, height: 860 });
  const element = async (value) => `${session}/element/${Object.values(await call(`${session}/element`, { using: "css selector", value }))[0]}`;
  return {
    go: (url) => call(`${session}/url`, { url }),
    evaluate: (expression) => call(`${session}/execute/sync`, { script: `return ${expression}`, args: [] }),
    click: async (selector) => call(`${await element(selector)}/click`, {}),
    paste: async (selector) => call(`${await element(selector)}/value`, { text: `${CONTROL}v` }),
    close: () => call(session, undefined, "DELETE"),
  };
}

const [name, program] = process.argv.slice(2);
const site = await serve("dist");
const browser = await { firefox, webkit }[name](program);

/** A property of an element, once the page has started and shows it. */
function read(selector, property, document = "document") {
  const ready = JSON.stringify(`:root:not([data-busy], :has(#placeholder)) ${selector}`);
  return until(selector, () => browser.evaluate(`${document}.querySelector(${ready})?.${property}`));
}

const text = (selector, document) => read(selector, "textContent", document);

async function click(control) {
  for (const selector of way(control)) {
    await read(selector, "isConnected");
    await browser.click(selector);
  }
}

/** Saves the web page that is shown, and opens that file. Drivers have no common way to take a download. */
async function saveAndOpen(path) {
  await browser.evaluate(`void (URL.createObjectURL = (file) => ((window.saved = file), ""), HTMLAnchorElement.prototype.click = () => {})`);
  await click(ui.shareAs("page"));
  writeFileSync(path, await until("the file", () => browser.evaluate("window.saved?.text()")));
  await browser.go(`${pathToFileURL(path)}?lang=en`);
}

/** What the reader gets by pasting into another page: a text, or the word "picture". */
async function pasted() {
  const keep = "window.pasted = event.clipboardData.getData('text')";
  await browser.go(site.put("paste.html", `<!doctype html><div contenteditable onpaste="${keep}">Here</div>`));
  await browser.paste("div");
  return until("the paste", () => browser.evaluate("window.pasted || (document.images[0]?.naturalWidth > 1000 && 'picture')"));
}

const SCRIPT = "topic shared replicas=[1,2,3]\nproducer web acks=1 rate=20/s\nat 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\nrun 30s\n";
const FRAGMENT = `#p:${encodeURIComponent(SCRIPT)}`;

const service = (id) => `  kafka-${id}:
    image: apache/kafka:4.1.1 # pinned
    volumes: [kafka-${id}:/tmp/kafka-logs]
    environment:
      KAFKA_NODE_ID: ${id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
`;
const COMPOSE = `services:\n${[1, 2, 3].map(service).join("")}`;

const tests = {
  async "three clicks lose records, explain that and keep them"() {
    await browser.go(`${site.url}?lang=en`);
    // The example is playing, and the loss depends on the instant.
    await click(ui.play);
    await browser.evaluate(`Object.assign(document.querySelector('${ui.scrub}'), { value: 5200 }).dispatchEvent(new Event("input", { bubbles: true }))`);
    await click(ui.crashLeader);
    assert.match(await text(".verdict.bad"), /2 acknowledged records were lost/);
    await text(ui.cure);
    await click(ui.explainWorst);
    assert.match(await text(by("why-reason")), /acks=1 doesn't wait for followers/);
    await click(ui.cure);
    assert.match(await text(".verdict.fair"), /With acks=all, no acknowledged record was lost/);
    assert.match(await text(ui.editor), /acks=all/);
  },

  async "a link opens its script, with charts"() {
    await browser.go("about:blank");
    await browser.go(`${site.url}?lang=zh-CN${FRAGMENT}`);
    assert.match(await text(".verdict.bad"), /丢失了 19 条已确认的消息/);
    assert.match(await text(`${by("charts")} .canvas svg`), /shared\/0/);
  },

  async "another link in the same page is followed, and so are Back and Forward"() {
    const shows = (topic) => text(`${by("charts")}[data-partition="${topic}/0"]`);
    await browser.go("about:blank");
    await browser.go(`${site.url}?lang=en${FRAGMENT}`);
    await shows("shared");
    await browser.evaluate(`location.hash = "${FRAGMENT.replace("shared", "other")}"`);
    await shows("other");
    await browser.evaluate("history.back()");
    await shows("shared");
    await browser.evaluate("history.forward()");
    await shows("other");
  },

  async "a link, embed code, Markdown and a picture are copied"() {
    const forms = { link: /^http.*#d1:/, html: /^<iframe.*"border: 0"/s, mdx: /\{\{ border: 0 \}\}/, markdown: /^\[!\[shared/, picture: /^picture$/ };
    for (const [form, expected] of Object.entries(forms)) {
      await browser.go(`${site.url}?lang=en${FRAGMENT}`);
      await text(".verdict.bad");
      // Markdown also saves its picture.
      await browser.evaluate("void (HTMLAnchorElement.prototype.click = () => {})");
      await click(ui.shareAs(form));
      assert.match(await text(`:is(${by("note")}, dialog)`), /copied/, form);
      assert.match(await pasted(), expected);
    }
  },

  async "a fixed file is copied"() {
    await browser.go(`${site.url}?lang=en`);
    await text(".verdict");
    await browser.evaluate(`(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([${JSON.stringify(COMPOSE)}], "compose.yaml"));
      return document.body.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
    })()`);
    await click(ui.applyFix);
    await click(ui.copyFixed);
    await until("the copy", async () => (await text(by("answer"))).includes("copied"));
    assert.match(await pasted(), /KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3/);
  },

  async "an embed runs in another page"() {
    const frame = `<iframe width="640" height="360" src="${site.url}?embed&lang=en${FRAGMENT}"></iframe>`;
    await browser.go(site.put("host.html", `<!doctype html>${frame}`));
    assert.match(await text(".verdict.bad", "frames[0].document"), /19 acknowledged records were lost/);
  },

  async "the article's puzzle loses records, and its figure keeps its height"() {
    await browser.go(`${site.url}learn.html`);
    const figure = 'document.querySelector("high-water")';
    const stage = () => browser.evaluate(`${figure}.shadowRoot.querySelector("#stage").textContent`);
    const height = await browser.evaluate(`${figure}.offsetHeight`);
    await until("the figure", stage);
    await browser.evaluate(`${figure}.shadowRoot.querySelector("#act").click()`);
    await until("the loss", async () => (await stage()).includes("2 lost"));
    assert.equal(await browser.evaluate(`${figure}.offsetHeight`), height);
  },

  async "the article's sandbox ticks a task off after a fault from a broker's menu"() {
    await browser.go(`${site.url}learn.html`);
    await browser.evaluate('document.querySelector("[sandbox]").scrollIntoView()');
    const part = (selector) => `document.querySelector("[sandbox]").shadowRoot.querySelector("${selector}")`;
    await until("the sandbox", () => browser.evaluate(`Boolean(${part("#buttons [aria-haspopup]")})`));
    await browser.evaluate(`${part("#buttons [aria-haspopup]")}.click()`);
    await browser.evaluate(`${part("#menu:popover-open button")}.click()`);
    assert.match(await until("the task", () => browser.evaluate(`${part("li.done")}?.textContent`)), /Broker 1 crashed/);
  },

  async "the single file opens from disk, a broker crashes, and it is saved again"() {
    const folder = mkdtempSync(join(tmpdir(), "highwater-"));
    try {
      await browser.go(`${site.url}?lang=en#p:${encodeURIComponent(SCRIPT.replaceAll(/^at .*\n/gm, ""))}&t=6s`);
      await text(".verdict");
      await saveAndOpen(join(folder, "first.html"));
      await click(ui.crashLeader);
      await until("the crash", async () => (await text(ui.editor)).includes("crash"));
      await saveAndOpen(join(folder, "second.html"));
      assert.match(await text(ui.editor), /at 6s crash broker 1/);
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};

let failed = 0;
for (const [title, test] of Object.entries(tests)) {
  try {
    await test();
    console.log(`ok ${name}: ${title}`);
  } catch (error) {
    failed += 1;
    console.log(`FAILED ${name}: ${title}\n${error.stack}`);
  }
}
await browser.close();
console.log(`${Object.keys(tests).length - failed} passed, ${failed} failed`);
process.exit(failed > 0 ? 1 : 0);
