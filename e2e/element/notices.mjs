// A figure says that it is loading, or why it can't run.
import assert from "node:assert/strict";
import { test } from "../harness.mjs";

const SCRIPT = "<pre hidden>topic orders replicas=[1,2,3]\nproducer web\nrun 5s</pre>";
const PICTURE = '<img src="run.hw.svg" alt="A picture">';
const figure = (attributes = "", picture = "") => `<high-water ${attributes}>${SCRIPT}${picture}</high-water>`;

function publish(site, body, headers) {
  site.put("run.hw.svg", '<svg xmlns="http://www.w3.org/2000/svg" width="300" height="90"/>', "image/svg+xml");
  const head = '<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="high-water.js"></script>';
  return site.put("notices.html", `${head}<body>${body}`, "text/html", headers);
}

test("a figure says that it is loading, in the room that it has", async ({ page, site }) => {
  let allow;
  const allowed = new Promise((resolve) => (allow = resolve));
  await page.route("**/*.wasm?v=*", (route) => allowed.then(() => route.continue()));
  await page.goto(publish(site, figure('show="stage"') + figure('parts="roles"', PICTURE) + figure('lang="zh-CN"')));
  const [small, pictured, plain] = await page.locator("high-water").all();
  for (const one of [small, pictured]) await one.getByText("Loading the figure…").waitFor();
  await plain.getByText("正在加载插图…").waitFor();
  assert.equal((await plain.boundingBox()).height, 420);
  assert.equal((await pictured.boundingBox()).height, (await pictured.locator("slot").boundingBox()).height);
  allow();
  for (const one of [small, pictured, plain]) {
    await one.scrollIntoViewIfNeeded();
    await one.locator("#stage svg").waitFor();
    assert.equal(await one.locator("#notice").isVisible(), false);
  }
});

const DOWNLOAD = ["a file is missing or the connection failed", "缺少文件", "缺少檔案"];
const POLICY = ["security policy", "安全策略", "安全政策"];
const TROUBLES = {
  "a download that fails": { files: "**/*.wasm*", answer: (route) => route.abort(), lines: DOWNLOAD, cause: /highwater_figure.*Failed to fetch/ },
  "a missing module": { files: "**/*.wasm*", answer: (route) => route.fulfill({ status: 404 }), lines: DOWNLOAD, cause: /couldn't load its engine/ },
  "a page in the module's place": { files: "**/*.wasm*", answer: (route) => route.fulfill({ body: "<p>Not found" }), lines: DOWNLOAD, cause: /couldn't load its engine/ },
  "a missing script": { files: "**/highwater_*", answer: (route) => route.fulfill({ status: 404 }), lines: DOWNLOAD, cause: /module: \S+highwater_figure\.js/ },
  "a policy without 'wasm-unsafe-eval'": { policy: "default-src 'self'", lines: POLICY, cause: /needs 'wasm-unsafe-eval' in script-src/ },
  "a browser without WebAssembly": { setUp: () => delete globalThis.WebAssembly, lines: ["has no WebAssembly", "不支持", "不支援"], cause: /needs WebAssembly/ },
};

for (const [name, { files, answer, policy, setUp, lines, cause }] of Object.entries(TROUBLES)) {
  test(`${name} gets a line in each figure, and its cause on the console`, async ({ context, site }) => {
    // A warning fails any test, so this page has a context of its own.
    const visitor = await context.browser().newContext();
    const [page, warnings] = [await visitor.newPage(), []];
    page.on("console", (message) => message.text().startsWith("<high-water>") && warnings.push(message.text()));
    if (files) await page.route(files, answer);
    if (setUp) await page.addInitScript(setUp);
    const figures = figure('lang="en"', PICTURE) + figure('lang="zh-CN"') + figure('lang="zh-TW" loading="click"');
    await page.goto(publish(site, figures, policy && { "content-security-policy": policy }));
    await page.getByRole("button").click();
    for (const [index, hasText] of lines.entries()) await page.locator("high-water").nth(index).locator("#notice", { hasText }).waitFor();
    assert.ok(await page.getByAltText("A picture").isVisible());
    assert.equal(warnings.length, 1, warnings.join("\n"));
    assert.match(warnings[0], cause);
    await visitor.close();
  });
}

test("an attribute that can't be read gets a line and a warning, and the figure runs", async ({ context, site }) => {
  const visitor = await context.browser().newContext();
  const [page, warnings] = [await visitor.newPage(), []];
  page.on("console", (message) => warnings.push(message.text()));
  const wrong = ['at="6.5"', 'from="1.2.3s"', 'speed="fast"', 'theme="blue"', 'loading="later"', 'show="stage chart"', 'before="#none"', 'before="!"'];
  const right = 'at="1s500ms" from="0s" speed="0.5" theme="dark" loading="lazy"';
  await page.goto(publish(site, [...wrong, right].map((attributes) => figure(attributes)).join("")));
  const figures = await page.locator("high-water").all();
  for (const [index, one] of figures.entries()) {
    await one.scrollIntoViewIfNeeded();
    await one.locator("#stage svg").waitFor();
    const said = await one.locator("#ignored:visible").allTextContents();
    assert.deepEqual(said.map((line) => line.split(". Values")[0]), index < wrong.length ? [`This figure ignores ${wrong[index]}`] : []);
  }
  assert.equal(warnings.length, wrong.length, warnings.join("\n"));
  await visitor.close();
});

test("a figure lists the first errors, and counts the rest", async ({ page, site }) => {
  const script = `topic orders\nat 1s crsh broker 1 # ${"x".repeat(50_000)}\n${"at 5s crsh broker 1\n".repeat(2_999)}`;
  await page.goto(publish(site, `<high-water><pre hidden>${script}</pre></high-water>`));
  const said = await page.locator("#verdict", { hasText: "2,990 more not shown" }).textContent();
  assert.equal(said.match(/→/g).length, 10);
  assert.ok(said.length < 2_000, `${said.length} characters`);
});

test("a page can load the element's script from two addresses", async ({ page, site }) => {
  const block = '<pre><code class="language-hw">topic orders\nrun 5s</code></pre>';
  await page.goto(publish(site, `<script type="module" src="high-water.js?again"></script>${block}`));
  await page.locator("#stage svg").waitFor();
  assert.equal(await page.locator("high-water").count(), 1);
});

test("an engine that doesn't fit the script gets a line too", async ({ context, site }) => {
  const visitor = await context.browser().newContext();
  const page = await visitor.newPage();
  await page.route("**/highwater_figure.js*", (route) => route.fulfill({ contentType: "text/javascript", body: "export default () => {}" }));
  const warned = page.waitForEvent("console", (message) => /^<high-water> can't run: TypeError/.test(message.text()));
  await page.goto(publish(site, figure()));
  await page.getByText("This figure can't run. The browser's console has the cause.").waitFor();
  await warned;
  await visitor.close();
});
