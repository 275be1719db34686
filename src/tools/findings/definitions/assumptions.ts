/** The README's conclusions under other rules of the radio model, on other links, after a cold start, with outages, and with another chip's times. */
import { poseQuestion } from "../../../study/conclusion/index.ts";
import type { Parameters, Study } from "../../../study/study.ts";
import { read } from "../../project.ts";
import { findArm, listRatios, meanOf } from "../contest.ts";
import type { Studies } from "../definition.ts";
import { isWithin, P90_LATENCY, USUAL_LIMIT_S } from "../latency-curve.ts";
import { parseContent } from "../scenario-content.ts";
import { formatOverride } from "../study-command.ts";
import { siteFile } from "./sites.ts";

const LOSSY = "20 % link loss";
export const CC2420 = "20 % link loss, and the CC2420's rule";
export const OFFICE = "An office's fading channel";
const COLD_START = "Cold start with RPL";
export const OUTAGES = "Gateway off for 10 min a day";
export const CC2650 = "The CC2650's radio times";
export const CC2650_TSCH = "The same for TSCH alone";

/** The settings that each assumption changes at every site. Those of the radio are the alternatives that `--flip` tries. */
const ASSUMPTIONS = {
  Defaults: {},
  "Fixed guard": { "radio.listening.drift": "fixed-guard" },
  "Learnt drift": { "radio.listening.drift": "learnt" },
  "No learnt phases": { "radio.listening.drift": "no-phase" },
  "No wait before a retry": { "radio.listening.retryWait": "none" },
  "Capture margin of 3 dB": { "radio.captureMargin": "3 dB" },
  [LOSSY]: { "channel.loss": "20 %" },
  [CC2420]: { "channel.loss": "20 %", "radio.listening.afterCorruptCopy": "sleep" },
  // Both sites write a shadowing of their own, which would override the environment's.
  [OFFICE]: { "channel.environment": "office", "channel.pathLoss.shadowing": "7 dB" },
  [COLD_START]: {},
  [OUTAGES]: {},
  // As in the idle minutes of its logs (src/tools/validation/README.md).
  [CC2650]: { "radio.listening.check": "1.39 ms" },
  [CC2650_TSCH]: {},
} as const satisfies { readonly [label: string]: Parameters };

export type Assumption = keyof typeof ASSUMPTIONS;
export const ASSUMPTION_NAMES = Object.keys(ASSUMPTIONS) as readonly Assumption[];
/** These have a sweep of their own at each site. */
const CHIP_ASSUMPTIONS: readonly Assumption[] = [CC2650, CC2650_TSCH];
const OTHER_ASSUMPTIONS = ASSUMPTION_NAMES.filter((name) => !CHIP_ASSUMPTIONS.includes(name));

/** A protocol's settings by their paths within it. The first says how often its receivers wake. */
type Settings = { readonly [path: string]: string | number };

/** By protocol, the settings that were chosen on other seeds. An assumption lists only those that differ from the defaults'. */
type Contenders = {
  readonly [protocol: string]: { readonly Defaults: Settings } & { readonly [name in Assumption]?: Settings };
};

const INTERVAL = "radio.listening.interval";
const GUARD = "radio.listening.guard";
const SLOTFRAME = "radio.listening.schedule.unicastSlotframe";
const COPIES = "forward.threshold";
const BEACON = "phase.beacon";
const TSCH_START = "radio.listening.start";

/** A CC2650 is on for 2.53 ms beyond its window, and our radio for 0.25 ms, so this stands for its window of 1 ms. */
const CC2650_WINDOW = { "radio.listening.receiveWindow": "3.28 ms" };
const CC2650_CELLS = { [CC2650]: CC2650_WINDOW, [CC2650_TSCH]: CC2650_WINDOW };

const settingsUnder = (own: Contenders[string], assumption: Assumption): Settings => ({
  ...own.Defaults,
  ...own[assumption],
});

/** The name of an assumption in a sweep. */
const variantOf = (assumption: Assumption): string => assumption.toLowerCase().replaceAll(/\W+/gu, "-");

function summariseAssumption(study: Study, assumption: Assumption, contenders: Contenders) {
  const { limits } = poseQuestion(study);
  const arms = Object.keys(contenders).map((name) =>
    findArm(study, name, { "variants.assumption": variantOf(assumption) }),
  );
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

/** Enough for the outages of most seeds to be near their mean. Our choice. */
export const OUTAGE_DAYS = 4;

/** The changes with which a site's gateway is off once a day. An outage at a fixed time would count only once in a life. */
function withDailyOutage(file: string, warmupMin: number): object {
  const faults = parseContent(read(file)).faults as readonly object[];
  const outage = { who: "gateways", every: "1 d", for: "10 min" };
  return { duration: `${warmupMin + OUTAGE_DAYS * 24 * 60} min`, faults: [...faults, outage] };
}

interface AssumptionSite {
  readonly file: string;
  readonly set: readonly string[];
  /** The further changes that some assumptions need at this site. */
  readonly ofSite: { readonly [name in Assumption]?: object };
  readonly contenders: Contenders;
}

function defineAssumptionStudy(assumptions: readonly Assumption[], { file, set, ofSite, contenders }: AssumptionSite) {
  const variants = assumptions.map((assumption) => {
    const own = Object.entries(contenders).flatMap(([name, settings]) =>
      Object.entries(settingsUnder(settings, assumption)).map(([path, value]) => [`protocols.${name}.${path}`, value]),
    );
    return [variantOf(assumption), { ...ASSUMPTIONS[assumption], ...ofSite[assumption], ...Object.fromEntries(own) }];
  });
  const sweep = { variants: { assumption: Object.fromEntries(variants) } };
  const { verdict } = parseContent(read(siteFile("neighbours")));
  return {
    file,
    only: Object.keys(contenders),
    set: [...set, formatOverride("verdict", verdict), formatOverride("sweep", sweep)],
    seeds: 20,
    measure: (study: Study) => ({
      cells: assumptions.map((assumption) => summariseAssumption(study, assumption, contenders)),
    }),
  };
}

const ON_TSCH = {
  Defaults: { [SLOTFRAME]: 223 },
  [LOSSY]: { [SLOTFRAME]: 73 },
  [CC2420]: { [SLOTFRAME]: 73 },
  [OFFICE]: { [SLOTFRAME]: 293 },
  [COLD_START]: { [SLOTFRAME]: 181, [TSCH_START]: "cold" },
  ...CC2650_CELLS,
};
/** The slowest timers that `tune` offers. */
const COLD_RPL = {
  start: "cold",
  minInterval: "32768 ms",
  doublings: 9,
  redundancy: 1,
  probeInterval: "off",
  disInterval: "512 s",
  routeLifetime: "254 min",
};
// With a guard as long as the interval, a sender relies on no prediction.
const ON_LPL = {
  Defaults: {
    [INTERVAL]: "850 ms",
    [GUARD]: "2 ms",
    "radio.ccaThreshold": "8 dB",
    "radio.retries": 15,
    "radio.leaves.kind": "sleepy-leaf",
    "radio.leaves.pollInterval": "1 h",
  },
  "Fixed guard": { [INTERVAL]: "470 ms", [GUARD]: "470 ms" },
  "Learnt drift": { [INTERVAL]: "860 ms" },
  "No learnt phases": { [INTERVAL]: "500 ms" },
  "No wait before a retry": { [INTERVAL]: "950 ms" },
  [LOSSY]: { [INTERVAL]: "710 ms" },
  [CC2420]: { [INTERVAL]: "380 ms" },
  [OFFICE]: { [INTERVAL]: "760 ms" },
};

/** The first example's routed filters with low-power listening, which can do better than TSCH under other assumptions. */
const LPL_RIVALS = [
  ...["mqtt-sn", "resonance"].flatMap((kind) => [
    `protocols.${kind}-lpl.kind=${kind}`,
    `protocols.${kind}-lpl.filter.crossings=sent`,
    `protocols.${kind}-lpl.radio.listening.kind=lpl`,
  ]),
  "protocols.resonance-lpl.encoder.dimensions=96",
];

/** The site's file gives these protocols a rule for retries, which would override the assumption's. */
const WITHOUT_OWN_RETRY_RULES = ["mqtt-sn", "unicast"].map(
  (name) => `protocols.${name}.radio.listening.retryWait=null`,
);

const START: AssumptionSite = {
  file: "scenarios/start.yaml",
  set: ["seed=start-assumptions-10", ...LPL_RIVALS],
  ofSite: { [COLD_START]: { routing: "rpl", rpl: COLD_RPL }, [OUTAGES]: withDailyOutage("scenarios/start.yaml", 70) },
  contenders: {
    "mqtt-sn": ON_TSCH,
    "mqtt-sn-lpl": ON_LPL,
    resonance: ON_TSCH,
    "resonance-lpl": ON_LPL,
    "resonance-full": {
      // The findings allow more missed alarms than the first example does.
      Defaults: { [INTERVAL]: "750 ms", [COPIES]: 3, ttl: 6, repeatAlarms: "off" },
      "Capture margin of 3 dB": { threshold: "6 Hz" },
      [LOSSY]: { [INTERVAL]: "710 ms", [BEACON]: "337 s" },
      [CC2420]: { [INTERVAL]: "630 ms", [BEACON]: "337 s", [COPIES]: 4, threshold: "6 Hz" },
      [OFFICE]: { [INTERVAL]: "900 ms", ttl: 5 },
    },
  },
};

const NEIGHBOURS: AssumptionSite = {
  file: siteFile("neighbours"),
  set: ["seed=neighbours-assumptions-5", ...WITHOUT_OWN_RETRY_RULES],
  ofSite: { [OUTAGES]: withDailyOutage(siteFile("neighbours"), 240) },
  contenders: {
    "mqtt-sn": {
      Defaults: { [INTERVAL]: "230 ms", [GUARD]: "2 ms" },
      "Fixed guard": { [INTERVAL]: "135 ms", [GUARD]: "135 ms" },
      "Learnt drift": { [INTERVAL]: "245 ms" },
      "No learnt phases": { [INTERVAL]: "160 ms" },
      "No wait before a retry": { [INTERVAL]: "355 ms" },
      [LOSSY]: { [INTERVAL]: "185 ms" },
      [CC2420]: { [INTERVAL]: "96 ms" },
      [OFFICE]: { [INTERVAL]: "360 ms" },
      [COLD_START]: { [INTERVAL]: "170 ms", "rpl.start": "cold" },
    },
    "mqtt-sn-tsch": {
      Defaults: { [SLOTFRAME]: 37 },
      "Capture margin of 3 dB": { [SLOTFRAME]: 31 },
      [LOSSY]: { [SLOTFRAME]: 11 },
      [CC2420]: { [SLOTFRAME]: 11 },
      [OFFICE]: { [SLOTFRAME]: 53 },
      [COLD_START]: { [SLOTFRAME]: 31, "rpl.start": "cold", [TSCH_START]: "cold" },
      ...CC2650_CELLS,
    },
    unicast: {
      Defaults: { [INTERVAL]: "980 ms", [GUARD]: "2 ms" },
      "Fixed guard": { [INTERVAL]: "320 ms", [GUARD]: "320 ms" },
      "Learnt drift": { [INTERVAL]: "1150 ms" },
      "No learnt phases": { [INTERVAL]: "360 ms" },
      "No wait before a retry": { [INTERVAL]: "1020 ms" },
      [LOSSY]: { [INTERVAL]: "830 ms" },
      [CC2420]: { [INTERVAL]: "345 ms" },
      [OFFICE]: { [INTERVAL]: "1130 ms", weakest: -88 },
    },
    "unlocked-flood": { Defaults: { [INTERVAL]: "400 ms" }, [OFFICE]: { ttl: 4, delta: "8 Hz" } },
    flood: {
      Defaults: { [INTERVAL]: "1150 ms", [COPIES]: 3, ttl: 3, delta: "10 Hz" },
      "Capture margin of 3 dB": { [INTERVAL]: "1100 ms" },
      [LOSSY]: { [INTERVAL]: "1100 ms" },
      [CC2420]: { [INTERVAL]: "750 ms", [COPIES]: 5, ttl: 4, delta: "6 Hz" },
      [OFFICE]: { [INTERVAL]: "1000 ms", ttl: 4, delta: "8 Hz" },
    },
  },
};

export const ASSUMPTION_STUDIES = {
  "start-assumptions": defineAssumptionStudy(OTHER_ASSUMPTIONS, START),
  "start-cc2650": defineAssumptionStudy(CHIP_ASSUMPTIONS, START),
  "neighbours-assumptions": defineAssumptionStudy(OTHER_ASSUMPTIONS, NEIGHBOURS),
  "neighbours-cc2650": defineAssumptionStudy(CHIP_ASSUMPTIONS, NEIGHBOURS),
} satisfies Studies;

export type AssumptionStudy = keyof typeof ASSUMPTION_STUDIES;
