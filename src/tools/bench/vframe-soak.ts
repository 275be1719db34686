/**
 * Checks the V-Frame decoder's invariant on millions of malformed inputs (see src/tools/bench/hostile-frames.ts).
 * Usage: npm run bench -- vframe-soak [--cases 1000000] [--seed N]. On a violation it prints the input and exits with code 1.
 */
import * as fc from "fast-check";
import { decodeFrame } from "../../../sim/protocol/resonance/v-frames/decode.ts";
import { FrameError } from "../../../sim/protocol/resonance/v-frames/frame-error.ts";
import { hostileBytes, verdict } from "./hostile-frames.ts";
import { numberOf, optionsOf } from "./options.ts";

const values = optionsOf({
  cases: { type: "string", default: "1000000" },
  seed: { type: "string", default: String(Date.now() | 0) },
});
const cases = numberOf("cases", values.cases, { least: 1, isWhole: true });
const seed = numberOf("seed", values.seed, { least: -(2 ** 31), most: 2 ** 31 - 1, isWhole: true });
const outcomes = new Map<string, number>();
let slowestMs = 0;

const judged = (bytes: Uint8Array) => {
  const start = performance.now();
  const wrong = verdict((received, options) => {
    try {
      const frame = decodeFrame(received, options);
      outcomes.set("frame", (outcomes.get("frame") ?? 0) + 1);
      return frame;
    } catch (error) {
      const outcome = error instanceof FrameError ? error.fault : "another error";
      outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
      throw error;
    }
  }, bytes);
  slowestMs = Math.max(slowestMs, performance.now() - start);
  return wrong === undefined;
};

const { promise, resolve } = Promise.withResolvers<fc.RunDetails<[Uint8Array]>>();
await fc.assert(fc.property(hostileBytes, judged), {
  numRuns: cases,
  seed,
  endOnFailure: true,
  noDefaultPlugins: true,
  plugins: [() => ({ onAllRunsComplete: resolve })],
});
const result = await promise;
console.log(
  JSON.stringify({
    soak: "vframe",
    cases: result.numRuns,
    seed,
    outcomes: Object.fromEntries([...outcomes].sort(([a], [b]) => (a < b ? -1 : 1))),
    slowestMs: Number(slowestMs.toFixed(2)),
    peakRssMb: Math.round(process.resourceUsage().maxRSS / 1024),
    ...(result.failed && { counterexample: Buffer.from(result.counterexample![0]).toString("hex") }),
  }),
);
if (result.failed) process.exitCode = 1;
