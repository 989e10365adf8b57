// The page without a connection.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, open, ready, script, seek } from "../page.mjs";
import { serve } from "../server.mjs";

const loaded = (page) => page.waitForSelector(":root:not([data-loading])");
const workers = (page) => page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).map((it) => it.active.scriptURL));

async function useRareParts(page) {
  await use(page, ui.releases).selectOption("2.6");
  await tab(page, "controller");
  await page.waitForSelector(by("zookeeper"));
  await use(page, ui.chart("producers")).click();
  await page.waitForSelector(by("graph-producers"));
  await editor(page);
  await use(page, ui.openReference).click();
  await page.locator(by("reference")).getByText("linger.ms", { exact: true }).waitFor();
}

/** A page on a server that lets browsers store its files. `body` gets both. Requests may fail. */
const hosted = (body) => async ({ context, site }) => {
  const host = await serve(site.root, { cache: "no-cache" });
  const page = await context.browser().newPage({ viewport: { width: 1440, height: 900 } });
  // The runner allows a test more time with each request.
  page.on("load", () => context.emit("request"));
  try {
    await body(page, host);
  } finally {
    await page.close();
    host.close();
  }
};

test("once it has loaded, the page works offline, and stores nothing if the server says so", async (tools) => {
  const { context, page, url } = tools;
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await loaded(page);
  await context.setOffline(true);
  await useRareParts(page);
  assert.deepEqual(await workers(page), []);
  assert.deepEqual(await page.evaluate(() => caches.keys()), []);
});

test("once it has loaded, the page opens without its server", hosted(async (page, host) => {
  host.put("site.js", "window.isSite = true", "text/javascript");
  host.put("index.html", `${readFileSync(join(host.root, "index.html"), "utf8")}<script src="site.js"></script>`);
  await open(page, `${host.url}?lang=zh-CN`);
  await seek(page, 5_200);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(ui.cure);
  await loaded(page);
  host.close();
  await page.reload();
  await ready(page);
  assert.ok(await page.evaluate(() => window.isSite));
  assert.match(await script(page), /crash broker 1/);
  assert.match(await page.textContent(by("verdict")), /丢失了 2 条已确认的消息/);
  await useRareParts(page);
  await use(page, ui.language).selectOption("zh-Hant");
  await page.waitForSelector(':root[lang="zh-Hant"]');
  await use(page, ui.learn).click();
  await page.waitForSelector(by("lesson"));
}));

test("a visit without a touch is kept too", hosted(async (page, host) => {
  await open(page, host.url);
  await loaded(page);
  host.close();
  await page.reload();
  await ready(page);
  assert.deepEqual(await workers(page), [`${host.url}service-worker.js`]);
}));

test("a new build takes the place of the kept one", hosted(async (page, host) => {
  const visit = async () => {
    await page.goto("about:blank");
    await open(page, host.url);
    await page.keyboard.press("Shift");
    await loaded(page);
    return page.evaluate(async () => {
      const requests = await (await caches.open((await caches.keys())[0])).keys();
      return [...new Set(requests.map(({ url }) => new URL(url).searchParams.get("v")).filter(Boolean))];
    });
  };
  const [old] = await visit();
  host.put("index.html", readFileSync(join(host.root, "index.html"), "utf8").replace(old, "newer"));
  assert.deepEqual(await visit(), ["newer"]);
  host.close();
  assert.deepEqual(await visit(), ["newer"]);
}));

test("when the host turns to no-store, the service worker and its files go", hosted(async (page, host) => {
  const kept = async () => {
    await page.goto("about:blank");
    await open(page, host.url);
    await page.keyboard.press("Shift");
    await loaded(page);
    return [await workers(page), await page.evaluate(() => caches.keys())].map(({ length }) => length);
  };
  assert.deepEqual(await kept(), [1, 1]);
  host.put("index.html", readFileSync(join(host.root, "index.html")), "text/html", { "cache-control": "no-store" });
  assert.deepEqual(await kept(), [0, 0]);
}));

test("a site's own service worker stays", hosted(async (page, host) => {
  const own = host.put("own.js", "", "text/javascript");
  await open(page, host.url);
  await page.evaluate(async (own) => {
    await navigator.serviceWorker.register(own);
    await navigator.serviceWorker.ready;
  }, own);
  await page.keyboard.press("Shift");
  await loaded(page);
  assert.deepEqual(await workers(page), [own]);
  assert.deepEqual(await page.evaluate(() => caches.keys()), []);
}));
