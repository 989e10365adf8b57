// Runs the programs that build a module: Cargo and wasm-bindgen.
import { spawn } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { cached } from "./cache.mjs";
import { step } from "./progress.mjs";

export const TARGET = "wasm32-unknown-unknown";
/** wasm-bindgen's command, if `cargo xtask` has found it in the right version. */
const { WASM_BINDGEN } = process.env;
const BINDGEN_SOURCE = "xtask/bindgen/src/main.rs";

/**
 * Resolves to the output of a program that succeeds.
 * @param {import("node:child_process").ChildProcess} child
 * @returns {Promise<string>}
 */
function outputOf(child) {
  return new Promise((resolve, reject) => {
    /** @type {Buffer[]} */
    const said = [];
    child.stdout?.on("data", (part) => said.push(part));
    child.on("error", reject);
    child.on("close", (code) => {
      if (code === 0) resolve(Buffer.concat(said).toString());
      else reject(new Error(`\`${child.spawnargs.slice(0, 2).join(" ")}\` failed`));
    });
  });
}

/**
 * Runs a program to its end, with its errors on the terminal. Resolves to its output.
 * @param {string} program
 * @param {string[]} args
 */
export function run(program, ...args) {
  return outputOf(spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] }));
}

/** Cargo's progress bar, and the lines that a step's own progress replaces. */
const BAR = /Building \[.*\] (\d+)\/(\d+): (.*)/;
const ROUTINE = /^\s*(Compiling|Finished|Blocking .* package cache)\b/;

/**
 * Runs `cargo build` as a step. Resolves to what Cargo says of each thing that it has made.
 * @param {string} name
 * @param {string[]} args
 * @returns {Promise<{ package_id?: string, target?: { name: string }, filenames?: string[], executable?: string, out_dir?: string }[]>}
 */
async function cargo(name, args) {
  const env = { ...process.env, CARGO_TERM_PROGRESS_WHEN: "always", CARGO_TERM_PROGRESS_WIDTH: "140" };
  const format = ["--message-format", "json-render-diagnostics", ...(process.stderr.isTTY ? ["--color", "always"] : [])];
  /** @type {string} */
  const told = await step(name, (advance) => {
    const child = spawn("cargo", ["build", ...args, ...format], { env, stdio: ["ignore", "pipe", "pipe"] });
    let rest = "";
    child.stderr.setEncoding("utf8").on("data", (/** @type {string} */ part) => {
      const lines = (rest + part).split(/(?<=[\r\n])/);
      rest = /[\r\n]$/.test(part) ? "" : (lines.pop() ?? "");
      for (const line of lines) {
        const plain = stripVTControlCharacters(line);
        const [, done, total, now] = BAR.exec(plain) ?? [];
        if (done) advance(Number(done), Number(total), now.trim());
        else if (line.endsWith("\n") && !ROUTINE.test(plain)) process.stderr.write(line);
      }
    });
    return outputOf(child);
  });
  return told.split("\n").filter(Boolean).map((line) => JSON.parse(line));
}

/** Cargo chooses features by the packages that are named. With the same ones, each build reuses the core. */
const PACKAGES = ["highwater-wasm", "highwater-web", "highwater-web-engine", "highwater-web-messages", "highwater-web-readers"];

/**
 * Builds for the browser. The module of `highwater-wasm` is that of the figure.
 * Resolves to a function that finds a module by name, and to the folder with the files of texts.
 * @param {string} what The targets in words.
 * @param {string} profile
 * @param {string[]} targets Cargo's arguments for them.
 */
export async function compile(what, profile, targets) {
  const packages = PACKAGES.flatMap((name) => ["--package", name]);
  const building = cargo(`compiling ${what}`, [...packages, ...targets, "--no-default-features", "--target", TARGET, "--profile", profile]);
  // At the same time, since the last crates for the browser leave a core free.
  const [made] = await Promise.all([building, bindgen()]);
  const texts = made.find(({ package_id, out_dir }) => out_dir && package_id?.includes("highwater-words"))?.out_dir;
  if (!texts) throw new Error("cargo has made no texts");
  const files = made.flatMap(({ filenames = [] }) => filenames);
  /** @param {string} name */
  const module = (name) => {
    const path = files.find((path) => basename(path) === `${name}.wasm`);
    if (!path) throw new Error(`cargo has made no module ${name}`);
    return path;
  };
  return { module, texts };
}

/** @type {Promise<(module: string, folder: string, name: string) => Promise<string>> | undefined} */
let binder;

/** Resolves to a function that runs wasm-bindgen. Without its command, that is `xtask/bindgen`. */
function bindgen() {
  binder ??= (async () => {
    if (WASM_BINDGEN) return (module, folder, name) => run(WASM_BINDGEN, module, "--target", "web", "--no-typescript", "--out-dir", folder, "--out-name", name);
    // Even with nothing to do, Cargo would wait for any native build that is under way.
    const inputs = ["Cargo.lock", "Cargo.toml", BINDGEN_SOURCE].map((path) => readFileSync(path));
    const place = await cached("highwater-bindgen", inputs, async (empty) => {
      const made = await cargo("compiling wasm-bindgen", ["--package", "highwater-bindgen"]);
      const built = made.findLast(({ executable }) => executable)?.executable;
      if (!built) throw new Error("cargo has made no wasm-bindgen");
      cpSync(built, join(empty, basename(built)));
    });
    return (module, folder, name) => run(join(place, "highwater-bindgen"), module, folder, name, "page");
  })();
  return binder;
}

/**
 * Writes the JavaScript around a module. A module names its version of wasm-bindgen, so the cache notices another one.
 * @param {string} module
 * @param {string} folder
 * @param {string} name
 */
export async function bind(module, folder, name) {
  const inputs = [readFileSync(module), WASM_BINDGEN ?? readFileSync(BINDGEN_SOURCE)];
  const bound = await cached(join("wasm-bindgen", basename(dirname(module)), name), inputs, async (empty) => {
    const write = await bindgen();
    await step(`wasm-bindgen on ${name}`, () => write(module, empty, name));
  });
  cpSync(bound, folder, { recursive: true });
}
