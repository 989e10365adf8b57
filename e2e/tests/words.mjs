// The page's texts on every example contain no internal ids, no hashes, no values as Rust prints
// them, no placeholders, and nothing in another language.
import assert from "node:assert/strict";
import { highwater } from "../cli.mjs";
import { test } from "../harness.mjs";
import { by, open, preset, script, tab } from "../page.mjs";

const FORBIDDEN = {
  "a rule, a guarantee or a scenario": /(?<![\w.:/=-])(?:R\d+\.\d+\w?|[IS]\d{1,2})(?![\w.=-])/,
  "a recorded case": /(?<![\w./-])(?:j5|u1|w1|[a-z]\d{1,2}(?:-[a-z]+){2,})(?![\w.-])/,
  "a hash": /\b(?=\w*\d)(?=\w*[a-f])[0-9a-f]{12,}\b/,
  "a value of the program": /\b[A-Z]\w*[a-z]\w*\([\dA-Z]|\b\w+::\w/,
  "a place to fill in": /[{}]|undefined|\bNaN\b/,
};
// Kafka's words that are also used in Chinese.
const KAFKA =
  /^(acks|all|batch|broker|brokers|controller|elr|epoch|fetch|follower|hw|isr|kafka|leader|leo|log|offset|page|cache|partition|process|producer|quorum|raft|send|session|tick|topic|unclean|zookeeper)$/i;

/** Every text of the page, visible, hidden or read out, except the script itself. */
function texts(page) {
  return page.evaluate(() => {
    const found = new Set();
    const own = ".editor, script, style, textarea, input, pre, code, [data-testid=language]";
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      if ((node.parentElement ?? node).closest(own)) continue;
      if (node.nodeType === Node.TEXT_NODE) found.add(node.data.trim());
      else for (const name of ["aria-label", "title", "placeholder"]) found.add(node.getAttribute(name)?.trim());
    }
    return [...found].filter(Boolean);
  });
}

/** Four words or more of English in a row that are neither names nor quoted. */
function isEnglish(text) {
  const plain = text.replaceAll(/`[^`]*`|\S*[\d._=/:-]\S*/g, "·");
  return plain.split(/[^A-Za-z' ]+/).some((run) => {
    const words = run.split(" ").filter((word) => /^[a-z']{2,}$/.test(word) && !KAFKA.test(word));
    return words.length >= 3;
  });
}

function complaints(texts, lang) {
  const found = texts.flatMap((text) =>
    Object.entries(FORBIDDEN)
      .filter(([, pattern]) => pattern.test(text))
      .map(([what]) => `${what}: ${text}`),
  );
  if (lang === "en") return found;
  const english = texts.filter(isEnglish).map((text) => `English: ${text}`);
  const colons = texts.filter((text) => /\p{Script=Han}/u.test(text) && /: /.test(text));
  return [...found, ...english, ...colons.map((text) => `a half-width colon: ${text}`)];
}

test("what must not be shown is recognised", async () => {
  const bad = [
    "Kept (I12)", "by R6.5", "S9", "see w1", "j5-dropped-replica-leads", "trace 6de3124a2b9f2049",
    "Crash(NodeId(1))", "at { $time }", "NaN s",
  ];
  for (const text of bad) assert.equal(complaints([text], "en").length > 0, true, text);
  const good = [
    "ISR [1,2]", "KIP-903", "E0205", "1.5 s", "d1", "acks=all (KIP-966)", "Kafka (KRaft)", "send()",
    "KAFKA-19130", "3 of 3",
  ];
  assert.deepEqual(complaints(good, "en"), []);
  assert.equal(complaints(["the leader has crashed at 3 s"], "zh-Hans").length, 1);
  assert.equal(complaints(["5 s: broker 2 暂停"], "zh-Hans").length, 1);
  assert.deepEqual(complaints(["leader epoch 3", "unclean.leader.election.enable 为 true"], "zh-Hans"), []);
});

const PARTS = 6;
for (const [lang, part] of ["en", "zh-Hans"].flatMap((lang) => [0, 1, 2, 3, 4, 5].map((part) => [lang, part]))) {
  test.long(`examples run as expected, and show nothing that is not for readers: ${lang}, part ${part}`, async ({ page, url }) => {
    await open(page, `${url}?lang=${lang}`);
    const found = new Map();
    const look = async (where) => {
      for (const text of complaints(await texts(page), lang)) found.set(text, found.get(text) ?? where);
    };
    await page.click(by("presets"));
    await page.waitForSelector(by("find-script"));
    await look("menu");
    const menu = page.locator("[data-preset]");
    const ids = await menu.evaluateAll((items) => items.map((item) => item.dataset.preset));
    assert.ok(ids.length > 30, `${ids.length} examples`);
    const listed = JSON.parse((await highwater(["presets", "--json"])).stdout);
    assert.deepEqual(listed.filter(({ id }) => !ids.includes(id)), []);
    await page.keyboard.press("Escape");
    for (const [i, id] of ids.filter((_, i) => i % PARTS === part).entries()) {
      await preset(page, id);
      await page.waitForSelector(`${by("problems")}[data-count="0"]`);
      if (/^expect /m.test(await script(page))) {
        const { held, expected } = await page.locator(by("verdict")).evaluate((element) => ({ ...element.dataset }));
        assert.equal(held, expected, id);
      }
      for (const name of ["logs", "controller"]) {
        await tab(page, name);
        if (name === "controller") await page.click(by("metrics-toggle"));
        await look(`${id}, ${name}`);
      }
      await tab(page, "events");
      await page.selectOption(by("filter"), "all");
      await page.waitForSelector(by("why"));
      await look(id);
      // Advice takes a moment, and its sentences are the same everywhere.
      if (i < 2) {
        await page.click(by("more"));
        await page.waitForSelector('[data-act="details"]');
        await look(`${id}, menu`);
        const advise = page.locator('[data-act="advise"]');
        if ((await advise.count()) > 0) {
          await advise.click();
          await page.waitForSelector(by("advice"));
          await look(`${id}, advice`);
        }
        await page.keyboard.press("Escape");
      }
    }
    for (const dialog of ["help", "legend"]) {
      if ((await page.locator(by(dialog)).count()) === 0) continue;
      await page.click(by(dialog));
      await look(dialog);
      await page.keyboard.press("Escape");
    }
    assert.deepEqual([...found].map(([text, where]) => `${where}: ${text}`), []);
  });
}
