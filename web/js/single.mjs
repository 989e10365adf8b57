// Makes single.txt: the playground as one HTML file, without a script and without the readers. The tool, the page and
// the file itself put a script into it. It isn't named .html, since the page takes such a response for an error page.
import { transformSync } from "esbuild";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { LANGUAGES } from "./languages.mjs";

/** Allows only what is in the file or in memory, and so no request. */
const POLICY = [
  "default-src 'none'",
  "script-src 'unsafe-inline' 'wasm-unsafe-eval' blob: data:",
  "style-src 'unsafe-inline'",
  "img-src data:",
  "connect-src blob:",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

/** The file has no article and no readers. Until it has started, or if it can't, readers see its script. */
const STYLE = `a.article, .workspace .source > :not(.phead), .linked:has(pre:empty) { display: none !important; }
.linked { overflow: auto; }
@media (scripting: none) { .loading { display: none; } }`;

const NO_START = `<span lang="en">Highwater has not started. Open this file in a current browser, not in a preview.
If that doesn't help, the file is damaged: ask for it again.</span>
<span lang="zh-Hans">Highwater 尚未启动。请用新版浏览器打开这个文件，不要用预览。如果仍然不行，说明文件已损坏，请重新获取。</span>`;

/** @param {string} name One of what build.mjs has bundled. */
const bundled = (name) => readFileSync(join("web/js/dist", name), "utf8");

/**
 * Writes the licences of what Highwater contains into the folder. Returns them as an element, for a file that travels alone.
 * @param {string} folder
 */
function addNotices(folder) {
  const path = join(folder, "NOTICES.txt");
  execFileSync(process.execPath, ["xtask/notices.mjs", path], { stdio: "inherit" });
  const text = readFileSync(path, "utf8").replaceAll("\r", "").replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  return `<template id="notices">\n${text}</template>\n`;
}

/**
 * The document, without its files.
 * @param {string} notices
 */
function shell(notices) {
  /** @type {[RegExp, string][]} */
  const changes = [
    [/<!--.*?-->|<link\s+data-trunk\b[^>]*>/gs, ""],
    [/^\s*\n/gm, ""],
    [/(?<=<html lang="en")/, ' class="another"'],
    [/(?<=<meta charset="utf-8" \/>)/, `\n<meta http-equiv="Content-Security-Policy" content="${POLICY}" />`],
    [/(?=<\/head>)/, `<style>${bundled("style.css")}${STYLE}</style>\n`],
    [/(?<=data-testid="no-start">).*?(?=<\/p>)/s, NO_START],
    [/(?<=data-testid="linked") hidden/, ""],
    [/<pre><\/pre>/, '<pre id="scenario"></pre>'],
    // The script comes first, so that it can say so if the file is cut off.
    [/(?=<\/body>)/, `<script type="module">${bundled("single.js")}</script>\n<script type="application/json" id="files">{}</script>\n${notices}`],
  ];
  let page = readFileSync("index.html", "utf8").replaceAll("\r", "");
  for (const [place, text] of changes) {
    if (page.search(place) < 0) throw new Error(`index.html has no ${place}, which the single file needs`);
    page = page.replace(place, () => text);
  }
  return page;
}

/**
 * @param {string} folder Has the built page.
 * @param {boolean} isRelease Otherwise the time of the build counts, and not the size.
 */
export function addSingle(folder, isRelease) {
  const read = (/** @type {string} */ name) => readFileSync(join(folder, name));
  const program = readdirSync(folder).find((name) => /^highwater-web-\w+\.js$/.test(name))?.slice(0, -".js".length);
  // The worker derives the address of the engine's script from its own, and leaves this one as it is.
  const engine = JSON.stringify(`data:text/javascript;base64,${read("engine.js").toString("base64")}`);
  const worker = transformSync(read("worker.js"), { define: { "import.meta.url": engine } }).code;
  const texts = LANGUAGES.flatMap((lang) => [`${lang}.txt`, `lessons-${lang}.txt`]);
  const onDemand = ["markdown", "images", "sweeps"].flatMap((name) => [`${name}.js`, `${name}_bg.wasm`]);
  const page = shell(isRelease ? addNotices(folder) : "");
  const files = Object.entries({
    "shell.html": page,
    "start.js": bundled("start.js"),
    "worker.js": worker,
    "page.js": read(`${program}.js`),
    "page.wasm": read(`${program}_bg.wasm`),
    ...Object.fromEntries(["engine_bg.wasm", "editor.js", "sweeping.js", ...onDemand, ...texts].map((name) => [name, read(name)])),
  });
  const packed = files.map(([name, bytes]) => [name, gzipSync(bytes, { level: isRelease ? 9 : 1 }).toString("base64")]);
  writeFileSync(join(folder, "single.txt"), page.replace('id="files">{}', () => `id="files">${JSON.stringify(Object.fromEntries(packed))}`));
}
