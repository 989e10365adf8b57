// Splits the two programs of a release into files, in the order in which readers need their code.
// web/js/src/start.js loads them.
import { buildSync } from "esbuild";
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { withoutBrowser } from "../../e2e/browser.mjs";
import { firstVisit } from "../../e2e/first-visit.mjs";
import { divide, findPieces, reachable } from "./parts.mjs";
import { recorder } from "./recorder.mjs";
import { read, renameImports } from "./wasm.mjs";

const WASM_OPT = join(import.meta.dirname, "../../node_modules/binaryen/bin/wasm-opt");
const KEPT = join(import.meta.dirname, "../../target/wasm-opt");
const OPTIMISE = [
  // Splitting needs the functions' names, the data as the linker has divided them, and `Later`.
  ...["-g", "--skip-pass=memory-packing", "--no-inline=*later::draw*", "--one-caller-inline-max-function-size=400"],
  // Instances of one generic function compress better side by side.
  ...["--low-memory-unused", "-Oz", "--reorder-functions-by-name"],
];

/** What the engine doesn't need to show a run with KRaft: the beginnings of paths in Rust. */
const RARE = [
  ...["highwater_compare", "highwater_lesson", "highwater_search", "pulldown_cmark", "unicase"],
  ...["highwater_protocol::zookeeper", "highwater_protocol::kafka_controller"],
  ...["highwater_chart::messages", "highwater_chart::comparison", "highwater_chart::legend"],
  ...["compare", "lessons", "losses", "run::Done::messages"].map((name) => `highwater_web::engine::${name}`),
  ...["highwater_report::metrics", "highwater_web::state::State::compare"],
];

/**
 * For each stage of a first visit, the functions that go another way each time: by what is in memory, and
 * later by what the reader does. If one has run at all, it is whole from that stage on.
 */
const FICKLE = [/dlmalloc|raw_vec|vec_deque|hashbrown/, /collections::btree|slice::sort|::link::(?!decode)|State>::(remember|refresh_link|fragment)/];

/** A function's path in Rust: `a::B::new` for the name `<a[1f]::B>::new`. */
const pathOf = ({ name }) => name.replaceAll(/[<>]|(\[|\\5b)\w+(\]|\\5d)/g, "");

/** Replaces text, which must be there. */
function replace(text, old, now) {
  const changed = text.replaceAll(old, now);
  if (changed === text) throw new Error(`there is no ${old}`);
  return changed;
}

/** Optimises a module. That takes minutes, so the last result for each program is kept. */
async function optimise(path) {
  const hash = createHash("sha256").update(readFileSync(path)).update(readFileSync(WASM_OPT)).update(OPTIMISE.join());
  const folder = join(KEPT, basename(path).replace(/-\w{16}/, ""));
  const kept = join(folder, hash.digest("hex"));
  if (!existsSync(kept)) {
    await promisify(execFile)(process.execPath, [WASM_OPT, path, ...OPTIMISE, "-o", path]);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
    // An interrupted build must not leave half a file.
    copyFileSync(path, `${kept}.new`);
    renameSync(`${kept}.new`, kept);
  }
  return readFileSync(kept);
}

/** A program in `folder`: its optimised module, and wasm-bindgen's JavaScript for it. */
async function open(folder, name) {
  const module = read(await optimise(join(folder, `${name}_bg.wasm`)));
  return { module, pieces: findPieces(module), script: readFileSync(join(folder, `${name}.js`), "utf8") };
}

/** wasm-bindgen's JavaScript, changed to start with the first part. It exports the `program`. */
function startInParts(script, whole) {
  const own = `import { Program } from "./src/parts/program.js";
    const glue = { imports: __wbg_get_imports, start: __wbg_finalize_init, use: (exports) => (wasm = exports) };
    export const program = new Program(glue, ${JSON.stringify(whole)});
    export default async function ({ module_or_path: first }) {
      program.add(typeof first === "string" ? await highwaterStart.load(first) : first);
      return program.start();
    }`;
  const contents = replace(script, /export \{ initSync.*/g, () => own);
  const options = { stdin: { contents, resolveDir: import.meta.dirname }, bundle: true, format: "esm", write: false };
  return buildSync(options).outputFiles[0].text;
}

/** Writes the files of a program. Its imports get short names: their hashes can't be compressed. */
function write(folder, { module, script }, nameOf, ...division) {
  const short = renameImports(module, (_, i) => `_${i}`);
  const { files, whole } = divide(module, ...division);
  const name = nameOf(whole.build);
  files.forEach((bytes, i) => writeFileSync(join(folder, `${name}_${i || "bg"}.wasm`), bytes));
  const renamed = script.replaceAll(/\b\w+(?=: function)/g, (word) => short.get(word) ?? word);
  writeFileSync(join(folder, `${name}.js`), startInParts(renamed, whole));
  return { name, lengths: files.map(({ length }) => length) };
}

/** Adds to what index.html says about its build. */
export function tell(folder, facts, change = (page) => page) {
  const path = join(folder, "index.html");
  const add = (known) => JSON.stringify({ ...JSON.parse(known), ...facts });
  writeFileSync(path, change(replace(readFileSync(path, "utf8"), /(?<=id="build">).*?(?=<)/g, add)));
}

/** Splits the program that draws the page, which is called `old`: see web/src/components/later.rs. */
function splitPage(folder, program, old) {
  const first = reachable(program.module, (own) => pathOf(own).startsWith("highwater_web::components::later::draw"));
  for (const ending of [".js", "_bg.wasm"]) rmSync(join(folder, old + ending));
  // A new name for new content: caches may keep these files for ever.
  const { name } = write(folder, program, (build) => `highwater-web-${build}`, 2, (own) => Number(!first.has(own)));
  tell(folder, { page: name }, (page) => replace(page, old, name));
}

/**
 * Splits the engine. Each stage of a first visit has a part with what it is the first to run
 * (e2e/first-visit.mjs). Then comes whatever else a script can need, and `RARE` at last.
 */
async function splitEngine(folder, program) {
  const recording = recorder(program.module, program.pieces);
  const notes = await firstVisit(folder, recording).catch(withoutBrowser("the page starts with most of its engine"));
  const stages = (notes ?? []).map(recording.read);
  const ran = (own, piece) =>
    stages.findIndex(({ ran }, i) => ran[piece.number] || (FICKLE[i].test(own.name) && ran[own.pieces[0].number]));
  const isRare = (own) => ran(own, own.pieces[0]) < 0 && RARE.some((path) => pathOf(own).startsWith(path));
  const usual = reachable(program.module, isRare);
  const partOf = (own, piece) => {
    const stage = ran(own, piece);
    return stage >= 0 ? stage : stages.length + Number(!usual.has(own));
  };
  const { lengths } = write(folder, program, () => "engine", stages.length + 2, partOf, stages[0]?.addresses);
  tell(folder, { parts: lengths });
}

/** Optimises and splits both programs of the page in `folder`. */
export async function split(folder) {
  const name = readdirSync(folder).find((name) => /^highwater-web-\w+\.js$/.test(name)).slice(0, -3);
  const [page, engine] = await Promise.all([open(folder, name), open(folder, "engine")]);
  splitPage(folder, page, name);
  await splitEngine(folder, engine);
}
