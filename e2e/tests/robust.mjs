// What breaks trust: links, heavy scripts, and pages that cannot start.
import assert from "node:assert/strict";
import { by, find, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, leads, link, open, replaceAll, script, write } from "../page.mjs";

test("a link whose run takes a while has one editor, and typing changes the run", async (tools) => {
  const { page, url } = tools;
  const text = `brokers 1..3
topic orders replicas=[2,1,3]
producer web rate=500/s
run 60s
`;
  await open(page, url + link(text));
  const field = await editor(page);
  await leads(page, 2);
  await field.fill(text.replace("[2,1,3]", "[3,1,2]"));
  await leads(page, 3);
  assert.equal(await page.locator(".cm-editor").count(), 1);
});

test("a frame shows what is wrong with its script, and takes it along", async ({ page, url }) => {
  const text = "topic orders replicas=[1,2,3]\nproducer web rat=10/s\n";
  await page.goto(`${url}?embed${link(text)}`);
  const problem = page.locator(`${by("no-run")} li[data-line="2"]`);
  assert.match(await problem.textContent(), /rat.*rate/s, "what is wrong, and what to write");
  const address = await page.getAttribute(ui.openPlayground, "href");
  await page.goto("about:blank");
  await page.goto(address);
  await page.waitForSelector(`${by("problems")} li[data-line="2"]`);
  assert.equal(await script(page), text);
});

test("a new script that can't run says why where its run would be", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.newScript).click();
  await write(page, "brokers 1..5 rack=A\n");
  await find.correction(page, "broker.rack").click();
  await page.waitForSelector(by("verdict"));
  assert.match(await script(page), /^brokers 1\.\.5 broker\.rack=A$/m);
});

test("a long run can be stopped, in a frame too, and what was simulated stays", async (tools) => {
  const { page, url } = tools;
  const text = `brokers 1..3
topic orders replicas=[1,2,3]
producer web rate=2000/s linger.ms=0
run 1200s
`;
  for (const query of ["", "?embed"]) {
    await page.goto("about:blank");
    await page.goto(url + query + link(text));
    await use(page, ui.stopRun).click();
    await page.waitForSelector(by("verdict"));
    await page.waitForSelector(`${by("charts")} svg`);
    await page.waitForSelector(by("cut-short"));
    await use(page, ui.scrub).press("End");
    await page.waitForSelector(by("verdict"));
  }
});

for (const [width, height] of [[1440, 900], [390, 844]]) {
  test(`at ${width} by ${height} Stop is in reach over an earlier result`, async ({ page, url }) => {
    const text = "topic orders replicas=[1,2,3]\nproducer web rate=2000/s linger.ms=0\nrun 3600s\n";
    const tab = (name) => width < 800 && use(page, ui.tab(name)).click();
    await page.setViewportSize({ width, height });
    await open(page, url);
    await tab("script");
    await replaceAll(await editor(page), text);
    await tab("animation");
    await use(page, ui.stopRun).click();
    await page.waitForSelector(by("cut-short"));
    await tab("script");
    assert.equal(await script(page), text, "nothing below the button was clicked");
  });
}

test("a page whose scripts never come says after a while that it is still loading", async (tools) => {
  const { page, url, context } = tools;
  await context.route("**/*.js", () => {});
  await page.goto(url, { waitUntil: "commit" });
  await page.getByText("Still loading").waitFor();
});
