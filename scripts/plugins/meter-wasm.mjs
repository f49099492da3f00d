// Adds meters to a WebAssembly module, so that its work and its stack end at the same place in every engine.
// QuickJS's interrupt handler does not see the loops of built-in functions, and its stack check does not see the engine's own stack.
//
// New imports of the module `meter`: `exhausted()`, `overflow()` and the callback that the caller describes.
// New exports: the globals `steps` (counts down), `stackPointer`, `stackFloor` and `callback` (its index in the function table).

const [TYPES, IMPORTS, FUNCTIONS, TABLES, GLOBALS, EXPORTS, START, ELEMENTS, CODE] = [1, 2, 3, 4, 6, 7, 8, 9, 10];
const [BLOCK, LOOP, IF, END, BR, BR_TABLE, RETURN, CALL, CALL_INDIRECT] = [2, 3, 4, 11, 12, 14, 15, 16, 17];
const [LOCAL_GET, GLOBAL_GET, GLOBAL_SET, CONST, LESS, ADD, SUB, SHIFT] = [32, 35, 36, 65, 72, 106, 107, 118];
const [I32, VOID, PREFIX, MEMORY_COPY, MEMORY_FILL] = [0x7f, 0x40, 0xfc, 10, 11];
const NEW_IMPORTS = ['exhausted', 'overflow', 'callback'];
/** Emscripten's first global. */
const STACK_POINTER = 0;
/** A step copies or fills 2^4 bytes. */
const BYTES_SHIFT = 4;
/** Enough to initialise the module. */
const START_STEPS = 1e9;

/** An estimate of a function's frame on the engine's stack, in bytes. */
const frameSize = (locals) => 16 * Math.ceil((160 + 2 * locals) / 16);

class Reader {
  constructor(bytes) {
    this.bytes = bytes;
    this.at = 0;
  }
  get done() {
    return this.at >= this.bytes.length;
  }
  byte() {
    return this.bytes[this.at++];
  }
  number() {
    for (let [value, scale] = [0, 1]; ; scale *= 128) {
      const byte = this.byte();
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
  }
  take(length = this.number()) {
    return this.bytes.subarray(this.at, (this.at += length));
  }
  list(read) {
    return Array.from({ length: this.number() }, () => read(this));
  }
}

/** LEB128. `signed` keeps the sign bit of a positive number clear. */
function number(value, signed = false) {
  return value < (signed ? 64 : 128) ? [value] : [(value & 127) | 128, ...number(value >>> 7, signed)];
}
const sized = (bytes) => number(bytes.length).concat(Array.from(bytes));
const list = (items) => number(items.length).concat(items.flat());
const name = (text) => sized(Buffer.from(text));
const constant = (value) => [CONST, ...number(value, true)];
const change = (global, operation, operand) => [GLOBAL_GET, global, ...operand, operation, GLOBAL_SET, global];

function appended(section, items) {
  const reader = new Reader(section);
  return number(reader.number() + items.length).concat(Array.from(section.subarray(reader.at)), items.flat());
}

/** Moves the reader behind the operands of an instruction. Returns the second code of a prefixed one. */
function skipOperands(code, reader) {
  const skip = (count) => Array.from({ length: count }, () => reader.number());
  if (code === PREFIX) {
    const second = reader.number();
    if (second > MEMORY_FILL) throw new Error(`unknown instruction ${code} ${second}`);
    skip([0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1][second]);
    return second;
  }
  if (code === BR_TABLE) skip(reader.number() + 1);
  else if (code === 67 || code === 68) reader.take(code === 67 ? 4 : 8);
  else if (code === CALL_INDIRECT || (code >= 40 && code <= 62)) skip(2);
  else if ([BLOCK, LOOP, IF, BR, 13].includes(code) || (code >= 32 && code <= 36) || (code >= 63 && code <= 66))
    skip(1);
  else if (![0, 1, 5, END, RETURN, 26, 27].includes(code) && !(code >= 69 && code <= 196))
    throw new Error(`unknown instruction ${code}`);
  return undefined;
}

/** Each turn of a loop costs a step. A function that calls others also reserves its frame on the module's own stack. */
function meteredBody(body, type, { moved, spend, spendBytes, checkStack }) {
  const reader = new Reader(body);
  const locals = reader.list(() => [reader.number(), reader.byte()][0]).reduce((sum, count) => sum + count, 0);
  const head = Array.from(body.subarray(0, reader.at));
  const out = [];
  let [depth, hasCalls] = [0, false];
  while (!reader.done) {
    const start = reader.at;
    const code = reader.byte();
    if (code === CALL) out.push(CALL, ...number(moved(reader.number())));
    else if (code === RETURN) out.push(BR, ...number(depth));
    else {
      const second = skipOperands(code, reader);
      if (second === MEMORY_COPY || second === MEMORY_FILL) out.push(...spendBytes);
      out.push(...body.subarray(start, reader.at), ...(code === LOOP ? spend : []));
    }
    hasCalls ||= code === CALL || code === CALL_INDIRECT;
    depth += code === END ? -1 : Number(code >= BLOCK && code <= IF);
  }
  const frame = constant(frameSize(type.parameters + locals));
  const enter = hasCalls ? [...change(STACK_POINTER, SUB, frame), ...checkStack] : [];
  const leave = hasCalls ? change(STACK_POINTER, ADD, frame) : [];
  return sized(head.concat(enter, [BLOCK, type.result ?? VOID], out, leave, [END]));
}

function countImportedFunctions(reader) {
  const kinds = reader.list(() => {
    const [, , kind] = [reader.take(), reader.take(), reader.byte()];
    // A function has a type. A memory has a flag, a minimum and a maximum.
    for (let i = 0; i < (kind === 0 ? 1 : 3); i++) reader.number();
    return kind;
  });
  return kinds.filter((kind) => kind === 0).length;
}

/** `callbackParameters`: the value types of a function without a result. It gets the last place in the function table. */
export function meterWasm(binary, callbackParameters) {
  const sections = new Map();
  for (const file = new Reader(binary.subarray(8)); !file.done;) sections.set(file.byte(), file.take());
  const read = (id) => new Reader(sections.get(id));
  const append = (id, ...items) => sections.set(id, appended(sections.get(id), items));
  const types = read(TYPES).list((r) => ({ form: r.byte(), parameters: r.take().length, result: r.take()[0] }));
  const functions = read(FUNCTIONS).list((r) => types[r.number()]);
  const imported = countImportedFunctions(read(IMPORTS));
  const steps = read(GLOBALS).number();
  const moved = (index) => (index < imported ? index : index + NEW_IMPORTS.length);
  const callIfLess = (global, limit, index) => [GLOBAL_GET, global, ...limit, LESS, IF, VOID, CALL, index, END];
  const pay = (amount) => [...change(steps, SUB, amount), ...callIfLess(steps, constant(0), imported)];
  const meters = {
    moved,
    spend: pay(constant(1)),
    spendBytes: [CALL, ...number(moved(imported + functions.length))],
    checkStack: callIfLess(STACK_POINTER, [GLOBAL_GET, steps + 1], imported + 1),
  };
  const bodies = read(CODE).list((r) => r.take());
  const payForBytes = sized([0, ...pay([LOCAL_GET, 0, ...constant(BYTES_SHIFT), SHIFT]), LOCAL_GET, 0, END]);
  sections.set(CODE, list([...bodies.map((body, i) => meteredBody(body, functions[i], meters)), payForBytes]));
  append(TYPES, [0x60, 0, 0], [0x60, ...sized(callbackParameters), 0], [0x60, 1, I32, 1, I32]);
  append(FUNCTIONS, number(types.length + 2));
  const importOf = (field, i) => [...name('meter'), ...name(field), 0, ...number(types.length + Number(i === 2))];
  append(IMPORTS, ...NEW_IMPORTS.map(importOf));

  // The module has one table, and one list of functions that fills it from index 1 on.
  const [table] = read(ELEMENTS).list((r) => [r.take(4), r.list(() => moved(r.number()))][1]);
  const entries = [...table, imported + 2].map((index) => number(index));
  sections.set(ELEMENTS, list([[0, ...constant(1), END, ...list(entries)]]));
  sections.set(TABLES, list([[0x70, 0, ...number(entries.length + 1)]]));
  append(GLOBALS, ...[START_STEPS, 0, entries.length].map((value) => [I32, 1, ...constant(value), END]));

  sections.set(START, number(moved(read(START).number())));
  const globals = { stackPointer: STACK_POINTER, steps, stackFloor: steps + 1, callback: steps + 2 };
  const exported = read(EXPORTS)
    .list((r) => [r.take(), r.byte(), r.number()])
    .map(([field, kind, index]) => [...sized(field), kind, ...number(kind === 0 ? moved(index) : index)]);
  sections.set(EXPORTS, list([...exported, ...Object.entries(globals).map(([key, i]) => [...name(key), 3, i])]));
  const parts = [...sections].map(([id, bytes]) => Buffer.from([id].concat(sized(bytes))));
  return Buffer.concat([binary.subarray(0, 8), ...parts]);
}
