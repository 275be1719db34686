/** Suggests hardware for a model that does not fit the user's machines. */

import { sumBy } from "../../../../models/base/sums.ts";
import { capital, joinList } from "../../../../models/base/text-format.ts";
import { estimate, maxBy } from "./estimate.ts";
import { bySize, sizedName } from "./machine-names.ts";
import { parseMachines } from "./machines.ts";
import { formatGigabytes, formatMachines, formatTokenRate } from "./recommendation-text.ts";
import { type ClusterQuestion, expandMachineKinds, listStrategies, neededBytes } from "./strategies.ts";

/** Additional machines of the user's kind to try. Our choice. */
const MAX_EXTRA = 16;
/** Alternative computers to suggest. */
const MAX_OTHERS = 2;

/** Explains how much memory is missing and which machines would suffice. */
export function tooLargeSentences(question: ClusterQuestion): readonly string[] {
  const { model, machines } = question;
  const needed = neededBytes(question);
  const available = sumBy(machines, ({ memoryBytes }) => memoryBytes);
  const machinesText = formatMachines(machines, machines);
  const memory = `${formatGigabytes(available)} for models`;
  const capacityText =
    machines.length === 1 ? `${machinesText} has ${memory}` : `${machinesText} have ${memory} together`;
  const missing =
    needed > available
      ? `: ${formatGigabytes(needed - available)} are missing`
      : ", but the parts do not fit on the individual machines";
  const suggestions = [...suggestMore(question), ...suggestOthers(question, needed)];
  return [
    `${model.name} does not fit. It needs ${formatGigabytes(needed)}, and ${capacityText}${missing}.`,
    ...(suggestions.length === 0 ? [] : [`${capital(joinList(suggestions, "or"))} would suffice.`]),
    "Coarser quantization makes it smaller (--quantization q3).",
  ];
}

/** "2 more Mac mini M4". */
function suggestMore(question: ClusterQuestion): readonly string[] {
  const kinds = [...new Set(question.machines.map(({ kind }) => kind))];
  const largest = maxBy(kinds, ({ speed }) => speed.memoryBytes);
  for (let more = 1; more <= MAX_EXTRA; more++) {
    const all = kinds.map((kind) => (kind === largest ? { ...kind, count: kind.count + more } : kind));
    if (listStrategies({ ...question, machines: expandMachineKinds(all) }).length > 0)
      return [`${more} more ${largest.isNamed ? `like ${largest.name}` : largest.name}`];
  }
  return [];
}

/** The smallest computers that fit the model alone. */
function suggestOthers(question: ClusterQuestion, needed: number): readonly string[] {
  const { model, network, users, tokenCounts } = question;
  return bySize
    .filter(({ board }) => board.models.keptBytes >= needed)
    .slice(0, MAX_OTHERS)
    .map((computer) => {
      const [kind] = parseMachines(computer.id);
      const shares = [{ layers: model.layers, part: 1, output: 1 }];
      const split = { kind: "one-machine", machines: [kind.speed], shares, users, batch: users } as const;
      const { tokensPerS } = estimate(model, split, network, tokenCounts);
      return `a ${sizedName(computer)} alone (about ${formatTokenRate(tokensPerS)})`;
    });
}
