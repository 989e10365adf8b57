// Divides a module into parts that load one after the other and share one memory. A part imports the
// functions of earlier parts, each under its number. It calls those of later parts through the table
// `later`; until their slots are filled, it calls the import `later.load`.
import binaryen from "binaryen";
import { createHash } from "node:crypto";
import { defined, numbersIn } from "./cut.mjs";
import { shareData } from "./data.mjs";

const { i32, none } = binaryen;

const list = (count, at) => Array.from({ length: count }, (_, i) => at(i));
const namesOf = (module) => Array.from(defined(module), ({ name }) => name);

/** Every function of a module, those of JavaScript too, by name. */
export function functions(module) {
  const all = list(module.getNumFunctions(), (i) => binaryen.getFunctionInfo(module.getFunctionByIndex(i)));
  return new Map(all.map((info) => [info.name, info]));
}

const prune = (module) => module.runPasses(["remove-unused-module-elements"]);

const segments = (module) =>
  list(module.getNumElementSegments(), (i) => binaryen.getElementSegmentInfo(module.getElementSegmentByIndex(i)).name);

const globals = (module) =>
  list(module.getNumGlobals(), (i) => binaryen.getGlobalInfo(module.getGlobalByIndex(i)));

const tables = (module) =>
  list(module.getNumTables(), (i) => binaryen.getTableInfo(module.getTableByIndex(i)));

/** Adds the function `await`, which returns a slot of `later` once that is filled. */
function addAwait(module, slots) {
  module.addTable("later", slots, slots);
  module.addGlobal("filled", i32, true, module.i32.const(0));
  module.addFunctionImport("load", "later", "load", none, none);
  const slot = () => module.local.get(0, i32);
  const isEmpty = module.i32.ge_u(slot(), module.global.get("filled", i32));
  const load = module.block(null, [module.call("load", [], none), module.br("again")]);
  const body = module.block(null, [module.loop("again", module.if(isEmpty, load)), slot()], i32);
  module.addFunction("await", i32, i32, [], body);
}

/** Makes the parts of a module, in order. */
class Splitter {
  parts = [];
  /** The part that has a function, by its name. */
  #homes = new Map();
  /** The functions that the parts so far call through `later`. */
  #awaited = new Set();
  #exports = new Map();

  /** `later` has a function for each slot of the table, `{ name, part }`, in the order of the parts. */
  constructor(bytes, later) {
    Object.assign(this, { bytes, later });
    while (this.parts.length <= later.at(-1).part) this.#add(this.parts.length);
  }

  #add(number) {
    const module = binaryen.readBinary(this.bytes);
    const all = functions(module);
    const jumps = new Set();
    for (const [slot, { name, part }] of this.later.entries()) {
      if (part <= number) continue;
      const { params, results } = all.get(name);
      const given = binaryen.expandType(params).map((type, i) => module.local.get(i, type));
      const place = module.call("await", [module.i32.const(slot)], i32);
      module.removeFunction(name);
      module.addFunction(name, params, results, [], module.call_indirect("later", place, given, params, results));
      jumps.add(name);
    }
    if (number === 0) exportState(module);
    else this.#attach(module, number, all);
    prune(module);
    if (number > 0) this.#import(module, all);
    for (const name of namesOf(module)) {
      if (jumps.has(name)) this.#awaited.add(name);
      else if (all.has(name)) this.#homes.set(name, number);
    }
    this.parts.push(module);
  }

  /** Has a later part fill its slots, and do without all that the parts before it have. */
  #attach(module, number, all) {
    for (let i = module.getNumExports() - 1; i >= 0; i -= 1) {
      module.removeExport(binaryen.getExportInfo(module.getExportByIndex(i)).name);
    }
    for (const name of segments(module)) module.removeElementSegment(name);
    const start = this.later.findIndex(({ part }) => part === number);
    const own = this.later.filter(({ part }) => part === number);
    // Any function will do for a slot that nothing calls.
    const names = own.map(({ name }) => (this.#awaited.has(name) ? name : "await"));
    module.addActiveElementSegment("later", "own", names, module.i32.const(start));
    for (const name of this.#homes.keys()) replaceByImport(module, all.get(name), 0, name);
    importState(module);
    const filled = module.i32.const(start + own.length);
    module.setStart(module.addFunction("fill", none, none, [], module.global.set("filled", filled)));
  }

  /** Has earlier parts export what `module` calls, under short names. The first passes on JavaScript's. */
  #import(module, all) {
    for (const [name, info] of functions(module)) {
      if (!info.module) continue;
      const number = this.#homes.get(name) ?? 0;
      if (!this.#exports.has(name)) {
        const [home, { module: from, base, params, results }] = [this.parts[number], all.get(name)];
        if (!home.getFunction(name)) home.addFunctionImport(name, from, base, params, results);
        this.#exports.set(name, `_${this.#exports.size.toString(36)}`);
        home.addFunctionExport(name, this.#exports.get(name));
      }
      replaceByImport(module, info, number, this.#exports.get(name));
    }
  }
}

export function replaceByImport(module, { name, params, results }, from, base) {
  module.removeFunction(name);
  module.addFunctionImport(name, String(from), base, params, results);
}

function exportState(module) {
  for (const [i, { name }] of globals(module).entries()) module.addGlobalExport(name, `global${i}`);
  for (const { name } of tables(module)) module.addTableExport(name, `table-${name}`);
}

/** Has tables and globals come from the first part. */
function importState(module) {
  for (const [i, { name, type, mutable }] of globals(module).entries()) {
    module.removeGlobal(name);
    module.addGlobalImport(name, "0", `global${i}`, type, mutable);
  }
  for (const { name } of tables(module)) module.addTableImport(name, "0", `table-${name}`);
}

/** Gives each of the parts its share of the data of the `whole` module. */
function addData(whole, parts) {
  const all = list(whole.getNumDataSegments(), (i) => whole.getDataSegmentInfo(whole.getDataSegmentByIndex(i)));
  const data = all.map(({ offset, data }) => ({ offset, data: Buffer.from(data) }));
  const shares = shareData(data, parts.map(numbersIn));
  for (const [number, module] of parts.entries()) {
    const own = shares[number].map(({ offset, data }) => ({ offset: module.i32.const(offset), data }));
    module.setMemory(whole.getMemoryInfo().initial, -1, null, own);
    if (number > 0) module.addMemoryImport("0", "0", "memory");
  }
}

function write(module) {
  module.runPasses(["strip-debug", "strip-producers", "strip-target-features"]);
  return module.emitBinary();
}

/**
 * The bytes of each part, and the name of their build. `partOf` gives the earliest part for a function's
 * name; a function that only later parts call goes with them. `tidy` shortens a part.
 */
export function divide(module, partOf, tidy) {
  const all = namesOf(module).map((name) => ({ name, part: partOf(name) }));
  const later = all.filter(({ part }) => part > 0).sort((a, b) => a.part - b.part);
  addAwait(module, later.length);
  // Binaries keep only the names of functions that were added by name.
  for (const { name, params, results, vars, body } of [...defined(module)]) {
    module.removeFunction(name);
    module.addFunction(name, params, results, vars, body);
  }
  binaryen.setDebugInfo(true);
  const named = module.emitBinary();
  binaryen.setDebugInfo(false);
  const { parts } = new Splitter(named, later);
  addData(module, parts);
  const hash = createHash("sha256");
  for (const part of parts) {
    tidy(part);
    hash.update(write(part));
  }
  const build = hash.digest("hex").slice(0, 16);
  // Parts of two builds must not fit together: a server may change while the page loads.
  parts[0].addGlobalExport("filled", build);
  for (const part of parts.slice(1)) part.addGlobalImport("build", "0", build, i32, true);
  return { parts: parts.map(write), build };
}
