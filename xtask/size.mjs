// Prints raw, gzip and brotli sizes of every file of the built page, and what the page loads first.
// Goals are those of the project (kB are 1,000 bytes, compressed by brotli at level 11). They are not
// all met yet; the gate keeps what is reached from getting worse. Ends with status 1 when the gate is
// passed.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { brotliCompressSync, constants, gzipSync } from "node:zlib";

const GOAL_WASM = 200_000;
const GOAL_FIRST = 250_000;
const GOAL_FIRST_AT_MOST = 350_000;
// With room for the usual standard library, where its source can't be had.
const GATE_FIRST = 510_000;

const root = process.argv[2] ?? "dist";

function files(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? files(path) : [path];
  });
}

function brotli(bytes) {
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 11,
    [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
  };
  return brotliCompressSync(bytes, { params }).length;
}

/** What the page loads until a reader of English can run something on a phone. */
const FIRST = /^(index\.html|en\.txt|highwater-web-\w+(\.js|_bg\.wasm)|worker\.js|engine(\.js|_bg\.wasm|_1\.wasm))$/;
const rows = files(root).map((path) => {
  const name = relative(root, path).replaceAll("\\", "/");
  const bytes = readFileSync(path);
  return {
    name,
    first: FIRST.test(name),
    raw: bytes.length,
    gzip: gzipSync(bytes, { level: 9 }).length,
    brotli: brotli(bytes),
  };
});
rows.sort((a, b) => b.first - a.first || b.brotli - a.brotli);

function total(name, some) {
  const sum = (key) => some.reduce((n, row) => n + row[key], 0);
  return { name, raw: sum("raw"), gzip: sum("gzip"), brotli: sum("brotli") };
}
const first = total("first load", rows.filter((row) => row.first));
const wasm = total("wasm, first load", rows.filter((row) => row.first && row.name.endsWith(".wasm")));
const later = total("on demand", rows.filter((row) => !row.first));

const width = Math.max(...rows.map((row) => row.name.length), 16);
const figure = (n) => (typeof n === "number" ? n.toLocaleString("en-US") : n).padStart(10);
const print = (row) =>
  console.log(`${row.name.padEnd(width)}${figure(row.raw)}${figure(row.gzip)}${figure(row.brotli)}`);
print({ name: "file (bytes)", raw: "raw", gzip: "gzip", brotli: "brotli" });
for (const row of rows) print(row);
for (const row of [wasm, first, later]) print(row);

const verdict = (size, limit) => (size <= limit ? "met" : `passed by ${figure(size - limit).trim()}`);
const shown = (n) => `${n / 1000} kB`;
console.log(`goal: wasm <= ${shown(GOAL_WASM)}: ${verdict(wasm.brotli, GOAL_WASM)}`);
console.log(`goal: first load <= ${shown(GOAL_FIRST)}: ${verdict(first.brotli, GOAL_FIRST)}`);
console.log(`goal: first load at most ${shown(GOAL_FIRST_AT_MOST)}: ${verdict(first.brotli, GOAL_FIRST_AT_MOST)}`);
console.log(`gate: first load <= ${shown(GATE_FIRST)}: ${verdict(first.brotli, GATE_FIRST)}`);
process.exitCode = first.brotli <= GATE_FIRST ? 0 : 1;
