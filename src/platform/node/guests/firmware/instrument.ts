/**
 * Rewrites a WebAssembly module so that nodes can share one instance: it counts instructions, writes only to the RAM that is swapped,
 * cannot grow its memory, and exports its variables. Encoding: WebAssembly Core Specification 2.0, chapter 5.
 */

/** Writes below this address trap, which catches null pointers. Own choice: a small struct, at little cost to the stack. */
export const NULL_BYTES = 64;
/** Own choice: the default budget then allows as many calls at one instant as a custom protocol may make. */
const IMPORT_CALL_INSTRUCTIONS = 100;

const [CUSTOM, MEMORY, GLOBAL, EXPORT, CODE] = [0, 5, 6, 7, 10];
/** In their prescribed order. The start section and exception tags are not supported. */
const SECTIONS = [1, 2, 3, 4, MEMORY, GLOBAL, EXPORT, 9, 12, CODE, 11, CUSTOM];
const [UNREACHABLE, LOOP, IF, END, BR_TABLE, CALL, CALL_INDIRECT, DROP] = [0, 3, 4, 0x0b, 0x0e, 0x10, 0x11, 0x1a];
const [GET, SET, LOAD, FIRST_STORE, LAST_STORE, SIZE, GROW, CONST] = [0x23, 0x24, 0x28, 0x36, 0x3e, 0x3f, 0x40, 0x41];
const [LT_S, GT_U, ADD, SUB, PREFIX, MEMORY_COPY, MEMORY_FILL, I32, VOID] = [72, 75, 106, 107, 0xfc, 10, 11, 127, 64];
/** The value type of each store, as its distance from i32: i64, f32 and f64 follow. */
const STORED_TYPES = [0, 1, 2, 3, 0, 0, 1, 1, 1];
/** Last opcode of a range → its integer operands; −1 if unsupported. Sorted. */
// biome-ignore format: a table
const OPERANDS = [[1, 0], [IF, 1], [5, 0], [10, -1], [END, 0], [BR_TABLE, 1], [15, 0], [CALL, 1], [CALL_INDIRECT, 2], [0x19, -1], [0x1b, 0],
  [0x1f, -1], [SET, 1], [0x27, -1], [LAST_STORE, 2], [0x42, 1], [0xc4, 0], [0xfb, -1], [PREFIX, 1], [0xff, -1]];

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

  /** Reads an opcode, its integer operands, and all its bytes. */
  instruction(): readonly [number, number[], Uint8Array] {
    const start = this.at;
    const op = this.bytes[this.at++];
    const count = OPERANDS.find(([last]) => op <= last)![1];
    const operands = Array.from({ length: count }, () => this.integer());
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

const join = (parts: readonly ArrayLike<number>[]) => Buffer.concat(parts.map((part) => Uint8Array.from(part)));
const sized = (bytes: Uint8Array) => join([leb(bytes.length), bytes]);

/**
 * Instruments a valid module that imports only functions. It then exports `#fuel` (instructions left), `#end` (of its RAM), `$0`,
 * `$1` … for its mutable globals, and `#heap` if it reads the size of its memory, as `malloc` does.
 * @throws if it uses what cannot be simulated
 */
export function instrument(bytes: Uint8Array, imports: number): Uint8Array {
  const sections = new Map([GLOBAL, EXPORT].map((id) => [id, new Reader(Uint8Array.of(0))]));
  for (const file = new Reader(bytes.subarray(8)); file.at < file.bytes.length; ) {
    const [id, content] = [file.integer(), file.take(file.integer())];
    if (!SECTIONS.includes(id) || (id === MEMORY && content[0] > 1)) throw new Error(`section ${id} is not supported`);
    // Of the custom sections, only the functions' names are needed, for crash reports.
    if (id !== CUSTOM || Buffer.from(content).indexOf("\x04name") === 0) sections.set(id, new Reader(content));
  }
  const [globals, exports, code] = [GLOBAL, EXPORT, CODE].map((id) => sections.get(id)!);
  const fuel = globals.integer();
  const ownGlobals = globals.bytes.subarray(globals.at);
  const exported = new Map([[fuel, "#fuel"]]).set(fuel + 1, "#end");
  for (let i = 0; i < fuel; i++) {
    if (globals.take(2)[1] === 1) exported.set(i, `$${i}`);
    while (globals.instruction()[0] !== END);
  }
  // The fuel, the end, two operands of a store, and its value in each type.
  const added = [0, 0, 0, 0, 0, 1, 2, 3].map((i) => [I32 - i, 1, CONST + i, ...Array([1, 1, 4, 8][i]).fill(0), END]);
  const ops = new Set<number>();
  const bodies = Array.from({ length: code.integer() }, () => rewrite(code.take(code.integer()), fuel, imports, ops));
  if (ops.has(SIZE) || ops.has(GROW)) exported.set(fuel + 2, "#heap");
  const entries = Array.from(exported, ([index, name]) => [...sized(Buffer.from(name)), 3, ...leb(index)]);
  sections.set(GLOBAL, new Reader(join([leb(fuel + added.length), ownGlobals, ...added])));
  sections.set(EXPORT, new Reader(join([leb(exports.integer() + entries.length), exports.take(), ...entries])));
  sections.set(CODE, new Reader(join([leb(bodies.length), ...bodies])));
  const parts = SECTIONS.flatMap((id) => (sections.has(id) ? [[id], sized(sections.get(id)!.bytes)] : []));
  return join([bytes.subarray(0, 8), ...parts]);
}

/** Rewrites one function. The added globals begin at index `fuel`; `ops` collects the opcodes. */
function rewrite(bytes: Uint8Array, fuel: number, imports: number, ops: Set<number>): Uint8Array {
  const [body, out] = [new Reader(bytes), [] as number[]];
  const [get, set] = [GET, SET].map((op) => (added: number) => [op, ...leb(fuel + added)]);
  const [FUEL, RAM_END, ADDRESS, LENGTH, VALUE] = [0, 1, 2, 3, 4];
  const i32 = (value: number) => [CONST, ...leb(value | 0)];
  const trapWithoutFuel = [...get(FUEL), ...i32(0), LT_S, IF, VOID, UNREACHABLE, END];
  // A load from the last address traps like any access outside the memory.
  const trapIfGreater = [GT_U, IF, VOID, ...i32(-1), LOAD, 0, 0, DROP, END];
  for (let left = 2 * body.integer(); left > 0; left--) body.integer(); // counts and types of its locals
  out.push(...bytes.subarray(0, body.at));
  for (let count = 1; body.at < bytes.length; count++) {
    const [op, [first, offset], instruction] = body.instruction();
    ops.add(op);
    if (op >= LOOP && op <= CALL_INDIRECT) {
      if (op === CALL && first < imports) count += IMPORT_CALL_INSTRUCTIONS;
      out.push(...get(FUEL), ...i32(count), SUB, ...set(FUEL), ...trapWithoutFuel);
      count = 0;
    } else if (op >= FIRST_STORE && op <= LAST_STORE) {
      // Unsigned, so one comparison tests both ends.
      const value = VALUE + STORED_TYPES[op - FIRST_STORE];
      out.push(...set(value), ...set(ADDRESS), ...get(ADDRESS), ...i32(offset - NULL_BYTES), ADD);
      out.push(...get(RAM_END), ...i32(NULL_BYTES + 1), SUB, ...trapIfGreater, ...get(ADDRESS), ...get(value));
    } else if (op === PREFIX && first >= MEMORY_COPY) {
      out.push(...set(LENGTH), ...set(VALUE), ...set(ADDRESS), ...get(ADDRESS), ...get(LENGTH), ADD, ...get(RAM_END));
      out.push(...trapIfGreater, ...get(ADDRESS), ...get(VALUE), ...get(LENGTH));
    }
    for (const byte of op === GROW ? [DROP, ...i32(-1)] : instruction) out.push(byte);
  }
  return sized(Uint8Array.from(out));
}
