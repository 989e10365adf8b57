// Only controls.mjs selects controls, so that a control can move without a change to the tests.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { by, ui } from "../controls.mjs";
import { test } from "../harness.mjs";

const ROOT = join(import.meta.dirname, "../..");
const GUARDED = /^((tests|site)\/(?!controls\.).*|page|browsers|bench.*|screenshot)\.mjs$/;
const ACTIONS = "check|click|fill|focus|press|selectOption|tap|uncheck";
const OWN_SELECTORS = [
  // The marks that only controls have, and test ids that bypass `by`.
  /data-(act|grip|lesson|own|preset|release|testid)\b|data-node="|by\(["`](menu|quick|set|tab)-/,
  /getByRole\("(button|checkbox|combobox|link|menuitem|searchbox|slider|tab|textbox)"/,
  /\$\{by\([^`]* (button|input|select|summary|textarea)\b|\.cm-content/,
  // Actions that don't take the way to their control.
  new RegExp(`\\b(page|other|frame)\\.(${ACTIONS})\\(`),
  new RegExp(`\\.(locator|getByText)\\((by\\(|["'\`/])[^()]*\\)+(\\.(first|last|nth)\\(\\d*\\))?\\.(${ACTIONS})\\(`),
  /\b(use|reach)\(\w+, (by\(|["'])/,
];

const read = (...path) => readFileSync(join(ROOT, ...path), "utf8");

/** The selectors of the controls with a test id: those that are named, and those in the page's source. */
function controls() {
  const files = readdirSync(join(ROOT, "web/src"), { recursive: true }).filter((name) => name.endsWith(".rs"));
  const tags = files.flatMap((name) => [...read("web/src", name).matchAll(/<(?:a|button|input|select|textarea)\s[^<]*?data-testid="(.*?)"/g)]);
  return new Set([...Object.values(ui), ...tags.map(([, id]) => by(id))]);
}

test("no test selects a control by itself", async () => {
  const known = controls();
  const selectsControl = (line) =>
    OWN_SELECTORS.some((pattern) => pattern.test(line)) || [...line.matchAll(/\bby\("(.*?)"\)/g)].some(([, id]) => known.has(by(id)));
  const bad = ['by("cure")', 'by("close-lesson")', 'by("quick-1")', 'page.click(it)', 'row.locator("a").first().click()', 'use(page, ".x")'];
  assert.deepEqual([...bad, 'by("verdict")', "use(page, ui.cure).click()"].filter(selectsControl), bad);

  const names = ["", "tests/", "site/"].flatMap((folder) => readdirSync(join(ROOT, "e2e", folder)).map((name) => folder + name));
  const lines = names.filter((name) => GUARDED.test(name)).flatMap((name) => read("e2e", name).split("\n").map((line, i) => `${name}:${i + 1}: ${line.trim()}`));
  assert.deepEqual(lines.filter(selectsControl), []);
});
