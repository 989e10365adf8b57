// The files of texts and of lessons that the page and the figure load.
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LANGUAGES } from "./languages.mjs";

/**
 * Writes the page's texts, the readers' texts and the lessons, in each language.
 * @param {string} folder
 * @param {string} generated The folder in which crates/words/build.rs has written the texts.
 */
export function addTexts(folder, generated) {
  const lessons = readdirSync("docs/lessons").filter((name) => /^\d+-[\w-]+\.md$/.test(name));
  for (const lang of LANGUAGES) {
    copyFileSync(join(generated, `page-${lang}.txt`), join(folder, `${lang}.txt`));
    copyFileSync(join(generated, `${lang}.txt`), join(folder, `readers-${lang}.txt`));
    const { language, region } = new Intl.Locale(lang).maximize();
    const ending = lang === "en" ? ".md" : `.${language}-${region}.md`;
    const paths = lessons.sort().map((name) => join("docs/lessons", name.replace(/\.md$/, ending)));
    const texts = paths.map((path) => readFileSync(path, "utf8"));
    writeFileSync(join(folder, `lessons-${lang}.txt`), texts.join("\f"));
  }
}

/**
 * Writes the languages that the figure's engine lacks. They are modules, so that bundlers take them along.
 * @param {string} start The path of each file, up to its language.
 * @param {string} generated
 */
export function addFigureTexts(start, generated) {
  for (const lang of LANGUAGES.filter((lang) => lang !== "en")) {
    const texts = readFileSync(join(generated, `page-${lang}.txt`), "utf8");
    writeFileSync(`${start}${lang}.js`, `export default ${JSON.stringify(texts)};\n`);
  }
}
