// Where the keyboard is when a menu's rows are replaced.
import { ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { open } from "../page.mjs";

test("a menu whose panel has the focus gives it to the first of its new rows", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.part("more-3")).press("Enter");
  await page.waitForSelector(`${ui.entry("Crash")}:focus`);
  await page.evaluate(() => document.activeElement.closest(".popup").focus());
  await use(page, ui.entry("LastRecord")).dispatchEvent("click");
  await page.waitForSelector(`${ui.entry("Stage")}:focus`);
});
