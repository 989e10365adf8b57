// The page starts, under a sub-path, without a word on the console.
import assert from "node:assert/strict";
import { by } from "../controls.mjs";
import { test } from "../harness.mjs";

test("the page starts", async ({ page, url }) => {
  await page.goto(url);
  await page.waitForSelector(by("verdict"));
  assert.match(await page.title(), /Highwater$/);
  assert.equal(await page.textContent("h1"), "Highwater");
});
