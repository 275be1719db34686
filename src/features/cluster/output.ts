/** Formats a cluster recommendation as JSON and for the report page. */
import { join } from "node:path";
import { SCENARIO_FILE } from "../../study/store/study-files.ts";
import type { Study } from "../../study/study.ts";
import type { StudyAdvice } from "../../views/study/advice.ts";
import { accuracyText } from "./accuracy.ts";
import type { ClusterAnswer, ClusterQuery } from "./cluster.ts";
import { formatLayerAssignment, formatStrategy } from "./strategy-table.ts";

/**
 * Formats the answer as one JSON document.
 * @param folder the result folder
 */
export function clusterJson({ question, assumed }: ClusterQuery, answer: ClusterAnswer, folder: string): string {
  const { model, machines, network, users, talk } = question;
  const document = {
    answer: answer.sentences.join(" "),
    model: { name: model.name, weightBits: model.weightBits },
    machines: machines.map(({ name, kind }) => ({ name, machine: kind.name })),
    network: network.name,
    users,
    promptTokens: talk.prompt,
    answerTokens: talk.answer,
    assumed,
    accuracy: accuracyText(answer.results),
    ways: answer.results.map((result) => ({
      way: formatStrategy(question, result),
      kind: result.kind,
      tokensPerS: result.tokensPerS,
      firstTokenS: result.firstTokenS,
      tokenJ: result.tokenJ,
      limit: result.limit,
      parts: result.way.parts.map(({ protocol, machines: taking, split, times }) => ({
        protocol,
        times,
        machines: taking.map(({ name }, place) => ({ name, layers: split.shares[place]!.layers })),
      })),
    })),
    ...(answer.study !== undefined && { scenario: join(folder, SCENARIO_FILE), page: join(folder, "report.html") }),
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

/** Builds the advice section of the report page. */
export function clusterAdvice(
  { question, assumed, ways }: ClusterQuery,
  answer: ClusterAnswer,
  study: Study,
): StudyAdvice {
  // The terminal shows the timeout notice first; the page leads with the answer.
  const isWhole = answer.results.length === ways.length;
  const [interim, ...rest] = answer.sentences;
  const [headline, ...sentences] = isWhole ? answer.sentences : [...rest, interim!];
  const arms = answer.results.flatMap((result) =>
    result.way.parts.flatMap(({ protocol }) => {
      const arm = study.arms.find((one) => one.protocol === protocol);
      const worlds = arm?.worlds.filter((world) => world !== undefined).length ?? 0;
      const settings =
        result.kind === "alone"
          ? "all layers"
          : `${formatStrategy(question, result)}; layers: ${formatLayerAssignment(result)}`;
      return arm === undefined || worlds === 0 ? [] : [{ id: arm.id, settings, worlds }];
    }),
  );
  const confidence = [accuracyText(answer.results), assumed].filter((sentence) => sentence !== "");
  return { headline: headline!, sentences, confidence, arms };
}
