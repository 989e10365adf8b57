// Sites that documentation tools have made (e2e/tools.mjs): the script runs, and can be read without
// JavaScript. Slides are in hosts.mjs.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "../harness.mjs";

const LOST = "99 acknowledged records were lost.";
const site = process.argv[process.argv.indexOf("--site") + 1];
const tools = readdirSync(site, { withFileTypes: true }).filter((entry) => entry.isDirectory() && entry.name !== "reveal.js");

for (const { name } of tools) {
  test(`a script runs in a page of ${name}`, async ({ context, url }) => {
    // Use separate contexts, because messages of these tools on the console don't matter here.
    for (const javaScriptEnabled of [true, false]) {
      const visitor = await context.browser().newContext({ javaScriptEnabled });
      await visitor.route(/^(?!http:\/\/127)/, (route) => route.fulfill({ body: "" }));
      const page = await visitor.newPage();
      const complaints = [];
      page.on("console", (message) => /hydrat|React error/i.test(message.text()) && complaints.push(message.text()));
      page.on("pageerror", ({ message }) => /hydrat|React error/i.test(message) && complaints.push(message));
      await page.goto(`${url}${name}/`);
      const scripts = page.locator("pre", { hasText: "brokers 1..3" });
      assert.ok(await scripts.first().isVisible());
      assert.ok(await page.locator("p", { hasText: /^After\.$/ }).isVisible(), "the page goes on as text");
      if (javaScriptEnabled) {
        const figures = page.locator("high-water");
        await figures.nth((await scripts.count()) - 1).waitFor({ state: "attached" });
        assert.equal(await figures.count(), await scripts.count());
        if (name !== "vite") {
          const picture = figures.last().locator("img").first();
          await picture.scrollIntoViewIfNeeded();
          await picture.evaluate((image) => image.decode());
          await page.screenshot({ path: join(site, "..", `${name}.png`) });
          await picture.click();
        }
        for (const figure of await figures.all()) {
          await figure.evaluate((element) => element.scrollIntoView());
          await figure.locator("#verdict b", { hasText: LOST }).waitFor();
        }
        const link = figures.first().locator("#top > a");
        if (name === "vite") assert.equal(await link.isVisible(), false, "there is no playground beside a bundle");
        else assert.match(await (await fetch(await link.getAttribute("href"))).text(), /highwater-web/);
        assert.deepEqual(complaints, []);
      }
      await visitor.close();
    }
  });
}
