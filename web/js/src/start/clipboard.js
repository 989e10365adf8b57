// The clipboard (web/src/browser/clipboard.rs). WebKit takes a write only during a click, but then waits for its content.

/** @type {{ fill(content: Blob): void, written: Promise<void> } | undefined} */
let reserved;

/**
 * Must be called within the click.
 * @param {string} type
 */
export function reserve(type) {
  /** @type {(content: Blob) => void} */
  let fill = () => {};
  /** @type {Promise<Blob>} */
  const content = new Promise((resolve) => (fill = resolve));
  const write = async () => navigator.clipboard.write([new ClipboardItem({ [type]: content })]);
  reserved = { fill, written: write() };
  // Nothing waits for it if there turns out to be nothing to copy.
  reserved.written.catch(() => {});
}

/**
 * Resolves to whether the browser took the content.
 * @param {Blob} content
 */
export async function fill(content) {
  reserved?.fill(content);
  return (await reserved?.written.then(() => true, () => false)) ?? false;
}

/**
 * The same for a text. Firefox before 127 takes no reservation, and needs none.
 * @param {string} text
 */
export async function copyText(text) {
  if (await fill(new Blob([text], { type: "text/plain" }))) return true;
  return (await navigator.clipboard?.writeText(text).then(() => true, () => false)) ?? false;
}
