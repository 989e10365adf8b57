// How much a laptop shows at once: controls, words and sizes of type.
import assert from "node:assert/strict";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, open, seek } from "../page.mjs";

/** Runs in the page. The script is one control, the borders between panes are none, and a number is a word. */
function census(editor) {
  const isClipped = (element) => element && (getComputedStyle(element).clipPath === "inset(50%)" || isClipped(element.parentElement));
  const isSeen = (element) => !isClipped(element) && element.checkVisibility({ visibilityProperty: true }) && !element.closest(".skip, title, desc, style");
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  // Highlighting cuts the script's words into pieces.
  const [texts, sizes] = [[document.querySelector(editor).innerText], new Set()];
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (!node.data.trim() || !isSeen(node.parentElement)) continue;
    sizes.add(getComputedStyle(node.parentElement).fontSize);
    if (!node.parentElement.closest(editor)) texts.push(node.data);
  }
  const all = document.querySelectorAll("button, a[href], input, select, textarea, summary, [contenteditable=true], [tabindex='0']");
  return {
    words: texts.join(" ").split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word)),
    controls: [...all].filter((it) => isSeen(it) && it.role !== "separator").map((it) => it.dataset.node ?? it.dataset.testid ?? it.className),
    sizes: [...sizes],
  };
}

async function showsAtMost(page, limits) {
  const found = await page.evaluate(census, ui.editor);
  const over = Object.keys(limits).filter((name) => found[name].length > limits[name]);
  assert.deepEqual(over.map((name) => `${found[name].length} ${name}: ${found[name].join(" ")}`), []);
}

test("after the first crash a laptop shows at most 41 controls, 278 words and 4 sizes of type", async ({ page, url }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await open(page, url);
  await editor(page);
  await showsAtMost(page, { controls: 32, words: 230, sizes: 4 });
  await use(page, ui.crashLeader).click();
  await page.waitForSelector(`:root:not([data-busy]):has(${ui.cure}) ${by("story")}`);
  for (const millis of [5_200, 9_000, 13_600, 20_000]) {
    await seek(page, millis);
    await showsAtMost(page, { controls: 41, words: 278, sizes: 4 });
  }
});
