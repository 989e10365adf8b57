// Builds the page into dist/ from index.html. It follows the same marks there as Trunk:
//   node web/js/page.mjs [--release [--quick]] [--dist FOLDER] [--part first|rest]
// develop.mjs builds it in those two parts.
import { createHash } from "node:crypto";
import { cpSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";
import { addArticle } from "./article.mjs";
import { addRest, compileFirst, LATER } from "./develop/parts.mjs";
import { bind, compile, run } from "./programs.mjs";
import { addTexts } from "./texts.mjs";

const { values: options } = parseArgs({
  options: {
    release: { type: "boolean" },
    quick: { type: "boolean" },
    dist: { type: "string", default: "dist" },
    part: { type: "string" },
  },
});
const profile = options.release ? "release" : "dev";
const stage = `${options.dist}.new`;

Object.assign(process.env, { TRUNK_PROFILE: profile, TRUNK_STAGING_DIR: stage, HIGHWATER_PROFILE: options.quick ? "wasm-quick" : "" });

/** The modules of this build, once they are asked for. */
let compiled;

/** The replacement of a mark in index.html: text for its place, and for the end of the head. */
const marks = {
  inline({ href, type }) {
    const tag = { css: "style", js: "script" }[type];
    return [`<${tag}>${readFileSync(href, "utf8")}</${tag}>`];
  },

  "copy-file"({ href }) {
    cpSync(href, join(stage, basename(href)));
    return [""];
  },

  async rust(mark) {
    const bin = mark["data-bin"];
    if (options.part && LATER.includes(bin)) return [""];
    const cargoProfile = process.env.HIGHWATER_PROFILE || mark[`data-cargo-profile-${profile}`];
    compiled ??= compile("the page and the figure", cargoProfile, ["--bins", "--lib"]);
    const module = (await compiled).module(bin);
    await bind(module, stage, bin);
    // Workers are started by name, as with Trunk.
    if (mark["data-type"] === "worker") return [""];
    // A new name for new content: caches may keep both files for ever.
    const hash = createHash("sha256").update(readFileSync(module)).digest("hex").slice(0, 16);
    const [script, wasm] = [`${bin}-${hash}.js`, `${bin}-${hash}_bg.wasm`];
    renameSync(join(stage, `${bin}.js`), join(stage, script));
    renameSync(join(stage, `${bin}_bg.wasm`), join(stage, wasm));
    const start = `import init from "./${script}"; init({ module_or_path: "./${wasm}" });`;
    const preload = `rel="preload" as="fetch" type="application/wasm"`;
    return [
      `<script type="module">${start}</script>`,
      `<link rel="modulepreload" href="./${script}" crossorigin="anonymous" />
      <link ${preload} href="./${wasm}" crossorigin="anonymous" />`,
    ];
  },
};

/** The page's text, with every mark replaced. */
async function fill(page) {
  const replace = async (mark) => {
    const pairs = mark.matchAll(/([\w-]+)="([^"]*)"/g);
    const attributes = Object.fromEntries(Array.from(pairs, ([, name, value]) => [name, value]));
    return [mark, ...(await marks[attributes.rel](attributes))];
  };
  for (const [mark, here, head = ""] of await Promise.all(page.match(/<link\s+data-trunk\b[^>]*>/g).map(replace))) {
    page = page.replace(mark, () => here).replace("</head>", () => `${head}</head>`);
  }
  return page;
}

/** Builds the page beside the old one, and replaces the old one when it is complete. */
async function build() {
  rmSync(stage, { recursive: true, force: true });
  mkdirSync(stage, { recursive: true });
  // While Cargo works.
  if (options.part) await Promise.all([(compiled = compileFirst()), run("node", "web/js/build.mjs").then(() => addArticle(stage))]);
  else await run("node", "web/js/build.mjs");
  writeFileSync(join(stage, "index.html"), await fill(readFileSync("index.html", "utf8")));
  if (options.part) addTexts(stage, (await compiled).texts);
  else await run("node", "web/js/post-build.mjs");
  rmSync(options.dist, { recursive: true, force: true });
  renameSync(stage, options.dist);
}

try {
  await (options.part === "rest" ? addRest(options.dist) : build());
} catch (error) {
  console.error(`error: ${error.message}`);
  process.exitCode = 1;
}
