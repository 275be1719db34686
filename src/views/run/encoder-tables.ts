/** Tables of a run's accuracy by the encoders of sender and receiver. */

import { formatShareFigure } from "../../../models/base/number-format.ts";
import { simpleTable, type Table } from "../../../reports/answer/answer.ts";
import type { RunResult } from "../../run/result/result.ts";
import { titleOrKey } from "../protocols/arm-names.ts";

/** One table for each protocol that has `accuracyByEncoders`; a pair that was not evaluated has no value. */
export function encoderTables(result: RunResult): Table[] {
  return Object.entries(result.protocols).flatMap(([name, { metrics }]) => {
    // Stored results may lack the metric.
    const accuracies = metrics.accuracyByEncoders ?? {};
    const pairs = Object.keys(accuracies).map((pair) => pair.split("to").map(Number));
    if (pairs.length === 0) return [];
    const [senders, receivers] = [0, 1].map((side) =>
      [...new Set(pairs.map((pair) => pair[side]))].sort((a, b) => a - b),
    );
    const cell = (share: number | undefined) => (share === undefined ? null : formatShareFigure(share, 1));
    return simpleTable(
      `encoders-${name}`,
      ["Sender", ...receivers.map((receiver) => ({ title: `receiver ${receiver}`, unit: "%" }))],
      senders.map((sender) => [
        `encoder ${sender}`,
        ...receivers.map((receiver) => cell(accuracies[`${sender}to${receiver}`])),
      ]),
      { caption: `Accuracy of ${titleOrKey(result, name)}, by the encoders of sender and receiver` },
    );
  });
}
