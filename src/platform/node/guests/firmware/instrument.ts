/**
 * Rewrites a WebAssembly module so that nodes can share one instance: it counts instructions, reaches only the running node's part of the
 * memory, cannot grow that, and exports its variables. Encoding: WebAssembly Core Specification 2.0, chapter 5.
 */

/** Writes below this address trap, which catches null pointers. Own choice: a small struct, at little cost to the stack. */
export const NULL_BYTES = 64;
/** Own choice: the default budget then allows as many calls at one instant as a custom protocol may make. */
const IMPORT_CALL_INSTRUCTIONS = 100;

export const PAGE_BYTES = 65_536;

const CUSTOM = 0;
const TYPE = 1;
const FUNCTION = 3;
const MEMORY = 5;
const GLOBAL = 6;
const EXPORT = 7;
const CODE = 10;
/** In their prescribed order. The start section and exception tags are not supported. */
const SECTIONS = [TYPE, 2, FUNCTION, 4, MEMORY, GLOBAL, EXPORT, 9, 12, CODE, 11, CUSTOM];
const FUNCTION_TYPE = 0x60;
const GLOBAL_KIND = 3;
const MEMORY_64 = 4;
const UNREACHABLE = 0;
const BLOCK = 2;
const LOOP = 3;
const IF = 4;
const END = 0x0b;
const BR = 0x0c;
const BR_IF = 0x0d;
const BR_TABLE = 0x0e;
const CALL = 0x10;
const CALL_INDIRECT = 0x11;
const DROP = 0x1a;
const LOCAL_GET = 0x20;
const LOCAL_SET = 0x21;
const GET = 0x23;
const SET = 0x24;
const LOAD = 0x28;
const FIRST_STORE = 0x36;
const LAST_STORE = 0x3e;
const SIZE = 0x3f;
const GROW = 0x40;
const CONST = 0x41;
const LT_S = 72;
const GT_U = 75;
const ADD = 106;
const SUB = 107;
const PREFIX = 0xfc;
const MEMORY_COPY = 10;
const MEMORY_FILL = 11;
const I32 = 127;
const VOID = 64;
/** A load from the last address traps like any access outside the memory. */
const TRAP_IF_GREATER = [GT_U, IF, VOID, CONST, 127, LOAD, 0, 0, DROP, UNREACHABLE, END];
/** The width of each load and store. */
const ACCESS_BYTES = [4, 8, 4, 8, 1, 1, 2, 2, 1, 1, 2, 2, 4, 4, 4, 8, 4, 8, 1, 2, 1, 2, 4];
/** The value type of each store, as its distance from i32: i64, f32 and f64 follow. */
const STORED_TYPES = [0, 1, 2, 3, 0, 0, 1, 1, 1];
/** Last opcode of a range → its integer operands; −1 if unsupported. Sorted. */
// biome-ignore format: a table
const OPERANDS = [[1, 0], [IF, 1], [5, 0], [10, -1], [END, 0], [BR_TABLE, 1], [15, 0], [CALL, 1], [CALL_INDIRECT, 2], [0x19, -1], [0x1b, 0],
  [0x1f, -1], [SET, 1], [0x27, -1], [LAST_STORE, 2], [0x42, 1], [0xc4, 0], [0xfb, -1], [PREFIX, 1], [0xff, -1]];
const OPERAND_COUNTS = Array.from({ length: 256 }, (_, op) => OPERANDS.find(([last]) => op <= last)![1]);

class Reader {
  at = 0;
  readonly bytes: Uint8Array;
  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  /** Reads an unsigned LEB128 integer, or skips a signed one. */
  integer(): number {
    for (let value = 0, scale = 1; ; scale *= 128) {
      value += (this.bytes[this.at] & 127) * scale;
      if (!(this.bytes[this.at++] & 128)) return value;
    }
  }

  take(length = this.bytes.length - this.at): Uint8Array {
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }

  vector<T>(readEntry: () => T): T[] {
    const entries: T[] = [];
    for (let left = this.integer(); left > 0; left--) entries.push(readEntry());
    return entries;
  }

  /** Reads an opcode, its integer operands, and all its bytes. */
  instruction(): readonly [number, number[], Uint8Array] {
    const start = this.at;
    const op = this.bytes[this.at++];
    const count = OPERAND_COUNTS[op];
    const operands: number[] = [];
    while (operands.length < count) operands.push(this.integer());
    const isBulk = op === PREFIX && operands[0] >= 8;
    if (count < 0 || (isBulk && operands[0] !== MEMORY_COPY && operands[0] !== MEMORY_FILL))
      throw new Error(`the opcode 0x${op.toString(16)} is not supported`);
    const further = op === BR_TABLE ? operands[0] + 1 : isBulk ? 1 + MEMORY_FILL - operands[0] : 0;
    for (let i = 0; i < further; i++) this.integer();
    this.at += op === CONST + 2 ? 4 : op === CONST + 3 ? 8 : 0; // f32.const and f64.const
    return [op, operands, this.bytes.subarray(start, this.at)];
  }
}

/** LEB128 of a signed 32-bit integer. Without a sign it is also a valid unsigned one. */
function leb(value: number): number[] {
  return value >= -64 && value < 64 ? [value & 127] : [(value & 127) | 128, ...leb(value >> 7)];
}

const i32 = (value: number) => [CONST, ...leb(value | 0)];
const join = (parts: readonly ArrayLike<number>[]) => Buffer.concat(parts.map((part) => Uint8Array.from(part)));
const sized = (bytes: Uint8Array) => join([leb(bytes.length), bytes]);

/** The sizes that bound a node's reads and writes. */
interface Bounds {
  readonly memoryBytes: number;
  readonly ramBytes: number;
}

/**
 * Instruments a valid module that imports only functions. It then exports `#fuel` (instructions left), `#base` (where in the instance's
 * memory its own begins), `#end` (of its RAM), and `$0`, `$1` … for its mutable globals. Only the host can grow the instance's memory.
 * @throws if it uses what cannot be simulated
 */
export function instrument(bytes: Uint8Array, imports: number): Uint8Array {
  const needed = [TYPE, FUNCTION, MEMORY, GLOBAL, EXPORT, CODE];
  const sections = new Map(needed.map((id) => [id, new Reader(Uint8Array.of(0))]));
  for (const file = new Reader(bytes.subarray(8)); file.at < file.bytes.length;) {
    const id = file.integer();
    const content = file.take(file.integer());
    if (!SECTIONS.includes(id)) throw new Error(`section ${id} is not supported`);
    // Of the custom sections, only the functions' names are needed, for crash reports.
    if (id !== CUSTOM || Buffer.from(content).indexOf("\x04name") === 0) sections.set(id, new Reader(content));
  }
  const [types, functions, memory, globals, exports, code] = needed.map((id) => sections.get(id)!);
  if (memory.integer() !== 1 || memory.integer() >= MEMORY_64) throw new Error("it must have one 32-bit memory");
  const pages = memory.integer();
  const parameterCounts = types.vector(() => {
    if (types.integer() !== FUNCTION_TYPE) throw new Error("only function types are supported");
    const count = types.take(types.integer()).length;
    types.take(types.integer());
    return count;
  });
  const ownGlobals = globals.vector(() => {
    const start = globals.at;
    const isMutable = globals.take(2)[1] === 1;
    const [op, [value]] = globals.instruction();
    while (globals.instruction()[0] !== END);
    return { isMutable, value: op === CONST ? value : undefined, bytes: globals.bytes.subarray(start, globals.at) };
  });
  const ownExports = exports.vector(() => {
    const name = exports.take(exports.integer());
    const kind = exports.integer();
    const index = exports.integer();
    return { name: Buffer.from(name), kind, index };
  });
  const bodies = code.vector(() => code.take(code.integer()));

  // Without a heap, RAM ends after the stack and the data.
  const heapBase = ownExports.find(({ name, kind }) => kind === GLOBAL_KIND && `${name}` === "__heap_base");
  const memoryBytes = pages * PAGE_BYTES;
  const dataEnd = heapBase && !bodies.some(readsMemorySize) ? ownGlobals[heapBase.index].value : undefined;
  const bounds = { memoryBytes, ramBytes: Math.min(dataEnd ?? memoryBytes, memoryBytes) };

  const fuel = ownGlobals.length;
  const added = [0, 0, bounds.ramBytes].map((value) => [I32, 1, ...i32(value), END]);
  const names = [...ownGlobals.map(({ isMutable }, index) => isMutable && `$${index}`), "#fuel", "#base", "#end"];
  const addedExports = names.flatMap((name, index) =>
    name ? { name: Buffer.from(name), kind: GLOBAL_KIND, index } : [],
  );
  const typeIndices = functions.vector(() => functions.integer());
  const replace = (id: number, entries: readonly ArrayLike<number>[]) =>
    sections.set(id, new Reader(join([leb(entries.length), ...entries])));
  replace(MEMORY, [[0, ...leb(pages)]]);
  replace(GLOBAL, [...ownGlobals.map((global) => global.bytes), ...added]);
  replace(
    EXPORT,
    [...ownExports, ...addedExports].map(({ name, kind, index }) => [...sized(name), kind, ...leb(index)]),
  );
  replace(
    CODE,
    bodies.map((body, i) => rewrite(body, parameterCounts[typeIndices[i]], fuel, imports, bounds)),
  );
  const parts = SECTIONS.flatMap((id) => (sections.has(id) ? [[id], sized(sections.get(id)!.bytes)] : []));
  return join([bytes.subarray(0, 8), ...parts]);
}

/** Reads a function's declarations of locals: their counts and types. */
const readLocals = (body: Reader) => body.vector(() => [body.integer(), body.integer()]);

/** Whether a function reads the size of the memory, as `malloc` does. */
function readsMemorySize(bytes: Uint8Array): boolean {
  const body = new Reader(bytes);
  for (readLocals(body); body.at < bytes.length;) {
    const [op] = body.instruction();
    if (op === SIZE || op === GROW) return true;
  }
  return false;
}

/** Rewrites one function. `fuel` is the index of the first added global. */
function rewrite(bytes: Uint8Array, parameters: number, fuel: number, imports: number, bounds: Bounds): Uint8Array {
  const { memoryBytes, ramBytes } = bounds;
  const body = new Reader(bytes);
  const locals = readLocals(body);
  const first = locals.reduce((sum, [count]) => sum + count, parameters);
  // The added locals: instructions not yet taken from the fuel, the base, two operands, and a stored value in each type.
  const USED = 0;
  const BASE = 1;
  const ADDRESS = 2;
  const LENGTH = 3;
  const VALUE = 4;
  locals.push([5, I32], [1, I32 - 1], [1, I32 - 2], [1, I32 - 3]);
  const [get, set] = [LOCAL_GET, LOCAL_SET].map((op) => Array.from({ length: 8 }, (_, i) => [op, ...leb(first + i)]));
  const [getFuel, setFuel] = [GET, SET].map((op) => [op, ...leb(fuel)]);
  const out: number[] = [];
  const emit = (...parts: ArrayLike<number>[]) => {
    for (const part of parts) for (let i = 0; i < part.length; i++) out.push(part[i]);
  };
  const relocated = (local: number) => [...get[local], ...get[BASE], ADD];
  /** Takes an address, checks that with the offset it is within both bounds, and leaves it relocated. */
  const emitAddress = (offset: number, lowest: number, highest: number) => {
    const from = Math.max(0, lowest - offset);
    const to = highest - offset;
    // Unsigned, so one comparison tests both ends.
    if (to < from) emit(set[ADDRESS], i32(1), i32(0));
    else emit(set[ADDRESS], get[ADDRESS], from === 0 ? [] : [...i32(from), SUB], i32(to - from));
    emit(TRAP_IF_GREATER, relocated(ADDRESS));
  };
  emit(leb(locals.length), ...locals.map(([count, type]) => [...leb(count), type]), [GET], leb(fuel + 1), set[BASE]);
  /** For each enclosing label, whether a branch to it repeats code or leaves the function. */
  const labels = [true];
  for (let count = 1; body.at < bytes.length; count++) {
    const [op, [operand, offset], instruction] = body.instruction();
    if (op >= LOOP && op <= CALL_INDIRECT) {
      if (op === CALL && operand < imports) count += IMPORT_CALL_INSTRUCTIONS;
      const isBranch = op === BR || op === BR_IF;
      // Adding to a local is nearly free, so the fuel is only checked where nothing else bounds the count.
      if (isBranch ? labels.at(-1 - operand) : op >= BR_TABLE || body.at === bytes.length) {
        emit(getFuel, get[USED], [SUB], i32(count), [SUB], setFuel, i32(0), set[USED]);
        emit(getFuel, i32(0), [LT_S, IF, VOID, UNREACHABLE, END]);
      } else emit(get[USED], i32(count), [ADD], set[USED]);
      count = 0;
    } else if (op >= LOAD && op < FIRST_STORE) emitAddress(offset, 0, memoryBytes - ACCESS_BYTES[op - LOAD]);
    else if (op >= FIRST_STORE && op <= LAST_STORE) {
      const value = VALUE + STORED_TYPES[op - FIRST_STORE];
      emit(set[value]);
      emitAddress(offset, NULL_BYTES, Math.min(ramBytes - 1, memoryBytes - ACCESS_BYTES[op - LOAD]));
      emit(get[value]);
    } else if (op === PREFIX && operand >= MEMORY_COPY) {
      emit(set[LENGTH], set[VALUE], set[ADDRESS], get[LENGTH], i32(ramBytes), TRAP_IF_GREATER);
      emit(get[ADDRESS], i32(ramBytes), get[LENGTH], [SUB], TRAP_IF_GREATER);
      if (operand === MEMORY_COPY) emit(get[VALUE], i32(memoryBytes), get[LENGTH], [SUB], TRAP_IF_GREATER);
      emit(relocated(ADDRESS), operand === MEMORY_COPY ? relocated(VALUE) : get[VALUE], get[LENGTH]);
    }
    if (op >= BLOCK && op <= IF) labels.push(op === LOOP);
    else if (op === END) labels.pop();
    emit(op === GROW ? [DROP, ...i32(-1)] : op === SIZE ? i32(memoryBytes / PAGE_BYTES) : instruction);
  }
  return sized(Uint8Array.from(out));
}
