// `cargo xtask serve`: serves the page, and builds it again after each change.
//   node web/js/develop.mjs PORT [--open]
// The page is up once the engine and the interface are built. A request for another file waits until the rest is.
import { fork, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, watch } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { Site } from "./develop/site.mjs";

const DIST = "dist";
const WATCHED = ["index.html", "web", "crates", "docs/learn", "docs/lessons", "Cargo.toml"];

const { values: options, positionals } = parseArgs({ allowPositionals: true, options: { open: { type: "boolean" } } });

/**
 * Builds a part of the page, in a process of its own so that a change of the build's scripts counts too.
 * @param {"first" | "rest"} part
 * @param {Site} site
 */
async function build(part, site) {
  const child = fork("web/js/page.mjs", ["--dist", DIST, "--part", part]);
  child.on("message", (progress) => site.report(/** @type {import("./progress.mjs").Progress} */ (progress)));
  const [status] = await once(child, "exit");
  return status === 0;
}

/** Watches the sources. The result waits for a change, unless there was one since its last call. */
function watchSources() {
  let [hasChanged, wake] = [false, () => {}];
  for (const path of WATCHED) {
    watch(path, { recursive: true }, (_, name) => {
      if (name?.startsWith(join("js", "dist"))) return;
      hasChanged = true;
      wake();
    });
  }
  return async () => {
    if (!hasChanged) await new Promise((resolve) => (wake = () => resolve(undefined)));
    // Editors write a file in several steps.
    await setTimeout(100);
    hasChanged = false;
  };
}

/** @param {string} url */
function openBrowser(url) {
  /** @type {Record<string, string[]>} */
  const openers = { darwin: ["open"], win32: ["cmd", "/c", "start"] };
  const [program, ...args] = openers[process.platform] ?? ["xdg-open"];
  spawn(program, [...args, url], { stdio: "ignore" }).on("error", () => {});
}

/** @param {Site} site */
async function work(site) {
  const { url } = await site.listen(Number(positionals[0]));
  const nextChange = watchSources();
  console.log(`[serve] building the page; ${url} shows how far that is`);
  if (options.open) openBrowser(url);
  for (let isUp = false; ; await nextChange()) {
    const start = performance.now();
    const seconds = () => `${((performance.now() - start) / 1000).toFixed(1)} s`;
    if (!(await build("first", site))) {
      if (!isUp) throw new Error("the page didn't build");
      console.error("[serve] the build failed: the page stays as it was");
      continue;
    }
    site.show(readdirSync(DIST));
    console.log(isUp ? `[serve] built again in ${seconds()}` : `[serve] the page is on ${url}; the readers and the figure follow`);
    isUp = true;
    const isComplete = await build("rest", site);
    site.finish();
    console.log(isComplete ? `[serve] all is built after ${seconds()}` : "[serve] the build failed: the page has no readers and no figure");
  }
}

try {
  await work(new Site(DIST));
} catch (error) {
  console.error(`error: ${/** @type {Error} */ (error).message}`);
  process.exit(1);
}
