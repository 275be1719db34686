/** Input of `resonance frame`: frames and JSON descriptions from files or stdin, and sealing keys from the command line. */
import { closeSync, openSync, readSync, rmSync, writeFileSync } from "node:fs";
import { FRAME_BYTES_MAX } from "../../sim/protocol/resonance/vframe/layout.ts";
import { Opener, type SealedSession, Sealer } from "../../sim/protocol/resonance/vframe/seal.ts";
import { decodeText } from "../library/file-text.ts";
import { systemReason } from "../library/system-reason.ts";
import { wrongInput } from "./failure.ts";

/** Larger than any frame's hex text or description. */
const INPUT_BYTES_MAX = 4_194_304;

/** Reads a frame, up to one byte past the maximum length, which suffices to reject it. */
export async function readFrameBytes(path: string, isHex: boolean): Promise<Uint8Array> {
  if (isHex) return hexBytes(await readInputText(path), inputName(path));
  return inputBytes(path, FRAME_BYTES_MAX + 1);
}

/**
 * Reads a text file or stdin.
 * @throws Failure if it is unreadable or too long
 */
export async function readInputText(path: string): Promise<string> {
  const bytes = await inputBytes(path, INPUT_BYTES_MAX + 1);
  if (bytes.length > INPUT_BYTES_MAX)
    throw wrongInput(`${inputName(path)} is longer than ${INPUT_BYTES_MAX} bytes: no frame is that long.`);
  return decodeText(Buffer.from(bytes));
}

/**
 * Writes a file that must not exist yet; a failure leaves no file.
 * @throws Failure
 */
export function writeNewFile(path: string, content: string | Uint8Array): void {
  try {
    writeFileSync(path, content, { flag: "wx" });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EEXIST") throw wrongInput(`${path} exists already; give --out a new name.`);
    if (code === "ENOSPC" || code === "EFBIG") rmSync(path, { force: true });
    throw wrongInput(`${path} could not be written: ${systemReason(error)}.`);
  }
}

async function inputBytes(path: string, bytesMax: number): Promise<Uint8Array> {
  try {
    return path === "-" ? await stdinBytes(bytesMax) : fileBytes(path, bytesMax);
  } catch (error) {
    throw wrongInput(`${inputName(path)} could not be read: ${systemReason(error)}.`);
  }
}

async function stdinBytes(bytesMax: number): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [];
  let length = 0;
  for await (const piece of process.stdin) {
    pieces.push(piece);
    length += piece.length;
    if (length >= bytesMax) break;
  }
  return new Uint8Array(Buffer.concat(pieces)).subarray(0, bytesMax);
}

function fileBytes(path: string, bytesMax: number): Uint8Array {
  const descriptor = openSync(path, "r");
  try {
    const bytes = new Uint8Array(bytesMax);
    let length = 0;
    for (let read = 1; read > 0 && length < bytesMax; length += read)
      read = readSync(descriptor, bytes, length, bytesMax - length, null);
    return bytes.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}

function inputName(path: string): string {
  return path === "-" ? "stdin" : path;
}

export interface SealingOptions {
  readonly key: string | undefined;
  readonly salt: string | undefined;
  readonly direction: string | undefined;
}

/**
 * Creates an opener if a key is given.
 * @throws Failure or FrameError for invalid options
 */
export function createOpener(options: SealingOptions): Opener | undefined {
  const session = requireSession(options);
  return session && new Opener(session);
}

/**
 * Creates a sealer if a key is given.
 * @throws Failure or FrameError for invalid options
 */
export function createSealer(options: SealingOptions): Sealer | undefined {
  const session = requireSession(options);
  return session && new Sealer(session);
}

function requireSession({ key, salt, direction = "initiator" }: SealingOptions): SealedSession | undefined {
  if (direction !== "initiator" && direction !== "responder")
    throw wrongInput(`--direction is initiator or responder, not ${JSON.stringify(direction)}.`);
  if (key === undefined && salt === undefined) return undefined;
  if (key === undefined || salt === undefined) throw wrongInput("--key and --salt must be given together.");
  return { key: hexBytes(key, "--key"), salt: hexBytes(salt, "--salt"), direction };
}

/**
 * Parses hex text, ignoring white space.
 * @param what names the text in errors
 * @throws Failure if it is not hex
 */
export function hexBytes(text: string, what: string): Uint8Array {
  const digits = text.replace(/^\s*0x/i, "").replace(/\s+/g, "");
  const wrong = /[^0-9a-f]/i.exec(digits);
  if (wrong !== null) throw wrongInput(`${what} is not hexadecimal: it contains ${JSON.stringify(wrong[0])}.`);
  if (digits.length % 2 === 1)
    throw wrongInput(`${what} has ${digits.length} hexadecimal digits; a byte has two of them.`);
  return new Uint8Array(Buffer.from(digits, "hex"));
}
