/** The README's conclusions under other rules of the radio model, and on lossy links. */
import { poseQuestion } from "../../../study/conclusion/index.ts";
import type { Parameters, Study } from "../../../study/study.ts";
import { read } from "../../project.ts";
import { findArm, listRatios, meanOf } from "../contest.ts";
import type { Studies } from "../definition.ts";
import { isWithin, P90_LATENCY, USUAL_LIMIT_S } from "../latency-curve.ts";
import { parseContent } from "../scenario-content.ts";
import { formatOverride } from "../study-command.ts";
import { siteFile } from "./sites.ts";

const DEFAULTS = {
  "radio.listening.drift": "worst-case",
  "radio.listening.retryWait": "intervals",
  "radio.captureMargin": "off",
  "channel.loss": "0 %",
};

/** Each assumption changes one setting. Those of the radio are the alternatives that `--flip` tries. */
export const ASSUMPTIONS = {
  Defaults: DEFAULTS,
  "Fixed guard": { ...DEFAULTS, "radio.listening.drift": "fixed-guard" },
  "Learnt drift": { ...DEFAULTS, "radio.listening.drift": "learnt" },
  "No wait before a retry": { ...DEFAULTS, "radio.listening.retryWait": "none" },
  "Capture margin of 3 dB": { ...DEFAULTS, "radio.captureMargin": "3 dB" },
  "20 % link loss": { ...DEFAULTS, "channel.loss": "20 %" },
} as const satisfies { readonly [label: string]: Parameters };

export type Assumption = keyof typeof ASSUMPTIONS;
export const ASSUMPTION_NAMES = Object.keys(ASSUMPTIONS) as readonly Assumption[];

interface Contender {
  /** The check interval under each assumption, chosen on other seeds. */
  readonly intervalsMs: readonly number[];
  /** Whether it predicts its receivers' checks from their acknowledgements. */
  readonly isUnicast?: true;
}

/** A fixed guard shorter than the interval missed the limits at every setting that we tried, so those senders strobe whole intervals. */
function listSettings(protocol: string, { intervalsMs, isUnicast }: Contender): readonly [string, readonly string[]][] {
  const path = `protocols.${protocol}.radio.listening`;
  const intervals = intervalsMs.map((intervalMs) => `${intervalMs} ms`);
  const guards = intervals.map((interval, i) => (ASSUMPTION_NAMES[i] === "Fixed guard" ? interval : "2 ms"));
  return isUnicast
    ? [
        [`${path}.interval`, intervals],
        [`${path}.guard`, guards],
      ]
    : [[`${path}.interval`, intervals]];
}

function summariseAssumption(study: Study, assumption: Assumption, contenders: { readonly [name: string]: Contender }) {
  const { limits } = poseQuestion(study);
  const arms = Object.keys(contenders).map((name) => findArm(study, name, ASSUMPTIONS[assumption]));
  return {
    assumption,
    protocols: arms.map((arm) => ({
      protocol: arm.protocol,
      intervalMs: contenders[arm.protocol].intervalsMs[ASSUMPTION_NAMES.indexOf(assumption)],
      days: meanOf(arm),
      latencyS: meanOf(arm, P90_LATENCY).mean,
      meetsLimits: isWithin(arm, limits, USUAL_LIMIT_S),
    })),
    ratios: listRatios(arms),
  };
}

function defineAssumptionStudy(file: string, seed: string, contenders: { readonly [name: string]: Contender }) {
  const together = Object.fromEntries([
    ...Object.keys(DEFAULTS).map((path) => [
      path,
      Object.values<Parameters>(ASSUMPTIONS).map((values) => values[path]),
    ]),
    ...Object.entries(contenders).flatMap(([name, contender]) => listSettings(name, contender)),
  ]);
  const { verdict } = parseContent(read(siteFile("neighbours")));
  return {
    file,
    only: Object.keys(contenders),
    set: [`seed=${seed}`, formatOverride("verdict", verdict), formatOverride("sweep", { together })],
    seeds: 20,
    measure: (study: Study) => ({
      cells: ASSUMPTION_NAMES.map((assumption) => summariseAssumption(study, assumption, contenders)),
    }),
  };
}

export const ASSUMPTION_STUDIES = {
  "start-assumptions": defineAssumptionStudy("scenarios/start.yaml", "start-assumptions-2", {
    "mqtt-sn": { intervalsMs: [1120, 500, 1150, 1300, 1120, 1000], isUnicast: true },
    "resonance-tree": { intervalsMs: [1120, 500, 1150, 1300, 1120, 1000], isUnicast: true },
    "resonance-full": { intervalsMs: [1300, 1300, 1300, 1300, 1200, 1200] },
  }),
  "neighbours-assumptions": defineAssumptionStudy(siteFile("neighbours"), "neighbours-assumptions", {
    "mqtt-sn": { intervalsMs: [230, 150, 280, 340, 230, 210], isUnicast: true },
    unicast: { intervalsMs: [980, 250, 1150, 1020, 980, 880], isUnicast: true },
    flood: { intervalsMs: [1100, 1100, 1100, 1100, 1100, 1100] },
  }),
} satisfies Studies;

export type AssumptionStudy = keyof typeof ASSUMPTION_STUDIES;
