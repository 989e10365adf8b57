// Divides a module into parts. A piece of code that belongs to a later part is replaced by the
// instruction `unreachable`, and that part's file puts it back (web/js/src/parts). With all parts, the
// code is byte for byte what the compiler made.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { shareData } from "./data.mjs";
import { HEADER, nextKind, Reader, readPart, STREAMS } from "./src/parts/format.js";
import { concat, instructions, isAccess, leb, OP, SECTION, section, sized, vector, write } from "./wasm.mjs";

/** A shorter piece stays where it is: saying where it belongs would take more than it saves. */
const SHORTEST = 4;

/**
 * The pieces of a function that a call can leave out: the rest of a block, from wherever a branch leads.
 * Each has the bytes from `at` to `end`, and `pieces` within it. The first is the whole function.
 */
function piecesOf({ body }) {
  const code = instructions(body);
  const all = [{ at: 0, begins: code[0].at, end: body.length - 1, pieces: [] }];
  // For each open block, the pieces that end with it.
  const open = [[all[0]]];
  for (const { op, at, end } of code) {
    if (op === OP.else || op === OP.end) for (const piece of open.pop()) piece.end = at;
    if ([OP.block, OP.loop, OP.if, OP.else].includes(op)) open.push([]);
    if (![OP.if, OP.else, OP.end, OP.brIf].includes(op) || open.length === 0) continue;
    const piece = { at: end, begins: end, within: open.findLast((pieces) => pieces.length > 0).at(-1) };
    open.at(-1).push(piece);
    all.push(piece);
  }
  const long = all.filter(({ at, end }) => at === 0 || end - at >= SHORTEST);
  for (const piece of long.slice(1)) {
    piece.pieces = [];
    piece.within.pieces.push(piece);
  }
  return long;
}

/** Gives the functions of a module their `pieces`, and each piece a `number`. Returns how many there are. */
export function findPieces(module) {
  let count = 0;
  for (const own of module.functions) {
    own.pieces = piecesOf(own);
    for (const piece of own.pieces) piece.number = count++;
  }
  return count;
}

/**
 * The functions that can run without those that are `left` out. A number in their code or their data
 * counts as the address of data, and as a slot of the table of functions.
 */
export function reachable({ exported, own, table, data }, left) {
  const found = new Set(exported);
  const follow = (number, canBeSlot) => {
    if (canBeSlot) found.add(table.get(number));
    if (number >= data[0].offset) found.add(data.findLast(({ offset }) => offset <= number));
  };
  // A set also yields what is added on the way.
  for (const item of found) {
    if (item?.body && left(item)) continue;
    const code = item?.body ? instructions(item.body) : [];
    for (const [i, { op, value }] of code.entries()) {
      if (op === OP.call) found.add(own(value));
      if (op === OP.i32) follow(value, ![OP.add, OP.sub].includes(code[i + 1].op));
      if (isAccess(op)) follow(value, false);
    }
    for (let at = 0; at + 4 <= item?.data?.length; at += 4) follow(item.data.readUInt32LE(at), true);
  }
  return new Set([...found].filter((item) => item?.body && !left(item)));
}

// Code is a list of chunks here: `bytes` that it has from the part `first` up to the part `last`.
const bytesOf = (chunks, part) =>
  chunks.filter(({ first, last }) => first <= part && part <= last).map(({ bytes }) => bytes);

/** The chunks of a piece, within a piece that comes with the part `first`. */
function chunksOf(own, piece, first, partOf) {
  const part = Math.max(first, partOf(own, piece));
  // A function begins with the number of its local variables.
  const bytes = piece.at === 0 ? [0, OP.unreachable] : [OP.unreachable];
  const chunks = part > first ? [{ bytes, first, last: part - 1 }] : [];
  const stretch = (at, end) => ({ bytes: own.body.subarray(at, end), first: part, last: Infinity });
  let { at } = piece;
  for (const inner of piece.pieces) {
    chunks.push(stretch(at, inner.at), ...chunksOf(own, inner, part, partOf));
    at = inner.end;
  }
  return [...chunks, stretch(at, piece.end)];
}

/** The chunks after their length, which changes from part to part. */
function withLength(chunks, count) {
  const lengths = [];
  for (let part = 0; part < count; part += 1) {
    const length = bytesOf(chunks, part).reduce((sum, bytes) => sum + bytes.length, 0);
    if (lengths.at(-1)?.length === length) lengths.at(-1).last = part;
    else lengths.push({ length, bytes: leb(length), first: part, last: part });
  }
  return lengths.concat(chunks);
}

const always = (bytes) => ({ bytes, first: 0, last: Infinity });

/** The edits that a part makes, and the streams of its new bytes. */
function changes(chunks, part) {
  const edits = [[0, 0, 0]];
  const streams = Array.from({ length: STREAMS }, () => []);
  let kind = 0;
  for (const { bytes, first, last } of chunks) {
    if (first > part || last < part - 1 || bytes.length === 0) continue;
    const [stays, isNew] = [first < part && last >= part, first === part];
    if (stays && edits.at(-1).slice(1).some(Boolean)) edits.push([0, 0, 0]);
    edits.at(-1)[stays ? 0 : isNew ? 2 : 1] += bytes.length;
    for (const byte of isNew ? bytes : []) {
      streams[kind % STREAMS].push(byte);
      kind = nextKind(kind, byte);
    }
  }
  const lengths = vector(streams.map(({ length }) => leb(length)));
  return concat([sized(edits.flat().flatMap((number) => leb(number))), lengths, ...streams]);
}

/** Every number that can be an address, in the code that a part ends with. */
function numbersIn(bodies, part) {
  const code = bodies.flatMap((chunks) => instructions(concat(bytesOf(chunks, part))));
  const numbered = code.filter(({ op }) => op === OP.i32 || op === OP.i64 || isAccess(op));
  return new Set(numbered.flatMap(({ value, high = value }) => [value, high]));
}

/** The sections before the code, and the pages of the memory. That is imported, so that it can stay. */
function headOf(sections) {
  const limits = sections.get(SECTION.memory).subarray(1);
  const imports = new Reader(sections.get(SECTION.import));
  const memory = concat([...["env", "memory"].map((name) => sized(Buffer.from(name))), [2], limits]);
  const head = new Map(sections).set(SECTION.import, concat([leb(imports.number() + 1), imports.take(Infinity), memory]));
  for (const name of ["memory", "code", "data", "dataCount"]) head.delete(SECTION[name]);
  return { bytes: write(head), pages: new Reader(limits.subarray(1)).number() };
}

/**
 * The `files` of a module's `count` parts, and what web/js/src/parts/program.js has to know of the
 * `whole`. `partOf` gives the earliest part for a function and one of its pieces. If the code of the first part
 * was recorded, `read` has the addresses that it read.
 */
export function divide({ sections, functions, data }, count, partOf, read) {
  const bodies = functions.map((own) => [...chunksOf(own, own.pieces[0], 0, partOf), always([OP.end])]);
  const content = [always(leb(bodies.length)), ...bodies.flatMap((chunks) => withLength(chunks, count))];
  const chunks = [always([SECTION.code]), ...withLength(content, count)];
  const shares = shareData(data, Array.from({ length: count }, (_, part) => numbersIn(bodies, part)), read);
  const head = headOf(sections);
  const contents = shares.map((share, part) => {
    const items = share.map(({ offset, data }) => concat([leb(offset), sized(data)]));
    return concat([sized(part === 0 ? head.bytes : []), vector(items), changes(chunks, part)]);
  });
  const build = createHash("sha256").update(concat(contents)).digest("hex").slice(0, 16);
  const files = contents.map((bytes) => concat([HEADER, section(SECTION.custom, concat([sized(Buffer.from(build)), bytes]))]));
  const code = files.reduce((old, file) => readPart(file, old).code, new Uint8Array());
  assert(section(SECTION.code, sections.get(SECTION.code)).equals(code), "the parts make up the module");
  return { files, whole: { build, count, pages: head.pages } };
}
