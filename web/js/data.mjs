// Gives each part of a split module (web/js/parts.mjs) the data that it is the first to need. Each
// constant is a segment of its own (web/build.rs). Numbers in the code, or in a needed segment, count as
// addresses. If one were missed, its data would be zeros until their part has loaded: e2e/tests/parts.mjs
// compares what the page shows with and without later parts.
import { isUtf8 } from "node:buffer";

/** Compilers turn `table[i - 1]` into an address before the table: up to this many bytes. */
const BEFORE_TABLE = 1024;
/** A shorter stretch stays in the first part: saying where it belongs would take more than it saves. */
const SHORTEST = 48;

const isText = (data) => isUtf8(data) && data.every((byte) => byte >= 32 || byte === 10);

/**
 * The segments that these numbers of the code lead to, directly or through other segments. If the
 * addresses that the code has `read` are known, those that it computes needn't be guessed.
 */
function reach(segments, numbers, read) {
  const found = new Set();
  const starts = new Set(segments.map(({ offset }) => offset));
  const follow = (address, slack) => {
    // Without `read`, the end of a segment counts too: loops can run backwards from there.
    const least = read ? address + 1 : address;
    let [i, above] = [0, segments.length];
    while (i < above) {
      const middle = (i + above) >> 1;
      if (segments[middle].end < least) i = middle + 1;
      else above = middle;
    }
    for (; segments[i]?.offset <= address + slack; i += 1) {
      if (segments[i].offset <= address || !segments[i].isText) found.add(segments[i]);
    }
  };
  for (const number of [...numbers, ...(read ?? [])]) follow(number, read ? 0 : BEFORE_TABLE);
  // A set also yields what is added on the way.
  for (const { offset, data } of found) {
    // A segment with pointers is aligned to four bytes.
    if (offset % 4 > 0 || data.length % 4 > 0) continue;
    for (let at = 0; at < data.length; at += 4) {
      const word = data.readUInt32LE(at);
      // Two small numbers side by side, 0 and 19, look like an address within a large table.
      if (word % 0x10000 > 0 || starts.has(word)) follow(word, 0);
    }
  }
  return found;
}

/**
 * Shares out segments, `{ offset, data }` in the order of their addresses. `numbers` has those in the
 * code of each part, `read` the addresses that the first has read, if known. Returns the segments of each part.
 */
export function shareData(all, numbers, read) {
  const segments = all.map(({ offset, data }) => ({ offset, data, end: offset + data.length, isText: isText(data) }));
  const needed = numbers.map((own, part) => reach(segments, own, part === 0 ? read : undefined));
  const memory = Buffer.alloc(segments.at(-1).end);
  const stretches = [];
  for (const segment of segments) {
    segment.data.copy(memory, segment.offset);
    // A segment without references stays in the first part: code may compute its address.
    const part = Math.max(0, needed.findIndex((own) => own.has(segment)));
    if (stretches.at(-1)?.part !== part) stretches.push({ part, offset: segment.offset });
    stretches.at(-1).end = segment.end;
  }
  const shares = numbers.map(() => []);
  for (const { part, offset, end } of stretches) {
    if (part === 0 || end - offset < SHORTEST) continue;
    shares[part].push({ offset, data: Buffer.from(memory.subarray(offset, end)) });
    memory.fill(0, offset, end);
  }
  shares[0].push({ offset: segments[0].offset, data: memory.subarray(segments[0].offset) });
  return shares;
}
