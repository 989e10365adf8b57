// The element <high-water> in other people's pages.
import assert from "node:assert/strict";
import { gzipSync } from "node:zlib";
import { test } from "../harness.mjs";
import { illegible } from "../legibility.mjs";
import { drawn, fitsAcross, told } from "../page.mjs";

const SCRIPT = `brokers 1..3
topic orders replicas=[1,2,3]
producer web acks=1 rate=100/s
at 5s pause brokers 2..3 for 2s
at 6s crash broker 1
run 30s
`;
const FENCE = `<pre><code class="language-hw">${SCRIPT}</code></pre>`;

/** A page of a book, without inline scripts and styles. */
const book = (body, lang = "en") => `<!doctype html><html lang="${lang}"><title>A book</title>
<meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">
<link rel="stylesheet" href="book.css"><script type="module" src="high-water.js"></script>
<body>${body}<p>The next paragraph.</p>`;

/** Serves the page of a book beside the element. Returns its address. */
function publish(site, body, { headers, lang, css = "" } = {}) {
  site.put("book.css", css, "text/css");
  return site.put("book.html", book(body, lang), "text/html", headers);
}

/** Collects the first figure's verdicts, errors and instants from now on in the page's `seen`. */
const listen = (page) =>
  page.locator("high-water").first().evaluate((figure) => {
    globalThis.seen = [];
    for (const name of ["ready", "verdict", "error", "time"]) {
      figure.addEventListener(name, () => globalThis.seen.push(name));
    }
  });

/** What the picture of the cluster says to a screen reader. */
const cluster = (figure) => figure.locator("#stage svg").getAttribute("aria-label");

test("a script in a page becomes a figure", async ({ page, site }) => {
  await page.goto(publish(site, FENCE));
  const figure = page.locator("high-water");
  await told(figure);
  assert.match(await page.locator("pre").innerText(), /^brokers 1\.\.3/, "the script stays");
  assert.equal(await figure.locator('#stage [data-node^="broker-"]').count(), 3);
  await figure.locator("input").fill("1000000");
  assert.match(await cluster(figure), /broker 1: leader/);
  const link = await figure.locator("a").getAttribute("href");
  assert.match(link, /\/docs\/any\/path\/#d1:[\w-]+&t=1000ms&theme=light&lang=en&charts=editor$/);
  await figure.locator("#controls button").click();
  await page.waitForFunction(() => {
    const input = document.querySelector("high-water").shadowRoot.querySelector("input");
    return input.valueAsNumber > 1_500_000;
  });
  await figure.locator("#controls button").click();
  assert.equal(await figure.locator("#controls button").getAttribute("aria-label"), "Play");
});

test("a figure's link has its partition, its language and its theme", async ({ page, site }) => {
  const script = SCRIPT.replace("replicas=[1,2,3]", "replicas=[[4,5,6],[5,6,4],[1,2,3]]").replace("brokers 1..3", "brokers 1..6");
  const figures = ["", 'partition="orders/1" theme="dark"', 'sandbox partition="orders/1"'].map((own) => `<high-water ${own}><pre>${script}</pre></high-water>`);
  const ends = ["theme=light&lang=zh-Hant&r=orders/2&charts=cluster,editor", "theme=dark&lang=zh-Hant&r=orders/1&charts=editor", "r=orders/1&theme=light&lang=zh-Hant&charts=editor"];
  for (const [index, figure] of figures.entries()) {
    await page.goto(publish(site, figure, { lang: "zh-TW" }));
    await page.locator(`high-water a[href$="${ends[index]}"]`).waitFor();
  }
});

test("it shows further charts by name", async ({ page, site }) => {
  await page.goto(publish(site, `<high-water show="controls latency IsrShrinksPerSec">${FENCE}</high-water>`));
  const titles = page.locator("high-water #chart .hd");
  await titles.nth(1).waitFor();
  assert.deepEqual(await titles.allTextContents(), ["Write latency", "ISR shrinks by leaders"]);
});

test("whatever it shows, each broker's role has its word and its colour", async ({ page, site }) => {
  await page.goto(publish(site, `<high-water at="20s" show="stage isr">${FENCE}</high-water>`));
  const names = page.locator("high-water #stage text").filter({ hasText: /^(down|leader, epoch 1|follower)$/ });
  await drawn(page);
  await names.nth(2).waitFor();
  const colours = await names.evaluateAll((all) => all.map((name) => getComputedStyle(name).fill));
  assert.equal(new Set(colours).size, 3);
  assert.ok(!colours.includes("none"));
});

test("a figure shows the whole cluster", async ({ page, site }) => {
  await page.goto(publish(site, `<high-water at="6.5s" show="cluster">${FENCE}</high-water>`));
  await page.locator('high-water [data-node="broker-1"][data-state="down"]').waitFor();
  assert.equal(await page.locator("high-water [data-replica]").count(), 3);
});

test("line one doesn't wait for a reason that takes long", async ({ page, site }) => {
  await page.goto(publish(site, FENCE));
  await told(page.locator("high-water"));
  const long = SCRIPT.replace("run 30s", "at 40s pause broker 2 for 3s\nat 200s crash broker 2 for 5s\nrun 300s");
  const shown = await page.evaluate(async (script) => {
    const figure = document.querySelector("high-water");
    const verdict = figure.shadowRoot.querySelector("#verdict");
    const texts = [];
    new MutationObserver(() => texts.push(verdict.textContent.trim())).observe(verdict, { childList: true });
    await figure.load(script);
    return [texts[0], verdict.textContent].map((text) => text.split("\n"));
  }, long);
  assert.deepEqual(shown[0], [shown[1][0]]);
  assert.match(shown[1][1], /acks=1/);
});

test("a figure holds an earlier run too", async ({ page, site }) => {
  const fixed = FENCE.replace("acks=1", "acks=all");
  await page.goto(publish(site, `<div id="old">${FENCE}</div><high-water before="#old">${fixed}</high-water>`));
  const figure = page.locator("high-water[before]");
  await drawn(figure);
  for (const hasText of ["Before: acks=1", "99 lost", "After: acks=all"]) await figure.locator("#chart text", { hasText }).first().waitFor();
  assert.match(await figure.locator("#compared").innerText(), /producer web\s+acks=1\s+acks=all\s+lost\s+99\s+0/);
  assert.match(await figure.locator("a").getAttribute("href"), /&b=/);
});

test("a script with errors says what to write instead", async ({ page, site }) => {
  await page.goto(publish(site, "<high-water><pre>producer web ack=all\nrun 5s</pre></high-water>"));
  await page.locator("high-water #verdict", { hasText: "producer web ack=all\n→ there is no setting ack" }).waitFor();
  await page.locator("high-water #verdict", { hasText: /did you mean acks/i }).waitFor();
});

test("a figure takes the place of its picture", async ({ page, site }) => {
  for (const name of ["loss.hw.svg", "plan.svg"]) {
    site.put(name, `<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>`, "image/svg+xml");
  }
  const image = (name) => `<p><img src="${name}" alt="A picture"></p>`;
  await page.goto(publish(site, FENCE + image("loss.hw.svg") + FENCE + image("plan.svg")));
  await told(page.locator("high-water").first());
  assert.equal(await page.locator('img[src="loss.hw.svg"]').isVisible(), false);
  assert.equal(await page.locator('img[src="plan.svg"]').isVisible(), true);
});

test("another page can steer it and hears of it", async ({ page, site }) => {
  await page.goto(publish(site, `<high-water at="6.5s" show="stage"><pre hidden>${SCRIPT}</pre></high-water>`));
  const figure = page.locator("high-water");
  await figure.locator("#stage svg").waitFor();
  assert.equal(await figure.locator("#verdict").isVisible(), false);
  assert.equal(await figure.locator("#chart").isVisible(), false);
  assert.match(await cluster(figure), /down, still leader/);
  await listen(page);
  await figure.evaluate(async (figure) => {
    figure.setAttribute("show", "verdict isr");
    await figure.set("web", "acks", "all");
    figure.seek(1e6);
  });
  assert.deepEqual(await page.evaluate(() => globalThis.seen), ["ready", "verdict", "time"]);
  assert.doesNotMatch(await figure.locator("#verdict").innerText(), /were lost/);
  assert.equal(await figure.locator("[data-chart=isr]").count(), 1);
  await figure.evaluate((figure) => figure.load("brokers 1..3\nat 2s crush broker 1\n"));
  assert.match(await figure.locator("#verdict").innerText(), /^at 2s crush broker 1\n→ .*crush/);
  assert.equal(await page.evaluate(() => globalThis.seen.at(-1)), "error");
});

test("another page can pause it, and choose the playground of its link", async ({ page, site }) => {
  await page.goto(publish(site, `<high-water at="1s" speed="0.1" playground="elsewhere/"><pre hidden>${SCRIPT}</pre></high-water>`));
  const figure = page.locator("high-water");
  await told(figure);
  assert.match(await figure.locator("a").getAttribute("href"), /\/elsewhere\/.*#d1:/);
  await figure.evaluate((figure) => figure.play());
  await figure.getByRole("button", { name: "Pause" }).waitFor();
  await figure.evaluate((figure) => figure.pause());
  await figure.getByRole("button", { name: "Pause" }).waitFor({ state: "hidden" });
});

test("it needs nothing that a strict policy forbids", async ({ page, site }) => {
  const rules = ["default-src 'none'", "script-src 'self' 'wasm-unsafe-eval'", "img-src data:"];
  const policy = [...rules, "connect-src 'self'", "style-src 'self'"].join("; ");
  const headers = { "content-security-policy": policy };
  await page.goto(publish(site, FENCE, { headers, css: "body{background:#111;color:#eee}" }));
  const figure = page.locator("high-water");
  await told(figure);
  const colour = (selector) =>
    figure.locator(selector).first().evaluate((element) => getComputedStyle(element).fill);
  assert.equal(await colour("#stage text.f-accent"), "rgb(109, 179, 242)", "coloured, for dark");
  assert.equal(await colour("#chart text:text-is('committed')"), "rgb(238, 238, 238)", "as the text around it");
});

test("it follows the page's own switch between light and dark", async ({ page, site }) => {
  const css = "body{background:#fff;color:#111}.dark body{background:#111;color:#eee}";
  await page.goto(publish(site, FENCE, { css }));
  const figure = page.locator("high-water");
  await told(figure);
  const name = figure.locator("#stage text.f-accent").first();
  const colour = () => name.evaluate((element) => getComputedStyle(element).fill);
  const light = await colour();
  await page.evaluate(() => document.documentElement.classList.add("dark"));
  await page.waitForFunction((light) => {
    const name = document.querySelector("high-water").shadowRoot.querySelector("#stage text.f-accent");
    return getComputedStyle(name).fill !== light;
  }, light);
  assert.equal(await colour(), "rgb(109, 179, 242)");
});

test("it works in a frame without an origin, in Chinese", async ({ page, site }) => {
  const inner = publish(site, FENCE, { lang: "zh-CN" });
  const frame = `<iframe sandbox="allow-scripts" width="460" height="700" src="${inner}"></iframe>`;
  await page.goto(site.put("host.html", `<!doctype html><link rel="icon" href="data:,">${frame}`));
  const figure = page.frameLocator("iframe").locator("high-water");
  await told(figure, "丢失");
  assert.match(await cluster(figure), /离线/);
});

test("several share one download, fit narrow columns, and rest off screen", async (tools) => {
  const { page, site, context } = tools;
  const loaded = [];
  context.on("request", (request) => loaded.push(request.url().split("/").at(-1)));
  const widths = [280, 320, 390, 460];
  const css = widths.map((width) => `.w${width}{width:${width}px}`).join("");
  const columns = widths.map((width) => `<div class="w${width}">${FENCE}</div>`).join("");
  await page.setViewportSize({ width: 460, height: 900 });
  await page.goto(publish(site, columns, { css: `${css}body{margin:0}pre{overflow:auto}` }));
  const figures = page.locator("high-water");
  assert.equal(await figures.count(), widths.length);
  for (const [i, width] of widths.entries()) {
    const figure = figures.nth(i);
    await figure.scrollIntoViewIfNeeded();
    await told(figure);
    const inner = await figure.evaluate(({ shadowRoot }) =>
      Math.max(...[...shadowRoot.querySelectorAll("#hw *")].map((e) => e.getBoundingClientRect().right)),
    );
    assert.ok(inner <= width + 1, `${inner} in ${width}`);
    assert.deepEqual(await figure.locator("#stage, #chart").evaluateAll(illegible), [], `in ${width}`);
  }
  await fitsAcross(page);
  assert.equal(loaded.filter((name) => name.includes(".wasm?v=")).length, 1);
  // The first figure plays, and is out of view.
  const time = () => figures.first().evaluate((e) => e.shadowRoot.querySelector("input").value);
  await figures.first().evaluate((figure) => figure.play());
  const frames = () => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
  await frames();
  const before = await time();
  for (let i = 0; i < 5; i++) await frames();
  assert.equal(await time(), before);
  await figures.first().scrollIntoViewIfNeeded();
  await page.waitForFunction((before) => {
    const input = document.querySelector("high-water").shadowRoot.querySelector("input");
    return input.value !== before;
  }, before);
});

test("without scripts the picture and the script are there", async ({ context, site }) => {
  const plain = await context.browser().newContext({ javaScriptEnabled: false });
  const page = await plain.newPage();
  await page.goto(publish(site, `<high-water>${FENCE}<img alt="A picture" src="a.svg"></high-water>`));
  assert.ok(await page.getByAltText("A picture").isVisible());
  assert.ok(await page.locator("pre").isVisible());
  await plain.close();
});

test("it is small", async ({ url }) => {
  const response = await fetch(`${url}high-water.js`);
  const size = gzipSync(await response.arrayBuffer(), { level: 9 }).length;
  assert.ok(size > 1_000 && size <= 15_200, `${size} bytes`);
});
