// Builds what a page needs for <high-water>: its script, and a module with only the calls that it makes.
// A release of the page has these files, and so has the package for JavaScript:
//   node web/js/figure.mjs FOLDER PROFILE
import { build } from "esbuild";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { optimise } from "./optimise.mjs";
import { bind, compile } from "./programs.mjs";

const NAME = "highwater_figure";

/**
 * @param {string} folder
 * @param {string} profile Cargo's.
 */
export async function addFigure(folder, profile) {
  const made = await compile(profile, "--lib", "--no-default-features");
  const module = made.flatMap(({ filenames = [] }) => filenames).find((name) => name.endsWith("highwater_wasm.wasm"));
  if (!module) throw new Error("cargo has made no module for the figure");
  await bind(module, folder, NAME);
  if (profile === "wasm-release") await optimise(join(folder, `${NAME}_bg.wasm`));
  const entryPoints = ["crates/wasm/element/high-water.js"];
  await build({ entryPoints, outdir: folder, bundle: true, external: ["./highwater_*"], format: "esm", minify: true, charset: "utf8", logLevel: "warning" });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) await addFigure(process.argv[2], process.argv[3]);
