/**
 * The matrix kernels in WebAssembly SIMD, assembled here so that no binary or compiler is needed. The two lanes hold independent elements,
 * and WebAssembly never fuses or reorders operations, so the bits equal those of the plain kernels.
 * Encoding: WebAssembly Core Specification 2.0, chapter 5 (binary format).
 */
import type { MatrixKernels } from "./matrix-kernels.ts";

/** The parts used here; TypeScript declares WebAssembly only with the DOM. */
declare const WebAssembly: {
  validate(bytes: Uint8Array): boolean;
  Module: new (bytes: Uint8Array) => object;
  Instance: new (
    module: object,
  ) => { exports: MatrixKernels & { memory: { buffer: ArrayBuffer; grow(pages: number): void } } };
};

type Code = number | readonly Code[];

const PAGE_BYTES = 65_536;
const DOUBLE_BYTES = 8;
const TYPE = { i32: 0x7f, f64: 0x7c, v128: 0x7b, function: 0x60, none: 0x40 };
const SECTION = { type: 1, function: 3, memory: 5, export: 7, code: 10 };
const OP = { loop: 0x03, if: 0x04, end: 0x0b, br: 0x0c, get: 0x20, set: 0x21, const: 0x41, simd: 0xfd };

const flatten = (code: Code): number[] => (typeof code === "number" ? [code] : code.flatMap(flatten));
/** LEB128 of a non-negative number, valid as both signed and unsigned. */
const leb128 = (value: number): Code => (value < 64 ? value : [(value & 127) | 128, leb128(value >>> 7)]);
const list = (items: readonly Code[]): Code => [leb128(items.length), items];
const sized = (...code: Code[]): Code => list(flatten(code));

// Instructions, with their operands as arguments.
const get = (local: number): Code => [OP.get, local];
const set = (local: number, value: Code): Code => [value, OP.set, local];
const int = (value: number): Code => [OP.const, leb128(value)];
const binary = (opcode: Code) => (left: Code, right: Code) => [left, right, opcode];
const i32 = { below: binary(0x49), add: binary(0x6a), sub: binary(0x6b), mul: binary(0x6c) };
const f64x2 = {
  splat: (value: Code) => [value, OP.simd, 0x14],
  add: binary([OP.simd, 0xf0, 1]),
  sub: binary([OP.simd, 0xf1, 1]),
  mul: binary([OP.simd, 0xf2, 1]),
};
/** Loads the `pair`-th two doubles at an address, or for width 1 a single one into both lanes. */
const load = (width: number, address: Code, pair = 0): Code => [address, OP.simd, width > 1 ? 0 : 0x0a, 3, 16 * pair];
const store = (width: number, address: Code, value: Code, pair = 0): Code => [
  [address, value, OP.simd],
  width > 1 ? [0x0b, 3, 16 * pair] : [0x5b, 3, 0, 0],
];
const loopWhile = (condition: Code, ...body: Code[]): Code => [
  [OP.loop, TYPE.none, condition, OP.if, TYPE.none],
  [body, OP.br, 1, OP.end, OP.end],
];
const advance = (local: number, by: Code): Code => set(local, i32.add(get(local), by));
const toBytes = (...locals: number[]): Code =>
  locals.map((local) => set(local, i32.mul(get(local), int(DOUBLE_BYTES))));

/** Steps the byte offset `at` from 0 to `end` in blocks of doubles, as wide as still fit. */
const forBlocks = (widths: number[], at: number, end: number, body: (width: number) => Code): Code => [
  set(at, int(0)),
  widths.map((width) => {
    const fits = i32.below(i32.add(get(at), int((width - 1) * DOUBLE_BYTES)), get(end));
    return loopWhile(fits, body(width), advance(at, int(width * DOUBLE_BYTES)));
  }),
];

function multiplyAddBody(): Code {
  // Nine parameters, then the locals; eight sums follow `factor`.
  const [c, cStride, a, aStride, b, bStride, rows, inner, columns, j, aAt, aEnd, bAt, cAt, factor] = Array(15).keys();
  const block = (width: number): Code => {
    const sums = Array.from({ length: Math.ceil(width / 2) }, (_, pair) => factor + 1 + pair);
    return [
      [set(aAt, get(a)), set(bAt, i32.add(get(b), get(j))), set(cAt, i32.add(get(c), get(j)))],
      sums.map((sum, pair) => set(sum, load(width, get(cAt), pair))),
      loopWhile(
        i32.below(get(aAt), get(aEnd)),
        set(factor, load(1, get(aAt))),
        sums.map((sum, pair) => set(sum, f64x2.add(get(sum), f64x2.mul(get(factor), load(width, get(bAt), pair))))),
        [advance(aAt, int(DOUBLE_BYTES)), advance(bAt, get(bStride))],
      ),
      sums.map((sum, pair) => store(width, get(cAt), get(sum), pair)),
    ];
  };
  return sized(
    [2, [5, TYPE.i32], [9, TYPE.v128]],
    toBytes(c, cStride, a, aStride, b, bStride, inner, columns),
    loopWhile(get(rows), set(aEnd, i32.add(get(a), get(inner))), forBlocks([16, 8, 4, 2, 1], j, columns, block), [
      advance(a, get(aStride)),
      advance(c, get(cStride)),
      set(rows, i32.sub(get(rows), int(1))),
    ]),
    OP.end,
  );
}

function rotateBody(): Code {
  // Five parameters, then the locals.
  const [x, y, length, cos, sin, i, xAt, yAt, cosines, sines, first, second] = Array(12).keys();
  const times = (factor: number, other: number) => f64x2.mul(get(factor), get(other));
  const block = (width: number): Code => [
    [set(xAt, i32.add(get(x), get(i))), set(yAt, i32.add(get(y), get(i)))],
    Array.from({ length: Math.ceil(width / 2) }, (_, pair) => [
      [set(first, load(width, get(xAt), pair)), set(second, load(width, get(yAt), pair))],
      store(width, get(xAt), f64x2.add(times(cosines, first), times(sines, second)), pair),
      store(width, get(yAt), f64x2.sub(times(cosines, second), times(sines, first)), pair),
    ]),
  ];
  return sized(
    [2, [3, TYPE.i32], [4, TYPE.v128]],
    [toBytes(x, y, length), set(cosines, f64x2.splat(get(cos))), set(sines, f64x2.splat(get(sin)))],
    forBlocks([16, 2, 1], i, length, block),
    OP.end,
  );
}

function assemble(): Uint8Array {
  const section = (id: number, ...items: Code[]): Code => [id, sized(list(items))];
  const signature = (...parameters: number[]): Code => [TYPE.function, list(parameters), list([])];
  const text = (name: string): Code => Array.from(name, (letter) => letter.charCodeAt(0));
  const code = [
    [text("\0asm"), 1, 0, 0, 0],
    section(
      SECTION.type,
      signature(...Array(9).fill(TYPE.i32)),
      signature(TYPE.i32, TYPE.i32, TYPE.i32, TYPE.f64, TYPE.f64),
    ),
    section(SECTION.function, 0, 1),
    section(SECTION.memory, [0, 0]),
    // Name, kind (0: function, 2: memory) and index.
    section(
      SECTION.export,
      [sized(text("multiplyAdd")), 0, 0],
      [sized(text("rotate")), 0, 1],
      [sized(text("memory")), 2, 0],
    ),
    section(SECTION.code, multiplyAddBody(), rotateBody()),
  ];
  return Uint8Array.from(flatten(code));
}

/** Compiles the kernels; `undefined` where the processor lacks the instructions. */
export function createSimdKernels(): MatrixKernels | undefined {
  const bytes = assemble();
  if (!WebAssembly.validate(bytes)) return undefined;
  const { memory, multiplyAdd, rotate } = new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports;
  const reserve = (length: number) => {
    const missingBytes = length * DOUBLE_BYTES - memory.buffer.byteLength;
    if (missingBytes > 0) memory.grow(Math.ceil(missingBytes / PAGE_BYTES));
    return new Float64Array(memory.buffer);
  };
  return { reserve, multiplyAdd, rotate };
}
