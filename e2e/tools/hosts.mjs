// What real hosts do to a figure: they scale it, hide it, listen for its keys, and print it.
// e2e/element has a quick test of each fault.
import assert from "node:assert/strict";
import { test } from "../harness.mjs";

const LOST = "99 acknowledged records were lost.";

/** A test with a context of its own, because messages of these tools on the console don't matter here. */
function visit(name, options, body) {
  test(name, async ({ context, url }) => {
    const visitor = await context.browser().newContext({ viewport: { width: 1920, height: 1080 }, ...options });
    await visitor.route(/^(?!http:\/\/127)/, (route) => route.fulfill({ body: "" }));
    await body(await visitor.newPage(), url);
    await visitor.close();
  });
}

const told = (figure) => figure.locator("#verdict b", { hasText: LOST }).waitFor();
const shows = (figure, hasText) => figure.locator("#chart > b", { hasText }).waitFor();
const slideOf = (page) => page.evaluate(() => globalThis.Reveal.getIndices().h);

/** Where an instant is in the window. */
async function placeOf(figure, seconds) {
  // This waits until the slide has stopped moving.
  await figure.locator("#chart").hover();
  return figure.locator("#chart svg").evaluate((svg, share) => {
    const [left, right] = svg.dataset.axis.split(" ").map(Number);
    const { x, y, width, height } = svg.getBoundingClientRect();
    return { x: x + ((left + (right - left) * share) * width) / svg.viewBox.baseVal.width, y: y + height / 2 };
  }, seconds / 30);
}

/** Opens the slides, and turns to the manual's. Returns its figure. */
async function openSlide(page, url) {
  await page.goto(`${url}reveal.js/`);
  await page.locator(".reveal.ready").waitFor();
  await page.keyboard.press("ArrowRight");
  const figure = page.locator(".present high-water");
  await told(figure);
  return figure;
}

/** Clicks at 10 s, and goes a step on with a key. */
async function clickAndStep(page, figure) {
  const { x, y } = await placeOf(figure, 10);
  await page.mouse.click(x, y);
  await shows(figure, "10.0 s");
  await page.keyboard.press("ArrowRight");
  await shows(figure, "10.1 s");
}

visit("in reveal.js, a figure fits its slide, and keeps its clicks and keys", {}, async (page, url) => {
  const figure = await openSlide(page, url);
  await clickAndStep(page, figure);
  assert.equal(await slideOf(page), 1);
  assert.equal(await figure.evaluate(({ offsetHeight }) => offsetHeight), 420);
  const { y, height } = await figure.boundingBox();
  assert.ok(y > 0 && y + height < 1080, `from ${y} to ${y + height}`);
  assert.equal(await figure.locator("pre").isVisible(), false);
  await page.keyboard.press("PageDown");
  assert.equal(await slideOf(page), 2);
});

visit("in reveal.js, blocks of Markdown become figures, also with numbers and steps", {}, async (page, url) => {
  await openSlide(page, url);
  for (const index of [3, 4]) {
    await page.evaluate((index) => globalThis.Reveal.slide(index), index);
    await told(page.locator(".present high-water"));
  }
  assert.equal(await page.locator("high-water").count(), 3);
});

visit("in reveal.js, a finger in the chart doesn't turn the slide", { hasTouch: true }, async (page, url) => {
  const figure = await openSlide(page, url);
  const points = [await placeOf(figure, 20), await placeOf(figure, 15), await placeOf(figure, 10)];
  const browser = await page.context().newCDPSession(page);
  for (const [index, point] of points.entries()) {
    await browser.send("Input.dispatchTouchEvent", { type: index ? "touchMove" : "touchStart", touchPoints: [point] });
  }
  await browser.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await shows(figure, "10.0 s");
  assert.equal(await slideOf(page), 1);
});

visit("reveal.js's view for print has every figure", {}, async (page, url) => {
  await page.goto(`${url}reveal.js/?print-pdf`);
  await page.locator(".pdf-page high-water").nth(2).waitFor();
  for (const figure of await page.locator("high-water").all()) await told(figure);
});

visit("in mdBook, an arrow key turns the page only outside a figure", {}, async (page, url) => {
  await page.goto(`${url}mdbook/`);
  const figure = page.locator("high-water").first();
  await told(figure);
  await clickAndStep(page, figure);
  await page.locator("p", { hasText: "Between." }).click();
  await page.keyboard.press("ArrowRight");
  await page.waitForURL("**/next.html");
});

visit("mdBook's page for print has every figure when it prints", { colorScheme: "dark" }, async (page, url) => {
  await page.addInitScript(() => {
    const stateOf = (figure) => (figure.shadowRoot.querySelector("#stage svg") ? "drawn" : figure.querySelector("img") && "picture");
    globalThis.print = () => (globalThis.printed = [...document.querySelectorAll("high-water")].map(stateOf));
  });
  await page.goto(`${url}mdbook/print.html`);
  const printed = await page.waitForFunction(() => globalThis.printed);
  assert.deepEqual(await printed.jsonValue(), ["drawn", "drawn", "drawn", "drawn", "picture"]);
});
