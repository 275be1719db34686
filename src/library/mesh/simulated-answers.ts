/** Mesh advice from simulation results: LoRa preset, relay roles and reporting rate. */
import { yearsWords } from "../../../reports/protocols/gauge.ts";
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import { DAYS_A_YEAR } from "../../verdict/need.ts";
import { compared, delivered, shareWords, sure, unsure, verdictOf, WORTH } from "./compared.ts";
import { CHANGES, CLOCK, FEW_RELAYS, HOURLY, OFTEN, ONE_ROUTER } from "./draft-mesh.ts";
import type { MeshAnswer } from "./mesh-answers.ts";
import { type PresetChoice, presetChoice, presetOf } from "./preset-choice.ts";
import { lessOften, moreOften } from "./report-answers.ts";

/**
 * Answers the questions for which results exist, all under the chosen preset.
 * @param router the node tried as a ROUTER, if any
 */
export function simulatedAnswers(study: Study, router?: string): readonly MeshAnswer[] {
  const preset = presetChoice(study);
  const arms = armsWith(preset, study);
  const armOf = (name: string) => arms.find(({ protocol }) => protocol === name);
  const [often, hourly, changes, more] = [CLOCK, HOURLY, CHANGES, OFTEN].map(armOf);
  const relays = helpAnswer(often, armOf(FEW_RELAYS), "if all nodes forward what they hear");
  const price = " A ROUTER is always on: it needs power that never ends.";
  const answers = [
    {
      question: "Which preset?",
      answer:
        preset && `${preset.answer}${preset.name === undefined ? "" : ` All that follows is for ${preset.name}.`}`,
    },
    {
      question: `Does it help if ${router} is a ROUTER?`,
      answer: helpAnswer(often, armOf(ONE_ROUTER), "as it is now", price),
    },
    { question: "Does it help if only these relay?", answer: relays && `${relays}${elsewhere(study, preset, often)}` },
    {
      question: "Does reporting less often help?",
      answer: often && changes && (hourly ? lessOften({ often, hourly, changes }) : lifeAnswer(often, changes)),
    },
    { question: "Does reporting more often help?", answer: more && often && moreOften(more, often) },
  ];
  return answers.flatMap(({ question, answer }) => (answer === undefined ? [] : [{ question, answer }]));
}

/** Returns the arms with the chosen preset, or all if presets were not compared. */
export function armsWith(preset: PresetChoice | undefined, { arms }: Study): readonly Arm[] {
  return preset === undefined ? arms : arms.filter((arm) => presetOf(arm) === preset.name);
}

function helpAnswer(all: Arm | undefined, changed: Arm | undefined, otherwise: string, price = ""): string | undefined {
  const share = all && changed && compared(changed, all, delivered);
  if (share === undefined) return undefined;
  const { one, other, worlds } = share;
  const figures = `${shareWords(one)} of all readings arrive then, ${shareWords(other)} ${otherwise}`;
  const verdict = verdictOf(share);
  if (verdict === 1) return `Yes: ${figures}${sure(worlds)}.${price}`;
  return verdict === -1 ? `No: ${figures}${sure(worlds)}.` : `It makes no difference: ${figures}${unsure(share)}.`;
}

/** Names a preset with which few relays beat the chosen preset at its best; "" if there is none. */
function elsewhere({ arms }: Study, preset: PresetChoice | undefined, all: Arm | undefined): string {
  const own = arms.filter(({ protocol }) => protocol === FEW_RELAYS);
  const few = own.find((arm) => presetOf(arm) === preset?.name);
  const better = own.flatMap((arm) => {
    const shares = [all, few].map((other) => other && compared(arm, other, delivered));
    const isBetter = arm !== few && shares.every((share) => share !== undefined && verdictOf(share) === 1);
    return isBetter ? [{ name: presetOf(arm), share: shares[0]!.one }] : [];
  });
  const [best] = better.toSorted((a, b) => b.share - a.share);
  return best === undefined ? "" : ` With ${best.name} it does: ${shareWords(best.share)} arrive if only these relay.`;
}

/** For sleeping nodes, the relevant metric is battery lifetime. */
function lifeAnswer(often: Arm, changes: Arm): string | undefined {
  const life = compared(changes, often, ({ lifeDays }) => lifeDays?.firstDead);
  if (life === undefined) return undefined;
  const { one, other, worlds, isMore } = life;
  const [changed, usual] = [one, other].map((days) => yearsWords(days / DAYS_A_YEAR));
  if (changed === usual) return `No: the network lifetime is ${usual} either way.`;
  const figures = `with send-on-delta the network lifetime is ${changed} instead of ${usual}`;
  return isMore === 1 && one > other * (1 + WORTH) ? `Yes: ${figures}${sure(worlds)}.` : `Hardly: ${figures}.`;
}
