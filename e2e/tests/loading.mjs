// How the page starts: a picture of the first example, then the page itself and its engine.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { by, find, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { illegible } from "../legibility.mjs";
import { editor, hold, holdEngine, open, ready, replaceAll, script, seek } from "../page.mjs";

test("the document holds the first example, for readers without scripts too", async (tools) => {
  const context = await tools.context.browser().newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(tools.url);
  assert.match(await page.textContent(".verdict"), /What if a Kafka broker fails/);
  assert.match(await page.inputValue(ui.earlyEditor), /^producer web acks=1 rate=2\/s$/m);
  assert.match(await page.textContent(".charts svg title"), /orders\/0/);
  await context.close();
});

/** Where elements are. */
const boxes = (page, selectors) =>
  page.evaluate((selectors) => {
    const found = selectors.map((selector) => document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect());
    return found.map(({ x, y, width, height }) => [x, y, width, height].map(Math.round));
  }, selectors);

const PARTS = [".verdict", ".flow", "section.charts", ".transport", ".stories"];
for (const [width, height] of [[1440, 900], [1280, 680], [390, 844]]) {
  test(`at ${width} by ${height} the page takes the first picture over where it stands`, async (tools) => {
    const { page, url } = tools;
    await page.setViewportSize({ width, height });
    const start = await hold(page);
    const places = (root) => boxes(page, PARTS.map((part) => `${root} ${part}`));
    await page.goto(url, { waitUntil: "commit" });
    await page.waitForSelector(".first-picture .transport");
    const before = await places("#placeholder");
    await page.waitForSelector(".first-picture .tabs", { state: "attached" });
    assert.deepEqual(await page.locator(".first-picture :is(.drawn, .canvas)").evaluateAll(illegible), []);
    start();
    await ready(page);
    assert.deepEqual(await places("#app"), before);
  });
}

test("the charts get room when all above them is there, and keep it", async ({ page, url }) => {
  await page.addInitScript(() => {
    window.heights = new Set();
    new MutationObserver(() => {
      const height = document.querySelector("#app .charts .canvas")?.clientHeight;
      if (height) heights.add(height);
    }).observe(document, { childList: true, subtree: true });
  });
  await open(page, url);
  await page.waitForSelector("#app .charts .canvas svg");
  const heights = await page.evaluate(() => [...window.heights]);
  assert.equal(heights.length, 1, heights.join(", "));
});

test("the first picture answers the first click, and the page goes on from there", async ({ page, url }) => {
  const start = await hold(page);
  await page.goto(url, { waitUntil: "commit" });
  await use(page, ui.earlyCrash).click();
  await page.waitForSelector(".first-picture .verdict.bad");
  const answer = /2 acknowledged records were lost\./;
  assert.match(await page.textContent("#placeholder .verdict"), answer);
  const places = ["#placeholder", "#app"].map((root) => PARTS.map((part) => `${root} ${part}`));
  const before = await boxes(page, places[0]);
  const taken = page.evaluate(() => new Promise((then) => {
    new MutationObserver(() => {
      const verdict = document.querySelector("#app .verdict");
      if (!document.getElementById("placeholder")) then(verdict.textContent);
    }).observe(document.body, { childList: true });
  }));
  start();
  assert.match(await taken, answer);
  assert.deepEqual(await boxes(page, places[1]), before);
});

for (const [locale, loss] of [["zh-CN", "丢失了 2 条已确认的消息"], ["zh-TW", "遺失了 2 筆已確認的訊息"]]) {
  test(`the first picture speaks the reader's language: ${locale}`, async ({ context, url }) => {
    const own = await context.browser().newContext({ locale, viewport: { width: 1440, height: 900 } });
    const page = await own.newPage();
    const start = await hold(page);
    await page.goto(url, { waitUntil: "commit" });
    await use(page, ui.earlyCrash).click();
    const verdict = await page.textContent("#placeholder .verdict.bad");
    assert.ok(verdict.includes(loss), verdict);
    const before = await boxes(page, PARTS.map((part) => `#placeholder ${part}`));
    start();
    await ready(page);
    assert.equal(await page.textContent("#app .verdict"), verdict);
    assert.deepEqual(await boxes(page, PARTS.map((part) => `#app ${part}`)), before);
    await own.close();
  });
}

test("the rest of the first picture is inert, and says that the page is loading", async ({ page, url }) => {
  await hold(page);
  await page.goto(url, { waitUntil: "commit" });
  await page.getByText("Loading…").first().waitFor();
  const live = () => page.locator(".first-picture :is(button, input, select, textarea, summary):not([inert])").allTextContents();
  await page.waitForSelector(".first-picture .transport");
  assert.deepEqual(await live(), ["Crash the leader"]);
  await use(page, ui.earlyCrash).click();
  await page.waitForSelector(".first-picture .verdict.bad");
  assert.deepEqual(await live(), []);
  // The charts are drawn for another screen, so a fault's handle would be at the wrong time.
  await page.waitForSelector(`.first-picture ${ui.grip}`, { state: "hidden" });
});

test("the page loads one module that draws and one engine", async ({ context, page, url }) => {
  const modules = new Set();
  context.on("request", (request) => modules.add(request.url().replace(url, "").replace(/\?.*|-\w{16}/, "")));
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(":root:not([data-loading])");
  assert.deepEqual([...modules].filter((name) => name.endsWith(".wasm")).sort(), ["engine_bg.wasm", "highwater-web_bg.wasm"]);
});

test("without its engine the page says so, and works once it comes", async ({ page, url }) => {
  let missing = true;
  await page.route("**/engine_bg.wasm*", (route) =>
    missing ? route.fulfill({ contentType: "text/html", body: "Not found" }) : route.continue(),
  );
  await page.goto(url);
  await page.waitForSelector(".failed");
  assert.match(await page.textContent(by("no-start")), /Highwater has not started/);
  missing = false;
  await ready(page);
  await tab(page, "logs");
  await use(page, ui.quick(1)).click();
  await page.waitForSelector(`${by("broker-1")}[data-status="down"]`);
});

const PHONE = { width: 390, height: 844 };

test("the page is busy until it is drawn, also if drawing takes several tasks", async ({ page, url }) => {
  await page.addInitScript(() => {
    // Yew pauses when it has worked for 16 ms.
    let now = Date.now();
    Date.now = () => (now += 20);
  });
  await open(page, url);
  await page.waitForSelector(":root:not([data-busy])");
  const listed = await page.evaluate(([button, card]) => new Promise((then) => {
    const root = document.documentElement;
    const look = () => "busy" in root.dataset || then(document.querySelectorAll(card).length);
    new MutationObserver(look).observe(root, { attributeFilter: ["data-busy"] });
    document.querySelector(button).click();
  }), [ui.examples, ui.anyExample]);
  assert.ok(listed > 0);
});

test("typing goes on from the plain field to the editor", async ({ page, url }) => {
  const bringEditor = await hold(page, "**/editor.js*");
  await open(page, url);
  await use(page, ui.plainEditor).press("ControlOrMeta+Home");
  await page.keyboard.type("\n");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.type("# one two");
  await page.evaluate(holdEngine);
  bringEditor();
  await editor(page);
  await page.keyboard.type(" three");
  await page.evaluate(() => window.releaseEngine());
  await ready(page);
  assert.match(await script(page), /^# one two three\nbrokers/);
});

test("a link shows how much of the engine has come", async ({ page, url }) => {
  const bring = await hold(page, /highwater-web.*wasm/);
  await page.goto(`${url}#p:${encodeURIComponent("topic own\nrun 5s\n")}`, { waitUntil: "commit" });
  await page.getByRole("progressbar", { name: "Loading" }).waitFor();
  await page.waitForFunction(() => document.querySelector(".loading progress").value === 1);
  bring();
  await ready(page);
});

test("what the engine hasn't read when the page goes is there at the next visit", async ({ page, url }) => {
  await open(page, url);
  await (await editor(page)).evaluate((element) => {
    Worker.prototype.postMessage = () => {};
    element.focus();
    document.execCommand("insertText", false, "# Mine\n");
  });
  await page.waitForFunction((field) => document.querySelector(field).value.includes("Mine"), ui.plainEditor);
  await page.goto("about:blank");
  await open(page, url);
  assert.match(await script(page), /^# Mine\nbrokers/);
});

/** The page writes the address after a timeout. From now on it never does. */
const freezeAddress = (page) =>
  page.evaluate(() => {
    const replace = history.replaceState.bind(history);
    history.replaceState = (state, title, address) => address || replace(state, title);
  });

for (const [how, change] of Object.entries({
  typing: async (page) => replaceAll(await editor(page), "brokers 1..2\ntopic mine\nrun 5s\n"),
  "a click": (page) => use(page, ui.crashLeader).click(),
})) {
  test(`a reload right after ${how} opens the changed script, not the one in the address`, async ({ page, url }) => {
    await open(page, url);
    await page.waitForFunction(() => location.hash);
    const [before, address] = [await script(page), page.url()];
    await freezeAddress(page);
    await change(page);
    await page.waitForSelector(":root:not([data-busy])");
    const changed = await script(page);
    assert.notEqual(changed, before);
    assert.equal(page.url(), address);
    await page.reload();
    await ready(page);
    assert.equal(await script(page), changed);
  });
}

/** Crashes the leader, and waits until the address has that. */
async function crashWithAddress(page) {
  const before = await (await page.waitForFunction(() => location.hash)).jsonValue();
  await use(page, ui.crashLeader).click();
  await page.waitForFunction((before) => location.hash !== before && !history.state, before);
}

test("a reload right after an undo without the editor opens the script as it was", async ({ page, url }) => {
  await page.setViewportSize(PHONE);
  await open(page, url);
  await crashWithAddress(page);
  const crashed = await script(page);
  const address = page.url();
  await use(page, ui.cure).click();
  await page.waitForFunction((old) => location.href !== old && !history.state, address);
  await freezeAddress(page);
  await page.keyboard.press("ControlOrMeta+z");
  assert.equal(await script(page), crashed);
  await page.reload();
  await ready(page);
  assert.equal(await script(page), crashed);
});

test("a reload while a fault is dragged opens the script with its last place", async ({ page, url }) => {
  await open(page, url);
  await crashWithAddress(page);
  const { x, y, width, height } = await page.locator(ui.grip).boundingBox();
  const move = (by) => page.mouse.move(x + width / 2 + by, y + height / 2);
  const address = page.url();
  await move(0);
  await page.mouse.down();
  await move(60);
  await page.waitForFunction((old) => location.href !== old && !history.state, address);
  await freezeAddress(page);
  const first = await script(page);
  await move(120);
  await page.waitForFunction(([field, old]) => document.querySelector(field).value !== old, [ui.plainEditor, first]);
  const last = await script(page);
  await page.reload();
  await ready(page);
  assert.equal(await script(page), last);
});

test("a page that is open during a deployment says that there is a new version", async ({ page, site, url }) => {
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(":root:not([data-loading])");
  const message = page.getByText("There is a new version of Highwater");
  assert.equal(await message.count(), 0);
  const newer = readFileSync(join(site.root, "index.html"), "utf8").replace(/"version":"\w+"/, '"version":"newer"');
  await page.route(url, (route) => route.fulfill({ contentType: "text/html", body: newer }));
  await page.evaluate(() => dispatchEvent(new Event("visibilitychange")));
  await message.waitFor();
  await Promise.all([page.waitForEvent("load"), find.reload(page).click()]);
  await ready(page);
  assert.match(await script(page), /crash broker 1/);
  assert.equal(await message.count(), 0);
});

test("a link never shows the first example on its way", async ({ page, url }) => {
  await page.addInitScript(() => {
    new MutationObserver(() => {
      window.shown ||= document.querySelector(".first-picture .verdict")?.checkVisibility();
    }).observe(document, { attributes: true, subtree: true });
  });
  await open(page, `${url}#p:${encodeURIComponent("brokers 1..2\ntopic own\nrun 5s\n")}`);
  assert.ok(!(await page.evaluate(() => window.shown)));
});

test("a phone starts the editor with its tab, and undo leads back to before that", async ({ page, url }) => {
  await page.setViewportSize(PHONE);
  await open(page, url);
  const texts = [];
  for (const button of [ui.crashLeader, ui.cure]) {
    texts.unshift(await script(page));
    await use(page, button).click();
  }
  await page.waitForSelector(":root:not([data-loading])");
  assert.equal(await page.locator(".cm-editor").count(), 0);
  await use(page, ui.tab("script")).click();
  const field = await editor(page);
  for (const text of [...texts, texts.at(-1)]) {
    await field.press("ControlOrMeta+z");
    assert.equal(await script(page), text);
  }
});

test("without any texts the page waits, and starts once they come", async ({ page, url }) => {
  await page.route("**/en.txt*", (route) => route.fulfill({ contentType: "text/html", body: "Not found" }), { times: 2 });
  await page.goto(url);
  await page.waitForSelector(".failed");
  await ready(page);
  assert.match(await page.textContent(by("verdict")), /broker fails/);
});

const addFirstPicture = (env) => {
  const code = 'import("./web/js/first-picture.mjs").then((it) => it.addFirstPicture("dist"))';
  return promisify(execFile)(process.execPath, ["-e", code], { cwd: new URL("../..", import.meta.url), env });
};

test("without a browser, a release says that it has no first picture", async () => {
  const { stderr } = await addFirstPicture({ CHROMIUM: "none" });
  assert.match(stderr, /^\[build\] index.html has no first picture: .*Failed to launch/);
});

test("with a browser, a first picture that can't be added fails the release", async () => {
  await assert.rejects(addFirstPicture(process.env), /index.html has no place for the first picture/);
});

/** Browsers that have no worker for the page, or none that runs modules. */
const WORKERS = {
  "no worker": () => {
    window.Worker = class {
      constructor() {
        throw new Error("not here");
      }
    };
  },
  "a worker that fails": () => {
    window.Worker = class {
      set onerror(report) {
        queueMicrotask(() => report?.(new Event("error")));
      }
      postMessage() {}
      terminate() {}
    };
  },
};
for (const [name, install] of Object.entries(WORKERS)) {
  test(`with ${name} the engine runs in the page`, async ({ page, url }) => {
    await page.addInitScript(install);
    await open(page, url);
    await use(page, ui.crashLeader).click();
    await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
    await seek(page, 5000);
  });
}

test("when the engine has broken down, a restart keeps what is written", async ({ page, url }) => {
  await page.addInitScript(() => {
    window.Worker = class extends Worker {
      constructor(...given) {
        super(...given);
        window.breakDown = () => {
          this.terminate();
          this.dispatchEvent(new ErrorEvent("error"));
        };
      }
    };
  });
  await open(page, url);
  const field = await editor(page);
  // `fill` would wait for the engine.
  await field.evaluate((element) => {
    breakDown();
    element.focus();
    document.execCommand("insertText", false, "# Mine\n");
  });
  await find.restart(page).click();
  await ready(page);
  assert.match(await script(page), /^# Mine\nbrokers/);
});

for (const [side, garble] of Object.entries({
  engine: () => engine.postMessage(new Uint8Array([255])),
  page: () => engine.dispatchEvent(new MessageEvent("message", { data: new Uint8Array([255]) })),
})) {
  test(`a panic in the ${side} shows a message with a report, and the script stays`, async ({ context, url }) => {
    // The error is on the console too, so this page isn't watched.
    const page = await context.browser().newPage();
    await page.addInitScript(() => {
      window.Worker = class extends Worker {
        constructor(...given) {
          super(...given);
          window.engine = this;
        }
      };
    });
    await open(page, `${url}#p:${encodeURIComponent("topic mine\nrun 5s\n")}`);
    await page.evaluate(garble);
    // A stopped engine answers nothing more, so no click may wait for that.
    await page.evaluate(holdEngine);
    await find.reportError(page).click();
    assert.match(await find.errorReport(page).inputValue(), /panicked at .*wire\.rs.*same version.*topic mine/s);
    await Promise.all([page.waitForEvent("load"), find.restart(page).click()]);
    await ready(page);
    assert.match(await script(page), /^topic mine/);
    await page.close();
  });
}

const TEXTS = "**/zh-*.txt*";
const speaks = (page, lang) => page.waitForSelector(`:root[lang="${lang}"]`);

test("only the reader's language is loaded, another one when it is chosen", async ({ page, url }) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url().replace(url, "").split("?")[0]));
  await open(page, `${url}?lang=en`);
  assert.deepEqual(asked.filter((name) => name.endsWith(".txt")).sort(), ["crashed-en.txt", "en.txt"]);
  let missing = true;
  await page.route(TEXTS, (route) =>
    missing ? route.fulfill({ contentType: "text/html", body: "Not found" }) : route.continue(),
  );
  await use(page, ui.language).selectOption("zh-Hans");
  await page.locator(by("note")).getByText("简体中文 didn't load").waitFor();
  assert.equal(await page.inputValue(ui.language), "en");
  missing = false;
  await use(page, ui.language).selectOption("zh-Hans");
  await speaks(page, "zh-Hans");
  await page.locator(by("verdict")).getByText("故障时会发生什么？").waitFor();
  // The next visit starts in this language, or in English if its texts can't be loaded.
  await page.goto(url);
  await speaks(page, "zh-Hans");
  missing = true;
  await page.goto("about:blank");
  await page.goto(url);
  await speaks(page, "en");
  await page.locator(by("note")).getByText("简体中文 didn't load").waitFor();
});

test("a frame without an origin speaks the language that is asked for", async ({ page, site, url }) => {
  const frame = `<iframe sandbox="allow-scripts" width="900" height="700" src="${url}?embed&lang=zh-TW"></iframe>`;
  await page.goto(site.put("frame.html", `<!doctype html><link rel="icon" href="data:,">${frame}`));
  await page.frameLocator("iframe").locator(':root[lang="zh-Hant"]').waitFor();
  await page.frameLocator("iframe").getByText("故障時會發生什麼？").first().waitFor();
});
