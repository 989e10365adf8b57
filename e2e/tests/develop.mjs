// `cargo xtask serve`: what a reader sees of a page that is still being built, and what isn't built again.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { cached } from "../../web/js/cache.mjs";
import { Site } from "../../web/js/develop/site.mjs";
import { by } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, open, ready } from "../page.mjs";

const NOTICE = by("being-built");
const IS_LATER = /^(readers[._]|markdown|high-water|highwater_figure|single)/;
const SETUP = "default.replication.factor=1\ncontroller.quorum.voters=1@a:1,2@b:1,3@c:1\nprocess.roles=broker,controller\n";

/** Gives a test the built page as one that is under way, and the names of its first part. */
const underWay = (body) => async ({ page, site: { root } }) => {
  const site = new Site(root);
  const server = await site.listen(0);
  try {
    await body({ page, site, url: server.url, first: readdirSync(root).filter((name) => !IS_LATER.test(name)) });
    await page.goto("about:blank");
  } finally {
    server.close();
  }
};

test("before its first build, the page says how far that is, and then opens the link by itself", underWay(async ({ page, site, url, first }) => {
  await page.goto(`${url}#p:${encodeURIComponent("topic parcels\nrun 2s\n")}`);
  site.report({ line: "compiling: 30 of 120", share: 0.25 });
  await page.locator(NOTICE, { hasText: /being built.*30 of 120/ }).waitFor();
  assert.equal(await page.getAttribute(`${NOTICE} progress`, "value"), "0.25");
  site.show(first);
  await ready(page);
  await page.waitForSelector(`${by("charts")}[data-partition="parcels/0"]`);
  assert.equal(await page.locator(NOTICE).count(), 0);
}));

for (const [need, address, ask, result] of [
  ["a pasted setup", "", (page) => bring(page, "header.bar", SETUP), by("answer")],
  ["a lesson", "#lesson=1", () => {}, ".lesson"],
  ["a figure", "learn.html", (page) => page.locator("high-water").first().scrollIntoViewIfNeeded(), "high-water #stage svg"],
]) {
  test(`${need} waits for the rest of the build, with a notice`, underWay(async ({ page, site, url, first }) => {
    site.show(first);
    await (address ? page.goto(url + address, { waitUntil: "commit" }) : open(page, url));
    await ask(page);
    await page.locator(NOTICE, { hasText: "still being built" }).waitFor();
    site.finish();
    await page.waitForSelector(result);
    await page.waitForSelector(NOTICE, { state: "detached" });
  }));
}

test("a step of the build runs again only for another input, or after it has failed", async () => {
  const [place, made] = [randomUUID(), []];
  const step = (input) =>
    cached(place, [input], async (folder) => {
      made.push(input);
      writeFileSync(join(folder, "result"), input);
      if (input === "wrong") throw new Error("the step failed");
    });
  for (const input of ["one", "one", "two", "two"]) assert.equal(readFileSync(join(await step(input), "result"), "utf8"), input);
  for (const input of ["wrong", "wrong"]) await assert.rejects(step(input), /the step failed/);
  const folder = await step("one");
  assert.deepEqual(made, ["one", "two", "wrong", "wrong", "one"]);
  assert.equal(readdirSync(dirname(folder)).length, 1, "only the last result is kept");
  rmSync(dirname(folder), { recursive: true });
});
