// Which code blocks hold a script, and where such a block ends. Tools name a block's language in a class or
// an attribute: of its `<code>`, of its `<pre>`, or of an element around them.

const ATTRIBUTES = ["data-language", "data-lang", "language"];
/** Every element that may name the language `hw`, and some more. */
const CANDIDATES = ["class", "lang", ...ATTRIBUTES].map((name) => `[${name}*="hw" i]`).join();
const CLASS = /^(?:language|lang|highlight-source|highlight|src)-([\w-]+)/;
/** Classes such as `highlight-line` name no language, so only these count against `hw`. */
const CERTAIN_CLASS = /^lang(?:uage)?-([\w-]+)/;
/** A value of `lang` that is a human language, such as `en` or `zh-CN`. */
const HUMAN = /^(?!hw)[a-z]{2}(-|$)/i;
/** What tools call a language that they can't colour. */
const UNKNOWN = ["text", "txt", "plain", "plaintext", "none", "undefined", "fallback"];
/** Tools have such a word in a class or in an attribute's name, on what they put around a block. */
const WRAPPER = /code|highlight|chroma|listing|literal-block/i;
const PROSE = "p,h1,h2,h3,h4,h5,h6,ul,ol";

/**
 * The languages that an element names.
 * @param {Element} element
 * @param {RegExp} pattern Finds the language in a class.
 * @param {string[]} [classes]
 */
function named(element, pattern, classes = [...element.classList]) {
  const attributes = element.matches("pre,code") && !HUMAN.test(element.getAttribute("lang") ?? "") ? ["lang", ...ATTRIBUTES] : ATTRIBUTES;
  const names = [
    ...classes.map((name) => pattern.exec(name)?.[1]),
    ...attributes.map((name) => element.getAttribute(name)?.match(/^[\w-]+/)?.[0]),
  ];
  return names.flatMap((name) => name?.toLowerCase() ?? []);
}

/** @param {Element} element */
function namesAnother(element) {
  const classes = [...element.classList];
  // highlight.js adds `hljs`, and then its guess.
  const written = classes.includes("hljs") ? classes.slice(0, classes.indexOf("hljs")) : classes;
  return named(element, CERTAIN_CLASS, written).some((name) => name !== "hw" && !UNKNOWN.includes(name));
}

/**
 * Whether the class `hw` names the language. Pandoc and highlight.js take the first class for that.
 * @param {Element} element
 */
function hasBareName(element) {
  const [first] = [...element.classList].filter((name) => !/^(sourceCode|numberSource|hljs|code|code-wrapper)$/.test(name));
  return first === "hw" && element.matches("pre,pre>code");
}

/**
 * Whether an element holds no prose, and at most one block. Line numbers can have a `<pre>` of their own.
 * @param {Element} element
 */
function holdsOnlyCode(element) {
  const blocks = [...element.querySelectorAll("pre")].filter((pre) => !pre.querySelector("pre") && /[^\d\s]/.test(pre.textContent));
  return blocks.length < 2 && [...element.querySelectorAll(PROSE)].every((prose) => prose.closest("pre,figcaption"));
}

/**
 * The `<pre>` around an element, if there is one. Some tools replace it with an element of their own, such as `<marp-pre>`.
 * @param {Element} element
 */
function preAround(element) {
  const parent = element.parentElement;
  return element.closest("pre") ?? (parent?.localName.endsWith("-pre") ? parent : null);
}

/** @param {Element} element */
function isScript(element) {
  if (!hasBareName(element) && !named(element, CLASS).includes("hw")) return false;
  const block = preAround(element) ?? element;
  const isBlock = preAround(element) || block.querySelector("pre") || block.matches('[class*="language-hw"]:not(span,p code,li code,td code)');
  return isBlock && holdsOnlyCode(block) && ![block, ...block.querySelectorAll("pre,code")].some(namesAnother);
}

/** The page's blocks that hold a script and are in no figure: each `<pre>`, or the element around it that names its language. */
export function findScripts() {
  /** @type {Element[]} */
  const found = [];
  for (const element of document.querySelectorAll(CANDIDATES)) {
    if (found.at(-1)?.contains(element) || element.closest("high-water") || !isScript(element)) continue;
    found.push(preAround(element) ?? element);
  }
  return found;
}

/**
 * A block, and then each layer that its tool has put around it: a table with line numbers, a title, buttons.
 * @param {Element} block
 */
export function layersOf(block) {
  const layers = [block];
  let count = 1;
  let around = block.parentElement;
  while (around?.matches("div:not([role=tabpanel]),figure,pre,code,table,tbody,tr,td") && holdsOnlyCode(around)) {
    // A figure that the author has put into a layer stays the block's.
    if (around.querySelector("high-water")) break;
    layers.push(around);
    if (around.matches("pre") || WRAPPER.test(`${around.className} ${around.getAttributeNames()}`)) count = layers.length;
    around = around.parentElement;
  }
  return layers.slice(0, count);
}
