import type { Study } from "../../src/experiment/sweep/study.ts";
import { chooseCostMetric } from "../../src/verdict/need.ts";
import type { AttributedSaving, SavingSource } from "../../src/verdict/savings.ts";
import { armNames } from "../protocols/arm-names.ts";
import { formatSeeds } from "../protocols/words.ts";
import { comparisonText, percentOf } from "./compared.ts";

const PART_TITLES: { readonly [part in SavingSource]: string } = {
  silence: "Filtering",
  form: "Payload format",
  transport: "Datagrams instead of MQTT over TCP",
  vectors: "Vectors instead of numbers",
  route: "Routing",
};

/** The effect of one difference between protocols, as data and as a sentence. */
export interface Saving extends Pick<AttributedSaving, "part" | "comparison" | "missedMore"> {
  readonly sentence: string;
  /** Ids of the two arms. */
  readonly from: string;
  readonly to: string;
}

/** All differences, each with its sentence. */
export function describeSavings(study: Study, attributed: readonly AttributedSaving[]): readonly Saving[] {
  const [kind, nameOf] = [chooseCostMetric(study), armNames(study)];
  return attributed.map((one) => {
    const { part, from, to, comparison, missedMore } = one;
    const ratio = comparisonText(nameOf(to), nameOf(from), comparison, kind);
    const unfair =
      missedMore === 0
        ? ""
        : `, but misses ${percentOf(Math.abs(missedMore))} ${missedMore > 0 ? "more" : "fewer"} of the alarms, so the two are not comparable`;
    const sentence = `${PART_TITLES[part]}: ${ratio} over ${formatSeeds(comparison.worlds)}${unfair}.`;
    return { ...one, sentence, from: from.id, to: to.id };
  });
}
