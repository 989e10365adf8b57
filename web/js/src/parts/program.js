// A program that a release loads in parts. Where code is still missing, it has the instruction
// `unreachable`. With each part it is compiled again, and goes on with the same memory.
import { readPart } from "./format.js";

export class Program {
  /** How many parts it has so far. */
  parts = 0;
  #glue;
  #head;
  #code = new Uint8Array();
  #data = [];
  /** How many items of the data are in the memory. */
  #written;
  #memory;
  #exports;

  /**
   * `glue` is wasm-bindgen's JavaScript: its `imports`, `start` to begin with an instance, and `use` to
   * go on with other exports. `whole` has the program's `build`, `count` of parts and `pages` of memory.
   */
  constructor(glue, whole) {
    this.#glue = glue;
    this.whole = whole;
  }

  get isComplete() {
    return this.parts === this.whole.count;
  }

  /** Takes the bytes of the next part. They take effect with the next `start` or `update`. */
  add(file) {
    const { build, head, data, code } = readPart(new Uint8Array(file), this.#code);
    // A server may change while the page loads.
    if (build !== this.whole.build) throw new WebAssembly.RuntimeError("a part is of another build");
    this.#head ??= head;
    this.#code = code;
    this.#data.push(...data);
    this.parts += 1;
  }

  /** Starts with a new memory. */
  async start() {
    this.#memory = new WebAssembly.Memory({ initial: this.whole.pages });
    this.#written = 0;
    const { instance, module } = await this.#instantiate();
    this.#exports = instance.exports;
    return this.#glue.start(instance, module);
  }

  /** Goes on with the code that was added. */
  async update() {
    const { exports } = (await this.#instantiate()).instance;
    // The JavaScript objects that the program holds.
    const [old, now] = [this.#exports, exports].map((it) => it.__wbindgen_externrefs);
    now.grow(old.length - now.length);
    for (let i = 0; i < old.length; i += 1) now.set(i, old.get(i));
    this.#glue.use((this.#exports = exports));
  }

  #instantiate() {
    const memory = new Uint8Array(this.#memory.buffer);
    while (this.#written < this.#data.length) {
      const [address, bytes] = this.#data[this.#written++];
      memory.set(bytes, address);
    }
    const bytes = new Uint8Array(this.#head.length + this.#code.length);
    bytes.set(this.#head);
    bytes.set(this.#code, this.#head.length);
    return WebAssembly.instantiate(bytes, { ...this.#glue.imports(), env: { memory: this.#memory } });
  }
}
