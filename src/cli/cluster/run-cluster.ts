/** Implementation of `resonance cluster`: simulates the alternatives and prints the recommendation. */
import { join } from "node:path";
import * as Effect from "effect/Effect";
import { printable, wrap } from "../../../reports/terminal-text.ts";
import { saveAdvice } from "../../features/advise/advice-file.ts";
import { accuracyText } from "../../features/cluster/accuracy.ts";
import {
  simulateCluster as answeredCluster,
  type ClusterAnswer,
  type ClusterInput,
  type ClusterQuery,
  parseCluster,
} from "../../features/cluster/cluster.ts";
import { clusterAdvice, clusterJson } from "../../features/cluster/output.ts";
import { formatStrategyTable } from "../../features/cluster/strategy-table.ts";
import { SCENARIO_FILE } from "../../features/sweep/run-sweep.ts";
import { shellQuote } from "../../platform/node/command.ts";
import { ThreadPool } from "../../platform/node/thread-pool.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { beginSweepThread } from "../early-thread.ts";
import { attempt, attemptSync, type Failure, wrongInput } from "../failure.ts";
import { withAbortSignal } from "../interruption.ts";
import { analyseAndWritePage } from "../study-output.ts";
import { print, programName } from "../terminal.ts";

/** The flags as typed. */
export interface ClusterFlags extends Omit<ClusterInput, "model" | "machines"> {
  readonly model: string | undefined;
  readonly machines: string | undefined;
  readonly time: string | undefined;
  readonly out: string | undefined;
  readonly json: boolean;
}

/** Maximum line length. */
const WIDTH = 100;
/** Default time limit; most answers take a few seconds. Our choice. */
const TIME_S = 30;

const INTRODUCTION = `resonance cluster estimates whether your machines run a language model better together or alone.
Name the model, the machines and the network between them:`;

export const runCluster = Effect.fnUntraced(function* (typed: ClusterFlags) {
  const program = programName();
  const example = `${program} cluster --model llama-3-8b --machines "mac-mini-m4, 2 raspberry-pi-5" --network wifi`;
  const { model, machines } = typed;
  if (model === undefined || machines === undefined) {
    const missing = [model === undefined && "--model", machines === undefined && "--machines"].filter(Boolean);
    const start = missing.length === 2 ? INTRODUCTION : `${missing[0]} is missing. For example:`;
    return yield* wrongInput(start, "", `  ${example}`, "", `More: ${program} cluster --help`);
  }
  const timeS = yield* parseTimeLimit(typed.time);
  const asked = yield* attemptSync(() => parseCluster({ ...typed, model, machines }));
  const folder = typed.out ?? join("out", `cluster-${folderName(asked)}`);
  if (asked.ways.length > 0) beginSweepThread();
  const answer = yield* simulateCluster(asked, folder, timeS);
  const { study } = answer;
  if (study !== undefined) {
    if (answer.results.length > 0) saveAdvice(folder, clusterAdvice(asked, answer, study));
    yield* analyseAndWritePage(folder, study);
  }
  if (typed.json) return yield* print(clusterJson(asked, answer, folder));
  yield* print(answerText(asked, answer));
  if (study === undefined) return;
  yield* print(`The page: ${join(folder, "report.html")}
To change something and run it again: ${program} sweep ${shellQuote(join(folder, SCENARIO_FILE))} --out ${shellQuote(folder)}
`);
});

function parseTimeLimit(text: string | undefined): Effect.Effect<number, Failure> {
  if (text === undefined) return Effect.succeed(TIME_S);
  const time = parseQuantity("time", text);
  if (time.ok && time.value >= 1e6) return Effect.succeed(time.value / 1e6);
  return Effect.fail(wrongInput(`--time ${JSON.stringify(text)}: expected a second or more, such as 30 s.`));
}

function folderName({ question }: ClusterQuery): string {
  return question.model.name.toLowerCase().replaceAll(/[^\p{L}\p{N}.]+/gu, "-");
}

/** Returns partial results on timeout or Ctrl-C. */
function simulateCluster(asked: ClusterQuery, folder: string, timeS: number): Effect.Effect<ClusterAnswer, Failure> {
  return withAbortSignal(timeS, (signal) =>
    attempt(async () => {
      const { codeIdentity } = await import("../../bundle/code-identity.ts");
      const threads = new ThreadPool();
      try {
        return await answeredCluster(asked, { folder, code: await codeIdentity(), signal, threads });
      } finally {
        await threads.end();
      }
    }),
  );
}

function answerText({ question, assumed }: ClusterQuery, { sentences, results }: ClusterAnswer): string {
  const paragraph = (text: string) => wrap(printable(text), WIDTH);
  return [
    ...paragraph(sentences.join(" ")),
    "",
    ...(results.length === 0 ? [] : [...formatStrategyTable(question, results), ""]),
    ...paragraph([accuracyText(results), assumed].join(" ")),
    "",
  ].join("\n");
}
