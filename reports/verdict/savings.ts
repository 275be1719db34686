import type { Study } from "../../src/experiment/sweep/study.ts";
import { kindOf } from "../../src/verdict/need.ts";
import type { Attributed, Part } from "../../src/verdict/savings.ts";
import { armNames } from "../protocols/arm-names.ts";
import { seedsWords } from "../protocols/words.ts";
import { comparisonWords, percentOf } from "./compared.ts";

const TITLES: { readonly [part in Part]: string } = {
  silence: "Filtering",
  form: "Payload format",
  transport: "Datagrams instead of MQTT over TCP",
  vectors: "Vectors instead of numbers",
  route: "Routing",
};

/** The effect of one difference between protocols, as data and as a sentence. */
export interface Saving extends Pick<Attributed, "part" | "comparison" | "missedMore"> {
  readonly sentence: string;
  /** Ids of the two arms. */
  readonly from: string;
  readonly to: string;
}

/** All differences, each with its sentence. */
export function savingsOf(study: Study, attributed: readonly Attributed[]): readonly Saving[] {
  const [kind, nameOf] = [kindOf(study), armNames(study)];
  return attributed.map((one) => {
    const { part, from, to, comparison, missedMore } = one;
    const ratio = comparisonWords(nameOf(to), nameOf(from), comparison, kind);
    const unfair =
      missedMore === 0
        ? ""
        : `, but misses ${percentOf(Math.abs(missedMore))} ${missedMore > 0 ? "more" : "fewer"} of the alarms, so the two are not comparable`;
    const sentence = `${TITLES[part]}: ${ratio} over ${seedsWords(comparison.worlds)}${unfair}.`;
    return { ...one, sentence, from: from.id, to: to.id };
  });
}
