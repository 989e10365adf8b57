// Prints raw, gzip and brotli sizes of the page's programs, and what the page loads first.
// With --check, which is for the quick page, it ends with status 1 when the first load is above its limit, or a size is
// not the one in docs/speed.md. UPDATE_EXPECT=1 writes the sizes there. kB are 1,000 bytes, compressed by brotli at level 11.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzipSync } from "node:zlib";
import { holdStated } from "./stated-sizes.mjs";

const LIMIT = 1_988_000;

const root = process.argv[2] ?? "dist";

function files(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? files(path) : [path];
  });
}

async function brotli(bytes) {
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 11,
    [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
  };
  return (await promisify(brotliCompress)(bytes, { params })).length;
}

/** What the page loads until it shows a link to a reader of English. */
const FIRST = /^(index\.html|en\.txt|highwater-web-\w+(\.js|_bg\.wasm)|worker\.js|engine(\.js|_bg\.wasm))$/;
async function measure(path) {
  const name = relative(root, path).replaceAll("\\", "/");
  const bytes = readFileSync(path);
  return {
    name,
    first: FIRST.test(name),
    raw: bytes.length,
    gzip: gzipSync(bytes, { level: 9 }).length,
    brotli: await brotli(bytes),
  };
}
const rows = await Promise.all(files(root).filter((path) => /(index\.html|\ben\.txt|\.js|\.wasm)$/.test(path)).map(measure));
rows.sort((a, b) => b.first - a.first || b.brotli - a.brotli);

function total(name, some) {
  const sum = (key) => some.reduce((n, row) => n + row[key], 0);
  return { name, raw: sum("raw"), gzip: sum("gzip"), brotli: sum("brotli") };
}
const first = total("first load", rows.filter((row) => row.first));
const later = total("on demand", rows.filter((row) => !row.first));

const width = Math.max(...rows.map((row) => row.name.length), 16);
const figure = (n) => (typeof n === "number" ? n.toLocaleString("en-US") : n).padStart(10);
const print = (row) =>
  console.log(`${row.name.padEnd(width)}${figure(row.raw)}${figure(row.gzip)}${figure(row.brotli)}`);
print({ name: "file (bytes)", raw: "raw", gzip: "gzip", brotli: "brotli" });
for (const row of rows) print(row);
for (const row of [first, later]) print(row);

if (!process.argv.includes("--check")) process.exit();
const spare = LIMIT - first.brotli;
console.log(`the first load is ${figure(Math.abs(spare)).trim()} bytes ${spare < 0 ? "above" : "below"} its limit of ${LIMIT / 1000} kB`);
process.exitCode = holdStated(rows, FIRST) && spare >= 0 ? 0 : 1;
