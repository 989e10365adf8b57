// Lessons in the page: guess, reach a goal, go on; and lessons of one's own.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { by, find, reach, ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, fitsAcross, open, ready, script, uncovered, write } from "../page.mjs";

test("a new reader finds the lessons and finishes the first one", async ({ page, url }) => {
  await open(page, url);
  await editor(page);
  await use(page, ui.learn).click();
  const lesson = page.locator(by("lesson"));
  await lesson.getByRole("heading", { name: "What is a replica?" }).waitFor();
  assert.equal(await page.locator(by("verdict")).count(), 0, "the run would give the answer away");
  await find.answer(lesson.locator(by("bet")), "no").click();
  await lesson.getByText("Right.", { exact: true }).waitFor();
  await page.locator(by("verdict")).getByText(/^Writes stopped.*No acknowledged record was lost/).waitFor();
  await use(page, ui.nextStep).click();
  await lesson.getByRole("heading", { name: "Add a replica" }).waitFor();
  await use(page, ui.hint).click();
  assert.equal(await lesson.locator(".hints li").count(), 1);
  const start = await script(page);
  await write(page, start.replace("[1,2,3]\n", "[1,2,3,4]\n"));
  await page.waitForSelector(`${by("lesson")}[data-finished="true"]`);
  await lesson.getByText("Goal reached.").waitFor();
  await use(page, ui.reset).click();
  assert.equal(await script(page), start);
  // The browser keeps what is finished.
  await use(page, ui.nextStep).click();
  await page.waitForFunction(() => location.hash === "#lesson=2");
  await page.reload();
  await lesson.getByRole("heading", { name: "Who becomes leader?" }).waitFor();
  assert.match(await page.locator(`${ui.lessons} option`).first().textContent(), /^✓ 1\./);
});

test("a step shows the cluster from its first screen, and only the controls that it needs", async ({ page, url }) => {
  await open(page, `${url}#lesson=1`);
  await page.locator(`${by("flow")} svg`).getByText("broker 1").waitFor();
  const seen = () => Promise.all([".script", ui.addFault, by("verdict")].map((it) => page.isVisible(it)));
  assert.deepEqual(await seen(), [false, false, false]);
  await find.firstAnswer(page).click();
  await page.waitForSelector(by("verdict"));
  assert.deepEqual(await seen(), [false, false, true]);
  await use(page, ui.nextStep).click();
  await page.waitForSelector(ui.hint);
  assert.deepEqual(await seen(), [true, true, true]);
  await reach(page, ui.details);
  assert.ok(!(await page.isVisible(ui.tabInMenu("records"))));
});

test("a reload after an answer shows the same step, with its result", async ({ page, url }) => {
  await open(page, `${url}#lesson=3`);
  await find.firstAnswer(page).click();
  const shown = () => Promise.all([page.textContent(by("lesson")), page.getAttribute(by("time"), "data-time-us")]);
  const before = await shown();
  await page.reload();
  await page.waitForSelector(`:root:not([data-busy]):has(${by("lesson")}) ${by("verdict")}[data-tone="bad"]`);
  assert.deepEqual(await shown(), before);
});

test("a reload keeps what the reader wrote in a step, until it is reset", async ({ page, url }) => {
  await open(page, `${url}#lesson=1&step=2`);
  await page.waitForSelector(ui.hint);
  const start = await script(page);
  const again = async () => {
    await page.reload();
    await page.waitForSelector(`:root:not([data-busy]) ${ui.reset}`);
    return script(page);
  };
  await write(page, `# Mine.\n${start}`);
  assert.equal(await again(), `# Mine.\n${start}`);
  await use(page, ui.reset).click();
  await use(page, ui.undo).click();
  assert.equal(await again(), `# Mine.\n${start}`);
  await use(page, ui.reset).click();
  assert.equal(await again(), start);
});

test("two pages keep each other's scripts of lessons", async ({ newPage, page, url }) => {
  const other = await newPage();
  await Promise.all([open(page, `${url}#lesson=1&step=2`), open(other, `${url}#lesson=2&step=2`)]);
  for (const it of [page, other]) await it.waitForSelector(ui.hint);
  const heard = other.evaluate(
    () => new Promise((resolve) => addEventListener("storage", ({ newValue }) => newValue?.includes("# One.") && resolve())),
  );
  await write(page, `# One.\n${await script(page)}`);
  await heard;
  await write(other, `# Two.\n${await script(other)}`);
  assert.match(await other.evaluate(() => localStorage.getItem("highwater.lessons")), /# One\..*# Two\./s);
});

for (const width of [688, 390]) {
  test.long(`in a frame ${width} px wide, the cluster is in sight below each lesson`, async ({ page, url }) => {
    await page.setViewportSize({ width, height: 1100 });
    await open(page, `${url}?bare#lesson=1`);
    await page.waitForSelector(ui.lessons);
    const count = await page.locator(`${ui.lessons} option`).count();
    const choices = page.locator(ui.openChoice);
    for (let index = 0; index < count; index++) {
      await use(page, ui.lessons).selectOption({ index });
      while (await choices.count()) await choices.first().click();
      await page.waitForSelector(`:root:not([data-busy], :has(.running)) ${by("verdict")}`);
      await uncovered(page, by("flow"));
      const answer = `${by("bet")}:last-of-type [role="status"]`;
      if (await page.locator(answer).count()) await uncovered(page, answer);
    }
  });
}

test("the line that counts the script's problems is in sight beside a lesson", async ({ page, url }) => {
  await open(page, `${url}#lesson=1&step=2`);
  await page.waitForSelector(ui.hint);
  await write(page, `topik orders\n${await script(page)}`);
  await page.waitForSelector(ui.problemCount);
  for (const height of [900, 680]) {
    await page.setViewportSize({ width: 1440, height });
    const [line, panel] = await page.evaluate(
      (parts) => parts.map((part) => document.querySelector(part).getBoundingClientRect().bottom),
      [ui.problemCount, ".script"],
    );
    assert.ok(line <= panel, `${line} is below ${panel} at a height of ${height}`);
  }
});

test("beside a lesson, the settings open in sight and leave the goal there", async ({ page, url }) => {
  await open(page, `${url}#lesson=1`);
  await find.firstAnswer(page).click();
  await use(page, ui.nextStep).click();
  await page.locator(ui.hint).waitFor();
  await use(page, ui.settingsToggle).click();
  for (const part of [by("settings"), ui.settingsDone, ".lesson .goals"]) await uncovered(page, part);
});

test("in a low window, answers and the next step stay visible, and Enter twice skips no step", async ({ page, url }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await open(page, `${url}#lesson=4`);
  for (const [place, name] of ["[1,2,3]", "[1,2]"].entries()) {
    await find.answer(page.locator(by("bet")).nth(place), name).click();
  }
  const parts = [`${by("lesson")} .bet:nth-of-type(2) [role="status"]`, ui.nextStep];
  const within = (part) => page.evaluate(([lesson, part]) => {
    const [panel, own] = [lesson, part].map((name) => document.querySelector(name).getBoundingClientRect());
    return own.height > 0 && own.top >= panel.top && own.bottom <= panel.bottom;
  }, [by("lesson"), part]);
  for (const part of parts) assert.ok(await within(part), part);
  await use(page, ui.nextStep).focus();
  await page.keyboard.press("Enter");
  const heading = `${by("lesson")} h2`;
  const before = await page.textContent(heading);
  await page.waitForSelector(`${heading}:focus`);
  await page.keyboard.press("Enter");
  assert.equal(await page.textContent(heading), before);
});

test("the search of the menu finds lessons", async ({ page, url }) => {
  await open(page, url);
  await use(page, ui.findScript).fill("high watermark");
  await use(page, ui.foundLesson).click();
  await page.locator(by("lesson")).getByRole("heading", { name: "What can consumers read?" }).waitFor();
});

test("lessons come in the reader's language", async ({ page, url }) => {
  await open(page, `${url}?lang=zh-Hant#lesson=3`);
  const lesson = page.locator(by("lesson"));
  await lesson.getByRole("heading", { name: "acks 在等什麼？" }).waitFor();
  await use(page, ui.language).selectOption("zh-Hans");
  await lesson.getByRole("heading", { name: "acks 在等什么？" }).waitFor();
});

test("on a phone a lesson fits, beside the cluster and the script", async ({ context, url }) => {
  const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
  const page = await (await context.browser().newContext(phone)).newPage();
  await open(page, `${url}#lesson=1`);
  await page.locator(by("bet")).waitFor();
  await fitsAcross(page);
  await find.firstAnswer(page).tap();
  await use(page, ui.nextStep).tap();
  await page.locator(ui.hint).waitFor();
  await page.locator(".script").waitFor();
  await fitsAcross(page);
  // The lesson is far above the line that the reader changes.
  await (await editor(page)).scrollIntoViewIfNeeded();
  await write(page, (await script(page)).replace("[1,2,3]\n", "[1,2,3,4]\n"));
  const reached = page.locator(by("note")).getByText("Goal reached.");
  await reached.waitFor();
  const { y, height } = await reached.boundingBox();
  assert.ok(y >= 0 && y + height <= 844, `it is at ${y}`);
  await use(page, ui.noteNext).tap();
  await page.locator(by("lesson")).getByRole("heading", { name: "Who becomes leader?" }).waitFor();
  await page.context().close();
});

test("nothing gives a lesson's answers away before it is finished", async ({ page, url }) => {
  await open(page, `${url}#lesson=3`);
  await find.firstAnswer(page).click();
  const offers = page.locator([ui.cure, ui.cureAsk, ui.advise, ui.losses, ui.sweep].join(", "));
  for (const step of ["What does acks wait for?", "Lose nothing"]) {
    await page.getByRole("heading", { name: step }).waitFor();
    await use(page, ui.whyWorst).click();
    await (await reach(page, ui.details)).waitFor();
    assert.equal(await offers.count(), 0, step);
    await page.keyboard.press("Escape");
    if (step !== "Lose nothing") await use(page, ui.nextStep).click();
  }
  await use(page, ui.solve).click();
  await use(page, ui.losses).click();
  await page.waitForSelector(by("losses-list"));
});

test("an author opens a lesson, and hands it out as a link", async ({ page, newPage, url }) => {
  const text = readFileSync(join(import.meta.dirname, "../../docs/writing-lessons.md"), "utf8");
  const lesson = text.split("````")[1].replace(/^.*\n/, "");
  const choose = async (text) => {
    const [chooser] = await Promise.all([page.waitForEvent("filechooser"), use(page, ui.openFile).click()]);
    await chooser.setFiles({ name: "takes-over.md", mimeType: "text/markdown", buffer: Buffer.from(text) });
  };
  await open(page, url);
  await choose(lesson.replace("## Have", "# Have"));
  await page.locator(by("lesson")).getByText("this is a second title").waitFor();
  await page.waitForFunction(() => location.hash.startsWith("#t1:"));
  const faulty = page.url();
  await choose(lesson);
  await page.getByRole("heading", { name: "Who takes over?" }).waitFor();
  await page.waitForFunction((old) => location.href !== old, faulty);
  const other = await newPage();
  await open(other, page.url());
  await other.getByRole("heading", { name: "Who takes over?" }).waitFor();
  // What its reader writes is kept.
  await find.firstAnswer(other).click();
  await use(other, ui.nextStep).click();
  await write(other, `# Mine.\n${await script(other)}`);
  await other.reload();
  await other.getByRole("heading", { name: "Have broker 3 take over" }).waitFor();
  await editor(other);
  assert.match(await script(other), /^# Mine/);
});

for (const [width, height] of [[1280, 720], [390, 844]]) {
  test(`a hint and the result come into view at ${width}x${height}, and more clicks on Hint do nothing`, async ({ page, url }) => {
    await page.setViewportSize({ width, height });
    for (const lesson of [1, 10, 14]) {
      await open(page, `${url}?${lesson}#lesson=${lesson}&step=2`);
      await page.waitForSelector(ui.hint);
      await editor(page);
      const start = await script(page);
      for (let count = 1; (await page.getAttribute(ui.hint, "aria-disabled")) === null; count += 1) {
        await use(page, ui.hint).click();
        await page.waitForSelector(`.hints li:nth-child(${count})`);
        await uncovered(page, `.hints li:nth-child(${count})`);
      }
      await use(page, ui.hint).click({ force: true, clickCount: 3 });
      await ready(page);
      assert.equal(await script(page), start);
      await use(page, ui.solve).click();
      await page.waitForSelector(".result .right");
      await uncovered(page, ".result .right");
    }
  });
}
