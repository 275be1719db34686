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
  "radio.listening.afterCorruptCopy": "listen",
  "radio.captureMargin": "off",
  "channel.loss": "0 %",
};

/** Each assumption changes one setting, except the last. Those of the radio are the alternatives that `--flip` tries. */
export const ASSUMPTIONS = {
  Defaults: DEFAULTS,
  "Fixed guard": { ...DEFAULTS, "radio.listening.drift": "fixed-guard" },
  "Learnt drift": { ...DEFAULTS, "radio.listening.drift": "learnt" },
  "No learnt phases": { ...DEFAULTS, "radio.listening.drift": "no-phase" },
  "No wait before a retry": { ...DEFAULTS, "radio.listening.retryWait": "none" },
  "Capture margin of 3 dB": { ...DEFAULTS, "radio.captureMargin": "3 dB" },
  "20 % link loss": { ...DEFAULTS, "channel.loss": "20 %" },
  "20 % link loss, and the CC2420's rule": {
    ...DEFAULTS,
    "channel.loss": "20 %",
    "radio.listening.afterCorruptCopy": "sleep",
  },
} as const satisfies { readonly [label: string]: Parameters };

export type Assumption = keyof typeof ASSUMPTIONS;
export const ASSUMPTION_NAMES = Object.keys(ASSUMPTIONS) as readonly Assumption[];

/** A protocol's settings by their paths within it. The first says how often its receivers wake, and `null` leaves a setting out. */
type Settings = { readonly [path: string]: string | number | null };

/** By protocol, the settings that were chosen on other seeds. An assumption lists only those that differ from the defaults'. */
type Contenders = {
  readonly [protocol: string]: { readonly Defaults: Settings } & { readonly [name in Assumption]?: Settings };
};

const INTERVAL = "radio.listening.interval";
const GUARD = "radio.listening.guard";
const SLOTFRAME = "radio.listening.schedule.unicastSlotframe";
const COPIES = "forward.threshold";
const LOSSY = "20 % link loss";
const CC2420 = "20 % link loss, and the CC2420's rule";

const settingsUnder = (own: Contenders[string], assumption: Assumption): Settings => ({
  ...own.Defaults,
  ...own[assumption],
});

function summariseAssumption(study: Study, assumption: Assumption, contenders: Contenders) {
  const { limits } = poseQuestion(study);
  const arms = Object.keys(contenders).map((name) => findArm(study, name, ASSUMPTIONS[assumption]));
  return {
    assumption,
    protocols: arms.map((arm) => ({
      protocol: arm.protocol,
      waking: Object.values(settingsUnder(contenders[arm.protocol], assumption))[0],
      days: meanOf(arm),
      latencyS: meanOf(arm, P90_LATENCY).mean,
      error: meanOf(arm, "overallNrmse").mean,
      meetsLimits: isWithin(arm, limits, USUAL_LIMIT_S),
    })),
    ratios: listRatios(arms),
  };
}

function defineAssumptionStudy(file: string, set: readonly string[], contenders: Contenders) {
  const assumed = Object.values<Parameters>(ASSUMPTIONS);
  const together = Object.fromEntries([
    ...Object.keys(DEFAULTS).map((path) => [path, assumed.map((values) => values[path])]),
    ...Object.entries(contenders).flatMap(([name, own]) =>
      Object.keys(own.Defaults).map((path) => [
        `protocols.${name}.${path}`,
        ASSUMPTION_NAMES.map((assumption) => settingsUnder(own, assumption)[path]),
      ]),
    ),
  ]);
  const { verdict } = parseContent(read(siteFile("neighbours")));
  return {
    file,
    only: Object.keys(contenders),
    set: [...set, formatOverride("verdict", verdict), formatOverride("sweep", { together })],
    seeds: 20,
    measure: (study: Study) => ({
      cells: ASSUMPTION_NAMES.map((assumption) => summariseAssumption(study, assumption, contenders)),
    }),
  };
}

const ON_TSCH = { Defaults: { [SLOTFRAME]: 223 }, [LOSSY]: { [SLOTFRAME]: 89 }, [CC2420]: { [SLOTFRAME]: 89 } };
// With a guard as long as the interval, a sender relies on no prediction.
const ON_LPL = {
  Defaults: { [INTERVAL]: "850 ms", [GUARD]: "2 ms" },
  "Fixed guard": { [INTERVAL]: "470 ms", [GUARD]: "470 ms" },
  "Learnt drift": { [INTERVAL]: "860 ms" },
  "No learnt phases": { [INTERVAL]: "500 ms" },
  "No wait before a retry": { [INTERVAL]: "950 ms" },
  [LOSSY]: { [INTERVAL]: "750 ms" },
  [CC2420]: { [INTERVAL]: "380 ms" },
};

/** The first example's routed filters with low-power listening, which does better than TSCH on lossy links. */
function addLowPowerListening(): readonly string[] {
  const radio = {
    ccaThreshold: "8 dB",
    retries: 15,
    listening: { kind: "lpl" },
    leaves: { kind: "sleepy-leaf", pollInterval: "1 h" },
  };
  return ["mqtt-sn", "resonance"].map((kind) => formatOverride(`protocols.${kind}-lpl`, { kind, radio }));
}

/** The site's file gives these protocols a rule for retries, which would override the assumption's. */
const WITHOUT_OWN_RETRY_RULES = ["mqtt-sn", "unicast"].map(
  (name) => `protocols.${name}.radio.listening.retryWait=null`,
);

export const ASSUMPTION_STUDIES = {
  "start-assumptions": defineAssumptionStudy(
    "scenarios/start.yaml",
    ["seed=start-assumptions-7", ...addLowPowerListening()],
    {
      "mqtt-sn": ON_TSCH,
      "mqtt-sn-lpl": ON_LPL,
      resonance: ON_TSCH,
      "resonance-lpl": ON_LPL,
      "resonance-full": {
        Defaults: { [INTERVAL]: "750 ms", [COPIES]: 3, threshold: null },
        [LOSSY]: { [INTERVAL]: "710 ms" },
        [CC2420]: { [INTERVAL]: "630 ms", [COPIES]: 4, threshold: 0.1 },
      },
    },
  ),
  "neighbours-assumptions": defineAssumptionStudy(
    siteFile("neighbours"),
    ["seed=neighbours-assumptions-4", ...WITHOUT_OWN_RETRY_RULES],
    {
      "mqtt-sn": {
        Defaults: { [INTERVAL]: "230 ms", [GUARD]: "2 ms" },
        "Fixed guard": { [INTERVAL]: "135 ms", [GUARD]: "135 ms" },
        "Learnt drift": { [INTERVAL]: "260 ms" },
        "No learnt phases": { [INTERVAL]: "160 ms" },
        "No wait before a retry": { [INTERVAL]: "355 ms" },
        [LOSSY]: { [INTERVAL]: "210 ms" },
        [CC2420]: { [INTERVAL]: "96 ms" },
      },
      "mqtt-sn-tsch": { Defaults: { [SLOTFRAME]: 37 }, [LOSSY]: { [SLOTFRAME]: 11 }, [CC2420]: { [SLOTFRAME]: 11 } },
      unicast: {
        Defaults: { [INTERVAL]: "980 ms", [GUARD]: "2 ms" },
        "Fixed guard": { [INTERVAL]: "320 ms", [GUARD]: "320 ms" },
        "Learnt drift": { [INTERVAL]: "1150 ms" },
        "No learnt phases": { [INTERVAL]: "360 ms" },
        "No wait before a retry": { [INTERVAL]: "1020 ms" },
        [LOSSY]: { [INTERVAL]: "880 ms" },
        [CC2420]: { [INTERVAL]: "380 ms" },
      },
      "unlocked-flood": { Defaults: { [INTERVAL]: "400 ms" } },
      flood: {
        Defaults: { [INTERVAL]: "1150 ms", [COPIES]: 3, ttl: 3, delta: "10 Hz" },
        [LOSSY]: { [INTERVAL]: "1100 ms" },
        [CC2420]: { [INTERVAL]: "750 ms", [COPIES]: 5, ttl: 4, delta: "6 Hz" },
      },
    },
  ),
} satisfies Studies;

export type AssumptionStudy = keyof typeof ASSUMPTION_STUDIES;
