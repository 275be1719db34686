/** Presents the findings about a cluster: as an `Answer`, as JSON, and for the report page. */

import { join } from "node:path";
import { type Answer, createAnswer } from "../../../../reports/answer/answer.ts";
import { sweepAgain } from "../../../features/sweep/sweep-again.ts";
import { SCENARIO_FILE } from "../../../study/store/study-files.ts";
import { completedRuns } from "../../../study/study.ts";
import type { StudyAdvice } from "../../../views/study/advice.ts";
import { accuracyText, speedRange } from "./accuracy.ts";
import { maxBy } from "./estimate.ts";
import type { ClusterFindings } from "./index.ts";
import { tooLargeSentences } from "./memory-shortfall.ts";
import { formatMachines, formatRecommendation, formatTokenRate } from "./recommendation-text.ts";
import { expectedSpeed } from "./strategies.ts";
import { formatLayerAssignment, formatStrategy, strategyTables } from "./strategy-table.ts";

/** The conclusion, then what qualifies it. */
export function conclusionSentences({ question, strategies, results }: ClusterFindings): readonly string[] {
  if (strategies.length === 0) return tooLargeSentences(question);
  if (results.length === 0) {
    const best = maxBy(strategies, expectedSpeed);
    const { machines } = best.parts[0];
    const speed = `${formatMachines(machines, machines)} is about ${formatTokenRate(expectedSpeed(best))}`;
    return [`No simulation finished within the time limit (--time). The analytical estimate for ${speed}.`];
  }
  const interim = `Interim answer: ${results.length} of ${strategies.length} strategies were simulated within the time limit (--time).`;
  return [...formatRecommendation(question, results), ...(results.length < strategies.length ? [interim] : [])];
}

/** @param program command prefix: "npx resonance" */
export function clusterAnswer(findings: ClusterFindings, folder: string, program: string): Answer {
  const { title, question, results, assumed, study } = findings;
  return createAnswer({
    title,
    tables: strategyTables(question, results),
    headline: conclusionSentences(findings),
    method: `${accuracyText(results)} ${assumed}`,
    ...(study && {
      figures: [{ title: "Report", path: join(folder, "report.html") }],
      next: [sweepAgain(program, folder)],
    }),
  });
}

/** What `--json` prints. */
export function clusterJson(findings: ClusterFindings, folder: string) {
  const { question, assumed, results, study } = findings;
  const { model, machines, network, users, tokenCounts } = question;
  return {
    answer: conclusionSentences(findings).join(" "),
    model: { name: model.name, weightBits: model.weightBits },
    machines: machines.map(({ name, kind }) => ({ name, machine: kind.name })),
    network: network.name,
    users,
    promptTokens: tokenCounts.prompt,
    answerTokens: tokenCounts.answer,
    assumed,
    accuracy: accuracyText(results),
    ways: results.map((result) => ({
      way: formatStrategy(question, result),
      kind: result.kind,
      tokensPerS: result.tokensPerS,
      tokensPerSRange: speedRange(result, results),
      firstTokenS: result.firstTokenS,
      tokenJ: result.tokenJ,
      limit: result.limit,
      parts: result.strategy.parts.map(({ protocol, machines: participants, split, times }) => ({
        protocol,
        times,
        machines: participants.map(({ name }, index) => ({ name, layers: split.shares[index].layers })),
      })),
    })),
    ...(study !== undefined && { scenario: join(folder, SCENARIO_FILE), page: join(folder, "report.html") }),
  };
}

/** Builds the advice section of the report page. */
export function clusterAdvice(findings: ClusterFindings): StudyAdvice {
  const { question, assumed, results, study } = findings;
  const [headline, ...sentences] = conclusionSentences(findings);
  const arms = results.flatMap((result) => {
    const assignment = `${formatStrategy(question, result)}; layers: ${formatLayerAssignment(result)}`;
    const settings = result.kind === "alone" ? "all layers" : assignment;
    const own = result.strategy.parts.flatMap(
      (part) => study?.arms.find((arm) => arm.protocol === part.protocol) ?? [],
    );
    return own
      .map((arm) => ({ id: arm.id, settings, worlds: completedRuns(arm).length }))
      .filter(({ worlds }) => worlds > 0);
  });
  const confidence = [accuracyText(results), assumed].filter((sentence) => sentence !== "");
  return { headline: headline, sentences, confidence, arms };
}
