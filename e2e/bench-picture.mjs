// The measurements of bench.mjs that are about the picture of the cluster.
import { by, reach, ui, use } from "./controls.mjs";
import { open } from "./page.mjs";

/** Each control of the first example: its name in the results, its selector, and what shows its effect. */
const EFFECTS = [
  ["crash-leader", ui.crashLeader, `${ui.part("broker-1")}[data-state="down"]`],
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
    times.push([`from a click on ${name} to the picture, ms (goal 200)`, time]);
    await page.addInitScript(() => location.protocol === "about:" || localStorage.clear());
  }
  await page.context().close();
  return Object.fromEntries(times);
}

/**
 * Lets the whole cluster play through a crash. `follow` counts the frames in the page.
 * @param {import("playwright-core").Page} page
 * @param {string} url
 * @param {number} partitions
 * @param {Function} follow
 */
export async function playWhole(page, url, partitions, follow) {
  const topics = ["a", "b"].map((name) => `topic ${name} partitions=${partitions / 2} replication.factor=3\n`).join("");
  const script = `brokers 1..5\n${topics}producer web topic=a rate=50/s\nat 2s crash broker 1\nrun 15s`;
  page.setDefaultTimeout(300_000);
  await open(page, `${url}#p:${encodeURIComponent(script)}&t=1.5s`);
  await page.waitForSelector(by("stories"));
  await use(page, ui.play).click();
  const now = `document.querySelector('${by("flow")} svg').ariaLabel`;
  const frames = await page.evaluate(`{ let before; (${follow})(() => (before = ${now}), () => ${now} !== before) }`);
  await page.context().close();
  return frames;
}
