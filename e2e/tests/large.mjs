// What the page draws doesn't grow with the script in a link.
import assert from "node:assert/strict";
import { by, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, link, open } from "../page.mjs";

const CLUSTER = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=10/s\nat 6s crash broker 1\nrun 30s\n";
const linkWith = (length, line) => link(CLUSTER + Array.from({ length }, (_, index) => `${line(index + 1)}\n`).join(""));

/** Opens an address. Returns a check that the page never had many elements. */
async function visit(page, address) {
  await page.addInitScript(() => {
    window.most = 0;
    const all = document.getElementsByTagName("*");
    new MutationObserver(() => (window.most = Math.max(window.most, all.length))).observe(document, { childList: true, subtree: true });
  });
  await page.goto(address);
  return async () => {
    const most = await page.evaluate(() => window.most);
    assert.ok(most < 5_000, `${most} elements`);
  };
}

for (const query of ["", "?embed"]) {
  test(`a link with thousands of errors shows the first ones, and counts the rest ${query}`, async ({ page, url }) => {
    const staysSmall = await visit(page, url + query + linkWith(10_000, () => "at 5s crsh broker 1") + "&charts=editor");
    await page.locator(by("no-run")).getByText("9,900 more not shown").waitFor();
    assert.equal(await page.locator(`${by("no-run")} li[data-line]`).count(), 100);
    if (!query) {
      await editor(page);
      assert.equal(await page.textContent(ui.problemCount), "10,000 problems");
    }
    await staysSmall();
  });

  test(`a link with thousands of notes shows the nearby ones ${query}`, async ({ page, url }) => {
    const staysSmall = await visit(page, `${url}${query}${linkWith(10_000, (number) => `at ${number}ms note "N"`)}&t=5s`);
    await page.locator(by("stop"), { hasText: "Note 5,000 of 10,000" }).waitFor();
    await page.waitForSelector(ui.noteMark);
    assert.equal(await page.locator(ui.noteMark).count(), 50);
    await staysSmall();
  });
}

test("the plain field lays out no long script", async ({ page, context, url }) => {
  await context.route("**/editor.js*", () => {});
  await page.goto(url + linkWith(100_000, () => ""));
  await page.waitForFunction(() => document.querySelector(".editor textarea")?.value.length > 100_000);
  assert.ok(await page.locator(ui.plainEditor).isHidden());
});

test("of hundreds of expectations, those that fail are listed first", async ({ page, url }) => {
  await open(page, url + linkWith(500, (number) => `expect isr size of orders/0 = ${number < 500 ? 3 : 1} at ${number}ms`));
  await tab(page, "details");
  const items = page.locator(`${by("expectations")} + ul > li`);
  await items.last().getByText("400 more not shown").waitFor();
  assert.equal(await items.count(), 101);
  assert.match(await items.first().textContent(), /fails.*at 500ms/);
});

test("the settings of hundreds of topics end with the cluster's, and a count", async ({ page, url }) => {
  const topics = Array.from({ length: 300 }, (_, index) => `topic t${index} replicas=[1]\n`);
  await open(page, url + link(`${topics.join("")}run 1s\n`));
  await use(page, ui.settingsToggle).click();
  await page.locator(by("settings")).getByText("200 more not shown").waitFor();
  assert.deepEqual([await page.locator(ui.setting("topic")).count(), await page.locator(ui.setting("cluster")).count()], [100, 1]);
});
