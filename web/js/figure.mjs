// Builds what a page needs for <high-water>: its script, a module with only the calls that it makes, its languages,
// and the scripts of sandboxes and tables.
// A release of the page has these files, and so has the package for JavaScript:
//   node web/js/figure.mjs FOLDER PROFILE
import { build } from "esbuild";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { optimise } from "./optimise.mjs";
import { bind, compile } from "./programs.mjs";
import { addFigureTexts } from "./texts.mjs";

const NAME = "highwater_figure";

/** @param {string} profile Cargo's. */
export const compileFigure = (profile) => compile("the figure", profile, ["--lib"]);

/**
 * Gives the engine's files a version in their addresses, so that no cache answers with those of another build.
 * Returns a plugin that does the same in the element's script.
 * @param {string} folder
 * @returns {import("esbuild").Plugin}
 */
function addVersion(folder) {
  const hash = createHash("sha256");
  for (const name of readdirSync(folder).sort()) if (name.startsWith(NAME)) hash.update(readFileSync(join(folder, name)));
  const query = `?v=${hash.digest("hex").slice(0, 8)}`;
  const [path, module] = [join(folder, `${NAME}.js`), `${NAME}_bg.wasm`];
  const source = readFileSync(path, "utf8");
  if (!source.includes(`'${module}'`)) throw new Error(`${path} doesn't name ${module}`);
  writeFileSync(path, source.replace(`'${module}'`, `'${module}${query}'`));
  const filter = new RegExp(`^\\./${NAME}`);
  return { name: "version", setup: ({ onResolve }) => onResolve({ filter }, ({ path }) => ({ path: path + query, external: true })) };
}

/**
 * @param {string} source
 * @param {string} outfile
 * @param {import("esbuild").Plugin[]} plugins
 */
function bundle(source, outfile, plugins) {
  const entryPoints = [join("crates/wasm/element", source)];
  return build({ entryPoints, plugins, outfile, bundle: true, external: ["./highwater_*"], format: "esm", minify: true, charset: "utf8", logLevel: "warning" });
}

/**
 * @param {string} folder
 * @param {string} profile
 * @param {Awaited<ReturnType<typeof compile>>} compiled
 */
export async function addFigure(folder, profile, { module, texts }) {
  await bind(module("highwater_wasm"), folder, NAME);
  await optimise(join(folder, `${NAME}_bg.wasm`), profile);
  addFigureTexts(join(folder, `${NAME}_`), texts);
  for (const name of ["sandbox.js", "sweep.js"]) await bundle(name, join(folder, `${NAME}_${name}`), []);
  await bundle("high-water.js", join(folder, "high-water.js"), [addVersion(folder)]);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [folder, profile] = process.argv.slice(2);
  await addFigure(folder, profile, await compileFigure(profile));
}
