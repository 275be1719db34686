/**
 * Instrumentation adds an instruction counter ("fuel") and a check of stores against the end of RAM to a WebAssembly module.
 * The modules are assembled by hand. The first `NULL_BYTES` of memory are protected, so that null pointers trap.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { checkFirmware } from "../../../../../src/platform/node/guests/firmware/image.ts";
import { instrument, NULL_BYTES, PAGE_BYTES } from "../../../../../src/platform/node/guests/firmware/instrument.ts";
import { build } from "../../../../../src/tools/build-firmware.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { hasClang, titled } from "./toolchain.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const sized = (bytes) => [bytes.length, ...bytes];
const text = (name) => sized([...Buffer.from(name)]);
const section = (id, ...entries) => [id, ...sized([entries.length, ...entries.flat()])];

/** A module with one page of memory and the function `setup(i32)`. */
function assemble(code, { name = "setup", imported = "", ramEnd = 0, after = [] } = {}) {
  // Section ids: 1 types, 2 imports, 3 functions, 5 memory, 6 globals, 7 exports, 10 code, 11 data.
  const imports = imported ? section(2, [...text("resonance"), ...text(imported), 0, 0]) : [];
  const globals = ramEnd ? section(6, [0x7f, 0, 0x41, (ramEnd & 127) | 128, ramEnd >> 7, 0x0b]) : [];
  const heapBase = ramEnd ? [[...text("__heap_base"), 3, 0]] : [];
  const exports = section(7, [...text(name), 0, imported ? 1 : 0], [...text("memory"), 2, 0], ...heapBase);
  const head = [0, 97, 115, 109, 1, 0, 0, 0, ...section(1, [0x60, 1, 0x7f, 0]), ...imports, ...section(3, [0])];
  const body = section(10, sized([0, ...code, 0x0b]));
  return Uint8Array.from([...head, ...section(5, [0, 1]), ...globals, ...exports, ...body, ...after]);
}

/** Runs it in the second of three regions of memory, so that a missing check would not trap. */
function start(bytes, { fuel = 1e9 } = {}) {
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(instrument(bytes, 0)));
  exports.memory.grow(2);
  new Uint8Array(exports.memory.buffer).copyWithin(PAGE_BYTES, 0, PAGE_BYTES);
  [exports["#fuel"].value, exports["#base"].value] = [fuel, PAGE_BYTES];
  return exports;
}

function traps(call) {
  try {
    call();
    return false;
  } catch (error) {
    return error instanceof WebAssembly.RuntimeError;
  }
}

describe("instrumented code", () => {
  // do n--; while (n): five instructions per pass, plus one each for `loop` and the two `end`s.
  const countdown = assemble([3, 0x40, 0x20, 0, 0x41, 1, 0x6b, 0x22, 0, 0x0d, 0, 0x0b]);

  it.each([1, 7, 1000])("counts the instructions of %i passes, and traps with one too few", (passes) => {
    const needed = 5 * passes + 3;
    const trapsWith = (fuel) => traps(() => start(countdown, { fuel }).setup(passes));
    expect(trapsWith(needed)).toBe(false);
    expect(trapsWith(needed - 1)).toBe(true);
  });

  it("stores only between the null page and the end of RAM, offset included", () => {
    // i32.store8 at the argument + 8.
    const { setup } = start(assemble([0x20, 0, 0x41, 1, 0x3a, 0, 8], { ramEnd: 1000 }));
    const storeTraps = (address) => traps(() => setup(address - 8));
    // Address 4 takes a negative argument.
    for (const address of [8, NULL_BYTES - 1, 1000, 65536, 4]) expect(storeTraps(address), `${address}`).toBe(true);
    for (const address of [NULL_BYTES, 999]) expect(storeTraps(address), `${address}`).toBe(false);
  });

  it("fills memory only up to the end of RAM", () => {
    // memory.fill from address 100, with the argument as length: 900 bytes reach the end of RAM.
    const { setup } = start(assemble([0x41, 0xe4, 0, 0x41, 1, 0x20, 0, 0xfc, 11, 0], { ramEnd: 1000 }));
    expect([900, 901, -1].map((length) => traps(() => setup(length)))).toEqual([false, true, true]);
  });

  it("cannot grow its memory, all of which is RAM if it has a heap", () => {
    // memory.grow by the argument.
    const growing = start(assemble([0x20, 0, 0x40, 0, 0x1a], { ramEnd: 1000 }));
    growing.setup(1);
    expect(growing.memory.buffer.byteLength).toBe(3 * PAGE_BYTES);
    expect(growing["#end"].value).toBe(PAGE_BYTES);
    expect(start(assemble([], { ramEnd: 1000 }))["#end"].value).toBe(1000);
  });

  it("traps as the plain module does, and changes only its own region, with every load, store and copy", () => {
    const constants = { i32: [0x41, 1], i64: [0x42, 1], f32: [0x43, 1, 1, 1, 1], f64: [0x44, ...Array(8).fill(1)] };
    const stored = ["i32", "i64", "f32", "f64", "i32", "i32", "i64", "i64", "i64"];
    // All at the argument + 100. The copies move 8 bytes from and to address 200.
    const codes = [
      ...Array.from({ length: 14 }, (_, i) => [0x20, 0, 0x28 + i, 0, 100, 0x1a]),
      ...stored.map((type, i) => [0x20, 0, ...constants[type], 0x36 + i, 0, 100]),
      [0x41, 0xc8, 1, 0x20, 0, 0x41, 0xe4, 0, 0x6a, 0x41, 8, 0xfc, 10, 0, 0],
      [0x20, 0, 0x41, 0xe4, 0, 0x6a, 0x41, 0xc8, 1, 0x41, 8, 0xfc, 10, 0, 0],
    ];
    const addresses = [-200, -4, 0, ...Array.from({ length: 11 }, (_, i) => PAGE_BYTES - 109 + i)];
    for (const bytes of codes.map((code) => assemble(code))) {
      const both = [new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports, start(bytes)];
      const [plain, regions] = both.map(({ memory }) => Buffer.from(memory.buffer));
      plain.fill("pattern");
      regions.fill(0).set(plain, PAGE_BYTES);
      const [expected, actual] = both.map(({ setup }) => addresses.map((at) => traps(() => setup(at))));
      expect(actual).toEqual(expected);
      expect(regions.equals(Buffer.concat([Buffer.alloc(PAGE_BYTES), plain, Buffer.alloc(PAGE_BYTES)]))).toBe(true);
    }
  });

  it("counts the instructions before a branch out of the function", () => {
    // block, local.get, br_if 1 (which returns), end, end
    const left = [1, 0].map((argument) => {
      const exports = start(assemble([2, 0x40, 0x20, 0, 0x0d, 1, 0x0b]), { fuel: 100 });
      exports.setup(argument);
      return exports["#fuel"].value;
    });
    expect(left).toEqual([97, 95]);
  });
});

describe("firmware is refused", () => {
  it.each([
    ["if empty", new Uint8Array(), "empty"],
    ["if too large", new Uint8Array(9 << 20), "8 MiB"],
    ["with an unknown import", assemble([], { imported: "path_open" }), "path_open"],
    ["with an import named like a member of objects", assemble([], { imported: "constructor" }), "constructor"],
    ["without an entry point", assemble([], { name: "_start" }), "setup"],
    ["with delay() but no Asyncify", assemble([], { imported: "blocking_delay" }), "wasm-opt"],
    ["with SIMD", assemble([0x20, 0, 0xfd, 17, 0x1a]), "0xfd"],
    ["with data outside its memory", assemble([], { after: section(11, [0, 0x41, 0x7f, 0x0b, 1, 1]) }), "data"],
  ])("%s", (_, bytes, word) => expect(checkFirmware(bytes).found).toContain(word));

  it("with a well-formed reason, or else accepted, if any one byte is corrupted", async () => {
    const valid = assemble([0x20, 0, 0x41, 1, 0x3a, 0, 8], { imported: "timer_stop" });
    expect(checkFirmware(valid)).toBeUndefined();
    const damage = fc.property(fc.nat(valid.length - 1), fc.nat(255), (at, byte) => {
      expect(checkFirmware(valid.with(at, byte))?.found ?? "").not.toMatch(/undefined/);
    });
    await fc.assert(damage, { numRuns: 300 });
  });
});

describe.skipIf(!hasClang)(titled("compiled C"), () => {
  it("computes the same when instrumented, with the features that newer compilers enable", async () => {
    const source = readFileSync(join(import.meta.dirname, "arithmetic.c"), "utf8");
    const flags = "CFLAGS=-O2 -mbulk-memory -msign-ext -mnontrapping-fptoint -mreference-types";
    const bytes = readFileSync(build(join(temporary.folder, "mix"), () => source, flags));
    const [plain, instrumented] = [new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports, start(bytes)];
    await fc.assert(fc.property(fc.integer(), (seed) => instrumented.setup(seed) === plain.setup(seed)));
    expect(plain.setup(1)).not.toBe(plain.setup(2));
  });
});
