/** Input for the advice at the top of a mesh's results page. */
import { capital } from "../../../reports/protocols/words.ts";
import type { StudyAdvice } from "../../../reports/study/advice.ts";
import type { Arm, Study } from "../../experiment/sweep/study.ts";
import { type AdvisedMesh, isGuess } from "./advised-mesh.ts";
import { compared, delivered, shareWords, verdictOf } from "./compared.ts";
import { CHANGES, CLOCK, FEW_RELAYS, HOURLY, OFTEN, ONE_ROUTER } from "./draft-mesh.ts";
import type { MeshAnswer } from "./mesh-answers.ts";
import { weakWords } from "./node-by-node.ts";
import { presetChoice } from "./preset-choice.ts";
import { armsWith } from "./simulated-answers.ts";
import { takenWords } from "./taken-words.ts";

export interface ToldOfMesh {
  /** The answers of `advise`, in printed order. */
  readonly asked: readonly MeshAnswer[];
  /** PDR by node name. */
  readonly arriving: ReadonlyMap<string, number>;
}

/** Builds the advice for a mesh's results page; `undefined` if there are no results. */
export function meshPageAdvice(
  found: AdvisedMesh,
  study: Study,
  { asked, arriving }: ToldOfMesh,
): StudyAdvice | undefined {
  const preset = presetChoice(study);
  const own = armsWith(preset, study);
  const arms = own.flatMap((arm) => {
    const worlds = worldsOf(arm);
    return worlds === 0 ? [] : [{ id: arm.id, settings: settingsOf(arm, found.router), worlds }];
  });
  const [all, routed] = [CLOCK, ONE_ROUTER].map((name) => own.find(({ protocol }) => protocol === name));
  if (arms.length === 0 || all === undefined) return undefined;
  const start = preset?.name === undefined ? "" : `with the preset ${preset.name}, `;
  const headline = `${start}${arrivingWords(all, routed, found.router)}${weakWords(arriving)}.${worldsOf(all) === 1 ? " Only one seed was simulated: others may differ." : ""}`;
  return {
    headline: isGuess(found) ? `A guess that knows no hills or buildings: ${headline}` : capital(headline),
    asked: asked.map(({ pageAnswer, ...one }) => ({ ...one, answer: pageAnswer ?? one.answer })),
    sentences: [takenWords(found, false)],
    ...{ confidence: [], arms },
  };
}

const worldsOf = ({ worlds }: Arm) => worlds.filter((world) => world !== undefined).length;

function arrivingWords(all: Arm, routed: Arm | undefined, router: string | undefined): string {
  const share = routed && compared(routed, all, delivered);
  if (share !== undefined && verdictOf(share) === 1)
    return `${shareWords(share.one)} of all readings arrive if ${router} is a ROUTER, ${shareWords(share.other)} as it is now`;
  const now = compared(all, all, delivered);
  return now === undefined ? "how many readings arrive is not known" : `${shareWords(now.one)} of all readings arrive`;
}

function settingsOf({ protocol, kind }: Arm, router: string | undefined): string {
  const words: { readonly [protocol: string]: string } = {
    [CLOCK]: kind === "send-all" ? "every reading" : "a reading every 15 min",
    [OFTEN]: "a reading every 5 min",
    [HOURLY]: "a reading every hour",
    [CHANGES]: "changes only",
    [FEW_RELAYS]: "a reading every 15 min; few nodes relay",
    [ONE_ROUTER]: `a reading every 15 min; ${router} is a ROUTER`,
  };
  return words[protocol] ?? "";
}
