// The documents as a site. `cargo xtask site` builds it and puts the playground beside it.
//
// The Markdown files stay where they are, because people also read them on the code host. pages.mjs
// gives them their places in the site, and figures.mjs makes their scripts run.
import { defineConfig } from "vitepress";
import { figures, grammar } from "./figures.mjs";
import { lessons } from "./lessons.mjs";
import { SITE, addressOf, pictureOf, read, sidebar, source } from "./pages.mjs";
import { relate } from "./relate.mjs";
import { LANGUAGES } from "./words.mjs";

/** Anchors as the code host makes them. */
const slugify = (text) =>
  text.trim().toLowerCase().replace(/[^\p{L}\p{M}\p{N}\p{Pc}\- ]/gu, "").replaceAll(" ", "-");

/** Words for the search. Chinese has no spaces between words, so each pair of characters is a word. */
const tokenize = (text) =>
  (text.match(/\p{Script=Han}+|[^\p{Script=Han}\P{L}]+|\p{N}+/gu) ?? []).flatMap((word) =>
    /\p{Script=Han}{2}/u.test(word) ? [...word].slice(1).map((each, i) => word[i] + each) : word,
  );

const locale = (language) => ({
  label: language.label,
  lang: language.lang,
  link: `/${language.folder}`,
  themeConfig: {
    ...language.theme,
    sidebar: sidebar(language),
    nav: [{ text: language.playground, link: "/../index.html", target: "_self" }],
  },
});

/** A value for each language, by VitePress's name for it. */
const byLanguage = (value) =>
  Object.fromEntries(LANGUAGES.map((each) => [each.folder.slice(0, -1) || "root", value(each)]));

/** The playground's icon. */
const [icon] = /data:image[^"]+/.exec(read("index.html"));

export default defineConfig({
  title: "Highwater",
  base: `${SITE}docs/`,
  srcDir: source,
  locales: byLanguage(locale),
  head: [
    ["link", { rel: "icon", href: icon }],
    ["script", { type: "module", src: `${SITE}high-water.js` }],
  ],
  vue: { template: { compilerOptions: { isCustomElement: (tag) => tag === "high-water" } } },
  markdown: {
    anchor: { slugify },
    headers: { slugify },
    languages: [grammar],
    theme: { light: "github-light-high-contrast", dark: "github-dark-high-contrast" },
    config(markdown) {
      figures(markdown);
      lessons(markdown);
      markdown.core.ruler.push("places", ({ tokens, env }) => {
        for (const token of tokens.flatMap((token) => token.children ?? [])) {
          for (const [name, find] of [["href", addressOf], ["src", pictureOf]]) {
            const link = token.attrGet(name);
            if (link && !/^(#|\w+:)/.test(link)) token.attrSet(name, find(link, env.path));
            // A link that leads nowhere becomes plain text.
            if (token.attrGet(name) === "") token.attrs.splice(token.attrIndex(name), 1);
          }
        }
      });
    },
  },
  themeConfig: {
    search: {
      provider: "local",
      options: {
        locales: byLanguage(({ search }) => ({ translations: search })),
        miniSearch: { options: { tokenize } },
      },
    },
  },
  buildEnd: ({ outDir }) => relate(outDir, SITE),
});
