// Splits the two programs of a release into files, in the order in which readers need their code.
// index.html loads them.
import binaryen from "binaryen";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { firstVisit } from "../../e2e/first-visit.mjs";
import { cut, record } from "./cut.mjs";
import { divide, functions, replaceByImport } from "./parts.mjs";

/** What the engine doesn't need to show a run with KRaft: the beginnings of paths in Rust. */
const RARE = [
  ...["highwater_compare", "highwater_lesson", "highwater_search", "pulldown_cmark", "unicase"],
  ...["highwater_protocol::zookeeper", "highwater_protocol::kafka_controller"],
  ...["highwater_chart::messages", "highwater_chart::comparison", "highwater_chart::legend"],
  ...["compare", "decided", "lessons", "losses", "run::Done::messages"].map((name) => `highwater_web::engine::${name}`),
  ...["highwater_report::metrics", "highwater_web::state::State::compare"],
];

/** What shortens functions of which parts were taken out. */
const TIDY = [
  ...["inlining", "merge-blocks", "remove-unused-brs", "simplify-locals", "vacuum"],
  ...["coalesce-locals", "reorder-locals", "vacuum"],
];

/** A function's path in Rust: `a::B::new` for the name `<a[1f]::B>::new`. */
const pathOf = (name) => name.replaceAll(/[<>]|(\[|\\5b)\w+(\]|\\5d)/g, "");

/** Replaces text in a file, which must have it. */
function replace(path, old, now) {
  const text = readFileSync(path, "utf8");
  const changed = text.replaceAll(old, now);
  if (changed === text) throw new Error(`${path} has no ${old}`);
  writeFileSync(path, changed);
}

/** Adds to wasm-bindgen's JavaScript what a module calls when it lacks a part. */
const addLoader = (script, load) => replace(script, /return\s*\{\s*__proto__:\s*null,/g, `$& later: { load: ${load} },`);

/** Gives short names to wasm-bindgen's imports. Their hashes can't be compressed. */
function shortenImports(module, script) {
  const imports = [...functions(module).values()].filter(({ base }) => /_[\da-f]{16}$/.test(base));
  for (const [i, info] of imports.entries()) {
    replaceByImport(module, info, info.module, `_${i}`);
    replace(script, info.base, `_${i}`);
  }
}

/** Splits the program that draws the page in `folder`: see web/src/components/later.rs. */
export function splitPage(folder) {
  const old = readdirSync(folder).find((name) => /^highwater-web-\w+\.js$/.test(name)).slice(0, -3);
  const [path, script, page] = [`${old}_bg.wasm`, `${old}.js`, "index.html"].map((name) => join(folder, name));
  const module = binaryen.readBinary(readFileSync(path));
  shortenImports(module, script);
  const partOf = (name) => Number(pathOf(name).startsWith("highwater_web::components::later::draw"));
  binaryen.setShrinkLevel(2);
  const { parts, build } = divide(module, partOf, (part) => part.optimize());
  addLoader(script, `() => { throw new WebAssembly.RuntimeError("a part was drawn before it had loaded"); }`);
  // A new name for new content: caches may keep these files for ever.
  const name = `highwater-web-${build}`;
  rmSync(path);
  writeParts(folder, name, parts);
  replace(page, `${old}_bg.wasm`, `${name}_bg.wasm`);
  replace(page, "const LATER = null;", `const LATER = "${name}_1.wasm";`);
}

/**
 * Splits the engine of the page in `folder`. Each stage of a first visit has a part with what it is the
 * first to run (e2e/first-visit.mjs). Then comes whatever else a script can need, and `RARE` at last.
 */
export async function splitEngine(folder) {
  const [path, script, page] = ["engine_bg.wasm", "engine.js", "index.html"].map((name) => join(folder, name));
  const bytes = readFileSync(path);
  const ran = await firstVisit(folder, record(bytes));
  const { module, stages } = cut(bytes, ran);
  const isRare = (name) => stages.get(name) === ran.length && RARE.some((path) => pathOf(name).startsWith(path));
  const partOf = (name) => stages.get(name) + Number(isRare(name));
  const { parts, build } = divide(module, partOf, (part) => part.runPasses(TIDY));
  addLoader(script, "() => globalThis.highwaterNextPart()");
  writeParts(folder, "engine", parts);
  // Caches must not mix them with those of another build.
  replace(page, "window.highwaterVersion ??", `"${build}" ??`);
  replace(page, "const PARTS = 1;", `const PARTS = ${parts.length};`);
}

function writeParts(folder, name, parts) {
  parts.forEach((part, i) => writeFileSync(join(folder, `${name}_${i || "bg"}.wasm`), part));
}
