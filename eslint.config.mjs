// Lints all JavaScript and TypeScript, tests too. `exclude` in tsconfig.json lists what is exempt from both
// checks: generated files, and the files that existed before the checks did. Don't add to it.
import js from "@eslint/js";
import globals from "globals";
import { readFileSync } from "node:fs";
import typescript from "typescript-eslint";

/** @type {{ exclude: string[] }} */
const { exclude } = JSON.parse(readFileSync(new URL("tsconfig.json", import.meta.url), "utf8"));

export default [
  { ignores: [...exclude, "dist", "dist.new", "target"] },
  js.configs.recommended,
  ...typescript.configs.recommended,
  // Build scripts and tests run in Node, and pass functions to a browser.
  { languageOptions: { globals: { ...globals.browser, ...globals.node } } },
];
