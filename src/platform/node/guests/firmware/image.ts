/** Checks and compiles firmware, and makes the instances that run it. */
import { createHash } from "node:crypto";
import type { InvalidValue } from "../../../../scenario/value-error.ts";
import { BOARD, type BoardCall } from "./board.ts";
import { instrument, UnsupportedFeature } from "./instrument.ts";

/** The parts used here; TypeScript declares WebAssembly only with the DOM. */
declare const WebAssembly: {
  Module: { new (bytes: Uint8Array): object } & Record<"imports" | "exports", (module: object) => Entry[]>;
  Instance: new (module: object, imports: object) => { exports: Exports };
};
type Entry = { readonly module: string; readonly name: string; readonly kind: string };

/** Functions and globals by name. */
export type Exports = { readonly memory: { buffer: ArrayBuffer } } & {
  readonly [name: string]: ((a?: number, b?: number) => number) & { value: number };
};

/** Compiled firmware. */
export interface Image {
  readonly sha256: string;
  readonly exports: readonly string[];
  /** @param bind turns a function of the board into an import */
  instantiate(bind: (call: BoardCall) => unknown): Exports;
}

const ENTRY_POINTS = ["setup", "loop", "on_frame", "on_sample"];
/** Own choice: more flash than microcontrollers have; instrumenting it takes seconds. */
const FILE_BYTES_MAX = 16 << 20;
const HINT = "build it with the header and Makefile of `resonance new firmware`";
const images = new WeakMap<Uint8Array, Image | InvalidValue>();

/** Compiles firmware, once for each `bytes` object. */
export function compileFirmware(bytes: Uint8Array): Image | InvalidValue {
  try {
    if (!images.has(bytes)) images.set(bytes, compile(bytes));
    return images.get(bytes)!;
  } catch (error) {
    const expected = "32-bit WebAssembly with one memory, and no start function, SIMD, threads or exceptions";
    const problem = error instanceof UnsupportedFeature ? "firmware with" : "a file that does not compile:";
    return { found: `${problem} ${(error as Error).message}`, expected, hint: HINT };
  }
}

/** Why firmware cannot run, if it cannot. */
export function checkFirmware(bytes: Uint8Array): InvalidValue | undefined {
  const image = compileFirmware(bytes);
  return "expected" in image ? image : undefined;
}

function compile(bytes: Uint8Array): Image | InvalidValue {
  const refuse = (found: string, expected: string, hint = HINT) => ({ found: `firmware ${found}`, expected, hint });
  if (bytes.length > FILE_BYTES_MAX) return refuse(`of ${bytes.length} bytes`, "at most 16 MiB", "strip it");
  const original = new WebAssembly.Module(bytes);
  const imports = WebAssembly.Module.imports(original);
  const has = (name: string) => WebAssembly.Module.exports(original).some((entry) => entry.name === name);
  const unknown = imports.find(({ name, kind }) => kind !== "function" || !Object.hasOwn(BOARD, name));
  if (unknown) return refuse(`that imports ${unknown.name}`, "only the functions of resonance.h", "remove its use");
  if (!has("memory") || !ENTRY_POINTS.some(has))
    return refuse("without an entry point", `the exports memory and one of ${ENTRY_POINTS.join(", ")}`);
  if (imports.some(({ name }) => name === "blocking_delay") && !has("asyncify_start_unwind"))
    return refuse("that calls delay()", "it to be processed by wasm-opt --asyncify");
  const module = new WebAssembly.Module(instrument(bytes, imports.length));
  const instantiate: Image["instantiate"] = (bind) => {
    const board = Object.fromEntries(imports.map(({ name }) => [name, bind(BOARD[name])]));
    return new WebAssembly.Instance(module, Object.fromEntries(imports.map((one) => [one.module, board]))).exports;
  };
  instantiate(() => () => 0); // throws if its data do not fit its memory
  const exports = WebAssembly.Module.exports(module).map(({ name }) => name);
  return { sha256: createHash("sha256").update(bytes).digest("hex"), exports, instantiate };
}
