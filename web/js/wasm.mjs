// The binary format of WebAssembly, as far as web/js/parts.mjs needs it. Libraries read a module into a
// tree, and don't say which bytes an instruction has.
import { HEADER, Reader } from "./src/parts/format.js";

export const SECTION = {
  ...{ custom: 0, type: 1, import: 2, function: 3, memory: 5, export: 7 },
  ...{ element: 9, code: 10, data: 11, dataCount: 12 },
};
/** Opcodes. `i32` and `i64` are constants; `copy` follows `prefix`. */
export const OP = {
  ...{ unreachable: 0x00, block: 0x02, loop: 0x03, if: 0x04, else: 0x05, end: 0x0b, brIf: 0x0d, brTable: 0x0e },
  ...{ call: 0x10, localGet: 0x20, localTee: 0x22, store8: 0x3a, i32: 0x41, i64: 0x42 },
  ...{ below: 0x49, add: 0x6a, sub: 0x6b, prefix: 0xfc, copy: 0x0a },
};

/** A number in LEB128. With `signed`, a positive number as `i32.const` has it. */
export function leb(number, signed = false) {
  const bytes = [];
  for (; number >= (signed ? 64 : 128); number >>>= 7) bytes.push((number & 127) | 128);
  return [...bytes, number];
}

/** Buffers and lists of bytes, one after the other. */
export const concat = (parts) => Buffer.concat(parts.map((part) => (Array.isArray(part) ? Buffer.from(part) : part)));
export const sized = (bytes) => concat([leb(bytes.length), bytes]);
export const vector = (items) => concat([leb(items.length), ...items]);
export const section = (id, bytes) => concat([[id], sized(bytes)]);
/** A module of these sections, by id. */
export const write = (sections) => concat([HEADER, ...Array.from(sections, ([id, bytes]) => section(id, bytes))]);

/** The place of an active segment: `i32.const` and `end`. */
function offset(reader) {
  const [mode, op, value, end] = [reader.number(), reader.number(), reader.number(), reader.number()];
  if (mode !== 0 || op !== OP.i32 || end !== OP.end) throw new Error("a segment has no fixed place");
  return value;
}

function namesIn(reader) {
  while (!reader.isAtEnd) {
    const [id, bytes] = [reader.number(), reader.sized()];
    if (id === 1) return new Map(new Reader(bytes).list((names) => [names.number(), String(names.sized())]));
  }
}

/**
 * Reads a module that imports only functions: its `sections` by id, without custom ones; `functions`,
 * each `{ name, body }`; `exported` ones, and those in the `table` by slot; `data`, each `{ offset, data }`.
 */
export function read(bytes) {
  const [reader, sections] = [new Reader(bytes.subarray(HEADER.length)), new Map()];
  let names;
  while (!reader.isAtEnd) {
    const [id, content] = [reader.number(), reader.sized()];
    const custom = new Reader(content);
    if (id !== SECTION.custom) sections.set(id, content);
    else if (String(custom.sized()) === "name") names = namesIn(custom);
  }
  const items = (id, item) => new Reader(sections.get(id)).list(item);
  const imported = new Reader(sections.get(SECTION.import)).number();
  const bodies = items(SECTION.code, (code) => code.sized());
  const functions = bodies.map((body, i) => ({ name: names.get(imported + i) ?? "", body }));
  const own = (index) => functions[index - imported];
  const exports = items(SECTION.export, (item) => [item.sized(), item.number(), item.number()]);
  const slots = items(SECTION.element, (item) => {
    const first = offset(item);
    return item.list((_, i) => [first + i, own(item.number())]);
  });
  return {
    sections,
    functions,
    imported,
    own,
    exported: exports.filter(([, kind]) => kind === 0).map(([, , index]) => own(index)),
    table: new Map(slots.flat()),
    data: items(SECTION.data, (item) => ({ offset: offset(item), data: item.sized() })),
  };
}

const within = (op, first, last) => op >= first && op <= last;
export const isLoad = (op) => within(op, 0x28, 0x35);
export const isAccess = (op) => within(op, 0x28, 0x3e);

/** How many numbers follow an opcode. */
function immediates(op, reader) {
  if (op === OP.brTable) return reader.number() + 1;
  if (op === 0x1c) return reader.number();
  if (op === OP.prefix) return [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1, 2, 1, 2, 1, 1, 1][reader.number()];
  if (op === 0x11 || isAccess(op)) return 2;
  const ranges = [[0x02, 0x04], [0x0c, 0x0d], [0x10, 0x10], [0x20, 0x26], [0x3f, 0x42], [0xd0, 0xd0], [0xd2, 0xd2]];
  if (ranges.some((range) => within(op, ...range))) return 1;
  if ([0x00, 0x01, 0x05, 0x0b, 0x0f, 0x1a, 0x1b, 0xd1].includes(op) || within(op, 0x43, 0xc4)) return 0;
  throw new Error(`opcode 0x${op.toString(16)} is not known`);
}

/** The two halves of a signed number of 64 bits. */
function halves(bytes) {
  const bits = bytes.reduceRight((sum, byte) => (sum << 7n) | BigInt(byte & 127), 0n);
  const number = BigInt.asIntN(7 * bytes.length, bits);
  return [number, number >> 32n].map((half) => Number(BigInt.asUintN(32, half)));
}

/**
 * The instructions of a function: `op`, where it begins and ends, and its last number as `value`. Of a
 * constant with 64 bits, that is the low half, and `high` the other.
 */
export function instructions(body) {
  const [reader, all] = [new Reader(body), []];
  reader.list(() => [reader.number(), reader.number()]);
  while (!reader.isAtEnd) {
    const [at, op] = [reader.at, reader.take(1)[0]];
    let value, high;
    for (let left = immediates(op, reader); left > 0; left -= 1) value = reader.number();
    if (op === OP.i64) [value, high] = halves(body.subarray(at + 1, reader.at));
    // Floating point constants.
    reader.take({ 0x43: 4, 0x44: 8 }[op] ?? 0);
    all.push({ op, at, end: reader.at, value, high });
  }
  return all;
}

/** Gives the imports of a module other names. Returns the new ones by the old. */
export function renameImports({ sections }, rename) {
  const names = new Map();
  const imports = new Reader(sections.get(SECTION.import)).list((item, i) => {
    const [from, name, kind, type] = [item.sized(), String(item.sized()), item.number(), item.number()];
    names.set(name, names.get(name) ?? rename(name, i));
    return concat([sized(from), sized(Buffer.from(names.get(name))), [kind], leb(type)]);
  });
  sections.set(SECTION.import, vector(imports));
  return names;
}
