// Moving records, and the slide and the animation that leave the page.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { highwater } from "../cli.mjs";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { open, seek } from "../page.mjs";

const SCRIPT = `brokers 1..3
link broker 1 <-> brokers 2..3 latency=200ms
topic orders replicas=[1,2,3]
producer web acks=1 rate=50/s
at 4s crash broker 1
run 20s
`;
const LINK = `#p:${encodeURIComponent(SCRIPT)}`;
const FLOW = `${by("flow")} .drawn svg`;

/** Opens the moving picture at an instant in milliseconds. */
async function openFlow(page, url, millis) {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, `${url}${LINK}&t=0s`);
  await page.waitForSelector(FLOW);
  await seek(page, millis);
}

const says = (page, words) => page.waitForSelector(`${by("caption")}:has-text("${words}")`);

test("records move, slowly around a failure, and lost ones stay in sight", async ({ page, url }) => {
  await openFlow(page, url, 1_000);
  const [pane, picture] = await Promise.all([by("flow"), FLOW].map((it) => page.locator(it).boundingBox()));
  assert.ok(Math.abs(pane.width - picture.width) < 2 && Math.abs(pane.height - picture.height) < 2);
  await use(page, ui.speed("Follow a record")).click();
  await use(page, ui.play).press("Enter");
  await says(page, "Producer web sends record");
  await page.waitForSelector(`${FLOW} .f-trip`);
  await use(page, ui.speed("Slow at faults")).click();
  await use(page, ui.scrub).fill("3900");
  await says(page, "broker 1 crashed");
  await use(page, ui.play).press("Enter");
  await seek(page, 15_000);
  await page.waitForSelector(`${FLOW}[role="img"][aria-label$="Records lost so far: 10."] text:text("10 lost")`, { state: "attached" });
});

test("with reduced motion no record travels", async ({ page, url }) => {
  await openFlow(page, url, 3_900);
  await page.waitForSelector(`${FLOW} .f-trip`);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await seek(page, 3_901);
  await page.waitForSelector(`${FLOW}[aria-label*="3.901 s"]:not(:has(.f-trip))`);
  await use(page, ui.speed("Slow at faults")).click();
  await use(page, ui.play).click();
  await says(page, "slow motion 1/4");
  assert.equal(await page.locator(`${FLOW} .f-trip`).count(), 0);
});

/** Saves a picture by keyboard; gives the file's name and its bytes. */
async function save(page, form) {
  const pressed = use(page, ui.shareAs(form)).press("Enter");
  const [download] = await Promise.all([page.waitForEvent("download"), pressed]);
  return [download.suggestedFilename(), await readFile(await download.path())];
}

test("the slide and the animation are those of the tool, in fixed colours", async ({ page, url }) => {
  await open(page, url + LINK);
  for (const [view, colorScheme] of [["slide", "light"], ["animation", "dark"]]) {
    await page.emulateMedia({ colorScheme });
    const [name, svg] = await save(page, view);
    assert.ok(name.endsWith(`-${view}.svg`), name);
    const { stdout } = await highwater(["render", "-", "-o", "-", "--view", view, "--theme", colorScheme], SCRIPT);
    // The link in the page's picture has the instant too.
    assert.equal(svg.toString().replace(/&amp;t=[^<]*(?=<\/metadata>)/, ""), stdout);
  }
  const [, png] = await save(page, "slide-png");
  assert.deepEqual([png.readUInt32BE(16), png.readUInt32BE(20)], [1920, 1080]);
  const [, charts] = await save(page, "svg");
  assert.doesNotMatch(charts.toString(), /prefers-color-scheme|\(edited\)/);
});

test("the animation plays in an image, and loops", async ({ page, site }) => {
  const { stdout } = await highwater(["render", "-", "-o", "-", "--view", "animation"], SCRIPT);
  const file = site.put("animation.svg", stdout, "image/svg+xml");
  await page.goto(site.put("readme.html", `<!doctype html><title>README</title><link rel="icon" href="data:,"><img alt="" src="${file}">`));
  const first = await page.screenshot();
  while (first.equals(await page.screenshot()));
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.setContent(stdout);
  const shownAt = (seconds) => page.evaluate(async (time) => {
    const svg = document.querySelector("svg");
    svg.pauseAnimations();
    svg.setCurrentTime(time);
    await new Promise(requestAnimationFrame);
    const shown = [...svg.querySelectorAll(".f-film text")].filter((text) => text.getBoundingClientRect().width > 0);
    return shown.map((text) => text.textContent);
  }, seconds);
  const length = Number(/id="loop".*dur="([\d.]+)s"/.exec(stdout)[1]);
  const early = await shownAt(1.95);
  assert.ok(early.some((text) => text.includes("broker 1 crashed")), early.join());
  assert.ok((await shownAt(length - 1)).includes("10 lost"));
  assert.deepEqual(await shownAt(length + 1.95), early);
  const still = () => page.locator(".f-still").evaluate((it) => getComputedStyle(it).opacity);
  assert.equal(await still(), "0");
  await page.emulateMedia({ reducedMotion: "reduce" });
  assert.deepEqual([await shownAt(1.95), await still()], [[], "1"], "only the still is left");
});
