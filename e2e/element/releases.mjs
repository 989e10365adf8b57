// The script of each release, with today's engine: a cache can put the two together. See releases/README.md.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "../harness.mjs";

const RECORDS = join(import.meta.dirname, "../../releases");
const scriptOf = (release) => join(RECORDS, release, "high-water.js.txt");
const releases = readdirSync(RECORDS).filter((release) => existsSync(scriptOf(release)));
assert.ok(releases.length > 0, "records are never removed");

const CALM = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=100/s\nat 5s pause brokers 2..3 for 2s\nrun 30s\n";
const LOSS = `${CALM}at 6s crash broker 1\n`;
const LOST = "99 acknowledged records were lost.";
const figure = (id, attributes, script) => `<high-water id="${id}" ${attributes}><pre>${script}</pre></high-water>`;

function publish(site, release, body) {
  site.put(`high-water.${release}.js`, readFileSync(scriptOf(release)), "text/javascript");
  const head = `<meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="high-water.${release}.js"></script>`;
  return site.put("book.html", `<!doctype html>${head}<body>${body}`);
}

for (const release of releases) {
  test(`the script of ${release} runs its figures on today's engine`, async ({ page, site }) => {
    const figures = [
      figure("plain", "", LOSS),
      figure("button", 'show="verdict stage" at="6s" button="crash broker 1"', CALM),
      figure("slider", 'show="verdict stage" slider="web acks=1,all"', LOSS),
      figure("both", 'side-by-side="web acks=1,all"', LOSS),
      figure("after", 'before="#plain pre"', LOSS.replace("acks=1", "acks=all")),
      figure("wrong", "", "topik orders\n"),
    ];
    await page.goto(publish(site, release, figures.join("")));
    const shows = async (id, part, hasText) => {
      await page.locator(`high-water#${id}`).evaluate((element) => element.scrollIntoView());
      await page.locator(`high-water#${id}`).locator(part, { hasText }).first().waitFor();
    };
    await shows("plain", "#verdict", LOST);
    for (const part of ["#stage text", "#chart text"]) await shows("plain", part, "99 lost");
    assert.match(await page.locator("#plain a").getAttribute("href"), /#d1:/);
    await page.locator("#plain").evaluate((element) => element.set("web", "acks", "all"));
    await shows("plain", "#verdict", "No acknowledged record was lost");

    await shows("button", "#stage svg");
    await page.getByRole("button", { name: "crash broker 1" }).click();
    await shows("button", "#verdict", LOST);
    await shows("slider", "#verdict", LOST);
    await page.getByRole("radio", { name: "all" }).check();
    await shows("slider", "#verdict", "No acknowledged record was lost");
    await shows("both", "#panes > :last-child #stage svg");
    await shows("after", "#compared", "acks");
    await shows("wrong", "#verdict", "no statement begins with topik");
  });

  test(`on a page in Chinese, the script of ${release} still tells the result`, async ({ context, site }) => {
    const visitor = await context.browser().newContext();
    const [page, warnings] = [await visitor.newPage(), []];
    page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
    await page.goto(publish(site, release, figure("plain", 'lang="zh-CN"', LOSS)));
    const verdict = await page.locator("#verdict b", { hasText: "99" }).innerText();
    // The script of 0.5.0 fetches no language.
    assert.equal(warnings.length, verdict === LOST ? 1 : 0);
    await visitor.close();
  });
}
