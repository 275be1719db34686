/** Reads a guest's code as the text of an input file: a program in its stored form, firmware with one character per byte. */
import { spawnSync } from "node:child_process";
import { readFileSync, realpathSync } from "node:fs";
import { extname, join } from "node:path";
import { BoundedCache } from "../../../../models/base/bounded-cache.ts";
import type { GuestKind } from "../../../../models/base/parameters.ts";
import { isModulePath } from "../../../../sim/protocol/custom/custom-kind.ts";
import type { ReadFailure } from "../../../loader/input-files.ts";
import { sha256Hex } from "../../../run/store/sha256.ts";
import { systemReason } from "../system-reason.ts";
import { scanModule, stampFiles } from "../user-modules/load-module.ts";
import { noteFile } from "../watched-files.ts";
import type { BundlerReply } from "./bundler.ts";
import { checkFirmware } from "./firmware/image.ts";
import type { ProgramBundle } from "./program/bundle-format.ts";
import { parseStoredProgram } from "./stored-program.ts";

/** Our choice: about 100 times MQTT.js. */
const BUNDLE_BYTES_MAX = 64 * 2 ** 20;
/** Guests that a thread keeps compiled. Our choice. */
const KEPT_GUESTS = 32;

type GuestCode = { readonly text: string; readonly sha256: string };

/** By real path, with the state of the files that each was made of. */
const codes = new Map<string, GuestCode & { readonly files: readonly string[]; readonly states: string }>();
/** By text. The runtimes cache what they compile by these objects. */
const programs = new BoundedCache<ProgramBundle>(KEPT_GUESTS);
const images = new BoundedCache<Uint8Array<ArrayBuffer>>(KEPT_GUESTS);

/** The program in a text of {@link readGuest}. */
export const programOf = (text: string): ProgramBundle => programs.get(text, () => parseStoredProgram(text)!);

/** The firmware in a text of {@link readGuest}. */
export const firmwareOf = (text: string): Uint8Array<ArrayBuffer> =>
  images.get(text, () => new Uint8Array(Buffer.from(text, "latin1")));

/** Whether a setting's value is the path of firmware. */
export const isFirmwarePath = (value: unknown): value is string => typeof value === "string" && /\.wasm$/i.test(value);

/** Reads and checks a guest, again only if one of its files has changed. Runs none of its code. */
export function readGuest(absolute: string, kind: GuestKind): GuestCode | ReadFailure {
  // The code gate recognises code by these endings.
  if (!(kind === "program" ? isModulePath : isFirmwarePath)(absolute))
    return { reason: "another type of file", expected: kind === "program" ? "a .ts or .js file" : "a .wasm file" };
  try {
    const path = realpathSync(absolute);
    const known = codes.get(`${kind} ${path}`);
    for (const file of known?.files ?? []) noteFile(file);
    if (known !== undefined && known.states === stampFiles(known.files)) return known;
    const bytes = readFileSync(path);
    const read = (kind === "program" ? readProgram : readFirmware)(path, bytes);
    if ("reason" in read) return read;
    for (const file of read.files) noteFile(file);
    const sha256 = sha256Hex(kind === "program" ? read.text : bytes);
    const code = { ...read, sha256, states: stampFiles(read.files) };
    codes.set(`${kind} ${path}`, code);
    return code;
  } catch (error) {
    return { reason: systemReason(error) };
  }
}

function readFirmware(path: string, bytes: Buffer): BundlerReply {
  const text = bytes.toString("latin1");
  const problem = checkFirmware(firmwareOf(text));
  return problem === undefined ? { text, files: [path] } : { ...problem, reason: problem.found! };
}

/** The bundler is asynchronous native code. In a process of its own, it cannot crash a thread that is terminated, and leaves no memory. */
function readProgram(path: string, bytes: Buffer): BundlerReply {
  if (parseStoredProgram(`${bytes}`) !== undefined) return { text: `${bytes}`, files: [path] };
  // The bundler lists no files if it fails, but the scan notes those that an edit could mend.
  scanModule(path);
  // Like this file, it is TypeScript in a clone and JavaScript in a bundle.
  const bundler = join(import.meta.dirname, `bundler${extname(import.meta.filename)}`);
  const ended = spawnSync(process.execPath, [bundler, path], { encoding: "utf8", maxBuffer: BUNDLE_BYTES_MAX });
  if ((ended.error as NodeJS.ErrnoException | undefined)?.code === "ENOBUFS")
    return { reason: "too large", expected: `a bundle of at most ${BUNDLE_BYTES_MAX / 2 ** 20} MiB` };
  if (ended.status === 0) return JSON.parse(ended.stdout);
  const cause = ended.error?.message ?? /^\w*Error.*/m.exec(ended.stderr)?.[0] ?? ended.signal;
  return { reason: `the bundler failed: ${cause}`, expected: "a complete installation, with rolldown" };
}
