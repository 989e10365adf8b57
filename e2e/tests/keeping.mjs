// Nothing that the reader wrote is lost: many scripts, undo, a full or blocked storage, double clicks.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { by, reach, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { blockStorage, editor, link, open, ready, script, stored, write } from "../page.mjs";

const named = (topic) => `topic ${topic}\nproducer web rate=2/s\nrun 9s\n`;
const isStored = (page, words) => page.waitForFunction((words) => Object.values(localStorage).some((it) => it.includes(words)), words);
const notice = (page) => page.locator(by("unstored"));

async function begin(page, text) {
  await use(page, ui.newScript).click();
  await page.waitForSelector(`${ui.editor}:focus`);
  await write(page, text);
}

async function savedFile(page) {
  const [download] = await Promise.all([page.waitForEvent("download"), use(page, ui.saveScript).click()]);
  return [download.suggestedFilename(), readFileSync(await download.path(), "utf8")];
}

test("hundreds of scripts stay, and are listed and found", async ({ page, url }) => {
  await open(page, url);
  await page.evaluate(() => {
    const lines = Array.from({ length: 300 }, (_, n) => `a.${(n + 1).toString(16)}\t\t\ttopic t${n}x\\nrun 1s\n`);
    localStorage.setItem("highwater.scripts.1", lines.join(""));
  });
  await open(page, `${url}?again`);
  await begin(page, named("newest"));
  await isStored(page, "newest");
  await open(page, url);
  assert.equal(await script(page), named("newest"));
  const rows = await reach(page, ui.ownScript);
  await rows.first().waitFor();
  assert.equal(await rows.count(), 10);
  await use(page, ui.allScripts).click();
  await page.waitForSelector(`li:nth-child(11) > ${ui.ownScript}:focus`);
  assert.equal(await rows.count(), 301);
  await use(page, ui.findScript).fill("t299x");
  await rows.nth(1).waitFor({ state: "detached" });
  assert.equal(await rows.count(), 1);
  await page.keyboard.press("Enter");
  await page.waitForSelector(`${by("charts")}[data-partition="t299x/0"]`);
});

test("two tabs keep each other's scripts", async ({ page, url, newPage }) => {
  const other = await newPage();
  for (const it of [page, other]) await open(it, url);
  await begin(page, named("one"));
  await begin(other, named("two"));
  for (const it of [page, other]) {
    const rows = await reach(it, ui.ownScript);
    for (const title of ["one", "two"]) await rows.getByText(title, { exact: true }).waitFor();
  }
});

test("undo doesn't lead into another script", async ({ page, url }) => {
  await open(page, url);
  for (const topic of ["first", "second"]) await begin(page, named(topic));
  await (await reach(page, ui.ownScript)).filter({ hasText: "first" }).click();
  await page.waitForSelector(ui.undo, { state: "detached" });
  const field = await editor(page);
  await field.press("ControlOrMeta+End");
  await page.keyboard.insertText("# more");
  for (let step = 0; step < 4; step += 1) await field.press("ControlOrMeta+z");
  assert.equal(await script(page), named("first"));
  await page.reload();
  await ready(page);
  assert.equal(await script(page), named("first"));
  assert.match(await stored(page), /topic second.+run 9s/);
});

test("a script that is emptied key by key keeps its name", async ({ page, url }) => {
  await open(page, url);
  await begin(page, "run 2s");
  await use(page, ui.renameScript).click();
  await use(page, ui.scriptName).fill("Mine");
  await page.keyboard.press("Enter");
  await page.reload();
  const field = await editor(page);
  await field.press("ControlOrMeta+End");
  while (await script(page)) await field.press("Backspace");
  await page.waitForFunction(() => !location.hash);
  while ((await script(page)) !== "run 2s") await field.press("ControlOrMeta+z");
  assert.equal(await page.title(), "Mine · Highwater");
});

test("a reload keeps an edit if the address follows it while the server is asked", async ({ page, url }) => {
  await open(page, url + link(named("early")));
  await page.waitForFunction(() => location.hash.startsWith("#d1:"));
  await (await editor(page)).press("ControlOrMeta+End");
  const scriptOf = (address) => new URL(address).hash.split("&")[0];
  const old = scriptOf(page.url());
  const followed = page.waitForEvent("request", (request) => request.url().endsWith("?followed"));
  await page.route(url, (route) => followed.then(() => route.continue()));
  // A page that is about to go can't be asked, so it tells.
  await page.evaluate((old) => {
    navigation.addEventListener("currententrychange", () => location.hash.split("&")[0] !== old && fetch("?followed"));
  }, old);
  await page.keyboard.insertText("# more");
  await page.reload();
  await ready(page);
  assert.match(await script(page), /# more/);
});

test("a reload keeps what is being typed in Share", async ({ page, url }) => {
  await open(page, url + link(named("told")));
  await use(page, ui.shareTitle).fill("My title");
  await use(page, ui.shareNote).fill("Look here");
  await page.reload();
  await ready(page);
  assert.match(await script(page), /^# My title\ntopic told\n.* note "Look here"\n/s);
});

test("a full storage is told of until there is room, and the script is offered as a file", async ({ page, url }) => {
  await open(page, url);
  await begin(page, `${named("large")}# ${"words ".repeat(500)}`);
  await isStored(page, "large");
  await page.evaluate(() => {
    for (let size = 1 << 22; size >= 1; size /= 2) {
      try {
        localStorage.setItem("other", (localStorage.getItem("other") ?? "") + "x".repeat(size));
      } catch {
        // The next piece is smaller.
      }
    }
  });
  await begin(page, named("late"));
  await notice(page).getByText("“late” isn't saved").waitFor();
  assert.deepEqual(await savedFile(page), ["late.hw", named("late")]);
  await notice(page).waitFor({ state: "detached" });
  await write(page, `${named("late")}# more\n`);
  await notice(page).waitFor();
  await (await reach(page, ui.deleteScript)).last().click();
  await isStored(page, "# more");
  await notice(page).waitFor({ state: "detached" });
});

test("with a blocked storage, scripts and answers to lessons are offered as files", async ({ page, url }) => {
  await page.addInitScript(blockStorage);
  await open(page, url);
  await begin(page, named("mine"));
  assert.deepEqual(await savedFile(page), ["mine.hw", named("mine")]);
  await open(page, `${url}?again#lesson=1&step=2`);
  await page.waitForSelector(ui.hint);
  const answer = `# Mine.\n${await script(page)}`;
  await write(page, answer);
  assert.equal((await savedFile(page))[1], answer);
});

for (const delay of [0, 200]) {
  test(`a double click adds one line, with ${delay} ms between its halves`, async ({ page, url }) => {
    await open(page, url);
    await (await reach(page, ui.part("crash-1"))).first().dblclick({ delay });
    await ready(page);
    assert.equal((await script(page)).match(/^at /gm).length, 1);
  });
}
