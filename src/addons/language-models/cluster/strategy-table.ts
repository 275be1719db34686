/** The table that compares strategies for running a model. */

import { formatTwoDigits } from "../../../../models/base/number-format.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { simpleTable, type Table, textColumn } from "../../../../reports/answer/answer.ts";
import { formatMachines, formatSpeed, machinesUsed } from "./recommendation-text.ts";
import type { ClusterResult } from "./results.ts";
import type { ClusterQuestion } from "./strategies.ts";

/** The results with two digits, as on the page; then how the distributed strategies assign layers. */
export function strategyTables(question: ClusterQuestion, results: readonly ClusterResult[]): readonly Table[] {
  const figures = ["tokens/s", "first token", "whole answer", "J/token", "range, tokens/s"];
  const head = ["strategy", ...figures, textColumn("limited by")] as const;
  const rows = results.map((result) => {
    const { tokensPerS, firstTokenS, answerS, tokenJ } = result;
    const [rate, first, whole, energy] = [tokensPerS, firstTokenS, answerS, tokenJ].map(formatTwoDigits);
    const range = formatSpeed(result, results);
    return [formatStrategy(question, result), rate, `${first} s`, `${whole} s`, energy, range, result.limit] as const;
  });
  const layers = results
    .filter(({ kind }) => kind !== "alone" && kind !== "copies")
    .map((result) => [formatStrategy(question, result), formatLayerAssignment(result)] as const);
  return [
    ...(rows.length === 0 ? [] : [simpleTable("strategies", head, rows)]),
    ...(layers.length === 0 ? [] : [simpleTable("layers", ["strategy", textColumn("layers per machine")], layers)]),
  ];
}

/** Names a strategy: "pipeline of 3, states as JSON". */
export function formatStrategy({ machines }: ClusterQuestion, result: ClusterResult): string {
  const used = machinesUsed(result);
  if (result.kind === "alone") return `${formatMachines(used, used, "")} alone`;
  if (result.kind === "copies") return `a copy on each of ${sumBy(result.strategy.parts, ({ times }) => times)}`;
  const countText = used.length === machines.length ? `all ${used.length}` : String(used.length);
  if (result.kind === "tensor") return `tensor parallelism of ${countText}`;
  const form = { pipeline: "", json: ", states as JSON", "8-bit": ", states in 8 bits" }[result.kind];
  return `pipeline of ${countText}${form}`;
}

/** Formats the layers per machine: "Raspberry Pi 5 1 + 1, Mac mini M4 30". */
export function formatLayerAssignment({ kind, strategy }: ClusterResult): string {
  const { split, machines } = strategy.parts[0];
  if (kind === "alone" || kind === "copies") return "all";
  if (kind === "tensor") return `1/${machines.length} of each on ${formatMachines(machines, machines, "")}`;
  const byKind = Map.groupBy(
    machines.map((machine, index) => ({ machine, layers: split.shares[index].layers })),
    ({ machine }) => machine.kind.name,
  );
  return [...byKind].map(([name, own]) => `${name} ${formatSum(own.map(({ layers }) => layers))}`).join(", ");
}

/** "3 + 3 + 2", or "10 × 3". */
function formatSum(layers: readonly number[]): string {
  const equal = Map.groupBy(layers, (layerCount) => layerCount);
  return [...equal]
    .map(([layerCount, all]) => (all.length > 1 ? `${all.length} × ${layerCount}` : String(layerCount)))
    .join(" + ");
}
