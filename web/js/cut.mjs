// Takes out of a module's functions what a first visit doesn't run. `record` has a module note which
// of its parts run: each function, each branch, and what follows a place that can be left early. `cut`
// moves the parts that did not run into functions of their own.
import binaryen from "binaryen";

const { i32, none, unreachable } = binaryen;
/** What an expression holds, in the order in which it runs. */
const HELD = {
  Binary: ["Left", "Right"],
  Block: [],
  Break: ["Value", "Condition"],
  Call: [],
  CallIndirect: ["Target"],
  Const: [],
  Drop: ["Value"],
  GlobalGet: [],
  GlobalSet: ["Value"],
  If: ["Condition", "IfTrue", "IfFalse"],
  Load: ["Ptr"],
  LocalGet: [],
  LocalSet: ["Value"],
  Loop: ["Body"],
  MemoryCopy: ["Dest", "Source", "Size"],
  MemoryFill: ["Dest", "Value", "Size"],
  MemoryGrow: ["Delta"],
  MemorySize: [],
  Nop: [],
  Return: ["Value"],
  Select: ["IfTrue", "IfFalse", "Condition"],
  Store: ["Ptr", "Value"],
  Switch: ["Value", "Condition"],
  Unary: ["Value"],
  Unreachable: [],
};
const KINDS = new Map(Object.keys(HELD).map((kind) => [binaryen[`${kind}Id`], kind]));
/**
 * Functions that go another way each time, by what is in memory: the allocator, sorting, collections, links.
 * If one ran at all, it stays whole.
 */
const FICKLE = /dlmalloc|raw_vec|collections::(btree|vec_deque)|slice::sort|hashbrown|::link::(?!decode)/;
const LISTS = { Block: "Child", Call: "Operand", CallIndirect: "Operand" };
const COUNTS = { Child: "getNumChildren", Operand: "getNumOperands" };

/** The kind of an expression; nothing for a rare one, whose function stays as it is. */
const kindOf = (expression) => KINDS.get(binaryen.Expression.getId(expression));

/** What an expression holds: each part, and how to replace it. */
function* held(expression, kind) {
  const type = binaryen[kind];
  const item = LISTS[kind];
  for (let i = 0; item && i < type[COUNTS[item]](expression); i += 1) {
    yield [type[`get${item}At`](expression, i), (part) => type[`set${item}At`](expression, i, part)];
  }
  for (const name of HELD[kind]) {
    const part = type[`get${name}`](expression);
    if (part) yield [part, (other) => type[`set${name}`](expression, other)];
  }
}

/**
 * The parts of a function that can be left out of a run: one side of an `if` (`side`), or a block's
 * children from `from` on. `within` is the part around it, -1 for none.
 */
function partsOf(body) {
  const parts = [];
  let rare = false;
  /** Returns whether a run can leave the expression early. */
  const walk = (expression, within) => {
    const kind = kindOf(expression);
    if (!kind) rare = true;
    if (!kind) return false;
    let leaves = ["Break", "Switch", "Return"].includes(kind);
    if (kind === "If") {
      leaves = walk(binaryen.If.getCondition(expression), within);
      for (const side of ["IfTrue", "IfFalse"]) {
        const part = binaryen.If[`get${side}`](expression);
        if (!part) continue;
        parts.push({ parent: expression, side, within });
        if (walk(part, parts.length - 1)) leaves = true;
      }
      return leaves;
    }
    let from = 0;
    for (const [part] of held(expression, kind)) {
      const left = walk(part, within);
      leaves ||= left;
      from += 1;
      if (!left || kind !== "Block" || from === binaryen.Block.getNumChildren(expression)) continue;
      parts.push({ parent: expression, from, within });
      within = parts.length - 1;
    }
    return leaves;
  };
  walk(body, -1);
  return rare ? [] : parts;
}

/** The functions that a module defines itself. */
export function* defined(module) {
  for (let i = 0; i < module.getNumFunctions(); i += 1) {
    const reference = module.getFunctionByIndex(i);
    const info = binaryen.getFunctionInfo(reference);
    if (!info.module) yield { ...info, reference };
  }
}

/** Every number in a module's code that can be an address. */
export function numbersIn(module) {
  const numbers = new Set();
  const add = (number) => {
    for (const half of [number, number >> 32n]) numbers.add(Number(BigInt.asUintN(32, half)));
  };
  const walk = (expression) => {
    const kind = kindOf(expression);
    if (kind === "Load" || kind === "Store") numbers.add(binaryen[kind].getOffset(expression));
    if (kind === "Const" && binaryen.getExpressionType(expression) === i32) {
      numbers.add(binaryen.Const.getValueI32(expression));
    } else if (kind === "Const" || !kind) {
      for (const [digits] of binaryen.emitText(expression).matchAll(/-?\d+/g)) add(BigInt(digits));
    } else for (const [part] of held(expression, kind)) walk(part);
  };
  for (const { body } of defined(module)) walk(body);
  return numbers;
}

/** The module with an exported flag for each part, `ran<function>` or `ran<function>_<part>`. */
export function record(bytes) {
  const module = binaryen.readBinary(bytes);
  const flag = (name) => {
    module.addGlobal(name, i32, true, module.i32.const(0));
    module.addGlobalExport(name, name);
    return module.global.set(name, module.i32.const(1));
  };
  for (const [i, { reference, body, results }] of [...defined(module)].entries()) {
    const parts = [...partsOf(body).entries()];
    // From the end, so that places in blocks stay what they are.
    for (const [n, { parent, side, from }] of parts.reverse()) {
      const set = flag(`ran${i}_${n}`);
      if (!side) {
        binaryen.Block.insertChildAt(parent, from, set);
        continue;
      }
      const part = binaryen.If[`get${side}`](parent);
      const type = binaryen.getExpressionType(part);
      binaryen.If[`set${side}`](parent, module.block(null, [set, part], type));
    }
    binaryen.Function.setBody(reference, module.block(null, [flag(`ran${i}`), body], results));
  }
  return module.emitBinary();
}

/** What a part does with local variables, and where it goes. */
class Survey {
  uses = new Set();
  writes = new Set();
  /** Places outside to which the part can jump, with the type of the value that it takes there. */
  exits = new Map();
  /** How to replace each `return`, and its value. */
  returns = [];
  size = 0;
  #labels = new Set();

  add(expression) {
    const kind = kindOf(expression);
    const type = binaryen[kind];
    this.size += 1;
    if (kind === "LocalGet" || kind === "LocalSet") this.uses.add(type.getIndex(expression));
    if (kind === "LocalSet") this.writes.add(type.getIndex(expression));
    if (kind === "Block" || kind === "Loop") this.#labels.add(type.getName(expression));
    if (kind === "Break") this.#jump(type.getName(expression), type.getValue(expression));
    if (kind === "Switch") {
      const names = [...type.getNames(expression), type.getDefaultName(expression)];
      for (const name of names) this.#jump(name, type.getValue(expression));
    }
    for (const [part, replace] of held(expression, kind)) {
      this.add(part);
      if (kindOf(part) === "Return") this.returns.push([replace, binaryen.Return.getValue(part)]);
    }
  }

  #jump(name, value) {
    if (this.#labels.has(name)) return;
    this.exits.set(name, value ? binaryen.getExpressionType(value) : none);
  }
}

const bit = (index) => 1n << BigInt(index);

/** Which local variables can still be read, as sets of bits. */
class Liveness {
  /** Before and after an expression, and at the place to which a jump leads. */
  before = new Map();
  after = new Map();
  at = new Map();

  constructor(body) {
    this.#find(body, 0n);
  }

  /** What is alive before an expression, of what is alive after it. */
  #find(expression, after) {
    this.after.set(expression, after);
    const alive = this.#look(expression, after);
    this.before.set(expression, alive);
    return alive;
  }

  #look(expression, after) {
    const kind = kindOf(expression);
    const type = binaryen[kind];
    if (kind === "LocalGet") return after | bit(type.getIndex(expression));
    if (kind === "If") {
      const [condition, ...sides] = Array.from(held(expression, kind), ([part]) => part);
      const alive = sides.map((side) => this.#find(side, after));
      return this.#find(condition, alive.reduce((a, b) => a | b, sides.length < 2 ? after : 0n));
    }
    if (kind === "Loop") {
      const name = type.getName(expression);
      for (let known = this.at.get(name) ?? 0n; ; ) {
        this.at.set(name, known);
        const found = known | this.#find(type.getBody(expression), after);
        if (found === known) return known;
        known = found;
      }
    }
    let alive = after;
    if (kind === "Return" || kind === "Unreachable") alive = 0n;
    if (kind === "LocalSet") alive &= ~bit(type.getIndex(expression));
    if (kind === "Block") this.at.set(type.getName(expression), after);
    if (kind === "Break") {
      const there = this.at.get(type.getName(expression));
      alive = type.getCondition(expression) ? alive | there : there;
    }
    if (kind === "Switch") {
      const names = [...type.getNames(expression), type.getDefaultName(expression)];
      alive = names.reduce((all, name) => all | this.at.get(name), 0n);
    }
    const parts = Array.from(held(expression, kind), ([part]) => part);
    return parts.reduceRight((after, part) => this.#find(part, after), alive);
  }
}

/** Moves parts of one function of `module` into functions of their own. */
class Cutter {
  names = [];

  constructor(module, info) {
    this.module = module;
    this.info = info;
    this.types = [...binaryen.expandType(info.params), ...info.vars];
    this.params = binaryen.expandType(info.params).length;
  }

  get vars() {
    return this.types.slice(this.params);
  }

  /** Leaves a value in a global, to be taken up after a call. */
  #put(name, type, value) {
    if (type === none || type === unreachable) return value;
    return this.module.global.set(this.#global(name, type), value);
  }

  #take(name, type) {
    return this.module.global.get(this.#global(name, type), type);
  }

  #global(name, type) {
    const { module } = this;
    const full = `cut-${name}-${type}`;
    if (module.getGlobal(full)) return full;
    const zeros = { [i32]: module.i32.const(0), [binaryen.i64]: module.i64.const(0n) };
    zeros[binaryen.f32] = module.f32.const(0);
    zeros[binaryen.f64] = module.f64.const(0);
    module.addGlobal(full, type, true, zeros[type] ?? module.ref.null(type));
    return full;
  }

  /**
   * Moves `parts`, a block's last children or one side of an `if`; `after` are the variables that are
   * alive behind them. Returns what replaces them; nothing if that is no shorter.
   */
  move(parts, after) {
    const { module, info } = this;
    const before = this.liveness.before.get(parts[0]);
    const holder = module.block(null, parts, binaryen.getExpressionType(parts.at(-1)));
    const survey = new Survey();
    survey.add(holder);
    const type = binaryen.getExpressionType(holder);
    const falls = type !== unreachable;
    const exits = [...survey.exits];
    let behind = falls ? after : 0n;
    for (const [label] of exits) behind |= this.liveness.at.get(label);
    const back = [...survey.writes].filter((index) => behind & bit(index));
    const given = [...survey.uses].filter((index) => before & bit(index));
    given.sort((a, b) => this.types[a] - this.types[b] || a - b);
    const returns = survey.returns.length > 0;
    const ways = exits.length + Number(falls) + Number(returns);
    if (survey.size < 8 + given.length + 3 * back.length + 4 * ways) return null;
    // Without another way to go on, the function returns what its part returns.
    const ends = !falls && exits.length === 0;
    const results = ends ? (returns ? info.results : none) : ways > 1 ? i32 : none;
    const name = `cut-${info.name}-${this.names.length}`;
    const index = this.#renumber(holder, given);
    const way = { ends, exits, ways, falls, type, back, returns: survey.returns };
    const body = ends ? holder : this.#leave(holder, index, way);
    const params = binaryen.createType(given.map((old) => this.types[old]));
    const vars = [...index.keys()].slice(given.length).map((old) => this.types[old]);
    module.addFunction(name, params, results, vars, body);
    this.names.push(name);
    return this.#resume(module.call(name, given.map((old) => this.#get(old)), results), way);
  }

  #get(old, index = old) {
    return this.module.local.get(index, this.types[old]);
  }

  /** A part that leaves its variables in globals, and returns which way the function goes on. */
  #leave(holder, index, { exits, ways, falls, type, back, returns }) {
    const { module, info } = this;
    const kept = () =>
      back.map((old, i) => this.#put(`back${i}`, this.types[old], this.#get(old, index.get(old))));
    let code = 0;
    const leave = (...steps) => {
      const end = module.return(ways > 1 ? module.i32.const(code) : undefined);
      code += 1;
      return module.block(null, [...steps, end]);
    };
    let body = falls ? leave(this.#put("value", type, holder), ...kept()) : holder;
    for (const [label, wanted] of exits) {
      const landed = module.block(label, [body], wanted);
      body = leave(this.#put("value", wanted, landed), ...kept());
    }
    if (returns.length === 0) return body;
    for (const [replace, value] of returns) {
      replace(module.br("cut-return", undefined, value || undefined));
    }
    const landed = module.block("cut-return", [body], info.results);
    return leave(this.#put("value", info.results, landed));
  }

  /** Numbers the variables of a part anew: first those that it is given. Returns the new numbers. */
  #renumber(expression, given) {
    const index = new Map(given.map((old, i) => [old, i]));
    const walk = (expression) => {
      const kind = kindOf(expression);
      if (kind === "LocalGet" || kind === "LocalSet") {
        const old = binaryen[kind].getIndex(expression);
        if (!index.has(old)) index.set(old, index.size);
        binaryen[kind].setIndex(expression, index.get(old));
      }
      for (const [part] of held(expression, kind)) walk(part);
    };
    walk(expression);
    return index;
  }

  /** What the function does with the call of its part, and after it. */
  #resume(call, { ends, exits, ways, falls, type, back, returns }) {
    const { module, info } = this;
    if (ends && returns.length === 0) return [call, module.unreachable()];
    if (ends) return info.results === none ? [call, module.return()] : [module.return(call)];
    if (ways > 1) this.code ??= this.types.push(i32) - 1;
    const steps = [ways > 1 ? module.local.set(this.code, call) : call];
    for (const [i, old] of back.entries()) {
      steps.push(module.local.set(old, this.#take(`back${i}`, this.types[old])));
    }
    const value = (type) =>
      type === none || type === unreachable ? undefined : this.#take("value", type);
    let code = falls ? 1 : 0;
    const when = (then) => {
      const is = module.i32.eq(module.local.get(this.code, i32), module.i32.const(code));
      code += 1;
      return module.if(is, then);
    };
    for (const [label, wanted] of exits) {
      const jump = module.br(label, undefined, value(wanted));
      steps.push(ways > 1 ? when(jump) : jump);
    }
    if (returns.length > 0) steps.push(when(module.return(value(info.results))));
    if (!falls) steps.push(module.unreachable());
    else if (type !== none) steps.push(value(type));
    return steps;
  }
}

/**
 * `ran` has the flags that were set after each stage of a visit. Returns the module in which a part is a
 * function of its own if it ran later than what is around it, and the stage in which each function ran
 * first: `ran.length` for never.
 */
export function cut(bytes, ran) {
  const module = binaryen.readBinary(bytes);
  const stages = new Map();
  for (const [i, info] of [...defined(module)].entries()) {
    const stage = (n) => ran.filter((flags) => !flags.has(n < 0 ? `ran${i}` : `ran${i}_${n}`)).length;
    stages.set(info.name, stage(-1));
    const cutter = new Cutter(module, info);
    const parts = stage(-1) === ran.length || FICKLE.test(info.name) ? [] : partsOf(info.body);
    // Inner parts first.
    for (const [n, part] of [...parts.entries()].reverse()) {
      if (stage(n) > stage(part.within) && replace(module, cutter, part)) stages.set(cutter.names.at(-1), stage(n));
    }
    // Cutting can add a local variable, so the function is declared again.
    module.removeFunction(info.name);
    module.addFunction(info.name, info.params, info.results, cutter.vars, info.body);
  }
  return { module, stages };
}

/** Puts a call in the place of a part, unless the part is shorter. Returns whether it did. */
function replace(module, cutter, { parent, side, from }) {
  cutter.liveness ??= new Liveness(cutter.info.body);
  const after = cutter.liveness.after.get(parent);
  if (side) {
    const steps = cutter.move([binaryen.If[`get${side}`](parent)], after);
    if (steps) binaryen.If[`set${side}`](parent, module.block(null, steps));
    return Boolean(steps);
  }
  const children = binaryen.Block.getChildren(parent);
  const steps = cutter.move(children.slice(from), after);
  if (steps) binaryen.Block.setChildren(parent, [...children.slice(0, from), ...steps]);
  return Boolean(steps);
}
