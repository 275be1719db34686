/** Implementation of `resonance cluster`: simulates the alternatives and prints the recommendation. */
import { join } from "node:path";
import * as Effect from "effect/Effect";
import { printable, wrap } from "../../../reports/text.ts";
import { keepAdvice } from "../../library/advise/kept-advice.ts";
import {
  type AskedCluster,
  answeredCluster,
  askedCluster,
  type ClusterAnswer,
  type SaidOfCluster,
} from "../../library/cluster/cluster.ts";
import { errorSentence } from "../../library/cluster/errors.ts";
import { clusterJson, pageAdviceOf } from "../../library/cluster/forms.ts";
import { tableOf } from "../../library/cluster/table.ts";
import { quoted } from "../../library/command.ts";
import { IdleThreads } from "../../library/sweep/pool.ts";
import { SCENARIO_FILE } from "../../library/sweep/sweep.ts";
import { parseQuantity } from "../../scenario/quantity.ts";
import { endedBy } from "../blocking.ts";
import { beginSweepThread } from "../early-thread.ts";
import { attempt, type Failure, tried, wrongInput } from "../failure.ts";
import { studyPageIn } from "../study-page.ts";
import { print, programName } from "../terminal.ts";

/** The flags as typed. */
export interface TypedForCluster extends Omit<SaidOfCluster, "model" | "machines"> {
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

export const clustered = Effect.fnUntraced(function* (typed: TypedForCluster) {
  const program = programName();
  const example = `${program} cluster --model llama-3-8b --machines "mac-mini-m4, 2 raspberry-pi-5" --network wifi`;
  const { model, machines } = typed;
  if (model === undefined || machines === undefined) {
    const missing = [model === undefined && "--model", machines === undefined && "--machines"].filter(Boolean);
    const start = missing.length === 2 ? INTRODUCTION : `${missing[0]} is missing. For example:`;
    return yield* wrongInput(start, "", `  ${example}`, "", `More: ${program} cluster --help`);
  }
  const timeS = yield* timeOf(typed.time);
  const asked = yield* tried(() => askedCluster({ ...typed, model, machines }));
  const folder = typed.out ?? join("out", `cluster-${nameOf(asked)}`);
  if (asked.ways.length > 0) beginSweepThread();
  const answer = yield* answered(asked, folder, timeS);
  const { study } = answer;
  if (study !== undefined) {
    if (answer.results.length > 0) keepAdvice(folder, pageAdviceOf(asked, answer, study));
    yield* studyPageIn(folder, study);
  }
  if (typed.json) return yield* print(clusterJson(asked, answer, folder));
  yield* print(answerText(asked, answer));
  if (study === undefined) return;
  yield* print(`The page: ${join(folder, "report.html")}
To change something and run it again: ${program} sweep ${quoted(join(folder, SCENARIO_FILE))} --out ${quoted(folder)}
`);
});

function timeOf(text: string | undefined): Effect.Effect<number, Failure> {
  if (text === undefined) return Effect.succeed(TIME_S);
  const time = parseQuantity("time", text);
  if (time.ok && time.value >= 1e6) return Effect.succeed(time.value / 1e6);
  return Effect.fail(wrongInput(`--time ${JSON.stringify(text)}: expected a second or more, such as 30 s.`));
}

function nameOf({ question }: AskedCluster): string {
  return question.model.name.toLowerCase().replaceAll(/[^\p{L}\p{N}.]+/gu, "-");
}

/** Returns partial results on timeout or Ctrl-C. */
function answered(asked: AskedCluster, folder: string, timeS: number): Effect.Effect<ClusterAnswer, Failure> {
  return endedBy(timeS, (signal) =>
    attempt(async () => {
      const { codeIdentity } = await import("../../bundle/code-identity.ts");
      const threads = new IdleThreads();
      try {
        return await answeredCluster(asked, { folder, code: await codeIdentity(), signal, threads });
      } finally {
        await threads.end();
      }
    }),
  );
}

function answerText({ question, assumed }: AskedCluster, { sentences, results }: ClusterAnswer): string {
  const paragraph = (text: string) => wrap(printable(text), WIDTH);
  return [
    ...paragraph(sentences.join(" ")),
    "",
    ...(results.length === 0 ? [] : [...tableOf(question, results), ""]),
    ...paragraph([errorSentence(results), assumed].join(" ")),
    "",
  ].join("\n");
}
