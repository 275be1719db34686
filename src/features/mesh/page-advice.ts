/** Input for the advice at the top of a mesh's results page. */

import type { Arm, Study } from "../../study/study.ts";
import { capital } from "../../views/protocols/metric-text.ts";
import type { StudyAdvice } from "../../views/study/advice.ts";
import { formatMeshAssumptions } from "./assumptions-text.ts";
import { areLinksEstimated, type MeshAnalysis } from "./mesh-analysis.ts";
import {
  FEW_RELAYS_ARM,
  FREQUENT_ARM,
  HOURLY_ARM,
  ON_CHANGE_ARM,
  ONE_ROUTER_ARM,
  PERIODIC_ARM,
} from "./mesh-scenario.ts";
import { compareArmsBySeed, deliveryRatioMetric, formatSharePercent } from "./paired-comparison.ts";
import { formatLowPdrClause } from "./per-node-results.ts";
import { choosePreset } from "./preset-choice.ts";
import { armsForPreset } from "./simulation-answers.ts";
import type { MeshAnswer } from "./topology-answers.ts";

export interface MeshAdviceInput {
  /** The answers of `advise`, in printed order. */
  readonly asked: readonly MeshAnswer[];
  /** PDR by node name. */
  readonly arriving: ReadonlyMap<string, number>;
}

/** Builds the advice for a mesh's results page; `undefined` if there are no results. */
export function meshPageAdvice(
  found: MeshAnalysis,
  study: Study,
  { asked, arriving }: MeshAdviceInput,
): StudyAdvice | undefined {
  const preset = choosePreset(study);
  const own = armsForPreset(preset, study);
  const arms = own.flatMap((arm) => {
    const worlds = completedRuns(arm);
    return worlds === 0 ? [] : [{ id: arm.id, settings: describeArm(arm, found.router), worlds }];
  });
  const [all, routed] = [PERIODIC_ARM, ONE_ROUTER_ARM].map((name) => own.find(({ protocol }) => protocol === name));
  if (arms.length === 0 || all === undefined) return undefined;
  const start = preset?.name === undefined ? "" : `with the preset ${preset.name}, `;
  const headline = `${start}${formatPdrHeadline(all, routed, found.router)}${formatLowPdrClause(arriving)}.${completedRuns(all) === 1 ? " Only one seed was simulated: others may differ." : ""}`;
  return {
    headline: areLinksEstimated(found) ? `A guess that knows no hills or buildings: ${headline}` : capital(headline),
    asked: asked.map(({ pageAnswer, ...one }) => ({ ...one, answer: pageAnswer ?? one.answer })),
    sentences: [formatMeshAssumptions(found, false)],
    ...{ confidence: [], arms },
  };
}

const completedRuns = ({ worlds }: Arm) => worlds.filter((world) => world !== undefined).length;

function formatPdrHeadline(all: Arm, routed: Arm | undefined, router: string | undefined): string {
  const share = routed && compareArmsBySeed(routed, all, deliveryRatioMetric);
  if (share?.sign === 1)
    return `${formatSharePercent(share.one)} of all readings arrive if ${router} is a ROUTER, ${formatSharePercent(share.other)} as it is now`;
  const now = compareArmsBySeed(all, all, deliveryRatioMetric);
  return now === undefined
    ? "how many readings arrive is not known"
    : `${formatSharePercent(now.one)} of all readings arrive`;
}

function describeArm({ protocol, kind }: Arm, router: string | undefined): string {
  const descriptions: { readonly [protocol: string]: string } = {
    [PERIODIC_ARM]: kind === "send-all" ? "every reading" : "a reading every 15 min",
    [FREQUENT_ARM]: "a reading every 5 min",
    [HOURLY_ARM]: "a reading every hour",
    [ON_CHANGE_ARM]: "changes only",
    [FEW_RELAYS_ARM]: "a reading every 15 min; few nodes relay",
    [ONE_ROUTER_ARM]: `a reading every 15 min; ${router} is a ROUTER`,
  };
  return descriptions[protocol] ?? "";
}
