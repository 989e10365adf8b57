// `highwater open`: the page that the command line tool contains saves its script to a file.
import assert from "node:assert/strict";
import { chmodSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { Agent, get } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { serveFile } from "../cli.mjs";
import { by, find, reach, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { blockStorage, editor, holdEngine, open, ready, replaceAll, script, stored, write } from "../page.mjs";

const SCRIPT = `# Mine
brokers   1..3
topic shared replicas=[3,1,2]
producer web rate=20/s
run 20s
`;

const shows = (page, topic) => page.waitForSelector(`${by("charts")}[data-partition="${topic}/0"]`);

const isListed = async (page, name) => (await reach(page, ui.ownScript)).getByText(name).waitFor();

/** Waits until the file holds this text. */
async function holds(file, text) {
  const read = () => (readdirSync(join(file, "..")).includes("orders.hw") ? readFileSync(file, "utf8") : "");
  while (read() !== text) await new Promise((resolve) => setTimeout(resolve, 20));
}

/** Serves a file with `text` (no file, if there is none) during a test. */
async function withFile(page, text, body, name = "orders.hw") {
  const folder = mkdtempSync(join(tmpdir(), "highwater-"));
  const file = join(folder, name);
  if (text !== undefined) writeFileSync(file, text);
  const tool = await serveFile(file);
  try {
    await body({ ...tool, file, folder });
  } finally {
    // The page looks at the file as long as it is open.
    await page.close();
    tool.end();
    rmSync(folder, { recursive: true });
  }
}

test("the page saves to the file that it was opened with", async ({ page }) =>
  withFile(page, SCRIPT, async ({ url, file }) => {
    await open(page, url);
    assert.equal(await script(page), SCRIPT);
    assert.equal(await page.title(), "Mine · Highwater");
    // Another script, all at once.
    const other = "brokers 1..3\ntopic other replicas=[1,2,3]\nrun 9s\n";
    await write(page, other);
    await holds(file, other);
    // What another program writes is shown.
    writeFileSync(file, SCRIPT);
    await shows(page, "shared");
    // A reload shows what it has written since.
    await page.evaluate(() => Object.defineProperty(document, "hidden", { value: true }));
    const theirs = SCRIPT.replaceAll("shared", "parcels");
    writeFileSync(file, theirs);
    await page.reload();
    await shows(page, "parcels");
    assert.equal(await script(page), theirs);
    assert.equal(await page.title(), "Mine · Highwater");
  }));

test("a file that has changed meanwhile stays, and a new one gets the script", async ({ page, context }) =>
  withFile(page, SCRIPT, async ({ url, file, folder }) => {
    // The page doesn't hear of the change, not even by a request that is already on its way.
    await context.route("**/file/0", (route) =>
      route.request().method() === "GET" ? route.fulfill({ body: SCRIPT }) : route.continue(),
    );
    await open(page, url);
    writeFileSync(file, "# theirs\n");
    const mine = `${SCRIPT}# more\n`;
    await write(page, mine);
    const note = page.locator(by("file-note"));
    await note.getByText("orders-2.hw").waitFor();
    await find.buttonOf(note).click();
    assert.equal(await note.count(), 0);
    await isListed(page, "orders-2.hw");
    assert.deepEqual(readdirSync(folder).sort(), ["orders-2.hw", "orders.hw"]);
    assert.equal(readFileSync(join(folder, "orders-2.hw"), "utf8"), mine);
    assert.equal(readFileSync(file, "utf8"), "# theirs\n");
  }));

for (const order of ["before", "after"]) {
  test(`typing just ${order} the page hears of another program's text goes into a copy`, async ({ page }) =>
    withFile(page, SCRIPT, async ({ url, file, folder }) => {
      await open(page, url);
      const field = await editor(page);
      await page.evaluate(holdEngine);
      const [mine, theirs] = [`${SCRIPT}# mine\n`, `${SCRIPT}# theirs\n`];
      if (order === "before") await replaceAll(field, mine);
      writeFileSync(file, theirs);
      await page.waitForFunction((theirs) => window.highwaterFile.text === theirs, theirs);
      if (order === "after") await replaceAll(field, mine);
      await page.evaluate(() => window.releaseEngine());
      await page.locator(by("file-note")).getByText("orders-2.hw").waitFor();
      assert.equal(readFileSync(join(folder, "orders-2.hw"), "utf8"), mine);
      assert.equal(readFileSync(file, "utf8"), theirs);
      await page.waitForFunction((mine) => document.querySelector(".editor textarea").value === mine, mine);
      assert.equal(await script(page), mine);
    }));
}

test("typing after another program's text is shown goes into the file", async ({ page }) =>
  withFile(page, SCRIPT, async ({ url, file, folder }) => {
    await open(page, url);
    await editor(page);
    const theirs = SCRIPT.replaceAll("shared", "parcels");
    writeFileSync(file, theirs);
    await shows(page, "parcels");
    await write(page, `${theirs}# mine\n`);
    await holds(file, `${theirs}# mine\n`);
    assert.deepEqual(readdirSync(folder), ["orders.hw"]);
  }));

test("the last keys reach the file when the tab closes before the engine has read them", async ({ page }) =>
  withFile(page, SCRIPT, async ({ url, file }) => {
    await open(page, url);
    const field = await editor(page);
    await page.evaluate(holdEngine);
    await replaceAll(field, `${SCRIPT}# more\n`);
    await page.close({ runBeforeUnload: true });
    await holds(file, `${SCRIPT}# more\n`);
  }));

test("a file from Windows is saved in its own form", async ({ page }) => {
  const windows = (text) => `\ufeff${text.replaceAll("\n", "\r\n")}`;
  await withFile(page, windows(SCRIPT), async ({ url, file, folder }) => {
    await open(page, url);
    await page.waitForResponse("**/file/0");
    await write(page, `${SCRIPT}# more\n`);
    await holds(file, windows(`${SCRIPT}# more\n`));
    assert.deepEqual(readdirSync(folder), ["orders.hw"]);
  });
});

test("a read-only file stays, and a copy gets the script", async ({ page }) =>
  withFile(page, SCRIPT, async ({ url, file, folder }) => {
    chmodSync(file, 0o444);
    await open(page, url);
    await write(page, `${SCRIPT}# more\n`);
    await page.locator(by("file-note")).getByText("orders.hw is read-only").waitFor();
    assert.equal(readFileSync(join(folder, "orders-2.hw"), "utf8"), `${SCRIPT}# more\n`);
    assert.equal(readFileSync(file, "utf8"), SCRIPT);
    await page.reload();
    await ready(page);
    await isListed(page, "orders-2.hw");
    assert.equal(await script(page), `${SCRIPT}# more\n`);
  }));

test("a new file is created with the first script", async ({ page }) =>
  withFile(page, undefined, async ({ url, file, folder }) => {
    await page.goto(url);
    await page.waitForSelector(by("empty"));
    assert.deepEqual(readdirSync(folder), []);
    await write(page, SCRIPT);
    await holds(file, SCRIPT);
  }));

test("an earlier note doesn't cover the one that says that the file isn't saved", async ({ page, context }) =>
  withFile(page, SCRIPT, async ({ url, file }) => {
    chmodSync(file, 0o444);
    await open(page, url);
    await write(page, `${SCRIPT}# more\n`);
    await page.locator(by("file-note")).waitFor();
    await context.route("**/file/*", (route) =>
      route.request().method() === "GET" ? route.continue() : route.fulfill({ status: 204, body: "" }),
    );
    await write(page, `${SCRIPT}# again\n`);
    await Promise.all([page.waitForEvent("download"), use(page, ui.saveScript).click()]);
  }));

test("the tool answers many connections that open at once", async ({ page }) =>
  withFile(page, SCRIPT, async ({ url }) => {
    // Like a browser, this keeps connections open.
    const options = { agent: new Agent({ keepAlive: true }) };
    const ask = () => new Promise((then) => get(url, options, (answer) => then(answer.resume().statusCode)));
    assert.deepEqual(await Promise.all(Array.from({ length: 12 }, ask)), Array(12).fill(200));
  }));

test("a file that isn't saved is told of and offered, and is saved with the next edit", async ({ page, context }) =>
  withFile(page, SCRIPT, async ({ url, file }) => {
    await open(page, url);
    await context.route("**/file/0", (route) =>
      route.request().method() === "GET" ? route.continue() : route.fulfill({ status: 204, body: "" }),
    );
    const [mine, notice] = [`${SCRIPT}# more\n`, page.locator(by("unstored"))];
    await write(page, mine);
    await notice.getByText("orders.hw isn't saved").waitFor();
    assert.equal(readFileSync(file, "utf8"), SCRIPT);
    assert.match(await stored(page), /\torders\.hw\t.*# more\\n$/);
    const [download] = await Promise.all([page.waitForEvent("download"), use(page, ui.saveScript).click()]);
    assert.equal(readFileSync(await download.path(), "utf8"), mine);
    await write(page, `${mine}# again\n`);
    await notice.waitFor();
    await context.unroute("**/file/0");
    await write(page, `${mine}# at last\n`);
    await notice.waitFor({ state: "detached" });
    assert.equal(readFileSync(file, "utf8"), `${mine}# at last\n`);
    assert.equal(await stored(page), "");
  }));

test("the file is shown and saved while the browser's storage is blocked", async ({ page }) =>
  withFile(page, SCRIPT, async ({ url, file }) => {
    await page.addInitScript(blockStorage);
    await open(page, url);
    assert.equal(await script(page), SCRIPT);
    await write(page, `${SCRIPT}# more\n`);
    await holds(file, `${SCRIPT}# more\n`);
    assert.equal(await page.locator(by("unstored")).count(), 0);
  }));

test("a long file opens, and is saved as it grows", async ({ page }) => {
  const long = SCRIPT + `# ${"words ".repeat(16)}\n`.repeat(2500);
  await withFile(page, long, async ({ url, file }) => {
    await open(page, url);
    await (await editor(page)).press("ControlOrMeta+End");
    await page.keyboard.insertText("# more");
    await holds(file, `${long}# more`);
  });
});

test("what is being typed in Share reaches the file", async ({ page }) =>
  withFile(page, SCRIPT, async ({ url, file }) => {
    await open(page, url);
    assert.equal(await (await reach(page, ui.shareTitle)).inputValue(), "Mine");
    await use(page, ui.shareTitle).fill("Ours");
    await holds(file, SCRIPT.replace("Mine", "Ours"));
    await page.reload();
    await ready(page);
    assert.equal(await script(page), SCRIPT.replace("Mine", "Ours"));
  }));

test("links lead to the public address, if the page has one", async ({ page, url, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.route(url, async (route) => {
    const text = await (await route.fetch()).text();
    const link = '<link rel="canonical" href="https://example.org/highwater/">';
    await route.fulfill({ body: text.replace("<head>", `<head>${link}`), contentType: "text/html" });
  });
  await open(page, url);
  await use(page, ui.share).click();
  await page.waitForSelector(by("note"));
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  assert.match(copied, /^https:\/\/example\.org\/highwater\/#d1:/);
});

test("a lesson is shown anew when its file changes", async ({ page }) => {
  const lesson = (question) => `# One broker\n\n\`\`\`hw\ntopic orders\nrun 5s\nask "${question}" records lost = 0\n\`\`\`\n`;
  const body = async ({ url, file }) => {
    await open(page, url);
    await page.locator(by("bet")).getByText("How many are lost?").waitFor();
    writeFileSync(file, lesson("Are records lost?"));
    await page.locator(by("bet")).getByText("Are records lost?").waitFor();
    await find.firstAnswer(page).click();
    assert.equal(readFileSync(file, "utf8"), lesson("Are records lost?"), "it is left as it is");
  };
  await withFile(page, lesson("How many are lost?"), body, "lesson.md");
});
