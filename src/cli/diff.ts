/** `resonance diff`: compares the events and metrics of two runs. */

import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { approveCode, codeFlags } from "./code-gate.ts";
import { wrongInput } from "./failure.ts";
import { argument, json, listFlag, parseTimeFlag, textFlag } from "./flags.ts";
import { printResult } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const run = (name: string) => argument(name, "A scenario file, a result folder or a checkpoint.json");
const set = (side: "a" | "b") =>
  listFlag(
    `set-${side}`,
    "path=value",
    `Override a setting of run-${side} (seed=… for its seed); may be given several times`,
  );
const protocol = textFlag("protocol", "name", "Compare this protocol only");
const context = Flag.Int("context").pipe(
  Flag.withMetavar("count"),
  Flag.withDescription("How many earlier events to show"),
  Flag.withDefault(5),
);
const from = textFlag("from", "time", 'Find the first difference after this simulated time, e.g. "12 d"');
const CONTEXT_MAX = 1000;

export const diff = Command.make(
  "diff",
  { a: run("run-a"), b: run("run-b"), setA: set("a"), setB: set("b"), protocol, from, context, json, ...codeFlags },
  Effect.fnUntraced(function* ({ a, b, setA, setB, protocol, from, context, json, ...trust }) {
    if (!(context >= 0 && context <= CONTEXT_MAX)) {
      return yield* wrongInput(`--context ${context}: expected a number from 0 to ${CONTEXT_MAX}.`);
    }
    const fromUs = yield* parseTimeFlag("--from", from);
    yield* approveCode(trust, [a, b]);
    yield* printResult(
      json,
      yield* inThread("diffRuns", { runs: [a, b], set: [setA, setB], protocol, context, fromUs }),
    );
  }),
).pipe(
  Command.withDescription(
    "Find the first event and the metrics in which two runs differ; exit code 0 if there are none",
  ),
);
