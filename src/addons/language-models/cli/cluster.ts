/** `resonance cluster`: compares running a language model across several machines with running it on one. */

import { join } from "node:path";
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { US_PER_S } from "../../../../models/base/units.ts";
import { beginSweepThread } from "../../../cli/early-thread.ts";
import { attempt, attemptSync, type Failure, wrongInput } from "../../../cli/failure.ts";
import { type FlagValues, json, optional, parseTimeFlag, textFlag } from "../../../cli/flags.ts";
import { withAbortSignal } from "../../../cli/interruption.ts";
import { analyseStudy, writeReportPage } from "../../../cli/study-output.ts";
import { printResult, printToStderr, programName } from "../../../cli/terminal.ts";

const count = (name: string, description: string) => optional(Flag.Int(name), description);

const flags = {
  model: textFlag("model", "name", 'A language model, "llama-3-8b"; or its file: GGUF, safetensors or config.json'),
  quantization: textFlag("quantization", "bits", "Weight format: q4, q8, f16 … (default: its file's, or q4)"),
  machines: textFlag(
    "machines",
    "list",
    'The machines: "mac-mini-m4, 2 raspberry-pi-5", "my-box: 64 GB, 200 GB/s, 100 W"',
  ),
  network: textFlag(
    "network",
    "name",
    'The network: gigabit, wifi, thunderbolt …, or a round trip, "40 ms" (default: gigabit)',
  ),
  users: count("users", "Concurrent users (default: 1)"),
  prompt: count("prompt", "Tokens per prompt (default: 100)"),
  answer: count("answer", "Tokens per answer (default: 100)"),
  time: textFlag("time", "time", "Time limit for simulations (default: 30 s)"),
  out: textFlag("out", "folder", "Folder for the scenario, results and page (default: out/cluster-MODEL)"),
  json,
};

/** Default time limit; most answers take a few seconds. Our choice. */
const TIME_S = 30;

const INTRODUCTION = `resonance cluster estimates whether your machines run a language model better together or alone.
Name the model, the machines and the network between them:`;
const EXAMPLE = 'cluster --model llama-3-8b --machines "mac-mini-m4, 2 raspberry-pi-5" --network wifi';

function missingFlags(args: FlagValues<typeof flags>): Failure {
  const missing = (["model", "machines"] as const).filter((name) => args[name] === undefined);
  const start = missing.length === 2 ? INTRODUCTION : `--${missing[0]} is missing. For example:`;
  return wrongInput(start, "", `  ${programName()} ${EXAMPLE}`, "", `More: ${programName()} cluster --help`);
}

export const cluster = Command.make(
  "cluster",
  flags,
  Effect.fnUntraced(function* (args) {
    const { model, machines } = args;
    if (model === undefined || machines === undefined) return yield* missingFlags(args);
    const timeS = ((yield* parseTimeFlag("--time", args.time)) ?? TIME_S * US_PER_S) / US_PER_S;
    if (timeS < 1) return yield* wrongInput("--time must be at least 1 s.");
    const { parseCluster, simulateCluster } = yield* Effect.promise(() => import("../cluster/index.ts"));
    const query = yield* attemptSync(() => parseCluster({ ...args, model, machines }));
    const name = query.question.model.name.toLowerCase().replaceAll(/[^\p{L}\p{N}.]+/gu, "-");
    const folder = args.out ?? join("out", `cluster-${name}`);
    // Two threads load while this one does.
    if (query.strategies.length > 0) for (let i = 0; i < 2; i++) beginSweepThread();
    const findings = yield* withAbortSignal(timeS, (signal) =>
      attempt(() => simulateCluster(query, { folder, signal })),
    );
    const present = yield* Effect.promise(() => import("../cluster/answer.ts"));
    if (findings.study !== undefined) {
      const { saveAdvice } = yield* Effect.promise(() => import("../../../features/sweep/advice-file.ts"));
      if (findings.results.length > 0) yield* attemptSync(() => saveAdvice(folder, present.clusterAdvice(findings)));
      const report = yield* analyseStudy(folder, findings.study);
      // The answer is printed even if the page cannot be written.
      yield* Effect.catch(writeReportPage(folder, report), ({ sentences }) => printToStderr(...sentences));
    }
    const answer = present.clusterAnswer(findings, folder, programName());
    yield* printResult(args.json, { data: present.clusterJson(findings, folder), answer });
  }),
).pipe(Command.withDescription("Estimate how fast a cluster runs a language model, compared with a single machine"));
