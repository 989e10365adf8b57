// The first picture is the only part of a release that a browser makes. It must not depend on timing.
import assert from "node:assert/strict";
import { picture } from "../../web/js/first-picture.mjs";
import { by, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { open } from "../page.mjs";

test("the first picture is the same in whatever order attributes were set", async ({ page }) => {
  for (const attributes of ['viewBox="0 0 1 1" class="a"', 'class="a" viewBox="0 0 1 1"']) {
    await page.setContent(`<div id="app"><svg ${attributes}></svg></div>`);
    assert.equal(await page.evaluate(picture, "button"), '<svg class="a" viewBox="0 0 1 1"></svg>');
  }
});

test("the first picture leaves out texts that come or go after a delay", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.crashLeader).click();
  await page.locator(by("state"), { hasText: /\w/ }).waitFor({ state: "attached" });
  const html = await page.evaluate(picture, "button");
  assert.doesNotMatch(html, /Added to the script/);
  assert.equal(html.match(/data-early="state"[^>]*>([^<]*)/)[1], "");
});
