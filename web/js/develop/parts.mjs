// The two parts in which `cargo xtask serve` builds the page: what it needs to start, and the rest.
import { addFigure } from "../figure.mjs";
import { bind, compile } from "../programs.mjs";
import { addSingle } from "../single.mjs";

const PROFILE = "wasm-dev";
/** The programs of index.html that the page loads only when a reader needs them. */
export const LATER = ["readers", "markdown", "images", "sweeps"];

export const compileFirst = () => compile("the engine and the interface", PROFILE, ["--bin", "engine", "--bin", "highwater-web"]);

/** @param {string} folder Has the first part. */
export async function addRest(folder) {
  const compiled = await compile("the readers and the figure", PROFILE, ["--lib", ...LATER.flatMap((name) => ["--bin", name])]);
  await Promise.all([addFigure(folder, PROFILE, compiled), ...LATER.map((name) => bind(compiled.module(name), folder, name))]);
  addSingle(folder, false);
}
