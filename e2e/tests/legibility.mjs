// The picture and the charts are laid out by a table of widths. Here, the browser measures their texts.
// `HIGHWATER_EXAMPLES=all` tries every example.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { ui } from "../controls.mjs";
import { test } from "../harness.mjs";
import { illegible } from "../legibility.mjs";
import { openExample, seek } from "../page.mjs";

const ALL = readdirSync(new URL("../../crates/scenario/presets", import.meta.url)).flatMap((name) => /.*(?=\.hw$)/.exec(name) ?? []);
const EXAMPLES = process.env.HIGHWATER_EXAMPLES === "all" ? ALL : ["all-replicas-die", "two-zones", "exactly-once", "five-brokers"];
const SCREENS = [["a laptop", 1366, 768, ""], ["a phone", 390, 844, ""], ["a frame", 640, 360, "&embed"]];

/** Runs in the page. */
function outOfSight() {
  const tabs = document.querySelector(".tabs");
  const end = tabs && getComputedStyle(tabs).position === "fixed" ? tabs.getBoundingClientRect().top : innerHeight;
  return [".flow", '[data-chart="isr"]', '[data-chart="offsets"]', ".pill"].filter((part) => {
    const box = document.querySelector(part)?.getBoundingClientRect();
    return !(box?.height > 0 && box.top >= 0 && box.bottom <= end + 1);
  });
}

/** Runs in the page. The verdict's words, and where the picture and the charts are. */
function layout() {
  const boxes = [".flow .drawn", "section.charts"].map((part) => document.querySelector(part).getBoundingClientRect());
  return [document.querySelector(".verdict").textContent, boxes.map(({ top, bottom }) => [top, bottom]).join()];
}

for (const [screen, width, height, query] of SCREENS) {
  for (const lang of ["en", "zh-Hans"]) {
    test(`on ${screen} the picture and the charts are in sight, stay in place and can be read: ${lang}`, async ({ page, url }) => {
      await page.setViewportSize({ width, height });
      const found = new Set();
      for (const id of EXAMPLES) {
        await page.goto("about:blank");
        await openExample(page, `${url}?lang=${lang}${query}`, id);
        await page.waitForSelector(":root:not([data-busy], :has(.finding)) .pill");
        for (const part of await page.evaluate(outOfSight)) found.add(`${id}: ${part} is out of sight`);
        const [end, places] = [await page.getAttribute(ui.scrub, "max"), new Map()];
        for (const share of [null, 0.3, 0.6, 1]) {
          if (share) await seek(page, Math.floor(end * share));
          for (const fault of await page.locator(".flow .drawn, .charts .canvas").evaluateAll(illegible)) found.add(`${id}: ${fault}`);
          const [verdict, place] = await page.evaluate(layout);
          // The verdict is completed once, when its causes are found.
          if (places.has(verdict) && places.get(verdict) !== place) found.add(`${id} moves from ${places.get(verdict)} to ${place}`);
          places.set(verdict, place);
        }
      }
      assert.ok(found.size === 0, [...found].join("\n"));
    });
  }
}
