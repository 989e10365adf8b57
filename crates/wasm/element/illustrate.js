// Puts a figure after each code block that holds a script, also after those that a page adds later.
import { findScripts, layersOf } from "./blocks.js";
import { adoptPicture, awaitsHydration, beside, blocks, figureIn } from "./markup.js";

/** @type {Map<Element, Element>} The figure that was added after each block. */
const figures = new Map();
/** @type {ReturnType<typeof setTimeout> | undefined} */
let retry;

/**
 * The figure after a block: the author's, or else a new one.
 * @param {Element} block
 */
function figureAfter(block) {
  const added = figures.get(block);
  if (added?.isConnected) return added;
  const layers = layersOf(block);
  const written = layers.map((layer) => figureIn(beside(layer))).find(Boolean);
  if (written) return written;
  const figure = document.createElement("high-water");
  figures.set(block, figure);
  blocks.set(figure, block);
  layers.at(-1)?.after(figure);
  return figure;
}

function illustrate() {
  clearTimeout(retry);
  if (awaitsHydration()) return void (retry = setTimeout(illustrate, 100));
  for (const [block, figure] of figures) {
    // Some sites draw their page again after it has loaded.
    if (!block.isConnected && figures.delete(block)) figure.remove();
  }
  for (const block of findScripts()) adoptPicture(figureAfter(block));
  // Some tools don't say which language a block has.
  document.querySelectorAll('high-water[loading="click"]').forEach(adoptPicture);
}

export function illustratePage() {
  illustrate();
  // Many sites load their next page without leaving this one.
  new MutationObserver(illustrate).observe(document, { childList: true, subtree: true });
}
