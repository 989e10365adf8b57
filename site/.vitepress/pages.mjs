// Every page of the site, in every language, and the sidebars.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { engine } from "./engine.mjs";
import { reference } from "./reference.mjs";
import { toTaiwan } from "./taiwan.mjs";
import { LANGUAGES } from "./words.mjs";

/** A placeholder for the site's address; relate.mjs makes every link relative. */
export const SITE = "/highwater-site/";

export const root = join(import.meta.dirname, "../..");
export const read = (file) => readFileSync(join(root, file), "utf8");
const REPOSITORY = /^repository = "(.*)"$/m.exec(read("Cargo.toml"))[1];
const PLAYGROUND = /PLAYGROUND: &str = "(.+)"/.exec(read("crates/scenario/src/link.rs"))[1];

/** The article is beside the playground (web/js/article.mjs). Its page here only leads there. */
const [ARTICLE, SIGNPOST] = ["docs/learn/README.md", "docs/learn.md"];

/** Documents outside docs/. */
const ELSEWHERE = {
  "README.md": "index.md",
  "docs/README.md": "manual.md",
  "CONTRIBUTING.md": "contributing.md",
  "ARCHITECTURE.md": "architecture.md",
  "CHANGELOG.md": "changelog.md",
  "SECURITY.md": "security.md",
  "crates/conformance/cases/README.md": "recorded-clusters.md",
};

const listing = ["ls-files", "--cached", "--others", "--exclude-standard", "*.md"];
const files = execFileSync("git", listing, { cwd: root, encoding: "utf8" }).split("\n");

/** The English document of which a file is a translation, or the file itself. */
const english = (file) => file.replace(/\.zh-(CN|TW)\.md$/, ".md").replace("docs/zh-CN/", "docs/");

/** The place of a document within its language: `learn.md` for `docs/zh-CN/learn.md`. */
const placeOf = (file) =>
  ELSEWHERE[english(file)] ??
  english(file).replace(/^docs\/(reference\/)?/, "").replace(/README\.md$/, "index.md");

const documents = files.filter((file) => ELSEWHERE[file] || (file.startsWith("docs/") && english(file) === file && file !== ARTICLE));

/** The text with links to the playground in this site: to start it, or to open an example. */
function withPlayground(text, { lang, start: [open, or] }) {
  const presets = engine.presets(lang);
  const link = (fragment, title) => `<a href="${SITE}${fragment}" target="_self">${title}</a>`;
  return text
    .replace(/^## (Try it|动手试试|動手試試)\n\n/m, (heading) => `${heading}${link("", open)}${or}\n\n`)
    .replace(/<!-- example: (\S+) -->.*?<!-- end -->/g, (_, id) => {
      const { script, title } = presets.find((preset) => preset.id === id);
      return link(engine.encodeLink(script), title);
    })
    .replaceAll(`](${PLAYGROUND})`, "](#try-it)")
    .replace(/\[([^\]]+)\]\([^)]*#(try-it|动手试试|動手試試)\)/g, (_, title) => link("", title));
}

/** A document in a language: its file, and its text for the site. */
function translated(document, language) {
  const { lang, versions, onlyEnglish } = language;
  const names = versions.flatMap((version) => [document.replace(/\.md$/, `${version}.md`), document.replace(/^(docs\/)?/, `$1${version.slice(1)}/`)]);
  const file = names.find((name) => files.includes(name)) ?? document;
  if (document === SIGNPOST) {
    const address = `${SITE}learn${lang === "en" ? "" : `.${lang}`}.html`;
    const [, title] = /^# (.+)/.exec(read(ARTICLE.replace(".md", `${versions[0] ?? ""}.md`)));
    const head = JSON.stringify([["meta", { "http-equiv": "refresh", content: `0;url=${address}` }]]);
    return { file, text: `---\nhead: ${head}\n---\n\n# ${title}\n\n<a href="${address}" target="_self">${title}</a>\n` };
  }
  // The site has a menu for languages instead of this line.
  let text = read(file).replace(/^.*\| (English|简体中文|\[简体中文\].*)( \| .*)?\n\n/m, "");
  if (file.includes("zh-CN") && lang === "zh-Hant") text = toTaiwan(text);
  if (file === document && onlyEnglish) text = text.replace(/\n\n/, `\n\n*${onlyEnglish}*\n\n`);
  return { file, text: withPlayground(text, language) };
}

/** Each page by its place in the site. */
const pages = new Map();
for (const language of LANGUAGES) {
  const { folder } = language;
  const link = (address, title) => {
    const place = address.replace(/^docs\//, `docs/${folder}`);
    return `<a href="${SITE}${place}" target="_self">${title}</a>`;
  };
  for (const [place, text] of reference(language, link)) {
    pages.set(folder + place, { file: "docs/reference/settings.md", text });
  }
  for (const document of documents) {
    pages.set(folder + placeOf(document), translated(document, language));
  }
  const settings = pages.get(`${folder}settings.md`);
  settings.text = settings.text.replace(/^\| `([\w.]+)`(?= .*\|.*\|.*\|)/gm, (cell, name) =>
    pages.has(`${folder}settings/${name}.md`)
      ? `| ${link(`docs/settings/${name}.html`, `<code>${name}</code>`)}`
      : cell,
  );
}

/** The pages as files, each in its place: VitePress takes addresses and languages from folders. */
export const source = join(import.meta.dirname, "../source");
rmSync(source, { recursive: true, force: true });
for (const [place, { text }] of pages) {
  mkdirSync(dirname(join(source, place)), { recursive: true });
  writeFileSync(join(source, place), text);
}

/** The documents of a folder, the one that lists the others first. */
function inFolder(name) {
  const inside = documents.map((document) => placeOf(document).replace(/\.md$/, ""));
  const index = `${name}/index`;
  return [index, ...inside.filter((place) => place.startsWith(`${name}/`) && place !== index)];
}

/** The documents under each heading of the sidebar, as in docs/README.md. Those that are missing here come under `reference`. */
const GROUPS = {
  start: ["index", "manual"],
  learn: ["learn", "playground", "verdict", "charts", "articles", "comparison"],
  lessons: inFolder("lessons"),
  stories: inFolder("stories"),
  setup: ["drill", "import", "before-after", "choose", "durability", "consumers", "exactly-once", "kafka-bugs", "errors", "incident"],
  service: ["cluster", "language", "ci"],
  authors: ["pictures", "embedding", "documentation-tools", "writing-lessons"],
  reference: [
    "settings", "errors/index", "glossary", "protocol/index", "script-details", "thresholds", "failures", "playground-details", "element", "drill-rules", "setup-files", "log-rules", "scenarios", "running-cluster", "commands", "javascript", "several-machines",
    "json", "why-json", "before-after-json", "drill-json", "incident-json", "test-json", "cluster-json",
  ],
  judge: ["fidelity", "evidence", "recorded-clusters", "kafka-bugs-reports", "changelog"],
  develop: ["contributing", "publishing", "architecture", "dependencies", "speed", "voice", "security"],
};
const named = new Set(Object.values(GROUPS).flat());
const others = documents.map((document) => placeOf(document).replace(/\.md$/, ""));
GROUPS.reference.push(...others.filter((name) => !/\//.test(name) && !named.has(name)));

/** The sidebar of a language. */
export function sidebar({ folder, groups }) {
  const item = (name) => {
    const [, text] = /^# (.+)$/m.exec(pages.get(`${folder}${name}.md`).text);
    return { text: text.replaceAll("`", ""), link: `/${folder}${name.replace(/index$/, "")}` };
  };
  return Object.keys(GROUPS).map((group) => ({
    text: groups[group],
    items: GROUPS[group].map(item),
    // Long lists open on request, and in their own pages.
    ...(GROUPS[group].length > 9 && { collapsed: true }),
  }));
}

/** The file of the repository that `link` leads to in a page, given by its path in `source`. */
function fileOf(link, path) {
  const from = pages.get(relative(source, path).replaceAll("\\", "/")).file;
  const file = relative(root, resolve(root, dirname(from), decodeURI(link)));
  if (!existsSync(join(root, file))) throw new Error(`${from} names ${link}, which is not there`);
  return file.replaceAll("\\", "/");
}

/** Where a link in a page leads: to a page in the same language, or else to the code host, if there is one. */
export function addressOf(link, path) {
  const [to, fragment = ""] = link.split(/(?=#)/);
  const linked = fileOf(to, path);
  const file = english(linked) === ARTICLE ? SIGNPOST : linked;
  if (!documents.includes(english(file))) return REPOSITORY && `${REPOSITORY}/blob/main/${file}`;
  const { folder } = LANGUAGES.findLast(({ folder }) => path.startsWith(join(source, folder)));
  const place = folder + placeOf(file);
  // Headings of an English document have other names in its translation.
  const isEnglish = fragment && english(file) === file && !documents.includes(pages.get(place).file);
  return `/${isEnglish ? placeOf(file) : place}${fragment}`;
}

/** The path of a picture that a document shows. */
export const pictureOf = (link, path) => join(root, fileOf(link, path));
