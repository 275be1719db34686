/** `resonance frame`: encodes, decodes and inspects V-Frames. */
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { attempt, wrongInput } from "../../../cli/failure.ts";
import { argument, json, switchFlag, textFlag } from "../../../cli/flags.ts";
import { checkOutputFile, writeOutputFile } from "../../../cli/output-file.ts";
import { print, printResult, runFeature } from "../../../cli/terminal.ts";

const feature = () => import("../frame/index.ts");

const frameFile = argument("file", "The file with the frame; - is stdin");
const hex = switchFlag("hex", "The frame is hexadecimal text; white space is ignored");
const data = switchFlag("data", "Include payloads as base64, as frame encode reads them");
const session = {
  key: textFlag("key", "hex", "The shared key of sealed frames: 32 bytes"),
  salt: textFlag("salt", "hex", "The session's salt: 12 bytes"),
  direction: textFlag("direction", "sender", "The frame's sender: initiator (the default) or responder"),
};

const decode = Command.make("decode", { file: frameFile, hex, json, data, ...session }, (options) =>
  runFeature(options.json || options.data, async () => (await feature()).decodeFrameFile(options)),
).pipe(Command.withDescription("Check a frame and print its content"));

const inspect = Command.make(
  "inspect",
  { file: frameFile, hex, json, ...session },
  Effect.fnUntraced(function* (options) {
    const result = yield* attempt(async () => (await feature()).inspectFrameFile(options));
    yield* printResult(options.json, result);
    if (result.data.problem !== null) return yield* wrongInput(`This frame is invalid. ${result.data.problem}`);
  }),
).pipe(Command.withDescription("Print a frame's bytes field by field, even if it is damaged"));

const description = argument("file", "The description (JSON); - is stdin");
const out = textFlag("out", "file", "Write the frame to this file instead of stdout");
const FRAME = { writer: "frame" };
const hexOut = switchFlag("hex", "Write the frame as hexadecimal text");

const encode = Command.make(
  "encode",
  { file: description, out, hex: hexOut, json, ...session },
  Effect.fnUntraced(function* ({ out, json, ...options }) {
    if (out === undefined && !options.hex && !json && process.stdout.isTTY)
      return yield* wrongInput("A frame is binary: add --out or --hex.");
    if (out !== undefined) yield* checkOutputFile(out, FRAME);
    const bytes = yield* attempt(async () => (await feature()).encodeFrameFile(options));
    const data = { bytes: bytes.length, hex: Buffer.from(bytes).toString("hex"), file: out ?? null };
    const output = options.hex ? `${data.hex}\n` : bytes;
    if (out !== undefined) yield* writeOutputFile(out, [output], FRAME);
    else if (!json) yield* print(output);
    yield* printResult(json, { data, notes: out === undefined ? [] : [`${bytes.length} bytes are in ${out}.`] });
  }),
).pipe(Command.withDescription("Build a frame from a JSON description, such as frame decode --data prints"));

export const frame = Command.make("frame").pipe(
  Command.withDescription("Encode, decode and inspect V-Frames"),
  Command.withSubcommands([encode, decode, inspect]),
);
