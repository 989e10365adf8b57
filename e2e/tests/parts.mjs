// The parts of a release: which of them load when, and that the page shows the same with some as with all.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "../harness.mjs";
import { by, hold, open, script, seek } from "../page.mjs";

const PHONE = { width: 390, height: 844 };
const DESK = { width: 1440, height: 900 };

/** Has the page note in `asked` how many parts its engine asks for. */
const watchEngine = (page) =>
  page.addInitScript(() => {
    window.asked = [];
    window.Worker = class extends Worker {
      constructor(...given) {
        super(...given);
        // On a busy machine it asks for all of them, because its work took long.
        this.addEventListener("message", ({ data }) => Number.isFinite(data) && asked.push(data));
      }
    };
  });
const asked = (page) => page.evaluate(() => window.asked);

/** Opens the page with all of its parts. */
async function openWhole(page, address) {
  await open(page, address);
  await page.keyboard.press("Shift");
  await page.waitForSelector(":root:not([data-loading])");
}

async function shown(page) {
  await page.waitForSelector(`:root:not([data-busy], :has(${by("progress")}))`);
  return page.locator(".verdict .sentence, .stage, .side").allTextContents();
}

test("a phone loads its first screen, and the rest once the reader does something", async ({ context, page, url }) => {
  const files = new Set();
  context.on("request", (request) => files.add(request.url().replace(url, "").replace(/\?.*|-\w{16}/, "")));
  await page.setViewportSize(PHONE);
  await open(page, url);
  // Whatever the page has asked for by itself is there before this.
  await page.evaluate(() => fetch("en.txt"));
  const first = ["", "en.txt", "engine.js", "engine_bg.wasm", "highwater-web.js", "highwater-web_bg.wasm", "worker.js"];
  assert.deepEqual([...files].sort(), first);
  await page.evaluate(() => dispatchEvent(new Event("scroll")));
  await page.waitForSelector(":root:not([data-loading])");
  assert.ok(files.has("engine_3.wasm") && files.has("editor.js"), [...files].join());
});

for (const [size, later] of [[PHONE, /_[123]\.wasm/], [DESK, /engine_[23]/]]) {
  test(`${size.width} wide, the first click needs only the first files`, async ({ newPage, page, url }) => {
    await watchEngine(page);
    await hold(page, later);
    await page.setViewportSize(size);
    await open(page, url);
    await page.click(by("crash-leader"));
    await page.waitForSelector(by("cure"));
    const whole = await newPage();
    await open(whole, `${url}#p:${encodeURIComponent(await script(page))}&t=4s`);
    await whole.waitForSelector(by("cure"));
    assert.deepEqual(...(await Promise.all([page, whole].map((it) => it.locator(".verdict, .stage").allTextContents()))));
    assert.deepEqual(await asked(page), []);
  });
}

test("a reader who waits before the first click needs no more files than a quick one", async ({ page, url }) => {
  await watchEngine(page);
  await hold(page, /engine_[23]/);
  await open(page, url);
  await page.waitForFunction(() => location.hash);
  await page.click(by("crash-leader"));
  await page.waitForFunction(() => location.hash.includes("&why=") || asked.length);
  assert.deepEqual(await asked(page), []);
});

test("when the engine lacks code, it waits for it and goes on with all that was done before", async (tools) => {
  const { page, url } = tools;
  await watchEngine(page);
  const bring = await hold(page, /engine_[23]/);
  const whole = await tools.newPage();
  await Promise.all([open(page, url), openWhole(whole, url)]);
  for (const it of [page, whole]) {
    await it.click(by("crash-leader"));
    await it.waitForSelector(by("cure"));
    await seek(it, 5000);
    // `selectOption` would wait for the engine.
    await it.locator(`${by("release")} select`).evaluate((list) => {
      list.value = "2.6";
      list.dispatchEvent(new Event("change", { bubbles: true }));
    });
  }
  await page.waitForFunction(() => asked.length > 0);
  bring();
  for (const it of [page, whole]) await it.waitForSelector(by("zookeeper"));
  assert.match(await script(page), /^kafka 2\.6\n.*crash broker 1/s);
  assert.deepEqual(await shown(page), await shown(whole));
});

test.long("every example of Kafka 4 is shown without the engine's last part, as with it", async (tools) => {
  const { page, url } = tools;
  await watchEngine(page);
  await hold(page, /engine_3/);
  const whole = await tools.newPage();
  await openWhole(whole, url);
  const folder = new URL("../../crates/scenario/presets/", import.meta.url);
  const all = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), "utf8"));
  const scripts = all.filter((text) => /^kafka 4/m.test(text));
  assert.ok(scripts.length > 30);
  const show = async (page, text) => {
    await open(page, `${url}#p:${encodeURIComponent(text)}`);
    await page.waitForFunction(() => !location.hash.startsWith("#p:") || window.asked?.length);
    assert.deepEqual((await asked(page)) ?? [], [], text);
    // The runner allows a test more time with each request.
    await page.evaluate(() => fetch("worker.js"));
    return shown(page);
  };
  for (const text of scripts) assert.deepEqual(...(await Promise.all([show(page, text), show(whole, text)])));
});

test("a part of another build stops the page, and a restart is offered", async ({ context, site, url }) => {
  const body = readFileSync(join(site.root, "engine_2.wasm"));
  // Within the name of its section.
  body[20] ^= 1;
  const other = await context.browser().newPage();
  await other.route(/engine_2/, (route) => route.fulfill({ body, contentType: "application/wasm" }));
  await open(other, url);
  await other.keyboard.press("Shift");
  await other.getByRole("alert").getByRole("button", { name: "Restart" }).waitFor();
  await other.close();
});
