// Runs wasm-opt from npm. Trunk would download its own, which not every network allows.
import { copyFileSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { cached } from "./cache.mjs";
import { run } from "./programs.mjs";
import { step } from "./progress.mjs";

const WASM_OPT = join(import.meta.dirname, "../../node_modules/binaryen/bin/wasm-opt");
/** The compressed size counts, and similar functions compress best side by side. */
const SORT = ["--reorder-functions-by-name", "--strip-debug"];
/** @type {Record<string, string[] | undefined>} By Cargo's profile. */
const FLAGS = {
  // Functions compress best where they aren't inlined. `-Oz` takes longer, and its smaller module is larger once it is compressed.
  "wasm-release": ["-O2", "--one-caller-inline-max-function-size", "0", ...SORT],
  "wasm-quick": ["--duplicate-function-elimination", ...SORT],
};

/**
 * Optimises a module in place, as far as its profile asks for that.
 * @param {string} path
 * @param {string} profile
 */
export async function optimise(path, profile) {
  const flags = FLAGS[profile];
  if (!flags) return;
  const name = basename(path).replace(/(-[\da-f]+)?_bg\.wasm$/, "");
  const folder = await cached(join("wasm-opt", profile, name), [readFileSync(path), readFileSync(WASM_OPT), flags.join()], (empty) =>
    step(`wasm-opt on ${name}`, () => run(process.execPath, WASM_OPT, path, ...flags, "-o", join(empty, "module.wasm"))),
  );
  copyFileSync(join(folder, "module.wasm"), path);
}
