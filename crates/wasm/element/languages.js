// The engine contains English. The texts of each other language are a module beside it.
import { languageOf } from "./surroundings.js";

/** @type {Record<string, () => Promise<{ default: string }>>} Bundlers find only paths that are written out. */
const FILES = {
  // @ts-expect-error web/js/figure.mjs writes this file.
  hans: () => import("./highwater_figure_zh-Hans.js"),
  // @ts-expect-error And this one.
  hant: () => import("./highwater_figure_zh-Hant.js"),
};

/** @type {Map<string, Promise<void> | undefined>} A language's download, until the engine has its result. */
const downloads = new Map();

/**
 * Gives the engine a language. Without its file, the engine falls back to English, and says so on the console.
 * Returns nothing if there is nothing to wait for.
 * @param {string | undefined} tag
 * @param {() => Promise<{ figureLanguage?(tag?: string, texts?: string): void }>} engine The package's module has every language.
 */
export function loadLanguage(tag, engine) {
  const name = languageOf(tag);
  if (name in FILES && !downloads.has(name)) {
    const download = Promise.all([engine(), FILES[name]().catch(() => undefined)]).then(
      ([module, file]) => {
        module.figureLanguage?.(tag, file?.default);
        downloads.set(name, undefined);
      },
      (error) => {
        downloads.delete(name);
        throw error;
      },
    );
    downloads.set(name, download);
  }
  return downloads.get(name);
}
