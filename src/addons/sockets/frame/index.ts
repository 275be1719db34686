/** Encodes, decodes and inspects V-Frames in files. */
import { decodeFrame } from "../../../../sim/protocol/resonance/v-frames/decode.ts";
import { encodeFrame } from "../../../../sim/protocol/resonance/v-frames/encode.ts";
import { Opener, type SealedSession, Sealer } from "../../../../sim/protocol/resonance/v-frames/encryption.ts";
import { FrameError } from "../../../../sim/protocol/resonance/v-frames/frame-error.ts";
import type { CommandResult } from "../../../features/command-result.ts";
import { InputError } from "../../../run/input-error.ts";
import {
  parseFrameDescription,
  parseSession,
  readFrameBytes,
  readInputText,
  type SealingOptions,
} from "./frame-input.ts";
import { decodedAnswer, decodedDocument, dumpAnswer, dumpFrame } from "./frame-output.ts";

interface FrameOptions extends SealingOptions {
  /** A path, or - for stdin. */
  readonly file: string;
  /** Whether the frame is hexadecimal text. */
  readonly hex: boolean;
}

/** Checks a frame and returns its content; with `data`, also its payloads. */
export function decodeFrameFile(options: FrameOptions & { readonly data: boolean }): Promise<CommandResult> {
  return withSession(options, async (session) => {
    const bytes = await readFrameBytes(options.file, options.hex);
    const frame = decodeFrame(bytes, session && { opener: new Opener(session) });
    const data = decodedDocument(frame, options.data);
    return { data, answer: decodedAnswer(data), notes: frame.warnings.map((warning) => `Warning: ${warning}`) };
  });
}

/** Splits a frame into its fields, even if it is damaged; the data's `problem` then says why it is invalid. */
export function inspectFrameFile(options: FrameOptions) {
  return withSession(options, async (session) => {
    const data = dumpFrame(await readFrameBytes(options.file, options.hex), session && new Opener(session));
    return { data, answer: dumpAnswer(data) };
  });
}

/** Builds a frame from its JSON description. */
export function encodeFrameFile(options: FrameOptions): Promise<Uint8Array> {
  return withSession(options, async (session) => {
    const { frame, zstd } = parseFrameDescription(await readInputText(options.file), session !== undefined);
    return encodeFrame(frame, { zstd: zstd ? "always" : "never", ...(session && { sealer: new Sealer(session) }) });
  });
}

/** Runs work with the sealing session, if any, and reports an invalid frame as bad input. */
async function withSession<A>(options: SealingOptions, work: (session?: SealedSession) => Promise<A>): Promise<A> {
  return work(parseSession(options)).catch((error) => {
    throw error instanceof FrameError ? new InputError(`This frame is invalid. ${error.message}`) : error;
  });
}
