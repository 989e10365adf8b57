// The file of one part of a program. web/js/parts.mjs writes it. It is a module with one custom section,
// so that servers compress it like other modules. The section is named after the build, and holds:
// - in the first part, all sections of the program before its code;
// - the part's data: addresses, each with its bytes;
// - edits of the code so far: how many bytes stay, how many go, and how many are new;
// - the new bytes, sorted into streams. That makes the compressed file about 10% smaller.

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

export const STREAMS = 7;
const [OPCODE, LABEL, FUNCTION, LOCAL, ALIGNMENT, OFFSET, CONSTANT] = Array(STREAMS).keys();
const AFTER_OPCODE = new Uint8Array(256)
  .fill(LABEL, 0x0c, 0x0e)
  .fill(FUNCTION, 0x10, 0x11)
  .fill(LOCAL, 0x20, 0x23)
  .fill(ALIGNMENT, 0x28, 0x3f)
  .fill(CONSTANT, 0x41, 0x43);

/** The stream of the byte after this one. It is wrong for rare instructions, which only costs space. */
export function nextStream(stream, byte) {
  if (stream === OPCODE) return AFTER_OPCODE[byte];
  if (byte & 128) return stream;
  return stream === ALIGNMENT ? OFFSET : OPCODE;
}

/** `nextStream` as a table, which decodes faster. */
const NEXT = Uint8Array.from({ length: STREAMS << 8 }, (_, i) => nextStream(i >> 8, i & 255));

/** The new bytes in their order. */
function merge(reader) {
  const places = new Uint32Array(STREAMS);
  let length = 0;
  reader.list((_, stream) => {
    places[stream] = length;
    length += reader.number();
  });
  const [sorted, bytes] = [reader.take(length), new Uint8Array(length)];
  for (let i = 0, stream = OPCODE; i < length; i += 1) {
    stream = NEXT[(stream << 8) | (bytes[i] = sorted[places[stream]++])];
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
