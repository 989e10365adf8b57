// Runs the programs that build a module: Cargo and wasm-bindgen.
import { spawn } from "node:child_process";

export const TARGET = "wasm32-unknown-unknown";
/** wasm-bindgen's command, if `cargo xtask` has found it in the right version. */
export const { WASM_BINDGEN } = process.env;

/**
 * Runs a program to its end, with its errors on the terminal. Resolves to its output.
 * @param {string} program
 * @param {string[]} args
 * @returns {Promise<string>}
 */
export function run(program, ...args) {
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, { stdio: ["ignore", "pipe", "inherit"] });
    /** @type {Buffer[]} */
    const said = [];
    child.stdout.on("data", (part) => said.push(part));
    child.on("error", reject);
    child.on("close", (code) => {
      if (code === 0) resolve(Buffer.concat(said).toString());
      else reject(new Error(`\`${program} ${args[0]}\` failed`));
    });
  });
}

/** Cargo chooses features by the packages that are named. With the same ones, each build reuses the core. */
const PACKAGES = ["highwater-wasm", "highwater-web", "highwater-web-engine", "highwater-web-messages", "highwater-web-readers"];

/**
 * Builds for the browser. Resolves to what Cargo says of each thing that it has made.
 * @param {string} profile
 * @param {string[]} choice Cargo's arguments for targets and features.
 * @returns {Promise<{ target: { name: string }, executable?: string, filenames?: string[] }[]>}
 */
export async function compile(profile, ...choice) {
  const packages = PACKAGES.flatMap((name) => ["--package", name]);
  const told = await run("cargo", "build", ...packages, ...choice, "--target", TARGET, "--profile", profile, "--message-format", "json-render-diagnostics");
  return told.split("\n").filter(Boolean).map((line) => JSON.parse(line));
}

/**
 * Writes the JavaScript around a module.
 * @param {string} module
 * @param {string} folder
 * @param {string} name
 */
export function bind(module, folder, name) {
  if (!WASM_BINDGEN) return run("cargo", "run", "--quiet", "--package", "highwater-bindgen", "--", module, folder, name, "page");
  return run(WASM_BINDGEN, module, "--target", "web", "--no-typescript", "--out-dir", folder, "--out-name", name);
}
