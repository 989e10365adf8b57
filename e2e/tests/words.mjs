// The page's texts contain no internal ids, no hashes, no values as Rust prints them, no placeholders, and nothing
// in another language. This tour shows each kind of element once, for the interface's own texts. The engine's texts
// for every example are checked natively, by the same rules: web/engine/src/state/tests/wording.rs.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { highwater } from "../cli.mjs";
import { by, reach, tab, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { link, open, preset, seek, write } from "../page.mjs";

const RULES = JSON.parse(readFileSync(new URL("../../web/engine/tests/wording.json", import.meta.url), "utf8"));

/** Every text of the page, visible, hidden or read out, except the script itself. */
function texts(page) {
  return page.evaluate((language) => {
    const found = new Set();
    const own = `.editor, script, style, textarea, input, pre, code, ${language}`;
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      if ((node.parentElement ?? node).closest(own)) continue;
      if (node.nodeType === Node.TEXT_NODE) found.add(node.data.trim());
      else for (const name of ["aria-label", "title", "placeholder"]) found.add(node.getAttribute(name)?.trim());
    }
    return [...found].filter(Boolean);
  }, ui.language);
}

/** Whether a stretch of Latin letters has three words that are neither names nor quoted. */
function isEnglish(text) {
  const plain = text.replaceAll(new RegExp(RULES["names and quotations"], "gu"), "·");
  const isWord = (word) => /^[a-z']{2,}$/.test(word) && !RULES["words of Kafka that Chinese uses"].includes(word);
  return plain.split(/[^A-Za-z' ]+/).some((run) => run.split(" ").filter(isWord).length >= 3);
}

const matches = (text, [first, ...rest]) => !first || (text.match(new RegExp(first, "gu")) ?? []).some((found) => matches(found, rest));

function complaints(text, lang) {
  const rules = Object.entries({ ...RULES.forbidden, ...(lang !== "en" && RULES["forbidden in Chinese"]) });
  const found = rules.filter(([, patterns]) => matches(text, patterns)).map(([what]) => what);
  return lang !== "en" && isEnglish(text) ? [...found, "English"] : found;
}

test("what must not be shown is recognised", async () => {
  for (const [samples, count] of [[RULES.bad, 1], [RULES.good, 0]]) {
    for (const [lang, texts] of Object.entries(samples)) {
      for (const text of texts) assert.equal(complaints(text, lang).length, count, text);
    }
  }
});

const IDLE = "brokers 1..3\ntopic orders replicas=[1,2,3]\nrun 5s\n";
const HEALTHY = `${IDLE}producer web rate=20/s\n`;
const ZOOKEEPER = `kafka 2.6\n${HEALTHY}consumer a group.id=app\nat 1s slow disk of broker 2 latency=200ms for 10s\n`;
const LATE = "brokers 1..3\nlink broker 1 <-> brokers 2..3 latency=200ms\ntopic orders replicas=[1,2,3]\nproducer web rate=50/s\nat 1s produce web 1\nrun 20s\n";

/** The menu, before it quotes the scripts that the tour writes. */
async function tourOfMenu(page, look) {
  await reach(page, ui.anyExample);
  await look("the examples", ui.anyExample);
  const ids = await page.locator(ui.anyExample).evaluateAll((items) => items.map((item) => item.dataset.preset));
  const listed = JSON.parse((await highwater(["presets", "--json"])).stdout);
  for (const { id } of listed.filter(({ id }) => !ids.includes(id))) {
    await use(page, ui.findScript).fill(id);
    await page.waitForSelector(ui.example(id));
  }
  await page.keyboard.press("Escape");
}

/** What runs say in which nothing, or nothing bad, happens. */
async function tourOfQuietRuns(page, look) {
  await tab(page, "records");
  await look("no producer", `${by("records")}:not(:has(.chips)) .none`);
  await write(page, HEALTHY);
  await look("no troubles", by("records-empty"), /^\s*No problems/);
  await write(page, LATE);
  await look("late records", ui.whyWorst, /^Why were records late\?$/);
  await write(page, ZOOKEEPER);
  await tab(page, "details");
  await look("a group", by("group-table"));
  await seek(page, 2_000);
  await look("totals", `${by("details")} dl`, /^In the whole run$/, "title");
  await tab(page, "logs");
  await look("a slow disk", by("slow-2"), /200 ms/, "title");
  await tab(page, "controller");
  await look("ZooKeeper", by("zookeeper"));
  await look("clients", by("clients"), /up to 2\.000 s/);
}

async function tourOfExamples(page, look) {
  await preset(page, "five-brokers");
  await tab(page, "controller");
  await look("many partitions", by("overview"));
  await preset(page, "min-insync-replicas");
  await use(page, ui.advise).click();
  await look("advice", `${by("advice")}[data-finished="true"] .harm:has(li.fully) li.weaker`, /Weaker durability/);
  await page.keyboard.press("Escape");

  await preset(page, "sync-vs-async");
  await tab(page, "controller");
  await use(page, ui.chart("latency")).click();
  await look("a further chart", by("graph-latency"));
  await tab(page, "events");
  await use(page, ui.filter).selectOption("all");
  await look("events", by("why"));
  await seek(page, 15_000);
  await tab(page, "logs");
  await look("lost records", `${by("stage")} .cells`, /\d lost/);
  await reach(page, ui.details);
  await look("More", ui.details);
  await page.keyboard.press("Escape");
  await use(page, ui.help).click();
  await look("the help", "dialog.help[open]");
  await page.keyboard.press("Escape");
  await use(page, ui.legend).click();
  await look("the legend", "dialog.legend[open]");
}

for (const lang of ["en", "zh-Hans"]) {
  test(`each kind of element is shown, with nothing that is not for readers: ${lang}`, async ({ page, url }) => {
    const found = new Map();
    /** Waits for an element, and reads the page. In English, that element's text or attribute has these `words`. */
    const look = async (where, selector, words, attribute) => {
      const element = page.locator(`:root:not([data-busy]) ${selector}`).first();
      await element.waitFor();
      if (words && lang === "en") assert.match(await (attribute ? element.getAttribute(attribute) : element.textContent()), words);
      for (const text of await texts(page)) {
        if (!found.has(text)) found.set(text, complaints(text, lang).map((what) => `${where}: ${what}: ${text}`));
      }
    };
    await open(page, `${url}?lang=${lang}${link(IDLE)}`);
    await tab(page, "controller");
    for (const tour of [tourOfMenu, tourOfQuietRuns, tourOfExamples]) await tour(page, look);
    assert.deepEqual([...found.values()].flat(), []);
  });
}
