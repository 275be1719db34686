/** Mesh advice from simulation results: LoRa preset, relay roles and reporting rate. */
import { formatYears } from "../../../reports/protocols/gauge.ts";
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import { DAYS_PER_YEAR } from "../../verdict/need.ts";
import { compareArmsBySeed, deliveryRatioMetric, formatSharePercent, formatConsistency, formatInconsistency, significantSign, MIN_RELEVANT_DIFFERENCE } from "./compared.ts";
import { ON_CHANGE_ARM, PERIODIC_ARM, FEW_RELAYS_ARM, HOURLY_ARM, FREQUENT_ARM, ONE_ROUTER_ARM } from "./draft-mesh.ts";
import type { MeshAnswer } from "./mesh-answers.ts";
import { type PresetChoice, choosePreset, armPreset } from "./preset-choice.ts";
import { lowerRateAnswer, higherRateAnswer } from "./report-answers.ts";

/**
 * Answers the questions for which results exist, all under the chosen preset.
 * @param router the node tried as a ROUTER, if any
 */
export function answerFromSimulation(study: Study, router?: string): readonly MeshAnswer[] {
  const preset = choosePreset(study);
  const arms = armsForPreset(preset, study);
  const findArm = (name: string) => arms.find(({ protocol }) => protocol === name);
  const [often, hourly, changes, more] = [PERIODIC_ARM, HOURLY_ARM, ON_CHANGE_ARM, FREQUENT_ARM].map(findArm);
  const relays = pdrChangeAnswer(often, findArm(FEW_RELAYS_ARM), "if all nodes forward what they hear");
  const price = " A ROUTER is always on: it needs power that never ends.";
  const answers = [
    {
      question: "Which preset?",
      answer:
        preset && `${preset.answer}${preset.name === undefined ? "" : ` All that follows is for ${preset.name}.`}`,
    },
    {
      question: `Does it help if ${router} is a ROUTER?`,
      answer: pdrChangeAnswer(often, findArm(ONE_ROUTER_ARM), "as it is now", price),
    },
    { question: "Does it help if only these relay?", answer: relays && `${relays}${betterPresetNote(study, preset, often)}` },
    {
      question: "Does reporting less often help?",
      answer: often && changes && (hourly ? lowerRateAnswer({ often, hourly, changes }) : lifetimeAnswer(often, changes)),
    },
    { question: "Does reporting more often help?", answer: more && often && higherRateAnswer(more, often) },
  ];
  return answers.flatMap(({ question, answer }) => (answer === undefined ? [] : [{ question, answer }]));
}

/** Returns the arms with the chosen preset, or all if presets were not compared. */
export function armsForPreset(preset: PresetChoice | undefined, { arms }: Study): readonly Arm[] {
  return preset === undefined ? arms : arms.filter((arm) => armPreset(arm) === preset.name);
}

function pdrChangeAnswer(all: Arm | undefined, changed: Arm | undefined, otherwise: string, price = ""): string | undefined {
  const share = all && changed && compareArmsBySeed(changed, all, deliveryRatioMetric);
  if (share === undefined) return undefined;
  const { one, other, worlds } = share;
  const figures = `${formatSharePercent(one)} of all readings arrive then, ${formatSharePercent(other)} ${otherwise}`;
  const sign = significantSign(share);
  if (sign === 1) return `Yes: ${figures}${formatConsistency(worlds)}.${price}`;
  return sign === -1 ? `No: ${figures}${formatConsistency(worlds)}.` : `It makes no difference: ${figures}${formatInconsistency(share)}.`;
}

/** Names a preset with which few relays beat the chosen preset at its best; "" if there is none. */
function betterPresetNote({ arms }: Study, preset: PresetChoice | undefined, all: Arm | undefined): string {
  const own = arms.filter(({ protocol }) => protocol === FEW_RELAYS_ARM);
  const few = own.find((arm) => armPreset(arm) === preset?.name);
  const better = own.flatMap((arm) => {
    const shares = [all, few].map((other) => other && compareArmsBySeed(arm, other, deliveryRatioMetric));
    const isBetter = arm !== few && shares.every((share) => share !== undefined && significantSign(share) === 1);
    return isBetter ? [{ name: armPreset(arm), share: shares[0]!.one }] : [];
  });
  const [best] = better.toSorted((a, b) => b.share - a.share);
  return best === undefined ? "" : ` With ${best.name} it does: ${formatSharePercent(best.share)} arrive if only these relay.`;
}

/** For sleeping nodes, the relevant metric is battery lifetime. */
function lifetimeAnswer(often: Arm, changes: Arm): string | undefined {
  const life = compareArmsBySeed(changes, often, ({ lifeDays }) => lifeDays?.firstDead);
  if (life === undefined) return undefined;
  const { one, other, worlds, isMore } = life;
  const [changed, usual] = [one, other].map((days) => formatYears(days / DAYS_PER_YEAR));
  if (changed === usual) return `No: the network lifetime is ${usual} either way.`;
  const figures = `with send-on-delta the network lifetime is ${changed} instead of ${usual}`;
  return isMore === 1 && one > other * (1 + MIN_RELEVANT_DIFFERENCE) ? `Yes: ${figures}${formatConsistency(worlds)}.` : `Hardly: ${figures}.`;
}
