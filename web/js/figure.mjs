// Builds what a page needs for <high-water>: its script, a module with only the calls that it makes, and its languages.
// A release of the page has these files, and so has the package for JavaScript:
//   node web/js/figure.mjs FOLDER PROFILE
import { build } from "esbuild";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { optimise } from "./optimise.mjs";
import { bind, compile } from "./programs.mjs";
import { addFigureTexts } from "./texts.mjs";

const NAME = "highwater_figure";

/** @param {string} profile Cargo's. */
export const compileFigure = (profile) => compile("the figure", profile, ["--lib"]);

/**
 * @param {string} folder
 * @param {string} profile
 * @param {Awaited<ReturnType<typeof compile>>} compiled
 */
export async function addFigure(folder, profile, { module, texts }) {
  await bind(module("highwater_wasm"), folder, NAME);
  await optimise(join(folder, `${NAME}_bg.wasm`), profile);
  addFigureTexts(join(folder, `${NAME}_`), texts);
  const entryPoints = ["crates/wasm/element/high-water.js"];
  await build({ entryPoints, outdir: folder, bundle: true, external: ["./highwater_*"], format: "esm", minify: true, charset: "utf8", logLevel: "warning" });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [folder, profile] = process.argv.slice(2);
  await addFigure(folder, profile, await compileFigure(profile));
}
