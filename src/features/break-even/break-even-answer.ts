/** The break-even study as an answer: the suppression required for each encoder and radio, and the costs behind it. */
import { type Answer, createAnswer, simpleTable, type Table, textColumn } from "../../../reports/answer/answer.ts";
import { duration } from "../../../reports/number-format.ts";
import type { BreakEven, DecisionCost } from "./break-even-result.ts";
import {
  batchNotes,
  energyText,
  formatBreakEvenFindings,
  processorText,
  rangeText,
  requiredSuppression,
  samplingText,
  scenarioDecisionJ,
  shareText,
} from "./break-even-text.ts";

/** The result for the scenario's processor. */
export function breakEvenAnswer(study: BreakEven): Answer {
  const { encoders, messages } = study;
  const rows = encoders.map((encoder): [string, ...(string | null)[]] => {
    const decisionJ = scenarioDecisionJ(encoder, study);
    if (decisionJ === null) return [encoder.name, "too slow", ...messages.map(() => null)];
    return [
      encoder.name,
      energyText(decisionJ),
      ...messages.map((one) => shareText(requiredSuppression(decisionJ, one))),
    ];
  });
  const table = simpleTable(
    "suppression",
    ["", "per sample", ...messages.map(({ name }) => name)],
    [["energy per message", "", ...messages.map(({ energyJ }) => rangeText(energyJ))], ...rows],
    { caption: "Share of messages that a filter must suppress to save energy", notes: batchNotes(study) },
  );
  return createAnswer({
    title: study.scenario,
    facts: [`encoding on ${processorText(study)}`, samplingText(study)],
    tables: [table],
    sections: [{ id: "conclusion", title: "Conclusion", lines: formatBreakEvenFindings(study) }],
  });
}

/** The costs of decisions on all processors, of messages, and of encoders. */
export function costTables({ encoders, messages, everyS, board }: BreakEven): readonly Table[] {
  const periods = `${duration(Math.min(...everyS))} to ${duration(Math.max(...everyS))}`;
  return [
    simpleTable(
      "decisions",
      ["Processor", ...encoders.map(({ name }) => name)],
      encoders[0]!.decisions.map(({ processor, power, isHypothetical }, i) => [
        `${processor === "cpu" ? board : processor} (${isHypothetical ? "hypothetical" : power})`,
        ...encoders.map(({ decisions }) => energiesText(decisions[i]!)),
      ]),
      {
        caption: `Energy per decision, with a sample every ${periods}`,
        notes: ["* Too slow for the shortest sampling periods, which are left out."],
      },
    ),
    simpleTable(
      "prices",
      ["Radio", "Energy", textColumn("Source")],
      messages.map(({ name, energyJ, source }) => [name, rangeText(energyJ), source]),
      { caption: "Energy per message" },
    ),
    simpleTable(
      "work",
      ["Encoder", "Operations", "Bytes moved", "Model bytes", textColumn("Sample")],
      encoders.map(({ name, operations, bytes, modelBytes, about }) => [
        name,
        ...[operations, bytes, modelBytes].map((value) => ({ value })),
        about,
      ]),
      { caption: "Work per sample" },
    ),
  ];
}

/** Energy range over all sampling intervals, with an asterisk if the processor is too slow for some. */
function energiesText({ energyJ }: DecisionCost): string {
  const energies = energyJ.filter((one) => one !== null);
  if (energies.length === 0) return "too slow";
  const text = rangeText([Math.min(...energies), Math.max(...energies)]);
  return energies.length < energyJ.length ? `${text}*` : text;
}
