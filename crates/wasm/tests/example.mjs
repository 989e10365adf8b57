// The examples in these documents print what stands below them; UPDATE_EXPECT=1 writes that anew.
// Takes the folder of a package for browsers: cargo xtask test wasm.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { formatWithOptions } from "node:util";

const DOCUMENTS = ["docs/javascript.md", ...["calls", "lesson", "setup", "typed"].map((name) => `crates/wasm/tests/${name}.md`)];
const BETWEEN = "\f\n";
const [folder] = process.argv.slice(2);
const log = console.log;

/** Runs the examples of a document as one module. Returns what each prints. */
async function play(blocks, number) {
  const parts = blocks.map(([, kind, content]) => (kind === "js" ? content : 'console.log("\\f");\n'));
  const file = join(folder, `example-${number}.mjs`);
  writeFileSync(file, parts.join(""));
  let printed = "";
  console.log = (...values) => {
    printed += `${formatWithOptions({ colors: false }, ...values)}\n`;
  };
  try {
    await import(pathToFileURL(file));
  } finally {
    console.log = log;
    rmSync(file);
  }
  return printed.split(BETWEEN);
}

for (const [number, document] of DOCUMENTS.entries()) {
  let text = readFileSync(document, "utf8");
  const blocks = [...text.matchAll(/^```(js|text)\n(.*?)^```/gms)];
  const printed = await play(blocks, number);
  const expected = blocks.filter(([, kind]) => kind === "text");
  for (const [place, { 0: block, 2: wanted, index }] of [...expected.entries()].reverse()) {
    if (printed[place] === wanted) continue;
    text = `${text.slice(0, index)}\`\`\`text\n${printed[place]}\`\`\`${text.slice(index + block.length)}`;
    if (process.env.UPDATE_EXPECT === "1") continue;
    log(`${document}: an example prints\n${printed[place]}and not\n${wanted}`);
    process.exitCode = 1;
  }
  if (process.env.UPDATE_EXPECT === "1") writeFileSync(document, text);
}
