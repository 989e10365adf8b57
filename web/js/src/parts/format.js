// The file of one part of a program. web/js/parts.mjs writes it. It is a module with one custom section,
// so that servers compress it like other modules. The section is named after the build, and holds:
// - in the first part, all sections of the program before its code;
// - the part's data: addresses, each with its bytes;
// - edits of the code so far: how many bytes stay, how many go, and how many are new;
// - the new bytes, sorted into streams. That makes the compressed file about 12% smaller.

export const HEADER = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];

/** Reads bytes, and numbers in LEB128. */
export class Reader {
  at = 0;

  constructor(bytes) {
    this.bytes = bytes;
  }

  get isAtEnd() {
    return this.at >= this.bytes.length;
  }

  number() {
    for (let sum = 0, weight = 1; ; weight *= 128) {
      const byte = this.bytes[this.at++];
      sum += (byte & 127) * weight;
      if (!(byte & 128)) return sum;
    }
  }

  take(length) {
    return this.bytes.subarray(this.at, (this.at += length));
  }

  /** Bytes after their length. */
  sized() {
    return this.take(this.number());
  }

  /** Items after their number. */
  list(item) {
    return Array.from({ length: this.number() }, (_, i) => item(this, i));
  }
}

export const STREAMS = 8;
// The kinds of bytes in code. A byte goes into the stream `kind % STREAMS`.
const [OPCODE, LABEL, GET, SET, LOAD, STORE, INT, LONG] = Array(STREAMS).keys();
// These go into the opcodes' stream, where they compress better.
const [FUNCTION, LOAD_ALIGNMENT, STORE_ALIGNMENT] = [1, 2, 3].map((i) => i * STREAMS);
const AFTER_OPCODE = new Uint8Array(256)
  .fill(LABEL, 0x0c, 0x0e)
  .fill(FUNCTION, 0x10, 0x11)
  .fill(GET, 0x20, 0x21)
  .fill(SET, 0x21, 0x23)
  .fill(LOAD_ALIGNMENT, 0x28, 0x36)
  .fill(STORE_ALIGNMENT, 0x36, 0x3f)
  .fill(INT, 0x41, 0x42)
  .fill(LONG, 0x42, 0x43);

/** The kind of the byte after this one. It is wrong for rare instructions, which only costs space. */
export function nextKind(kind, byte) {
  if (kind === OPCODE) return AFTER_OPCODE[byte];
  if (byte & 128) return kind;
  return kind === LOAD_ALIGNMENT ? LOAD : kind === STORE_ALIGNMENT ? STORE : OPCODE;
}

/** `nextKind` as a table, which decodes faster. */
const NEXT = new Uint8Array((STORE_ALIGNMENT + 1) << 8).map((_, i) => nextKind(i >> 8, i & 255));

/** The new bytes in their order. */
function merge(reader) {
  const places = new Uint32Array(STREAMS);
  let length = 0;
  reader.list((_, stream) => {
    places[stream] = length;
    length += reader.number();
  });
  const [sorted, bytes] = [reader.take(length), new Uint8Array(length)];
  for (let i = 0, kind = OPCODE; i < length; i += 1) {
    kind = NEXT[(kind << 8) | (bytes[i] = sorted[places[kind % STREAMS]++])];
  }
  return bytes;
}

/** Reads a part's file: its `build`, `head` and `data`, and the `code` that it makes of the `old`. */
export function readPart(file, old) {
  const reader = new Reader(new Reader(file.subarray(HEADER.length + 1)).sized());
  const [build, head] = [String.fromCharCode(...reader.sized()), reader.sized()];
  const data = reader.list(() => [reader.number(), reader.sized()]);
  const [edits, added, before] = [reader.sized(), merge(reader), old].map((bytes) => new Reader(bytes));
  const code = new Uint8Array(old.length + added.bytes.length);
  let length = 0;
  const put = (bytes) => {
    code.set(bytes, length);
    length += bytes.length;
  };
  while (!edits.isAtEnd) {
    put(before.take(edits.number()));
    before.take(edits.number());
    put(added.take(edits.number()));
  }
  return { build, head, data, code: code.subarray(0, length) };
}
