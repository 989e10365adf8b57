// <high-water sweep>. crates/sweep tests what the cells say.
import assert from "node:assert/strict";
import { find } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross } from "../page.mjs";

const design = (acks) => `topic orders replicas=[1,2,3] min.insync.replicas=2\nproducer web acks=${acks} rate=10/s`;
const FAILURE = "# Followers hang\nat 0s pause brokers 2..3 for 2s\nat 1s crash broker 1";

async function open(page, site, body) {
  const head = '<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">';
  await page.goto(site.put("sweep.html", `${head}<script type="module" src="high-water.js"></script>${body}`));
  return page.locator("high-water");
}

test("a figure shows designs against failures as a table, with links, on a phone too", async ({ page, site }) => {
  await page.setViewportSize({ width: 360, height: 700 });
  const scripts = `<pre hidden>${design("all")}</pre><pre hidden>${design(1)}</pre><pre hidden data-failure>${FAILURE}</pre>`;
  const figure = await open(page, site, `<high-water sweep="failure=none,leader-crash">${scripts}</high-water>`);
  await figure.getByRole("status").getByText("B lost acknowledged records").waitFor();
  assert.deepEqual(await figure.getByRole("rowheader").allTextContents(), ["No failure", "The leader crashes", "Followers hang"]);
  assert.equal(await figure.getByRole("columnheader").count(), 3);
  const lost = figure.getByRole("cell").last().locator(".bad");
  assert.match(await lost.getAttribute("href"), /#d1:.*&theme=light/);
  assert.match(await find.link(figure, "Open this table in Highwater").getAttribute("href"), /&s=.*&d=.*&f=/);
  await fitsAcross(page);

  const ground = () => lost.evaluate((cell) => getComputedStyle(cell).backgroundColor);
  const light = await ground();
  await figure.evaluate((element) => element.setAttribute("theme", "dark"));
  assert.notEqual(await ground(), light);
  assert.match(await lost.getAttribute("href"), /&theme=dark/);
  await figure.evaluate((element) => element.setAttribute("lang", "zh-Hans"));
  await figure.getByRole("columnheader", { name: "故障" }).waitFor();
});

test("a table below a code block can be stopped, and goes on", async ({ page, site }) => {
  const figure = await open(page, site, `<pre class="language-hw">${design(1)}</pre><high-water sweep="failure seed=1..50"></high-water>`);
  await find.named(figure, "Stop").click();
  await figure.getByRole("cell").last().getByText("not run").waitFor();
  const done = await figure.locator("progress").evaluate((bar) => bar.value);
  await find.named(figure, "Run the rest").click();
  await figure.locator("td > [href]").nth(done).waitFor();
});

test("a table says what is wrong with its attribute, a design or a failure", async ({ page, site }) => {
  for (const [sweep, more, said] of [
    ["akcs", "", "akcs is no setting"],
    ["failure", "<pre>topic orders replicas=[1]\nat 1s crush broker 1</pre>", "at 1s crush broker 1"],
    ["failure", "<pre data-failure>brokers 1..3</pre>", "a failure has only actions"],
    ["acks", `<pre data-failure>${FAILURE}</pre>`, "also vary failure"],
  ]) {
    const figure = await open(page, site, `<high-water sweep="${sweep}"><pre>${design(1)}</pre>${more}</high-water>`);
    await figure.locator("#verdict", { hasText: said }).waitFor();
  }
});
