// The measurements of bench.mjs that are about the picture of the cluster.
import { by, reach, ui, use } from "./controls.mjs";
import { editor, open } from "./page.mjs";

/** So far a number is dragged for each step. */
const STEP_PIXELS = 12;

/** Each control of the first example: its name in the results, its selector, and what shows its effect. */
const EFFECTS = [
  ["crash-leader", ui.crashLeader, `:root:has(${by("charts")} [data-mark="lost"]) ${ui.part("broker-1")}[data-state="down"]`],
  ["send-one", ui.sendOne, ".caption .step"],
  ["step", ui.step, ".caption .step"],
  ["add-producer", ui.addProducer, ui.part("producer-mobile")],
];

/**
 * The time from each click to the first frame with its effect, while the first example plays.
 * @param {import("playwright-core").Page} page
 * @param {string} url
 */
export async function clicks(page, url) {
  const times = [];
  for (const [name, control, effect] of EFFECTS) {
    await page.goto("about:blank");
    await open(page, url);
    await page.waitForSelector(`${by("time")}[data-time-us^="2"]:has-text("2.")`);
    const time = await (await reach(page, control)).evaluate(async (button, effect) => {
      const start = performance.now();
      button.dispatchEvent(new MouseEvent("click", { bubbles: true }));
      while (!document.querySelector(effect)) await new Promise(requestAnimationFrame);
      return performance.now() - start;
    }, effect);
    times.push([`from a click on ${name} to its effect, ms (goal 100)`, time]);
    await page.addInitScript(() => location.protocol === "about:" || localStorage.clear());
  }
  await page.context().close();
  return Object.fromEntries(times);
}

/**
 * Drags the producer's rate after the first crash. Times each move until picture and charts are drawn anew.
 * @param {import("playwright-core").Page} page
 * @param {string} url
 */
export async function dragValue(page, url) {
  await open(page, url);
  await editor(page);
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(ui.cure);
  const { x, y } = (await page.locator(ui.value("2/s")).boundingBox()) ?? { x: 0, y: 0 };
  await page.mouse.move(x + 5, y + 5);
  await page.mouse.down();
  const times = [];
  for (const steps of [1, 2, 3, 2, 1, 2, 3, 2, 1]) {
    const timed = await page.evaluateHandle((parts) => {
      const drawn = () => parts.map((part) => document.querySelector(part)?.innerHTML);
      const before = drawn();
      const moved = new Promise((then) => addEventListener("pointermove", () => then(performance.now()), { once: true, capture: true }));
      const time = moved.then(async (start) => {
        while (drawn().some((now, part) => now === before[part])) await new Promise(requestAnimationFrame);
        return performance.now() - start;
      });
      return { time };
    }, [".flow .drawn svg", ".charts .canvas svg"]);
    await page.mouse.move(x + 7 + steps * STEP_PIXELS, y + 5);
    times.push(await timed.evaluate(({ time }) => time));
  }
  await page.context().close();
  times.sort((a, b) => a - b);
  return { "from a dragged value to picture and charts, ms (goal 100)": times[times.length >> 1], "the slowest such move, ms": times.at(-1) };
}

/**
 * Lets the whole cluster play through a crash. `follow` counts the frames in the page.
 * @param {import("playwright-core").Page} page
 * @param {string} url
 * @param {number} partitions
 * @param {Function} follow
 */
export async function playWhole(page, url, partitions, follow, charts = "main") {
  const topics = ["a", "b"].map((name) => `topic ${name} partitions=${partitions / 2} replication.factor=3\n`).join("");
  const script = `brokers 1..5\n${topics}producer web topic=a rate=50/s\nat 2s crash broker 1\nrun 15s`;
  page.setDefaultTimeout(300_000);
  await open(page, `${url}#p:${encodeURIComponent(script)}&t=1.5s&charts=${charts}`);
  await page.waitForSelector(by("stories"));
  await use(page, ui.play).click();
  const now = `document.querySelector('${by("flow")} svg').ariaLabel`;
  const frames = await page.evaluate(`{ let before; (${follow})(() => (before = ${now}), () => ${now} !== before) }`);
  await page.context().close();
  return frames;
}
