// The script of each release, with today's engine: a cache can put the two together. See releases/README.md.
import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "../harness.mjs";

const RECORDS = join(import.meta.dirname, "../../releases");
/** These records are older than the rule that a record has its script. */
const EARLIER = ["d7591ff9", "0.2.0", "0.3.0", "0.4.0"];
const scriptOf = (release) => (EARLIER.includes(release) ? join(import.meta.dirname, `earlier/${release}.js.txt`) : join(RECORDS, release, "high-water.js.txt"));
const offered = (release) => (existsSync(join(RECORDS, release, "element.txt")) ? readFileSync(join(RECORDS, release, "element.txt"), "utf8").split("\n") : []);
const releases = readdirSync(RECORDS).filter((release) => offered(release).includes("element high-water"));
assert.ok(releases.length > EARLIER.length, "records are never removed");

const CALM = "topic orders replicas=[1,2,3]\nproducer web acks=1 rate=100/s\nat 5s pause brokers 2..3 for 2s\nrun 30s\n";
const LOSS = `${CALM}at 6s crash broker 1\n`;
const LOST = "99 acknowledged records were lost.";
const figure = (id, attributes, script) => `<high-water id="${id}" ${attributes}><pre>${script}</pre></high-water>`;

function publish(site, release, body) {
  site.put(`high-water.${release}.js`, readFileSync(scriptOf(release)), "text/javascript");
  const head = `<meta charset="utf-8"><link rel="icon" href="data:,"><script type="module" src="high-water.${release}.js"></script>`;
  return site.put("book.html", `<!doctype html>${head}<body>${body}`);
}

/** Opens a figure with a release's script. Gives it, and a function that waits for a part of it. */
async function open({ page, site }, release, attributes, script) {
  await page.goto(publish(site, release, `<pre id="earlier" hidden>${LOSS}</pre>${figure("own", attributes, script)}`));
  const own = page.locator("high-water#own");
  return [own, (part, hasText) => own.locator(part, { hasText }).first().waitFor()];
}

/** By the attribute that a release must have. Each gets a function that opens a figure. */
const USES = {
  async show(open) {
    const [own, shows] = await open("", LOSS);
    await shows("#verdict", LOST);
    await shows("#chart text", "99 lost");
    await shows("#stage", /broker 2/i);
    assert.match(await own.locator("a").getAttribute("href"), /#d1:/);
    // Up to 0.2.0, the logs are bars in colours of the engine.
    for (const bar of await own.locator("#stage i").all()) assert.match(await bar.evaluate((it) => getComputedStyle(it).backgroundImage), /gradient/);
    await own.evaluate((element) => element.set("web", "acks", "all"));
    await shows("#verdict", "No acknowledged record was lost");
    const [, says] = await open("", "topik orders\n");
    await says("#verdict", "no statement begins with topik");
  },
  async before(open) {
    const [, shows] = await open('before="#earlier"', LOSS.replace("acks=1", "acks=all"));
    await shows("#compared", "acks");
  },
  async parts(open) {
    const [, shows] = await open('parts="roles lost"', LOSS);
    await shows("#stage text", "99 lost");
    const [, says] = await open('parts="zookeeper"', LOSS);
    await says("#verdict", "no part zookeeper");
  },
  async button(open) {
    const [own, shows] = await open('show="verdict stage" at="6s" button="crash broker 1"', CALM);
    await shows("#stage svg");
    await own.getByRole("button", { name: "crash broker 1" }).click();
    await shows("#verdict", LOST);
  },
  async slider(open) {
    const [own, shows] = await open('show="verdict stage" slider="web acks=1,all"', LOSS);
    await shows("#verdict", LOST);
    await shows("#bar", "acks");
    // A range in 0.4.0, and radio buttons since.
    await own.locator("#bar input").first().press("ArrowRight");
    await shows("#verdict", "No acknowledged record was lost");
  },
  async "side-by-side"(open) {
    const [, shows] = await open('side-by-side="web acks=1,all"', LOSS);
    await shows("#panes > :last-child > b", "acks=all");
    await shows("#panes > :last-child #stage svg");
  },
};

for (const release of releases) {
  for (const [attribute, use] of Object.entries(USES).filter(([name]) => offered(release).includes(`attribute ${name}`))) {
    test(`the script of ${release} runs a figure with ${attribute} on today's engine`, (tools) => use((...figure) => open(tools, release, ...figure)));
  }

  test(`on a page in Chinese, the script of ${release} still tells the result`, async ({ context, site }) => {
    const visitor = await context.browser().newContext();
    const [page, warnings] = [await visitor.newPage(), []];
    page.on("console", (message) => message.type() === "warning" && warnings.push(message.text()));
    await page.goto(publish(site, release, figure("plain", 'lang="zh-CN"', LOSS)));
    const verdict = await page.locator("#verdict b", { hasText: "99" }).innerText();
    // The scripts up to 0.5.0 fetch no language.
    assert.equal(warnings.length, verdict === LOST ? 1 : 0);
    await visitor.close();
  });
}
