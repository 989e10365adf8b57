// A teacher presents a story, and a newcomer finds settings that lose nothing.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { highwater } from "../cli.mjs";
import { by, find, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, hasFocus, link, open, script, seek, stored } from "../page.mjs";

const CLASS = `# A class
topic orders replicas=[1,2,3]
producer web acks=1 rate=1/s
at 4s pause brokers 2..3 for 3s
at 6.5s crash broker 1 for 14s
at 8s note "Who will lead?"
at 18s note "Two epochs."
run 30s
`;

const heading = (page, hasText) => page.locator(".slide h1", { hasText }).waitFor();

async function violations(page) {
  await page.addScriptTag({ path: createRequire(import.meta.url).resolve("axe-core") });
  return page.evaluate(async () => (await globalThis.axe.run()).violations.map(({ id, nodes }) => `${id} ${nodes[0].html}`));
}

/** The size of the smallest text on the screen, and the texts that reach beyond it. */
const measure = (page) =>
  page.evaluate(() => {
    const slide = document.querySelector(".slide");
    const hasText = (element) => [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
    const texts = [...slide.querySelectorAll("*")].filter((it) => hasText(it) && it.checkVisibility() && !it.matches("style, title, desc"));
    const scale = slide.getBoundingClientRect().width / slide.offsetWidth;
    const isBeyond = ({ right, bottom }) => right > innerWidth + 1 || bottom > innerHeight + 1;
    return {
      smallest: Math.round(scale * Math.min(...texts.map((it) => parseFloat(getComputedStyle(it).fontSize)))),
      beyond: texts.filter((it) => isBeyond(it.getBoundingClientRect())).map((it) => it.textContent),
    };
  });

test("a presentation grows with the screen, and has the verdict last", async ({ page, url }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, `${url}${link(CLASS)}&present`);
  await heading(page, "A class");
  await page.keyboard.press("PageDown");
  await heading(page, "Who will lead?");
  await page.locator(".slide .charts").getByText("crash 1").waitFor();
  assert.doesNotMatch(await page.textContent(".slide"), /lost|start 1|became leader|starts in/);
  await page.keyboard.press(" ");
  await page.locator(".slide .flow").getByText("leader, epoch 1").waitFor();
  assert.deepEqual(await measure(page), { smallest: 20, beyond: [] });
  assert.deepEqual(await violations(page), []);
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.waitForSelector('.slide[style*="2.5"]');
  assert.deepEqual(await measure(page), { smallest: 30, beyond: [] });
  await page.keyboard.press("ArrowRight");
  await heading(page, "acknowledged records were lost");
  await page.keyboard.press("PageUp");
  await heading(page, "Two epochs.");
});

test("a teacher crashes a broker on the spot, and the script stays as it was", async ({ page, url }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, `${url}${link(CLASS)}&charts=editor`);
  await editor(page);
  const prepared = await script(page);
  await use(page, ui.present).click();
  await heading(page, "A class");
  await page.keyboard.press(" ");
  await heading(page, "Who will lead?");
  await find.named(page, "Crash: broker 2").click();
  await find.named(page, "Start: broker 2").waitFor();
  await page.keyboard.press("3");
  await find.named(page, "Start: broker 3").waitFor();
  await use(page, ui.toPrepared).click();
  await heading(page, "Who will lead?");
  await page.keyboard.press("Escape");
  await page.waitForSelector(by("verdict"));
  assert.deepEqual([await script(page), await stored(page)], [prepared, ""]);
  await page.waitForFunction(() => document.activeElement.id === "cluster");
});

test("a saved web page presents without a network", async ({ page, context }) => {
  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  try {
    await highwater(["site", "--single", join(folder, "class.html"), "--script", "-"], CLASS);
    await context.setOffline(true);
    await open(page, `${pathToFileURL(join(folder, "class.html")).href}#present`);
    await heading(page, "A class");
    await page.keyboard.press("PageDown");
    await heading(page, "Who will lead?");
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test("the first visit ends with lines to copy", async ({ page, context, url }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, url);
  await seek(page, 5_000);
  await use(page, ui.crashLeader).click();
  await use(page, ui.cure).click();
  await use(page, ui.unpin).click();
  for (const setting of ["min.insync.replicas=2", "unclean.leader.election.enable=false"]) {
    await page.locator(ui.harden, { hasText: "Try the next failure" }).click();
    await page.locator(ui.harden, { hasText: setting }).click();
    await use(page, ui.unpin).click();
  }
  await page.locator(ui.harden, { hasText: "Settings to take to work" }).click();
  await page.locator(by("risks")).getByText("All replicas lose power").waitFor();
  assert.deepEqual(await violations(page), []);
  const dialog = page.locator(by("checklist"));
  await find.named(dialog, "Copy").first().click();
  await dialog.getByText("Copied.").waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "replication.factor=3\nmin.insync.replicas=2\nunclean.leader.election.enable=false\n");
  await find.named(dialog, "Watch").first().click();
  await page.locator(by("verdict")).getByText("despite acks=all").waitFor();
});

test("the arrow keys pass over a folded group of examples, until it is opened", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.examples).click();
  await page.waitForFunction((field) => document.activeElement.matches(field), ui.findScript);
  await page.locator(ui.exampleGroup).first().focus();
  await page.keyboard.press("ArrowDown");
  assert.ok(await hasFocus(page, ui.exampleGroup));
  await page.keyboard.press("Enter");
  await page.keyboard.press("ArrowDown");
  assert.ok(await hasFocus(page, ui.anyExample));
});
