/** `resonance replay`: repeats a run and compares its digests. */

import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { approveCode, codeFlags } from "./code-gate.ts";
import { argument, json, parseTimeFlag, switchFlag, textFlag } from "./flags.ts";
import { printResult } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const run = argument("run", "A scenario file, a result folder or a checkpoint.json");
const until = textFlag("until", "time", 'Run up to this simulated time only, e.g. "2 h"');
const verify = switchFlag("verify", "Compare with the stored digests; a scenario file is run twice");

export const replay = Command.make(
  "replay",
  { run, until, verify, json, ...codeFlags },
  Effect.fnUntraced(function* ({ run: path, until, verify, json, ...trust }) {
    const untilUs = yield* parseTimeFlag("--until", until);
    yield* approveCode(trust, [path]);
    yield* printResult(json, yield* inThread("replayRun", { path, untilUs, verify }));
  }),
).pipe(Command.withDescription("Repeat a run, and print or verify its digests"));
