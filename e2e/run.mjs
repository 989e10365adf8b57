// Runs the end to end tests: every module of e2e/tests, one page a test, in headless Chromium, as many at
// a time as there are processors.
//   node e2e/run.mjs [--long]     the usual tests, or the long ones; both with --all
//   node e2e/run.mjs FILTER       all tests whose name or file holds FILTER
//   node e2e/run.mjs --list FILE  the tests that FILE names, one a line
// dist/ must hold the page (`cargo xtask build`). `cargo xtask test e2e [FILTER]` does all of it.
// With `--tests element --site FOLDER` it runs those of e2e/element on the files in FOLDER.
import { mkdirSync, readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { launch, SHORT_VISITS, watch } from "./browser.mjs";
import { tests } from "./harness.mjs";
import { serve } from "./server.mjs";

const LIMIT_MS = 180_000;
const here = import.meta.dirname;
const pictures = join(here, "../test-results");

const ACTIONS = [
  ...["click", "fill", "press", "selectOption", "check", "uncheck", "focus", "hover", "tap", "type"],
  ...["move", "up", "down", "insertText", "setViewportSize"],
];

/** Has what a test does to a page end when the page's engine, a worker, has answered. */
function followUp(page) {
  const settled = () => window.releaseEngine || !document.documentElement.hasAttribute("data-busy");
  const wrap = (owner, pageOf) => {
    for (const name of ACTIONS.filter((name) => name in owner)) {
      const act = owner[name];
      owner[name] = async function (...args) {
        const result = await act.apply(this, args);
        await pageOf(this).waitForFunction(settled).catch((error) => {
          if (!pageOf(this).isClosed()) throw error;
        });
        return result;
      };
    }
    owner.followsUp = true;
  };
  for (const owner of [page, page.keyboard, page.mouse]) wrap(owner, () => page);
  const locators = Object.getPrototypeOf(page.locator("html"));
  if (!locators.followsUp) wrap(locators, (locator) => locator.page());
}

async function runTest({ name, body }, browser, site) {
  // With motion, the clock would run from the start.
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce" });
  context.setDefaultTimeout(20_000);
  const complaints = watch(context);
  const tools = { context, site, url: site.url, newPage: () => context.newPage() };
  const run = async () => {
    context.on("page", followUp);
    tools.page = await context.newPage();
    await body(tools);
    if (complaints.length > 0) throw new Error(`the page complains:\n${complaints.join("\n")}`);
    await context.close();
  };
  let timer;
  const limit = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`nothing loaded for ${LIMIT_MS} ms, and no end`)), LIMIT_MS);
  });
  // Tests that open many pages may take longer, on a busy machine above all.
  context.on("request", () => timer.refresh());
  try {
    await Promise.race([run(), limit]);
  } catch (error) {
    mkdirSync(pictures, { recursive: true });
    const picture = join(pictures, `${name.replaceAll(/\W+/g, "-")}.png`);
    await tools.page?.screenshot({ path: picture, timeout: 5_000 }).catch(() => {});
    if (complaints.length > 0) error.message += `\nthe console: ${complaints.join("\n")}`;
    throw error;
  } finally {
    clearTimeout(timer);
  }
}

const { values: from, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    long: { type: "boolean", default: false },
    all: { type: "boolean" },
    list: { type: "string" },
    tests: { type: "string", default: "tests" },
    site: { type: "string", default: join(here, "../dist") },
  },
});
const [filter] = positionals;
for (const file of readdirSync(join(here, from.tests)).sort()) {
  if (file.endsWith(".mjs")) await import(`./${from.tests}/${file}`);
}

function listed(path) {
  const lines = readFileSync(path, "utf8").split(/\r?\n/).filter((line) => line && !line.startsWith("#"));
  return lines.map((line) => {
    const found = tests.find(({ name, file }) => line === `${file}: ${name}`);
    if (!found) throw new Error(`${path} names a test that doesn't exist: ${line}`);
    return found;
  });
}

const isChosen = ({ name, file, long }) => (filter ? name.includes(filter) || file.includes(filter) : from.all || long === from.long);
const chosen = from.list ? listed(from.list) : tests.filter(isChosen);
let [next, failed] = [0, 0];

/** Takes one test after another, with a browser and a server of its own. */
async function work() {
  const site = await serve(from.site);
  let browser = await launch(SHORT_VISITS);
  while (next < chosen.length) {
    const test = chosen[next++];
    const start = performance.now();
    try {
      await runTest(test, browser, site);
      console.log(`ok ${test.file}: ${test.name} (${Math.round(performance.now() - start)} ms)`);
    } catch (error) {
      failed += 1;
      console.log(`FAILED ${test.file}: ${test.name}\n${error.stack ?? error}`);
      // Its page may never answer again, nor let its browser close.
      browser.close().catch(() => {});
      browser = await launch(SHORT_VISITS);
    }
  }
}

await Promise.all(Array.from({ length: Math.min(availableParallelism(), chosen.length) }, work));
console.log(`${chosen.length - failed} passed, ${failed} failed`);
// This ends the browsers, too.
process.exit(failed > 0 || chosen.length === 0 ? 1 : 0);
