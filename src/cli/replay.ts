/** `resonance replay`: repeats a run, compares its digests, and can capture its frames. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { CAPTURE_FOLDER, MANIFEST_FILE } from "../run/store/result-folder.ts";
import { captureFlags, parseCaptureFlags } from "./capture-flags.ts";
import { approveCode, codeFlags } from "./code-gate.ts";
import { attemptSync, wrongInput } from "./failure.ts";
import { argument, json, parseTimeFlag, switchFlag, textFlag } from "./flags.ts";
import { printNote, printResult } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const run = argument("run", "A scenario file, a result folder or a checkpoint.json");
const until = textFlag("until", "time", 'Run up to this simulated time only, e.g. "2 h"');
const verify = switchFlag("verify", "Compare with the stored digests; a scenario file is run twice");
const out = textFlag("out", "folder", "With --pcap: write capture/ to this folder instead of the result folder");

export const replay = Command.make(
  "replay",
  { run, until, verify, json, ...captureFlags, out, ...codeFlags },
  Effect.fnUntraced(function* ({ run: path, until, verify, json, out, ...flags }) {
    const job = { path, verify, untilUs: yield* parseTimeFlag("--until", until) };
    const selection = yield* parseCaptureFlags(flags);
    if (out !== undefined && !selection) return yield* wrongInput("--out needs --pcap.");
    if (selection && !out && !existsSync(join(path, MANIFEST_FILE)))
      return yield* wrongInput(`${path} is not a result folder, so --pcap needs --out FOLDER for the captures.`);
    if ((selection?.fromUs ?? 0) >= (job.untilUs ?? Infinity))
      return yield* wrongInput("--pcap-from must be before --until.");
    yield* approveCode(flags, [path]);
    if (!selection) return yield* printResult(json, yield* inThread("replayRun", job));
    const folders = yield* Effect.promise(() => import("../platform/node/output/run-folder.ts"));
    const folder = join(out || path, CAPTURE_FOLDER);
    yield* Effect.acquireUseRelease(
      attemptSync(() => folders.reserveCaptures(out || path)),
      Effect.fnUntraced(function* (staging) {
        const capture = { ...selection, folder, staging: join(staging.temporary, CAPTURE_FOLDER) };
        const result = yield* inThread("replayRun", { ...job, capture });
        if (result.failure === undefined) yield* attemptSync(() => folders.publishCaptures(staging, printNote));
        yield* printResult(json, result);
      }),
      (staging) => Effect.sync(() => staging[Symbol.dispose]()),
    );
  }),
).pipe(Command.withDescription("Repeat a run, and print or verify its digests"));
