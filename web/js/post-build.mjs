// Finishes a build of the page. Trunk calls this as its `post_build` hook, and so does page.mjs.
// It adds the texts, the lessons, the article and the figure. For a release it also optimises, minifies and draws
// the first picture. `HIGHWATER_PROFILE` names a quicker profile of Cargo.
import { transformSync } from "esbuild";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { addArticle } from "./article.mjs";
import { addFigure, compileFigure } from "./figure.mjs";
import { addFirstPicture } from "./first-picture.mjs";
import { optimise } from "./optimise.mjs";
import { step } from "./progress.mjs";
import { addSingle } from "./single.mjs";
import { addTexts } from "./texts.mjs";

/**
 * Removes comments from the document, and adds what web/js/src/start needs to know of the build.
 * @param {string} folder
 */
function finishDocument(folder) {
  const names = readdirSync(folder).sort();
  const hash = createHash("sha256");
  for (const name of names) hash.update(readFileSync(join(folder, name)));
  const build = {
    // Part of each file's address, so that caches don't mix two builds.
    version: hash.digest("hex").slice(0, 16),
    page: names.find((name) => /^highwater-web-\w+\.js$/.test(name))?.slice(0, -".js".length),
    engineBytes: statSync(join(folder, "engine_bg.wasm")).size,
  };
  const path = join(folder, "index.html");
  const page = readFileSync(path, "utf8").replaceAll(/<!--.*?-->/gs, "");
  writeFileSync(path, page.replace('id="build">{}', `id="build">${JSON.stringify(build)}`));
}

/** @param {string} folder */
async function release(folder) {
  const paths = readdirSync(folder).map((name) => join(folder, name));
  const modules = paths.filter((path) => path.endsWith(".wasm"));
  await Promise.all([addFigure(folder, cargoProfile, figure), ...modules.map((path) => optimise(path, cargoProfile))]);
  for (const path of [...paths.filter((path) => path.endsWith(".js")), join(folder, "highwater_figure.js")]) {
    const source = readFileSync(path, "utf8");
    const { code } = transformSync(source, { minify: true, target: "es2022", legalComments: "inline" });
    writeFileSync(path, code);
  }
  finishDocument(folder);
  await step("drawing the first picture", () => addFirstPicture(folder));
}

const { TRUNK_PROFILE: profile, TRUNK_STAGING_DIR: staging } = process.env;
if (!staging) throw new Error("TRUNK_STAGING_DIR is not set: run `cargo xtask build` instead");
const cargoProfile = profile === "release" ? process.env.HIGHWATER_PROFILE || "wasm-release" : "wasm-dev";
const figure = await compileFigure(cargoProfile);
addTexts(staging, figure.texts);
addArticle(staging);
await (profile === "release" ? release(staging) : addFigure(staging, cargoProfile, figure));
addSingle(staging, profile === "release");
