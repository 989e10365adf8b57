// Shows the title of a link, and its note or its script, while the page's programs load. Only the engine reads links for good
// (crates/scenario/src/link.rs): it repairs them, and says what is wrong. A link that fails here shows nothing.

/**
 * @param {string} payload
 * @param {string} dictionary
 */
async function unpack(payload, dictionary) {
  const packed = Uint8Array.from(atob(payload.replaceAll("-", "+").replaceAll("_", "/")), (sign) => sign.charCodeAt(0));
  // Browsers take no dictionary. It goes first instead, as a block that isn't compressed.
  const known = new TextEncoder().encode(dictionary);
  const head = Uint8Array.of(0, known.length, known.length >> 8, ~known.length, ~known.length >> 8);
  const reader = new Blob([head, known, packed.slice(0, -CHECKSUM)]).stream().pipeThrough(new DecompressionStream("deflate-raw")).getReader();
  /** @type {Uint8Array<ArrayBuffer>[]} */
  const parts = [];
  for (let length = 0; length < known.length + SHOWN_MAX; length += parts[parts.length - 1].length) {
    const { value } = await reader.read();
    if (!value) break;
    parts.push(value);
  }
  return new Blob(parts).slice(known.length).text();
}

/** Bytes at the end of a payload. */
const CHECKSUM = 3;
/** Characters; no screen shows more. */
const SHOWN_MAX = 10_000;
/** As in crates/scenario. */
const [TITLE_MAX, NOTE_MAX] = [60, 200];

/**
 * The first sentence of the comment above the cluster, or the heading of a lesson.
 * @param {string} text
 */
function heading(text) {
  const [, comment = ""] = /^(?:(?:highwater|kafka|seed) .*\n|\s*\n)*((?:#.*\n)+)/.exec(text) ?? [];
  const [first] = comment.replaceAll(/^#+ */gm, "").trim().split(/\n\s*\n/);
  const isTitle = !first.includes("\n") && first.length <= TITLE_MAX;
  return isTitle ? first.replace(/\.+$/, "") : first.replaceAll("\n", " ").split(/\.\s|。|(?<=[?？])/)[0].trim();
}

/**
 * The note at the link's instant. Both times are written alike if Highwater made the link.
 * @param {string} text
 */
function note(text) {
  const [, time] = /&t=([^&]+)/.exec(location.hash) ?? [];
  const notes = [...text.matchAll(/^\s*at\s+(\S+)\s+note\s+"([^"\n]*)"/gm)];
  return notes.find(([, own]) => own === time)?.[2].replaceAll(/\p{C}/gu, "").slice(0, NOTE_MAX);
}

/**
 * @param {string} dictionary
 * @param {Promise<unknown>} parsed Resolves when the placeholder is there.
 */
export async function showLink(dictionary, parsed) {
  const [, tag, payload] = /^#(d1|t1|p):([^&]+)/.exec(location.hash) ?? [];
  if (!tag) return;
  const read = async () => (tag === "p" ? decodeURIComponent(payload) : unpack(payload, dictionary));
  const [text] = await Promise.all([read().catch(() => ""), parsed]);
  const place = document.querySelector("#placeholder .linked");
  if (!text || !place) return;
  const [title, stop, script] = /** @type {HTMLElement[]} */ ([...place.children]);
  const own = heading(text.slice(0, SHOWN_MAX));
  if (own) title.textContent = document.title = own;
  const words = note(text);
  stop.children[1].textContent = words ?? "";
  stop.hidden = !words;
  script.hidden = Boolean(words) || /&charts=[^&]*shared|&present/.test(location.hash);
  script.textContent = text.slice(0, SHOWN_MAX);
  place.removeAttribute("hidden");
}
