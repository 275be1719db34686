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

/** Values by the path of their setting, one for each assumption. */
type Steps = { readonly [path: string]: readonly (string | number)[] };

/** A protocol's settings, chosen on other seeds, by their paths within it. The first says how often its receivers wake. */
type Contenders = { readonly [protocol: string]: Steps };

const INTERVAL = "radio.listening.interval";
const GUARD = "radio.listening.guard";
const SLOTFRAME = "radio.listening.schedule.unicastSlotframe";

const inMs = (...values: readonly number[]): readonly string[] => values.map((value) => `${value} ms`);
const always = <Value>(value: Value): readonly Value[] => ASSUMPTION_NAMES.map(() => value);
const withFixedGuard = (own: string, usual: string): readonly string[] =>
  ASSUMPTION_NAMES.map((assumption) => (assumption === "Fixed guard" ? own : usual));

function summariseAssumption(study: Study, assumption: Assumption, contenders: Contenders) {
  const { limits } = poseQuestion(study);
  const arms = Object.keys(contenders).map((name) => findArm(study, name, ASSUMPTIONS[assumption]));
  return {
    assumption,
    protocols: arms.map((arm) => ({
      protocol: arm.protocol,
      waking: Object.values(contenders[arm.protocol])[0][ASSUMPTION_NAMES.indexOf(assumption)],
      days: meanOf(arm),
      latencyS: meanOf(arm, P90_LATENCY).mean,
      error: meanOf(arm, "overallNrmse").mean,
      meetsLimits: isWithin(arm, limits, USUAL_LIMIT_S),
    })),
    ratios: listRatios(arms),
  };
}

/** @param shared further settings that change with the assumption */
function defineAssumptionStudy(file: string, set: readonly string[], contenders: Contenders, shared: Steps = {}) {
  const assumed = Object.values<Parameters>(ASSUMPTIONS);
  const together = Object.fromEntries([
    ...Object.keys(DEFAULTS).map((path) => [path, assumed.map((values) => values[path])]),
    ...Object.entries(shared),
    ...Object.entries(contenders).flatMap(([name, steps]) =>
      Object.entries(steps).map(([path, values]) => [`protocols.${name}.${path}`, values]),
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

const START = "scenarios/start.yaml";
const ROUTED = { [INTERVAL]: inMs(1120, 1120, 1150, 1300, 1120, 1000), [GUARD]: withFixedGuard("8 ms", "2 ms") };

/** The first example's MQTT-SN, with the TSCH of the paper's sites. */
function addTsch(): string {
  const { radio } = parseContent(read(siteFile("neighbours"))).protocols["mqtt-sn-tsch"] as { readonly radio: object };
  const own = parseContent(read(START)).protocols["mqtt-sn"];
  return formatOverride("protocols.mqtt-sn-tsch", { kind: "mqtt-sn", ...own, radio });
}

export const ASSUMPTION_STUDIES = {
  "start-assumptions": defineAssumptionStudy(
    START,
    ["seed=start-assumptions-3", "protocols.resonance-full.heartbeat=1 h", addTsch()],
    {
      "mqtt-sn": ROUTED,
      "mqtt-sn-tsch": { [SLOTFRAME]: always(281) },
      "resonance-tree": ROUTED,
      "resonance-full": { [INTERVAL]: inMs(1300, 1300, 1300, 1300, 1200, 1200) },
    },
    // Frequent heartbeats keep the drift within a fixed guard.
    { "reporting.silence": withFixedGuard("150 s", "1 h") },
  ),
  "neighbours-assumptions": defineAssumptionStudy(siteFile("neighbours"), ["seed=neighbours-assumptions"], {
    // With a guard as long as the interval, a sender relies on no prediction.
    "mqtt-sn": { [INTERVAL]: inMs(230, 150, 280, 340, 230, 210), [GUARD]: withFixedGuard("150 ms", "2 ms") },
    "mqtt-sn-tsch": { [SLOTFRAME]: always(31) },
    unicast: { [INTERVAL]: inMs(980, 250, 1150, 1020, 980, 880), [GUARD]: withFixedGuard("250 ms", "2 ms") },
    "unlocked-flood": { [INTERVAL]: always("450 ms") },
    flood: { [INTERVAL]: always("1100 ms") },
  }),
} satisfies Studies;

export type AssumptionStudy = keyof typeof ASSUMPTION_STUDIES;
