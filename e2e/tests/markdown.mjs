// The parser of lessons loads when a lesson is opened.
import assert from "node:assert/strict";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { open } from "../page.mjs";

const LESSON = "# A short lesson\n\nSee what *one* topic does.\n\n```hw\ntopic orders\nrun 2s\n```\n";

test("without its parser, a lesson's link stays in the address, and the next try loads the parser", async ({ page, url }) => {
  let missing = true;
  await page.route("**/markdown_bg.wasm*", (route) => (missing ? route.fulfill({ contentType: "text/html", body: "<p>Log in" }) : route.continue()));
  const link = `${url}#p:${encodeURIComponent(LESSON)}`;
  await open(page, link);
  await page.locator(by("note")).getByText("The lessons didn't load").waitFor();
  assert.equal(page.url(), link);
  missing = false;
  await use(page, ui.learn).click();
  await page.waitForSelector(by("lesson"));
  await page.goto(link);
  await page.getByRole("heading", { name: "A short lesson" }).waitFor();
});
