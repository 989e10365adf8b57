// How the page starts: a picture of the first example, then the page itself and its engine.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { withoutBrowser } from "../browser.mjs";
import { test } from "../harness.mjs";
import { by, editor, hold, open, ready, script, seek, uncovered } from "../page.mjs";

test("the document holds the first example, for readers without scripts too", async (tools) => {
  const context = await tools.context.browser().newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(tools.url);
  assert.match(await page.textContent(".verdict"), /acknowledged .*lost/);
  assert.match(await page.inputValue(".script textarea"), /^producer web acks=1 rate=50\/s$/m);
  assert.match(await page.textContent(".charts svg title"), /orders\/0/);
  await context.close();
});

/** Where elements are. */
const boxes = (page, selectors) =>
  page.evaluate((selectors) => {
    const found = selectors.map((selector) => document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect());
    return found.map(({ x, y, width, height }) => [x, y, width, height].map(Math.round));
  }, selectors);

const PARTS = [".intro", ".verdict", ".stage", ".transport", ".script .settings"];
for (const [width, height] of [[1440, 900], [1280, 680], [390, 844]]) {
  test(`at ${width} by ${height} the page takes the first picture over where it stands`, async (tools) => {
    const { page, url } = tools;
    await page.setViewportSize({ width, height });
    const start = await hold(page);
    const places = (root) => boxes(page, PARTS.map((part) => `${root} ${part}`));
    await page.goto(url, { waitUntil: "commit" });
    await page.waitForSelector(".first-picture .transport");
    const before = await places("#placeholder");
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
  await page.click('[data-early="crash-leader"]');
  await page.waitForSelector(".first-picture .verdict.bad");
  const answer = /10 acknowledged records were lost\./;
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

for (const [locale, loss] of [["zh-CN", "丢失了 10 条已确认的消息"], ["zh-TW", "遺失了 10 筆已確認的訊息"]]) {
  test(`the first picture speaks the reader's language: ${locale}`, async ({ context, url }) => {
    const own = await context.browser().newContext({ locale, viewport: { width: 1440, height: 900 } });
    const page = await own.newPage();
    const start = await hold(page);
    await page.goto(url, { waitUntil: "commit" });
    await page.click('[data-early="crash-leader"]');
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

test("a click on the first picture is carried out once the page has started", async ({ page, url }) => {
  const start = await hold(page);
  await page.goto(url, { waitUntil: "commit" });
  await page.click('[data-early="crash-leader"]');
  await page.click('[data-early="cure"]');
  start();
  await page.locator(by("note")).getByText("0 records were lost instead of 10").waitFor();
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
  await page.click(by("quick-1"));
  await page.waitForSelector(`${by("broker-1")}[data-status="down"]`);
});

const PHONE = { width: 390, height: 844 };

test("the first picture answers \"Why?\" at once, before a later tap is carried out", async ({ page, url }) => {
  const start = await hold(page);
  await page.setViewportSize(PHONE);
  await page.goto(url, { waitUntil: "commit" });
  for (const button of ["crash-leader", "why-worst"]) await page.click(`[data-early="${button}"]`);
  assert.match(await page.textContent('[data-early="why-reason"]'), /With acks=1 it acknowledged them/);
  await uncovered(page, '[data-early="why-reason"]');
  await page.click('[data-early="cure"]');
  start();
  await page.waitForSelector(`${by("verdict")}[data-tone="fair"]`);
});

test("the page is busy until it is drawn, also if drawing takes several tasks", async ({ page, url }) => {
  await page.addInitScript(() => {
    // Yew pauses when it has worked for 16 ms.
    let now = Date.now();
    Date.now = () => (now += 20);
  });
  await open(page, url);
  await page.waitForSelector(":root:not([data-busy])");
  const listed = await page.evaluate((button) => new Promise((then) => {
    const root = document.documentElement;
    const look = () => "busy" in root.dataset || then(document.querySelectorAll("[data-preset]").length);
    new MutationObserver(look).observe(root, { attributeFilter: ["data-busy"] });
    document.querySelector(button).click();
  }), by("presets"));
  assert.ok(listed > 0);
});

test("all that was clicked and chosen in the first picture is carried out, in order", async ({ page, url }) => {
  const start = await hold(page);
  await page.goto(url, { waitUntil: "commit" });
  await page.selectOption('[data-early="release"] select', "3.9");
  await page.locator(".first-picture .count button").nth(1).dblclick();
  await page.fill('[data-early="scrub"]', "9000");
  await page.dblclick('[data-early="quick-2"]');
  await page.selectOption('[data-early="language"]', "zh-Hans");
  start();
  await speaks(page, "zh-Hans");
  assert.match(await script(page), /kafka 3\.9\n.*brokers 1\.\.5\n.*50\/s\nat 9s crash broker 2\nrun/s);
});

test("typing goes on from the first picture to the page and to its editor", async ({ page, url }) => {
  const [start, bringEditor] = [await hold(page), await hold(page, "**/editor.js*")];
  await page.setViewportSize(PHONE);
  await page.goto(url, { waitUntil: "commit" });
  await page.click('[data-early="tab-script"]');
  await page.press(".first-picture textarea", "ControlOrMeta+Home");
  await page.keyboard.type("\n");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.type("# one");
  start();
  await page.waitForSelector("#placeholder", { state: "detached" });
  await page.keyboard.type(" two");
  // From now on, the engine takes many frames to answer.
  await page.evaluate(() => {
    const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (data) {
      setTimeout(() => post.call(this, data), 200);
    };
  });
  bringEditor();
  await editor(page);
  await page.keyboard.type(" three");
  assert.match(await script(page), /^# one two three\nbrokers/);
});

for (const when of ["before", "after"]) {
  test(`the first click and what is typed ${when} its answer both reach the page`, async ({ page, url }) => {
    const [start, answer] = [await hold(page), await hold(page, "**/crashed-en.txt*")];
    await page.goto(url, { waitUntil: "commit" });
    await page.click('[data-early="crash-leader"]');
    await page.press(".first-picture textarea", "ControlOrMeta+End");
    if (when === "before") await page.keyboard.type("# one");
    await Promise.all([page.waitForEvent("requestfinished", (it) => it.url().includes("crashed")), answer()]);
    if (when === "after") {
      await page.waitForSelector(".first-picture .verdict.bad");
      await page.keyboard.type("# one");
    }
    await page.keyboard.type(" two");
    start();
    await ready(page);
    await page.waitForSelector(by("cure"));
    assert.match(await script(page), /\nat 4s crash broker 1\nrun 20s\n# one two/);
  });
}

test("what is typed in the first picture is there after a reload", async ({ page, url }) => {
  const start = await hold(page);
  await page.goto(url, { waitUntil: "commit" });
  await page.press(".first-picture textarea", "ControlOrMeta+End");
  await page.keyboard.type("# Mine");
  await page.reload({ waitUntil: "commit" });
  start();
  await ready(page);
  assert.match(await script(page), /run 20s\n# Mine/);
});

test("a tab that was chosen in the first picture is open, also after a tap on its heading", async ({ page, url }) => {
  const start = await hold(page);
  await page.setViewportSize(PHONE);
  await page.goto(url, { waitUntil: "commit" });
  await page.click('[data-early="tab-records"]');
  await page.click('[data-early="records-toggle"]', { force: true });
  await page.selectOption('[data-early="language"]', "zh-Hans");
  start();
  await speaks(page, "zh-Hans");
  assert.equal(await page.getAttribute(by("records-toggle"), "aria-expanded"), "true");
});

test("a link shows how much of the engine has come", async ({ page, url }) => {
  const bring = await hold(page, /engine_2/);
  await page.goto(`${url}#p:${encodeURIComponent("topic own\nrun 5s\n")}`, { waitUntil: "commit" });
  const bar = page.getByRole("progressbar", { name: "Loading" });
  await bar.waitFor();
  await page.waitForFunction(() => document.querySelector(".loading progress").value > 0.3);
  assert.ok((await bar.evaluate((it) => it.value)) < 0.7);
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
  await page.waitForFunction((field) => document.querySelector(field).value.includes("Mine"), by("plain-editor"));
  await page.goto("about:blank");
  await open(page, url);
  assert.match(await script(page), /^# Mine\nbrokers/);
});

/** The page writes the address after a timeout. From now on it never does. */
const freezeAddress = (page) =>
  page.evaluate(() => {
    const set = setTimeout;
    window.setTimeout = (then, millis) => set(then, millis === 600 ? 600_000 : millis);
  });

for (const [how, change] of Object.entries({
  typing: async (page) => (await editor(page)).fill("brokers 1..2\ntopic mine\nrun 5s\n"),
  "a click": (page) => page.click(by("crash-leader")),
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
  await page.click(by("crash-leader"));
  await page.waitForFunction(() => location.hash.includes("&why=") && !history.state);
}

test("a reload right after an undo without the editor opens the script as it was", async ({ page, url }) => {
  await page.setViewportSize(PHONE);
  await open(page, url);
  await crashWithAddress(page);
  const crashed = await script(page);
  const address = page.url();
  await page.click(by("cure"));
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
  const { x, y, width, height } = await page.locator("[data-grip]").boundingBox();
  const move = (by) => page.mouse.move(x + width / 2 + by, y + height / 2);
  const address = page.url();
  await move(0);
  await page.mouse.down();
  await move(60);
  await page.waitForFunction((old) => location.href !== old && !history.state, address);
  await freezeAddress(page);
  const first = await script(page);
  await move(120);
  await page.waitForFunction(([field, old]) => document.querySelector(field).value !== old, [by("plain-editor"), first]);
  const last = await script(page);
  await page.reload();
  await ready(page);
  assert.equal(await script(page), last);
});

test("the page says that a later part is missing, until it comes", async ({ page, url }) => {
  await page.route(/engine_3/, (route) => route.fulfill({ contentType: "text/html", body: "Not found" }));
  await open(page, url);
  await page.mouse.move(1, 1);
  const message = page.getByText("Part of Highwater hasn't loaded");
  await message.waitFor();
  await page.unrouteAll();
  await message.waitFor({ state: "detached" });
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

test("a phone shows what was opened before its code had loaded", async ({ page, url }) => {
  const bring = await hold(page, "**/highwater-web-*_1.wasm*");
  await page.setViewportSize(PHONE);
  await open(page, url);
  await page.click(by("tab-charts"));
  await page.click(by("presets"));
  assert.equal(await page.locator("[data-preset]").count(), 0);
  bring();
  await page.waitForSelector("[data-preset]");
  await page.waitForSelector(`${by("charts")} svg`);
});

test("a phone starts the editor with its tab, and undo leads back to before that", async ({ page, url }) => {
  await page.setViewportSize(PHONE);
  await open(page, url);
  const texts = [];
  for (const button of ["crash-leader", "cure"]) {
    texts.unshift(await script(page));
    await page.click(by(button));
  }
  await page.waitForSelector(":root:not([data-loading])");
  assert.equal(await page.locator(".cm-editor").count(), 0);
  await page.click(by("tab-script"));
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
  assert.match(await page.textContent(by("verdict")), /acknowledged/);
});

test("without a browser, the steps of a release that need one say so instead of waiting", async () => {
  for (const [file, step] of [["first-visit", "firstVisit"], ["first-picture", "addFirstPicture"]]) {
    const code = `import("./e2e/${file}.mjs").then((it) => it.${step}("dist"))
      .catch(async (error) => (await import("./e2e/browser.mjs")).withoutBrowser("no ${step}")(error))`;
    const options = { cwd: new URL("../..", import.meta.url), env: { CHROMIUM: "none" } };
    const { stderr } = await promisify(execFile)(process.execPath, ["-e", code], options);
    assert.match(stderr, new RegExp(`^\\[build\\] no ${step}: .*Failed to launch`));
  }
});

test("a release fails if its page fails in the browser", async ({ page }) => {
  const step = page.evaluate(() => Promise.reject(new Error("a broken page")));
  await assert.rejects(step.catch(withoutBrowser("no first picture")), /a broken page/);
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
      constructor() {
        setTimeout(() => this.onerror(new Event("error")), 50);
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
    await page.click(by("crash-leader"));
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
  await page.getByRole("alert").getByRole("button", { name: "Restart" }).click();
  await ready(page);
  assert.match(await script(page), /^# Mine\nbrokers/);
});

const TEXTS = "**/zh-*.txt*";
const speaks = (page, lang) => page.waitForSelector(`:root[lang="${lang}"]`);

test("only the reader's language is loaded, another one when it is chosen", async ({ page, url }) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url().replace(url, "").split("?")[0]));
  await open(page, `${url}?lang=en`);
  assert.deepEqual(asked.filter((name) => name.endsWith(".txt")), ["en.txt"]);
  let missing = true;
  await page.route(TEXTS, (route) =>
    missing ? route.fulfill({ contentType: "text/html", body: "Not found" }) : route.continue(),
  );
  await page.selectOption(by("language"), "zh-Hans");
  await page.locator(by("note")).getByText("简体中文 didn't load").waitFor();
  assert.equal(await page.inputValue(by("language")), "en");
  missing = false;
  await page.selectOption(by("language"), "zh-Hans");
  await speaks(page, "zh-Hans");
  await page.locator(by("verdict")).getByText("没有丢失任何已确认的消息。").waitFor();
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
  await page.frameLocator("iframe").getByText("沒有遺失任何已確認的訊息。").first().waitFor();
});
