// Makes a module note which of its pieces run (web/js/parts.mjs), and which of its data it reads. Each
// gets a byte at the start of the memory: Rust's stack is the first megabyte, and is filled from its end.
import { Reader } from "./src/parts/format.js";
import { concat, instructions, isLoad, leb, OP, SECTION, sized, vector, write } from "./wasm.mjs";

const [INT, FUNCTION, EMPTY] = [0x7f, 0x60, 0x40];
const constant = (number) => [OP.i32, ...leb(number, true)];
const get = (local) => [OP.localGet, local];
/** Sets the byte at the address on the stack plus `offset`. */
const mark = (offset) => [...constant(1), OP.store8, 0, ...leb(offset)];

/** A vector with more items at its end. */
function extend(bytes, items) {
  const reader = new Reader(bytes);
  return concat([leb(reader.number() + items.length), reader.take(Infinity), ...items]);
}

/**
 * The `bytes` of the recording module, and the `size` of its notes. `read` makes of these what `ran`, by
 * the numbers of pieces, and the `addresses` of the data that were read.
 */
export function recorder({ sections, functions, imported, data }, pieces) {
  const start = data[0].offset;
  const length = data.at(-1).offset + data.at(-1).data.length - start;
  const [callLoad, callCopy] = [0, 1].map((i) => [OP.call, ...leb(imported + functions.length + i)]);
  // Takes an address and an offset, and returns the address.
  const load = [
    ...[0, ...get(0), ...get(1), OP.add, ...constant(start), OP.sub, OP.localTee, 1, ...constant(length), OP.below],
    ...[OP.if, EMPTY, ...get(1), ...mark(pieces), OP.end, ...get(0), OP.end],
  ];
  const copy = [0, ...get(0), ...get(1), ...constant(0), ...callLoad, ...get(2), OP.prefix, OP.copy, 0, 0, OP.end];

  const bodies = functions.map(({ body, pieces }) => {
    const numbers = new Map(pieces.map(({ begins, number }) => [begins, number]));
    const code = instructions(body).flatMap(({ op, at, end, value }) => [
      numbers.has(at) ? [...constant(0), ...mark(numbers.get(at))] : [],
      isLoad(op) ? [...constant(value), ...callLoad] : [],
      op === OP.prefix && body[at + 1] === OP.copy ? callCopy : body.subarray(at, end),
    ]);
    return concat([body.subarray(0, pieces[0].begins), ...code.filter(({ length }) => length > 0)]);
  });
  const types = new Reader(sections.get(SECTION.type)).number();
  const all = new Map(sections)
    .set(SECTION.type, extend(sections.get(SECTION.type), [[FUNCTION, 2, INT, INT, 1, INT], [FUNCTION, 3, INT, INT, INT, 0]]))
    .set(SECTION.function, extend(sections.get(SECTION.function), [leb(types), leb(types + 1)]))
    .set(SECTION.code, vector([...bodies, load, copy].map(sized)));

  const read = (notes) => ({ ran: notes, addresses: notes.slice(pieces).flatMap((_, i) => start + i) });
  return { bytes: write(all), size: pieces + length, read };
}
