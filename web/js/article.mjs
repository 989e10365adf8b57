// Makes a page of each language's docs/learn/README.md, as any tool for Markdown would. The figures are
// <high-water>, and `highwater docs` has drawn their still pictures.
import { Marked } from "marked";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LANGUAGES } from "./languages.mjs";

const FOLDER = "docs/learn";
/** @type {Record<string, { source: string, name: string, contents: string }>} */
const VERSIONS = {
  en: { source: "README.md", name: "English", contents: "Contents" },
  "zh-Hans": { source: "README.zh-CN.md", name: "简体中文", contents: "目录" },
  "zh-Hant": { source: "README.zh-TW.md", name: "繁體中文", contents: "目錄" },
};
/** A script, its element and its picture. */
const FIGURE = /<pre><code class="language-hw">([^<]*)<\/code><\/pre>\s*<p>(<high-water.*)<\/high-water><\/p>\s*<p>(<img.*>)<\/p>/g;

/** @param {string} path */
const read = (path) => readFileSync(path, "utf8");
/** As `page-article-address` in the texts. @param {string} lang */
const fileOf = (lang) => (lang === "en" ? "learn.html" : `learn.${lang}.html`);
/** As a code host makes it. @param {string} heading */
const anchor = (heading) => heading.toLowerCase().replace(/[^\p{L}\p{N}_\- ]/gu, "").replaceAll(" ", "-");

/**
 * Where a link leads in the page. The manual isn't beside it, so only lessons and examples can be linked.
 * @param {string} link
 * @param {string} lang
 */
function address(link, lang) {
  if (/^(#|https:)/.test(link)) return link;
  const [path, lesson] = [join(FOLDER, link), /lessons\/(\d+)-/.exec(link)?.[1]];
  if (!existsSync(path) || !(lesson || link.endsWith(".hw"))) throw new Error(`the article links to ${link}, which is neither a lesson nor an example`);
  return `./?lang=${lang}#${lesson ? `lesson=${Number(lesson)}` : `p:${encodeURIComponent(read(path))}`}`;
}

/**
 * A picture within the page: the first one is there with the text, and all are there in print.
 * @param {string} link
 * @param {string} description
 */
function image(link, description) {
  const svg = read(join(FOLDER, link));
  const [size] = /width="\d+" height="\d+"/.exec(svg) ?? [];
  const data = svg.replaceAll(/[%#'&\n]/g, (sign) => `%${sign.charCodeAt(0).toString(16).padStart(2, "0")}`);
  return `<img ${size} loading="lazy" alt="${description.replaceAll('"', "&quot;")}" src='data:image/svg+xml,${data}'>`;
}

/**
 * @param {string} markdown
 * @param {string} lang
 */
function body(markdown, lang) {
  const marked = new Marked({
    walkTokens(token) {
      if (token.type === "link") token.href = address(token.href, lang);
    },
    renderer: {
      image: ({ href, text }) => image(href, text),
      heading({ tokens, depth, text }) {
        return `<h${depth} id="${anchor(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
    },
  });
  // The page has its own links to the other languages.
  const html = marked.parse(markdown.replace(/^.*English.* \| .*繁體中文.*\n/m, ""), { async: false });
  const whole = html.replaceAll(FIGURE, (_, script, element, picture) => `${element}<pre hidden>${script}</pre>${picture}</high-water>`);
  // Reading all pictures at once would double the time until a slow phone shows the first.
  return whole.replace(' loading="lazy"', "");
}

/**
 * Puts a list of the sections before the first of them.
 * @param {string} html
 * @param {string} title
 */
function withContents(html, title) {
  const headings = [...html.matchAll(/<h2 id="(.*?)">(.*?)<\/h2>/g)];
  const items = headings.map(([, id, text]) => `<li><a href="#${id}">${text}</a></li>`);
  const list = `<nav class="contents" aria-label="${title}"><strong>${title}</strong><ol>${items.join("")}</ol></nav>`;
  return html.replace("<h2 ", () => `${list}<h2 `);
}

/** The colours of the pictures, as properties. */
function palette() {
  const colours = [...read("crates/chart/src/look/palette.txt").matchAll(/^([\w-]+) +(#\w+) (#\w+)$/gm)];
  const [light, dark] = [2, 3].map((column) => colours.map((row) => `--c-${row[1]}:${row[column]}`).join(";"));
  return `main b{${light}}@media (prefers-color-scheme:dark){main b{${dark}}}`;
}

/**
 * Writes the article in each language.
 * @param {string} folder
 */
export function addArticle(folder) {
  const [icon] = /data:image[^"]+/.exec(read("index.html")) ?? [];
  const style = ["crates/cli/src/site/pages.css", "web/article.css"].map(read).join("") + palette();
  for (const lang of LANGUAGES) {
    const main = body(read(join(FOLDER, VERSIONS[lang].source)), lang);
    const [title, summary] = [/<h1.*?>(.*?)<\/h1>/s, /<p>(.*?)<\/p>/s].map((part) => part.exec(main)?.[1].replaceAll(/<.*?>/g, ""));
    const others = LANGUAGES.filter((other) => other !== lang).map((other) => `<a lang="${other}" href="${fileOf(other)}">${VERSIONS[other].name}</a>`);
    const page = `<!doctype html><html lang="${lang}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>${title} · Highwater</title>
<meta name="description" content="${summary}"><meta property="og:title" content="${title}"><meta property="og:description" content="${summary}">
<link rel="icon" href="${icon}"><style>${style}</style><script type="module" src="high-water.js"></script></head>
<body><nav><a class="brand" href="./?lang=${lang}">Highwater</a>${others.join("")}</nav><main>${withContents(main, VERSIONS[lang].contents)}</main></body></html>\n`;
    writeFileSync(join(folder, fileOf(lang)), page);
  }
}
