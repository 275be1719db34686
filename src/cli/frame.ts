/** `resonance frame`: encodes, decodes and inspects V-Frames. */
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { type Failure, toFailure, wrongInput } from "./failure.ts";
import { argument, json, switchFlag, textFlag } from "./flags.ts";
import { jsonText, print, printToStderr } from "./terminal.ts";

const frameFile = argument("file", "The file with the frame; - is stdin");
const hex = switchFlag("hex", "The frame is hexadecimal text; white space is ignored");
const data = switchFlag("data", "Include payloads as base64, as frame encode reads them");
const session = {
  key: textFlag("key", "hex", "The shared key of sealed frames: 32 bytes"),
  salt: textFlag("salt", "hex", "The session's salt: 12 bytes"),
  direction: textFlag("direction", "sender", "The frame's sender: initiator (the default) or responder"),
};

const decode = Command.make("decode", { file: frameFile, hex, json, data, ...session }, (options) =>
  runAndPrint(async () => {
    const { readFrameBytes: frameBytes, createOpener: openerOf } = await import("./frame-input.ts");
    const { decodedDocument, decodedText } = await import("./frame-output.ts");
    const { decodeFrame } = await import("../../sim/protocol/resonance/vframe/decode.ts");
    const opener = openerOf(options);
    const frame = decodeFrame(await frameBytes(options.file, options.hex), opener === undefined ? {} : { opener });
    const document = decodedDocument(frame, options.data);
    const text = options.json || options.data ? jsonText(document) : decodedText(document);
    return { output: text, complaints: frame.warnings.map((warning) => `Warning: ${warning}`) };
  }),
).pipe(Command.withDescription("Check a frame and print its content"));

const inspect = Command.make("inspect", { file: frameFile, hex, ...session }, (options) =>
  runAndPrint(async () => {
    const { readFrameBytes: frameBytes, createOpener: openerOf } = await import("./frame-input.ts");
    const { dumpFrame: dump } = await import("./frame-output.ts");
    const { text, problem } = dump(await frameBytes(options.file, options.hex), openerOf(options));
    return { output: text, complaints: [], ...(problem !== undefined && { failure: wrongInput(problem) }) };
  }),
).pipe(Command.withDescription("Print a frame's bytes field by field, even if it is damaged"));

const description = argument("file", "The description (JSON); - is stdin");
const out = textFlag("out", "file", "Write the frame to this new file instead of stdout");
const hexOut = switchFlag("hex", "Write the frame as hexadecimal text");

const encode = Command.make("encode", { file: description, out, hex: hexOut, ...session }, (options) =>
  runAndPrint(async () => {
    const { parseFrameDescription: describedFrame } = await import("./frame-input.ts");
    const {
      readInputText: inputText,
      createSealer: sealerOf,
      writeNewFile: writeNew,
    } = await import("./frame-input.ts");
    const { encodeFrame } = await import("../../sim/protocol/resonance/vframe/encode.ts");
    if (options.out === undefined && !options.hex && process.stdout.isTTY)
      throw wrongInput("A frame is binary: add --out or --hex.");
    const sealer = sealerOf(options);
    const { frame, zstd } = describedFrame(await inputText(options.file), sealer !== undefined);
    const bytes = encodeFrame(frame, { zstd: zstd ? "always" : "never", ...(sealer !== undefined && { sealer }) });
    const output = options.hex ? `${Buffer.from(bytes).toString("hex")}\n` : bytes;
    if (options.out === undefined) return { output, complaints: [] };
    writeNew(options.out, output);
    return { output: "", complaints: [`${bytes.length} bytes are in ${options.out}.`] };
  }),
).pipe(Command.withDescription("Build a frame from a JSON description, such as frame decode --data prints"));

export const frame = Command.make("frame").pipe(
  Command.withDescription("Encode, decode and inspect V-Frames"),
  Command.withSubcommands([encode, decode, inspect]),
);

interface CommandOutput {
  readonly output: string | Uint8Array;
  readonly complaints: readonly string[];
  /** Raised after the output is printed. */
  readonly failure?: Failure;
}

/** Runs the work and prints its output. An invalid frame counts as bad input. */
const runAndPrint = Effect.fnUntraced(function* (work: () => Promise<CommandOutput>) {
  const { FrameError } = yield* Effect.promise(() => import("../../sim/protocol/resonance/vframe/frame-error.ts"));
  const { output, complaints, failure } = yield* Effect.tryPromise({
    try: work,
    catch: (error) =>
      error instanceof FrameError ? wrongInput(`This frame is invalid. ${error.message}`) : toFailure(error),
  });
  yield* print(output);
  yield* printToStderr(...complaints);
  if (failure !== undefined) return yield* failure;
});
