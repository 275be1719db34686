/** `resonance replay`: repeats a run and compares its digests. */
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import { US_PER_S } from "../../models/base/units.ts";
import { versionSentence } from "../run/result-changes.ts";
import { VERSION } from "../run/version.ts";
import { wrongResult } from "./failure.ts";
import { argument, json, parseTimeFlag, switchFlag, textFlag } from "./flags.ts";
import { jsonText, print, printToStderr } from "./terminal.ts";
import { differingProtocols, type ReplayResult } from "./worker-messages.ts";

const run = argument("run", "A scenario file, a result folder or a checkpoint.json");
const until = textFlag("until", "time", 'Run up to this simulated time only, e.g. "2 h"');
const verify = switchFlag("verify", "Compare with the stored digests; a scenario file is run twice");

export const replay = Command.make(
  "replay",
  { run, until, verify, json },
  Effect.fnUntraced(function* (options) {
    const untilUs = yield* parseTimeFlag("--until", options.until);
    const { rerunInThread } = yield* Effect.promise(() => import("./worker-client.ts"));
    const job = { kind: "replay", run: options.run, untilUs, isVerified: options.verify } as const;
    const replayed = yield* rerunInThread(job);
    const wrong = replayed.expected === undefined ? [] : differingProtocols(replayed.expected, replayed.digests);
    if (options.json) {
      const document = { run: options.run, version: VERSION, ...replayed, differing: wrong };
      yield* print(jsonText(document));
    } else yield* print(replayText(replayed));
    yield* printToStderr(...replayed.damages);
    if (wrong.length > 0) return yield* wrongResult(...driftSentences(options.run, replayed, wrong));
    yield* printToStderr(...agreementSentences(options.run, replayed));
  }),
).pipe(Command.withDescription("Repeat a run, and print or verify its digests"));

/** Formats the digests, one line per protocol. */
export function replayText({ untilUs, digests, expected }: ReplayResult): string {
  const width = Math.max(0, ...Object.keys(digests).map((name) => name.length));
  const lines = Object.entries(digests).map(([protocol, digest]) => {
    const before = expected?.[protocol];
    const verdict = expected === undefined ? "" : before === digest ? "  as before" : `  was ${before ?? "not there"}`;
    return `${protocol.padEnd(width)}  ${digest}${verdict}\n`;
  });
  return `Digests of everything before ${untilUs / US_PER_S} s:\n${lines.join("")}`;
}

function driftSentences(run: string, { storedBy, changes }: ReplayResult, wrong: readonly string[]): readonly string[] {
  const what = `${wrong.join(", ")} gave a different digest.`;
  if (storedBy === undefined)
    return [what, "The same program gave two results for the same scenario: please report it."];
  const version = versionSentence(run, storedBy);
  if (version === undefined) {
    const fault = `${run} was stored by the same version, ${VERSION}: please report it, unless you changed the program.`;
    return [what, fault, `\`resonance diff ${run} OTHER\` shows where two runs first differ.`];
  }
  const settings = `The settings are those in the folder, defaults of ${storedBy} included.`;
  return [what, version, ...(changes.length === 0 ? [] : [settings, "What has changed since:", ...changes.map(item)])];
}

/** Notes on a run from another version that matched or was not compared. */
function agreementSentences(run: string, { storedBy, expected, changes }: ReplayResult): readonly string[] {
  const version = storedBy === undefined ? undefined : versionSentence(run, storedBy);
  if (version === undefined) return [];
  if (expected === undefined) return [version];
  const agreement = "The digests still agree: nodes did the same at the same times.";
  return [version, changes.length === 0 ? agreement : `${agreement} Digests do not cover energy and battery life.`];
}

function item(sentence: string): string {
  return `- ${sentence}`;
}
