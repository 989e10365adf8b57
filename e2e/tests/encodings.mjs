// The page reads the encodings of a script as the tool does.
import assert from "node:assert/strict";
import { ui, use } from "../controls.mjs";
import { test } from "../harness.mjs";
import { bring, editor, open, script } from "../page.mjs";

const SCRIPT = "# 订单\ntopic sales replicas=[1,2,3]\nrun 5s\n";

async function choose(page, name, buffer) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), use(page, ui.openFile).click()]);
  await chooser.setFiles({ name, mimeType: "application/octet-stream", buffer });
}

test("a script opens in UTF-8, and in UTF-16 with its mark", async ({ page, url }) => {
  await open(page, url);
  await editor(page);
  const forms = {
    plain: (text) => Buffer.from(text),
    marked: (text) => Buffer.from(`\ufeff${text}`),
    little: (text) => Buffer.from(`\ufeff${text}`, "utf16le"),
    big: (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
  };
  for (const [form, encode] of Object.entries(forms)) {
    const text = SCRIPT.replace("sales", form);
    await choose(page, `${form}.txt`, encode(text.replaceAll("\n", "\r\n")));
    await page.getByText(`topic ${form} replicas`).first().waitFor();
    assert.equal(await script(page), text);
  }
  await choose(page, "replaced.hw", Buffer.from(`# \ufffd is a character too\n${SCRIPT}`));
  await page.getByText("is a character too").first().waitFor();
});

const drop = (page, name, buffer) => bring(page, ui.editor, { [name]: [...buffer] });

for (const [way, give] of Object.entries({ chosen: choose, dropped: drop })) {
  test(`a ${way} script that can't be decoded gets its cause, and replaces nothing`, async ({ page, url }) => {
    for (const [buffer, cause] of [
      [Buffer.from("run 5s\n# \xb6\xa9\xb5\xa5\n", "latin1"), "line 2 is not UTF-8"],
      [Buffer.from(SCRIPT, "utf16le"), "UTF-16 without a byte order mark"],
    ]) {
      await open(page, url);
      await editor(page);
      const before = await script(page);
      await give(page, "saved.hw", buffer);
      await page.getByText(cause).first().waitFor();
      assert.equal(await script(page), before);
    }
  });
}
