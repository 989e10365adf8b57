// Finds out what a first visit runs of the engine, so that a release loads that first
// (web/js/split.mjs): the page with its first example, a failure, a look around, and a changed script.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { launch } from "./browser.mjs";
import { by, hold, open, seek, write } from "./page.mjs";
import { serve } from "./server.mjs";

const SCRIPT = `brokers 1..3
topic orders min.insync.replicas=2
producer web rate=50/s
at 3s crash broker 2
run 10s
`;
/** The engine rests when it has worked for a while. On a busy machine that is always. */
const clock = (step) => `let now = 0; performance.now = () => (now += ${step});`;
const VISITS = [
  { width: 390, height: 844, locale: "en", before: clock(0) },
  { width: 390, height: 844, locale: "zh-CN", before: clock(5) },
  { width: 640, height: 360, locale: "zh-TW", before: clock(100) },
  // Charts shrink where they don't fit, and have other forms on a small laptop or a tablet.
  { width: 1440, height: 900, locale: "en" },
  { width: 1440, height: 1200, locale: "en", before: clock(100) },
  { width: 1280, height: 680, locale: "zh-CN" },
  { width: 820, height: 1180, locale: "zh-CN" },
];

/** In the worker: the first bytes of the engine's memory, a digit each. */
async function digits(size) {
  const engine = self.location.href.replace("worker.js", "engine.js");
  const { memory } = await (await import(engine)).default();
  return new Uint8Array(memory.buffer, 0, size).join("");
}

/**
 * Visits the page in `folder` with an engine that records (web/js/recorder.mjs). Returns the bytes that it
 * had set, as arrays with holes: when it had answered a click on a phone, and on all screens in the end.
 */
export async function firstVisit(folder, recorder) {
  const browser = await launch();
  const site = await serve(folder);
  site.put("engine_bg.wasm", recorder.bytes, "application/wasm");
  const worker = readFileSync(join(folder, "worker.js"), "utf8");
  const ran = [[], []];
  try {
    for (const { width, height, locale, before = "" } of VISITS) {
      const page = await browser.newPage({ viewport: { width, height }, locale });
      site.put("worker.js", before + worker, "text/javascript");
      // Builds run on busy machines too.
      page.setDefaultTimeout(180_000);
      const note = async (stage) => {
        await page.waitForSelector(":root:not([data-busy])");
        const set = await page.workers()[0].evaluate(digits, recorder.size);
        for (const { index } of set.matchAll("1")) ran[stage][index] = true;
      };
      const isPhone = width < 820;
      const bringRest = isPhone ? await hold(page, "**/*_1.wasm*") : () => {};
      await open(page, site.url);
      // Most readers click only after the page has written its address.
      if (!isPhone && !before) await page.waitForFunction(() => location.hash);
      await page.click(by("crash-leader"));
      await page.waitForSelector(by("cure"));
      if (isPhone) await note(0);
      bringRest();
      await page.waitForSelector(by("compare"), { state: "attached" });
      // The address follows a moment later.
      await page.waitForFunction(() => location.hash.includes("&why="));
      await seek(page, 5000);
      const tabs = isPhone ? ["tab-script", "tab-charts", "tab-events", "tab-cluster"] : [];
      for (const button of ["why-worst", ...tabs]) {
        await page.click(by(button));
        await page.waitForSelector(":root:not([data-busy])");
      }
      await page.click(by("cure"));
      await page.waitForSelector(`${by("verdict")}[data-tone="fair"]`);
      // On a phone the script is on a page of its own.
      if (width > 1000) await write(page, SCRIPT);
      await note(1);
      await page.close();
    }
  } finally {
    await browser.close();
    site.close();
  }
  return ran;
}
