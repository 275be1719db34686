/** Checks and compiles firmware, and makes the instances that run it. */
import type { InvalidValue } from "../../../../scenario/value-error.ts";
import { BOARD } from "./board.ts";
import type { Exports } from "./core.ts";
import type { BoardCall, FirmwareNode } from "./firmware-node.ts";
import { instrument } from "./instrument.ts";

/** The parts used here; TypeScript declares WebAssembly only with the DOM. */
declare const WebAssembly: {
  Module: (new (bytes: Uint8Array) => object) & Record<"imports" | "exports", (module: object) => Entry[]>;
  Instance: new (module: object, imports: object) => { exports: Exports };
};
type Entry = { readonly module: string; readonly name: string };

/** Makes an instance, whose imports act on the node that is running. */
type Image = ((running?: () => FirmwareNode) => Exports) & { readonly imports: readonly string[] };

const ENTRY_POINTS = ["setup", "loop", "on_frame", "on_sample"];
/** Own choice: the flash of a large microcontroller. Instrumenting that much takes seconds. */
const FILE_BYTES_MAX = 8 << 20;
const hint = "build it with the header and Makefile of `resonance new firmware`";
const images = new WeakMap<Uint8Array, Image>();

/** Why firmware cannot run, if it cannot. */
export function checkFirmware(bytes: Uint8Array): InvalidValue | undefined {
  const expected = "WebAssembly for resonance.h, without SIMD, threads, exceptions or a start function";
  try {
    compileFirmware(bytes)(); // its data may not fit its memory
    return undefined;
  } catch (error) {
    return { found: `unusable firmware: ${(error as Error).message}`, expected, hint };
  }
}

/** Compiles firmware, once for each `bytes` object. Throws what {@link checkFirmware} reports. */
export function compileFirmware(bytes: Uint8Array): Image {
  if (images.has(bytes)) return images.get(bytes)!;
  if (bytes.length > FILE_BYTES_MAX) throw new Error("it has over 8 MiB");
  const original = new WebAssembly.Module(bytes);
  const imports = WebAssembly.Module.imports(original);
  const has = (name: string) => WebAssembly.Module.exports(original).some((entry) => entry.name === name);
  const names = imports.map(({ name }) => name);
  const unknown = names.filter((name) => !Object.hasOwn(BOARD, name));
  if (unknown.length > 0) throw new Error(`nodes do not provide its imports ${unknown.slice(0, 8).join(", ")}`);
  if (!has("memory") || !ENTRY_POINTS.some(has))
    throw new Error(`it must export memory, and one of ${ENTRY_POINTS.join(", ")}`);
  if (names.some((name) => name === "blocking_delay" || name === "wait") && !has("asyncify_start_unwind"))
    throw new Error("it calls delay() or wait(), but was not processed by wasm-opt --asyncify");
  const module = new WebAssembly.Module(instrument(bytes, imports.length));
  const instantiate = (running?: () => FirmwareNode) => {
    const bind = (call: BoardCall) => (a: number, b: number, c: number, d: number) => call(running!(), a, b, c, d);
    const board = Object.fromEntries(imports.map(({ name }) => [name, bind(BOARD[name])]));
    return new WebAssembly.Instance(module, Object.fromEntries(imports.map((entry) => [entry.module, board]))).exports;
  };
  return images.getOrInsert(bytes, Object.assign(instantiate, { imports: names }));
}
