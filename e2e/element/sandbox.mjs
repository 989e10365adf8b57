// <high-water sandbox>. crates/lesson/tests/sandbox plays the article's tasks without a browser.
import assert from "node:assert/strict";
import { find } from "../controls.mjs";
import { test } from "../harness.mjs";
import { fitsAcross } from "../page.mjs";

const SCRIPT = `topic orders replicas=[1,2,3]
producer web acks=all rate=1/s
# Elect broker 2
# Crash the leader.
expect leader of orders/0 = 2
expect records lost = 0

expect isr size of orders/0 = 1`;
const SETTINGS = "web acks=1,all; orders min.insync.replicas=1,2";

async function open(page, site, { attributes = `sandbox="${SETTINGS}" speed="20"`, script = SCRIPT, lang = "en" } = {}) {
  const head = `<!doctype html><html lang="${lang}"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">`;
  const figure = `<high-water ${attributes}><pre hidden>${script}</pre></high-water>`;
  await page.goto(site.put("sandbox.html", `${head}<script type="module" src="high-water.js"></script>${figure}<div style="height:300vh"></div>`));
  return page.locator("high-water");
}

/** How many pictures a figure draws within 40 frames of the browser. */
const pictures = (figure) =>
  figure.evaluate(async (element) => {
    let count = 0;
    element.addEventListener("time", () => count++);
    for (let frame = 0; frame < 40; frame++) await new Promise(requestAnimationFrame);
    return count;
  });

test("a sandbox ticks a task off, with its reason and a link to that run", async ({ page, site }) => {
  const sandbox = await open(page, site);
  await find.hint(sandbox).click();
  await sandbox.getByText("Crash the leader.", { exact: true }).waitFor();
  await find.named(sandbox, "Crash: broker 1").press("Enter");
  const done = sandbox.locator("li.done");
  await done.getByText("broker 2, the first eligible replica").waitFor();
  assert.deepEqual([await done.count(), await sandbox.locator("li").count()], [1, 2]);
  assert.ok(await find.named(sandbox, "Start: broker 1").evaluate((button) => button.matches(":focus")));
  assert.match(await find.link(done, "Open that run").getAttribute("href"), /#d1:.*&t=/);

  await find.setting(sandbox, "acks").selectOption("1");
  await sandbox.getByText("because acks can't change").waitFor();
  await find.named(sandbox, "Crash: broker 1").waitFor();
  assert.equal(await done.count(), 1);
});

test("a sandbox waits for a click with reduced motion, and rests out of sight", async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const sandbox = await open(page, site);
  await find.play(sandbox).waitFor();
  assert.equal(await pictures(sandbox), 0);
  await find.play(sandbox).click();
  await sandbox.locator("#chart > b", { hasText: /^\d\d/ }).waitFor();
  await sandbox.evaluate((element) => {
    scrollTo(0, 9999);
    return new Promise((resolve) => new IntersectionObserver(([{ isIntersecting }]) => isIntersecting || resolve()).observe(element));
  });
  assert.equal(await pictures(sandbox), 0);
});

test("on a phone and in Chinese, a broker's name opens its faults", async ({ page, site }) => {
  await page.setViewportSize({ width: 360, height: 700 });
  const sandbox = await open(page, site, { lang: "zh-Hant" });
  await find.named(sandbox, "broker 3").click();
  await page.keyboard.press("Escape");
  await find.fault(sandbox, "暫停").waitFor({ state: "hidden" });
  await find.named(sandbox, "broker 3").click();
  await fitsAcross(page);
  await find.fault(sandbox, "暫停").click();
  await sandbox.locator("#stage text", { hasText: "暫停" }).first().waitFor();
});

test("a sandbox says what is wrong with its script or its settings", async ({ page, site }) => {
  for (const [options, said] of [
    [{ attributes: 'sandbox="shop acks=1,all"' }, "nothing called shop"],
    [{ attributes: 'sandbox parts="zookeeper"' }, "no part zookeeper"],
    [{ script: `${SCRIPT}\nexpect leadr of orders/0 = 1` }, "leadr"],
  ]) {
    const sandbox = await open(page, site, options);
    await sandbox.locator("#verdict", { hasText: said }).waitFor();
  }
});

test("a sandbox keeps its ticks through a reload, until the reader clears them", async ({ page, site }) => {
  const sandbox = await open(page, site);
  await find.named(sandbox, "Crash: broker 1").click();
  const done = sandbox.locator("li.done");
  await done.waitFor();
  await page.reload();
  await done.getByText("broker 2, the first eligible replica").waitFor();
  await find.named(sandbox, "Clear the ticks").click();
  assert.deepEqual([await done.count(), await page.evaluate(() => localStorage.length)], [0, 0]);
});
