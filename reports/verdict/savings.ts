/** What each difference between protocols saves, in sentences. */
import { quotientsOf } from "../../src/experiment/statistics/comparison.ts";
import type { Study } from "../../src/experiment/sweep/study.ts";
import { type Kind, kindOf } from "../../src/verdict/need.ts";
import type { Attributed, Part } from "../../src/verdict/savings.ts";
import { worldsWords } from "../protocols/words.ts";
import { comparedTo, percentOf } from "./compared.ts";
import { armNames, type NameOf, rangeWords } from "./ranges.ts";

const TITLES: { readonly [part in Part]: string } = {
  silence: "Silence",
  form: "Form of the messages",
  transport: "Datagrams in place of MQTT over TCP",
  vectors: "Vectors in place of numbers",
  route: "Fewer nodes that pass messages on",
};

/** "Silence: MQTT with deadband needs 17 to 28 % less energy than MQTT." */
function attributedWords({ part, from, to, comparison, missedMore }: Attributed, kind: Kind, nameOf: NameOf): string {
  const range = rangeWords(quotientsOf(comparison.interval), kind);
  const mean = comparedTo(Math.exp(comparison.mean), 1, kind);
  const said = range === undefined ? `${mean} ${nameOf(from)} ${chanceOf(comparison)}` : `${range} ${nameOf(from)}`;
  const price =
    missedMore === 0
      ? ""
      : `, but missed ${percentOf(Math.abs(missedMore))} ${missedMore > 0 ? "more" : "fewer"} of the alarms, so that this is no fair comparison`;
  return `${TITLES[part]}: ${nameOf(to)} needs ${said}${price}.`;
}

/** How much worlds tell that are too few for an interval. */
function chanceOf({ worlds, outcome }: Attributed["comparison"]): string {
  if (worlds === 1) return "in this world";
  return outcome === "open" ? "so far, which may be chance" : `over ${worldsWords(worlds)}`;
}

/** A part, for people and for programs. */
export interface Saving extends Pick<Attributed, "part" | "comparison" | "missedMore"> {
  readonly sentence: string;
  /** Ids of the two arms. */
  readonly from: string;
  readonly to: string;
}

/** All parts, each with its sentence. */
export function savingsOf(study: Study, attributed: readonly Attributed[]): readonly Saving[] {
  const [kind, nameOf] = [kindOf(study), armNames(study)];
  return attributed.map((one) => ({
    ...one,
    sentence: attributedWords(one, kind, nameOf),
    from: one.from.id,
    to: one.to.id,
  }));
}
