// Measures the page in Chromium: how it starts on a phone as Lighthouse simulates it (1.6 Mbit/s, 150 ms,
// a processor four times slower), and how it follows the slider, beside uPlot with eight million points.
// Prints medians beside the goals.
//   cargo xtask bench page        node e2e/bench.mjs [DIST] [RUNS]
import { readdirSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { brotliCompressSync, gzipSync } from "node:zlib";
import { launch } from "./browser.mjs";
import { clicks, dragValue, playWhole } from "./bench-picture.mjs";
import { by, tab, ui, use } from "./controls.mjs";
import { open } from "./page.mjs";
import { serve } from "./server.mjs";

const [dist = "dist", runs = "5"] = process.argv.slice(2);
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".wasm": "application/wasm" };

const site = await serve(dist);
const sizes = new Map();
function compress(encoding) {
  for (const name of readdirSync(dist)) {
    const body = { br: brotliCompressSync, gzip: gzipSync }[encoding](readFileSync(join(dist, name)));
    const type = TYPES[extname(name)] ?? "text/plain";
    sizes.set(name, body.length);
    site.put(name, body, type, { "content-encoding": encoding });
  }
}

/** Has the page note its long tasks, and when it has taken the place of the first picture. */
const watch = (page) =>
  page.addInitScript(() => {
    globalThis.long = [];
    new MutationObserver((_, observer) => {
      if (!document.body || document.getElementById("placeholder")) return;
      if (!document.querySelector("#app .verdict")) return;
      globalThis.own = performance.now();
      console.info("started");
      observer.disconnect();
    }).observe(document, { childList: true, subtree: true });
    new PerformanceObserver((list) => {
      long.push(...list.getEntries().map(({ startTime, duration }) => [startTime, duration]));
    }).observe({ type: "longtask", buffered: true });
  });

/** Opens a page, and returns when it started. Waiting for an element would slow it down. */
async function timeToStart(page, address) {
  await watch(page);
  await Promise.all([page.waitForEvent("console"), page.goto(address, { waitUntil: "commit" })]);
  return page.evaluate(() => globalThis.own);
}

/** A phone as Lighthouse simulates it. */
async function phone(browser) {
  const context = await browser.newContext({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
  const page = await context.newPage();
  const client = await context.newCDPSession(page);
  await client.send("Network.enable");
  const speed = (1.6 * 1_000_000) / 8;
  await client.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: 150,
    downloadThroughput: speed,
    uploadThroughput: speed / 2,
  });
  await client.send("Emulation.setCPUThrottlingRate", { rate: 4 });
  return { context, page };
}

/** Crashes the leader on the first picture as soon as that is there. */
async function crashEarly(browser) {
  const { context, page } = await phone(browser);
  await page.goto(site.url, { waitUntil: "commit" });
  await use(page, ui.earlyCrash).click();
  await page.waitForSelector(".first-picture .verdict.bad");
  const answered = await page.evaluate(() => performance.now());
  await context.close();
  return { "phone: a loss seen after the first click, ms (goal 3000)": answered };
}

/** Opens the page once on a phone. Times are in milliseconds since the navigation began. */
async function start(browser) {
  const { context, page } = await phone(browser);
  let asked = 0;
  context.on("request", (request) => (asked += sizes.get(request.url().replace(site.url, "").split("?")[0] || "index.html")));
  const own = await timeToStart(page, site.url);
  const loaded = asked;
  const clicked = await page.evaluate(() => performance.now());
  // The first run of the reader's own: a crash, and its verdict.
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(`${by("verdict")}[data-tone="bad"]`);
  const lost = await page.evaluate(() => performance.now());
  await page.waitForSelector(`${by("charts")} [data-mark="lost"]`, { state: "attached" });
  const charted = await page.evaluate(() => performance.now());
  await page.waitForSelector(":root:not([data-loading])");
  const whole = await page.evaluate(() => performance.now());
  const [paint, tasks] = await page.evaluate(() => [
    performance.getEntriesByName("first-contentful-paint")[0]?.startTime,
    long,
  ]);
  await context.close();
  const after = tasks.filter(([start]) => start >= paint).map(([, duration]) => duration);
  return {
    "phone: first picture, ms (goal 1500)": paint,
    "phone: first own run possible, ms": own,
    "phone: its verdict after a click, ms": lost - clicked,
    "phone: charts after that click, ms": charted - clicked,
    "phone: all files after that click, ms": whole - clicked,
    "phone: longest task after the first picture, ms": Math.max(0, ...after),
    "phone: kB requested until the first own run": loaded / 1000,
  };
}

/** Measures another way to the page on a phone: `rest` is the end of its address. */
const arrive = (name, rest) => async (browser) => {
  const { context, page } = await phone(browser);
  const time = await timeToStart(page, site.url + rest);
  await context.close();
  return { [`phone: ${name}, ms`]: time };
};
const inChinese = arrive("first own run possible in Chinese", "?lang=zh-CN");

/** A link to the six lines of the README, as "Share" makes it. */
const LINK = "#d1:Qw59_EGGJXAMkYMG4mvMzATONkZgeTOMUIF5FQA0Ufk";
const byLink = arrive("a link's run shown (goal 10000)", LINK);

async function linkEarly(browser) {
  const { context, page } = await phone(browser);
  await page.goto(site.url + LINK, { waitUntil: "commit" });
  await page.waitForSelector(by("linked"));
  const shown = await page.evaluate(() => performance.now());
  await context.close();
  return { "phone: a link's script shown, ms (goal 2000)": shown };
}

/** The article's text, its first still picture, and the figure that takes that picture's place. */
async function article(browser) {
  const { context, page } = await phone(browser);
  await page.goto(`${site.url}learn.html`, { waitUntil: "commit" });
  await page.waitForFunction(() => document.querySelector("high-water img")?.naturalWidth && performance.getEntriesByName("first-contentful-paint").length);
  const shown = await page.evaluate(() => performance.now());
  await page.locator("high-water").first().scrollIntoViewIfNeeded();
  await page.waitForSelector("high-water #stage svg");
  const live = await page.evaluate(() => performance.now());
  await context.close();
  return { "phone: the article's text and first picture, ms (goal 1500)": shown, "phone: its first figure runs, ms": live };
}

const LONG = `brokers 1..5
topic orders partitions=10 replication.factor=3
producer web rate=200/s
at 100s crash broker 1
at 200s start broker 1
run 600s
`;

/** In a page: moves something a hundred times, each time waits until all is drawn, and counts the frames. */
async function follow(move, isDrawn) {
  const frame = () => new Promise((done) => requestAnimationFrame(done));
  const [moves, lengths] = [[], []];
  await new Promise((idle) => requestIdleCallback(idle, { timeout: 1000 }));
  let last = await frame();
  for (let at = 1; at <= 100; at += 1) {
    move(at);
    let count = 0;
    do {
      const now = await frame();
      lengths.push(now - last);
      last = now;
      count += 1;
    } while (!isDrawn(at));
    moves.push(count);
  }
  lengths.sort((a, b) => a - b);
  const mean = moves.reduce((a, b) => a + b) / moves.length;
  return { mean, median: lengths[lengths.length >> 1], worst: lengths.at(-1) };
}

const figures = (name, { mean, median, worst }, [frames, longest] = ["", ""]) => ({
  [`${name}: frames a move until all is drawn${frames}`]: mean,
  [`${name}: median frame, ms`]: median,
  [`${name}: worst frame, ms${longest}`]: worst,
});

async function deskPage(browser, reducedMotion = "reduce") {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, reducedMotion });
  return context.newPage();
}

/**
 * Drags the slider through ten minutes, a move a frame, and waits after each for the whole page. It does so
 * twice: during the first drag, the browser still compiles and optimises the code.
 */
async function scrub(browser) {
  const page = await deskPage(browser);
  await open(page, `${site.url}#p:${encodeURIComponent(LONG)}`);
  await tab(page, "logs");
  const drag = () => page.evaluate(`(${(follow, selectors) => {
    const [field, stage] = selectors.map((selector) => document.querySelector(selector));
    const move = (at) => {
      field.value = String(at * 5_990);
      field.dispatchEvent(new Event("input", { bubbles: true }));
    };
    return follow(move, (at) => stage.dataset.timeUs === String(at * 5_990_000));
  }})(${follow}, ${JSON.stringify([ui.scrub, by("stage")])})`);
  const [first, second, goals] = [await drag(), await drag(), [" (goal 1)", " (goal 17)"]];
  await page.context().close();
  return { ...figures("slider, first drag", first, goals), ...figures("slider, second drag", second, goals) };
}

/** Turns the wheel with Ctrl, a turn a frame: from ten minutes to the first crash, twice. */
async function zoom(browser) {
  const page = await deskPage(browser);
  await open(page, `${site.url}#p:${encodeURIComponent(LONG)}&t=100s`);
  const turn = async () => {
    await page.keyboard.press("0");
    await page.waitForSelector(`:root:not([data-busy]) ${by("charts")}[data-to-us="600000000"]`);
    return page.evaluate(`(${(follow, selector) => {
      const charts = document.querySelector(selector);
      const { left, top, width } = charts.querySelector(".timeline").getBoundingClientRect();
      let before;
      const move = () => {
        before = charts.dataset.toUs;
        const turn = { clientX: left + width / 6, clientY: top + 200, deltaY: -15, ctrlKey: true, bubbles: true, cancelable: true };
        charts.querySelector(".canvas").dispatchEvent(new WheelEvent("wheel", turn));
      };
      return follow(move, () => charts.dataset.toUs !== before);
    }})(${follow}, ${JSON.stringify(by("charts"))})`);
  };
  const [first, second] = [await turn(), await turn()];
  await page.context().close();
  return { ...figures("zoom, first time", first), ...figures("zoom, second time", second) };
}

/** Lets the first example play through the crash of its leader. */
async function play(browser) {
  const page = await deskPage(browser, "no-preference");
  await open(page, site.url);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(ui.cure);
  const frames = await page.evaluate(`(${(follow, time) => {
    const now = () => document.querySelector(time).dataset.timeUs;
    let before;
    return follow(() => (before = now()), () => now() !== before);
  }})(${follow}, ${JSON.stringify(by("time"))})`);
  await page.context().close();
  return figures("playing", frames);
}

/** Drags uPlot's cursor through eight series of a million points: what a fast chart library takes. */
async function uplot(browser) {
  const page = await deskPage(browser);
  await page.setContent("<body></body>");
  for (const type of ["iife.min.js", "min.css"]) {
    const path = `node_modules/uplot/dist/uPlot.${type}`;
    await (type.endsWith("js") ? page.addScriptTag({ path }) : page.addStyleTag({ path }));
  }
  const cursor = await page.evaluate(`(${(follow) => {
    const points = 1_000_000;
    const series = (offset) => Float64Array.from({ length: points }, (_, x) => x + offset);
    const lines = Array.from({ length: 8 }, (_, i) => ({ label: String(i), stroke: "black" }));
    const options = { width: 1400, height: 600, scales: { x: { time: false } }, series: [{}, ...lines] };
    const plot = new uPlot(options, Array.from({ length: 9 }, (_, i) => series(i * 1000)), document.body);
    const [area, width] = [plot.over.getBoundingClientRect(), plot.over.clientWidth];
    const left = (at) => Math.round((at * width) / 101);
    const move = (at) => {
      const place = { clientX: area.left + left(at), clientY: area.top + 50, bubbles: true };
      plot.over.dispatchEvent(new MouseEvent("mousemove", place));
    };
    return follow(move, (at) => plot.cursor.idx === plot.posToIdx(left(at)));
  }})(${follow})`);
  await page.context().close();
  return figures("uPlot", cursor);
}

const click = async (browser) => clicks(await deskPage(browser, "no-preference"), site.url);
const dragged = async (browser) => dragValue(await deskPage(browser), site.url);
const whole = (partitions) => async (browser) =>
  figures(`playing ${partitions} partitions`, await playWhole(await deskPage(browser, "no-preference"), site.url, partitions, follow));

const TEN = "latency,followers,producers,outages,UnderReplicatedPartitions,UnderMinIsrPartitionCount,IsrShrinksPerSec,LeaderCount,MaxLag,OfflinePartitionsCount";
const tenCharts = async (browser) =>
  figures("playing 2000 partitions with ten charts", await playWhole(await deskPage(browser, "no-preference"), site.url, 2000, follow, TEN));

const browser = await launch();
async function print(measure, prefix = "") {
  const all = [];
  for (let i = 0; i < Number(runs); i += 1) all.push(await measure(browser));
  for (const name of Object.keys(all[0])) {
    const values = all.map((one) => one[name]).sort((a, b) => a - b);
    console.log(`${prefix}${name}: ${Number(values[values.length >> 1].toFixed(1))}`);
  }
}
for (const encoding of ["br", "gzip"]) {
  compress(encoding);
  for (const measure of [article, crashEarly, start, inChinese, linkEarly, byLink]) await print(measure, `${encoding}, `);
}
for (const measure of [scrub, zoom, click, dragged, play, whole(10), whole(2000), tenCharts, uplot]) await print(measure);
await browser.close();
site.close();
