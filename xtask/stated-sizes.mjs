// Holds the table of sizes in docs/speed.md against the quick page. No other document states these sizes.
import { readFileSync, writeFileSync } from "node:fs";

const DOCUMENT = "docs/speed.md";
/** A row of the table: its words, then kB by brotli and by gzip. */
const ROW = /^\| (.+) \| ([\d,]+) \| ([\d,]+) \|$/gm;
/** A stated size may be off by this share, or by a kB. */
const TOLERANCE = 0.03;

/**
 * Prints what is wrong with the table, and returns whether it holds.
 * @param {{ name: string, brotli: number, gzip: number }[]} files
 * @param {RegExp} first The files of the first load.
 */
export function holdStated(files, first) {
  /** The files of each row, in order. */
  const rows = [/^index\.html$/, first, /^editor\.js$/, /^markdown/, /^images/, /^sweep/, /^(reading\.js|readers(\.js|_bg\.wasm))$/, /^high-water\.js$/, /^highwater_figure(\.js|_bg)/, /^highwater_figure_zh-Hans/];
  const [, table] = readFileSync(DOCUMENT, "utf8").split(/^## /m);
  const stated = [...table.matchAll(ROW)];
  if (stated.length !== rows.length) throw new Error(`${DOCUMENT} states ${stated.length} sizes, and ${rows.length} are measured`);
  let holds = true;
  for (const [index, [line, words, ...claims]] of stated.entries()) {
    const own = files.filter(({ name }) => rows[index].test(name));
    const sizes = /** @type {const} */ (["brotli", "gzip"]).map((codec) => Math.round(own.reduce((sum, file) => sum + file[codec], 0) / 1000));
    const isOff = sizes.some((size, place) => Math.abs(size - Number(claims[place].replaceAll(",", ""))) > Math.max(1, size * TOLERANCE));
    const measured = `| ${[words, ...sizes.map((size) => size.toLocaleString("en-US"))].join(" | ")} |`;
    if (process.env.UPDATE_EXPECT === "1") writeFileSync(DOCUMENT, readFileSync(DOCUMENT, "utf8").replace(line, measured));
    else if (isOff) holds = false;
    console.log(isOff ? `${DOCUMENT} says\n  ${line}\nbut it is\n  ${measured}\nUPDATE_EXPECT=1 writes that.` : measured);
  }
  return holds;
}
