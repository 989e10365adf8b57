// Times a table of four designs in the page, on one core and on two. Each time is the best of three.
//   node e2e/bench-table.mjs [DIST]
import { launch } from "./browser.mjs";
import { by, ui, use } from "./controls.mjs";
import { link, open } from "./page.mjs";
import { serve } from "./server.mjs";

/** @typedef {import("playwright-core").Browser} Browser */

const CLIENTS = "topic payments\nproducer pay rate=50/s\nconsumer ledger group.id=ledger auto.offset.reset=earliest\n";
const FINISHED = `${by("sweep")}[data-finished="true"]`;
const GOAL = 1.6;

/**
 * The link to the table of `cargo xtask bench --only table`.
 * @param {Browser} browser
 * @param {string} url
 */
async function tableLink(browser, url) {
  const page = await browser.newPage();
  await open(page, url + link(CLIENTS));
  await use(page, ui.againstFailures).click();
  await use(page, ui.newDesign("Three zones")).click();
  await use(page, ui.editPart("A")).click();
  await use(page, ui.partRemove).click();
  for (const name of ["Two sites", "acks=1", "Two replicas"]) await use(page, ui.newDesign(name)).click();
  await page.waitForSelector(`${FINISHED} thead th:nth-child(5)`);
  const address = page.url();
  await page.close();
  return address;
}

/**
 * Milliseconds from the table's appearance until its last cell.
 * @param {Browser} browser
 * @param {string} address
 * @param {number} cores
 */
async function time(browser, address, cores) {
  const page = await browser.newPage();
  await page.addInitScript((value) => Object.defineProperty(navigator, "hardwareConcurrency", { value }), cores);
  await open(page, address);
  const began = performance.now();
  await page.locator(FINISHED).waitFor();
  const length = performance.now() - began;
  await page.close();
  return length;
}

const [site, browser] = [await serve(process.argv[2] ?? "dist"), await launch()];
const address = await tableLink(browser, site.url);
const best = [Infinity, Infinity];
for (const cores of [1, 2, 1, 2, 1, 2]) best[cores - 1] = Math.min(best[cores - 1], await time(browser, address, cores));
const ratio = best[0] / best[1];
console.log(`table: ${best.map(Math.round).join(" ms on one core, ")} ms on two; ${ratio.toFixed(2)} times as fast, goal ${GOAL}`);
await browser.close();
process.exit(ratio >= GOAL ? 0 : 1);
