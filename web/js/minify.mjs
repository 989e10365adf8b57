// Puts the texts that are loaded on demand beside the page. For a release, it also splits the
// programs, minifies scripts and styles, and draws the first picture. Trunk's hook `post_build` calls
// this before dist/ exists. Bundles of web/js/build.mjs are already minified.
import { transformSync } from "esbuild";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { LANGUAGES } from "./languages.mjs";

const { TRUNK_PROFILE: profile, TRUNK_STAGING_DIR: staging } = process.env;

const texts = ["run", "--quiet", "-p", "highwater-words", "--example", "files"];
execFileSync("cargo", [...texts, "--", staging], { stdio: "inherit" });

// `web/src/engine/lessons.rs` reads the lessons. Their translations end like `.zh-CN.md`.
const lessons = readdirSync("docs/lessons").filter((name) => /^\d+-[\w-]+\.md$/.test(name)).sort();
for (const lang of LANGUAGES) {
  const { language, region } = new Intl.Locale(lang).maximize();
  const ending = lang === "en" ? ".md" : `.${language}-${region}.md`;
  const read = (name) => readFileSync(join("docs/lessons", name.replace(/\.md$/, ending)), "utf8");
  writeFileSync(join(staging, `lessons-${lang}.txt`), lessons.map(read).join("\f"));
}

if (profile === "release") {
  const { split, tell } = await import("./split.mjs");
  await split(staging);
  for (const entry of readdirSync(staging, { recursive: true, withFileTypes: true })) {
    const loader = extname(entry.name).slice(1);
    if (!entry.isFile() || !["js", "css"].includes(loader)) continue;
    const path = join(entry.parentPath, entry.name);
    const options = { loader, minify: true, target: "es2022", legalComments: "inline" };
    const { code } = transformSync(readFileSync(path, "utf8"), options);
    writeFileSync(path, code);
  }
  const path = join(staging, "index.html");
  const page = readFileSync(path, "utf8").replaceAll(/<!--.*?-->/gs, "");
  // The browser asks for the programs as soon as it has read these links: before the styles.
  const links = /<link\s+rel="(module)?preload"[^>]*>/g;
  const early = page.replaceAll(links, "").replace("</title>", `$&${page.match(links).join("")}`);
  writeFileSync(path, early);
  // Caches must not mix the files with those of another build.
  const hash = createHash("sha256");
  for (const name of readdirSync(staging).sort()) hash.update(readFileSync(join(staging, name)));
  tell(staging, { version: hash.digest("hex").slice(0, 16) });
  const { addFirstPicture } = await import("../../e2e/first-picture.mjs");
  const { withoutBrowser } = await import("../../e2e/browser.mjs");
  await addFirstPicture(staging).catch(withoutBrowser("index.html has no first picture"));
}
