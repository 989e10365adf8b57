// Takes the picture of the manual from dist/, which `cargo xtask build` makes:
//   eval "$(cargo xtask env)" && node e2e/screenshot.mjs
import { join } from "node:path";
import { launch } from "./browser.mjs";
import { ui, use } from "./controls.mjs";
import { seek } from "./page.mjs";
import { serve } from "./server.mjs";

const here = import.meta.dirname;
const site = await serve(join(here, "../dist"));
const browser = await launch();
const context = await browser.newContext({
  viewport: { width: 1366, height: 768 },
  colorScheme: "light",
  locale: "en",
  reducedMotion: "reduce",
});
const page = await context.newPage();
await page.goto(site.url);
await page.locator(ui.editor).waitFor();
// The leader has crashed, and broker 2 has taken over.
await use(page, ui.crashLeader).click();
await page.locator(ui.cure).waitFor();
await seek(page, 13_600);
// Fonts and charts settle with the editor.
await page.waitForTimeout(500);
await page.screenshot({ path: join(here, "../docs/images/playground.png") });
await browser.close();
site.close();
