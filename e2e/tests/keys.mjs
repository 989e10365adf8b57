// Keys as input methods and Macs send them.
import assert from "node:assert/strict";
import { ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { editor, open, script } from "../page.mjs";

/** Sends a key to the element with the focus. Resolves to whether a handler has taken it. */
const send = (page, init) =>
  page.evaluate((init) => !document.activeElement.dispatchEvent(new KeyboardEvent("keydown", { bubbles: true, cancelable: true, ...init })), init);

/** Each goes to a field, and returns its selector. */
const FIELDS = {
  "the search for examples": (page) => use(page, ui.findScript).fill("isr").then(() => ui.findScript),
  "the title in Share": (page) => use(page, ui.shareTitle).fill("ni").then(() => ui.shareTitle),
  "the search for settings": (page) => use(page, ui.findSetting).fill("acks").then(() => ui.findSetting),
  "the editor": (page) => use(page, ui.editor).press("Control+End").then(() => ui.editor),
  async "a value's field"(page) {
    await use(page, ui.value("2/s")).click();
    await use(page, ui.valueField).fill("7");
    return ui.valueField;
  },
  async "a question"(page) {
    await use(page, ui.checkSetup).click();
    await use(page, ui.question).fill("isr?");
    return ui.question;
  },
};

for (const [name, reach] of Object.entries(FIELDS)) {
  test(`no key of a composition acts in ${name}`, async ({ page, url }) => {
    await open(page, url);
    await editor(page);
    const [field, before] = [await reach(page), await script(page)];
    // Safari sends a composition's last key after its end.
    for (const sign of [{ isComposing: true }, { keyCode: 229 }]) {
      for (const key of ["Enter", "Escape", "Escape", "ArrowDown", "Tab"]) assert.equal(await send(page, { key, ...sign }), false, key);
    }
    await page.waitForSelector(":root:not([data-busy])");
    assert.equal(await page.locator(`${field}:focus`).count(), 1);
    assert.equal(await script(page), before);
  });
}

test("undo and redo work with the letters that a Mac and Caps Lock send", async ({ page, url }) => {
  await open(page, url);
  await editor(page);
  const first = await script(page);
  await use(page, ui.crashLeader).click();
  const crashed = await script(page);
  for (const [key, shiftKey, text] of [["z", false, first], ["z", true, crashed], ["Z", false, first], ["Z", true, crashed]]) {
    assert.ok(await send(page, { key, shiftKey, metaKey: true }));
    await page.waitForFunction(([field, text]) => document.querySelector(field).value === text, [ui.plainEditor, text]);
  }
});
