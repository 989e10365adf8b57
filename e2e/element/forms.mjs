// Figures that wait for a click, and the forms in which documentation tools hand over a script.
import assert from "node:assert/strict";
import { test } from "../harness.mjs";
import { told } from "../page.mjs";

const SCRIPT = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=100/s\nat 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\nrun 30s\n";
const FENCE = `<pre><code class="language-hw">${SCRIPT}</code></pre>`;
const IMAGE = '<img src="loss.hw.svg" alt="A picture">';
const WAITING = `${FENCE}<p><high-water loading="click">${IMAGE}</high-water></p>`;

function publish(site, body, headers) {
  site.put("loss.hw.svg", '<svg xmlns="http://www.w3.org/2000/svg" width="300" height="90"/>', "image/svg+xml");
  const head = '<!doctype html><title>A book</title><link rel="icon" href="data:,"><script type="module" src="high-water.js"></script>';
  return site.put("book.html", `${head}<body>${body}`, "text/html", headers);
}

test("a figure that waits loads nothing until it is clicked", async ({ page, site, context }) => {
  const loaded = [];
  context.on("request", (request) => loaded.push(new URL(request.url()).pathname.split("/").at(-1)));
  await page.goto(publish(site, `${FENCE}<script></script><p><high-water loading="click"></high-water></p><p>${IMAGE}</p><div class="listingblock">${FENCE}</div><div class="hw-click">${IMAGE}</div>`));
  const [first, second] = [0, 1].map((index) => page.locator("high-water").nth(index));
  for (const figure of [first, second]) await figure.getByRole("button", { name: "Run this figure" }).waitFor();
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  assert.equal(await page.locator("high-water").count(), 2);
  assert.deepEqual([...new Set(loaded)].sort(), ["book.html", "high-water.js", "loss.hw.svg"]);

  await first.getByAltText("A picture").click();
  await told(first);
  assert.equal(await first.getByAltText("A picture").isVisible(), false);
  assert.deepEqual(loaded.filter((name) => name.endsWith(".wasm")), ["highwater_figure_bg.wasm"]);
  assert.ok(await second.getByAltText("A picture").isVisible(), "each waits for its own click");

  await second.getByRole("button").press("Enter");
  await told(second);
  assert.equal(await second.evaluate(({ shadowRoot }) => shadowRoot.activeElement.ariaLabel), "Play");
});

test("a click plays the run, also below a block without a language", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.goto(publish(site, `<pre><code>${SCRIPT}</code></pre><p><high-water loading="click"></high-water></p><p>${IMAGE}</p>`));
  await page.getByAltText("A picture").click();
  await page.getByRole("button", { name: "Pause" }).waitFor();
  assert.equal(await page.getByAltText("A picture").isVisible(), false);
});

test("the charts' rules for text don't reach the cluster's cells", async ({ page, site }) => {
  await page.goto(publish(site, FENCE));
  await told(page);
  const fill = (selector) => page.locator(selector).first().evaluate((text) => getComputedStyle(text).fill);
  assert.equal(await fill("#stage text.f-on"), "rgb(255, 255, 255)");
  assert.equal(await fill("#chart text:text-is('committed')"), "rgb(0, 0, 0)");
});

test("a figure that waits is started by its page too", async ({ page, site }) => {
  await page.goto(publish(site, `<div lang="zh-TW">${WAITING}</div>`));
  const figure = page.locator("high-water");
  await figure.getByRole("button", { name: "執行" }).waitFor();
  await figure.evaluate((element) => element.seek(2e6));
  await figure.locator("#chart > b", { hasText: "2.0 s" }).waitFor();
});

test("after a download that failed, the picture stays and the button tries again", async ({ context, site }) => {
  // The browser reports the failure on the console, so this page has a context of its own.
  const visitor = await context.browser().newContext();
  const page = await visitor.newPage();
  await page.route("**/*.wasm?v=*", (route) => route.abort(), { times: 1 });
  await page.goto(publish(site, WAITING));
  await page.getByRole("button").click();
  await page.getByRole("button", { name: "Try again" }).waitFor();
  assert.ok(await page.getByAltText("A picture").isVisible());
  await page.getByRole("button").click();
  await told(page.locator("high-water"));
  await visitor.close();
});

test("the script is found without its line numbers, and where Markdown has moved it", async ({ page, site }) => {
  const numbered = SCRIPT.replaceAll(/^(?=.)/gm, '<span class="linenos">1</span>');
  const forms = [
    `<div class="highlight-hw"><pre>${numbered}</pre></div>`,
    `<div class="highlight-hw"><table><tr><td class="linenos"><pre>1\n2</pre><td><pre>${SCRIPT}</pre></table></div>`,
    `<pre class="language-hw">${SCRIPT.replaceAll(/(.+)\n/g, "<div>$1</div>")}</pre>`,
    `${FENCE}<p><high-water at="6.5s"></high-water></p>`,
    `<h2>Split</h2><p><high-water>\n</p><pre>${SCRIPT}</pre><p></high-water></p>`,
  ];
  await page.goto(publish(site, forms.join("<hr>")));
  assert.equal(await page.locator("high-water").count(), forms.length);
  for (const figure of await page.locator("high-water").all()) {
    await figure.evaluate((element) => element.scrollIntoView());
    await told(figure);
  }
});

test("a figure without a script says so", async ({ page, site }) => {
  await page.goto(publish(site, '<p>Some words.</p><high-water></high-water><pre><code class="language-hw"># soon\n</code></pre>'));
  for (const index of [0, 1]) await page.locator("high-water").nth(index).getByText("This figure has no script.").waitFor();
});

test("it works where Trusted Types are required", async ({ page, site }) => {
  const headers = { "content-security-policy": "require-trusted-types-for 'script'; trusted-types high-water" };
  await page.goto(publish(site, FENCE, headers));
  await told(page.locator("high-water"));
  await page.locator("high-water #stage svg").waitFor();
});

test("the button stands beside the chart that is the slider", async ({ page, site }) => {
  await page.goto(publish(site, FENCE));
  await told(page.locator("high-water"));
  for (const width of [1366, 640, 360]) {
    await page.setViewportSize({ width, height: 800 });
    await page.waitForFunction(() => {
      const { shadowRoot, clientWidth } = document.querySelector("high-water");
      return shadowRoot.querySelector("#chart svg").viewBox.baseVal.width === clientWidth;
    });
    const [button, slider] = await Promise.all(["#controls button", "[data-chart=offsets]"].map((part) => page.locator(part).boundingBox()));
    assert.ok(button.x + button.width <= slider.x, `at ${width}`);
    assert.ok(slider.width > width / 3, `at ${width}`);
  }
});

test("a plain block rests at its loss, with a short answer and both charts, in the room that it kept", async ({ page, site }) => {
  let allow;
  const allowed = new Promise((resolve) => (allow = resolve));
  await page.route("**/*.wasm?v=*", (route) => allowed.then(() => route.continue()));
  await page.goto(publish(site, FENCE));
  const figure = page.locator("high-water");
  const { height } = await figure.boundingBox();
  allow();
  await told(figure);
  assert.equal((await figure.boundingBox()).height, height);
  assert.equal((await figure.locator("#verdict").innerText()).split("\n").length, 3);
  for (const part of ["#stage", "#chart"]) await figure.locator(`${part} text`, { hasText: "99 lost" }).waitFor();
  assert.equal(await figure.locator("[data-chart=isr], [data-chart=offsets]").count(), 2);
  assert.match(await figure.locator("#chart > b").innerText(), /13\.6 s/);
});

test("a short answer keeps its caveats", async ({ page, site }) => {
  await page.goto(publish(site, '<pre class="language-hw">topic orders replicas=[1] cleanup.policy=compact\nproducer web rate=1/s keys=2</pre>'));
  await page.locator("#verdict", { hasText: /compact|cleanup/ }).waitFor();
});
