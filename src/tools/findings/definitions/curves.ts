/** The paper's curves: lifetime against the latency limit, and the filter's gain against the sampling rate. */
import { US_PER_S } from "../../../../models/base/units.ts";
import { parseTimeUs } from "../../../scenario/quantity.ts";
import { poseQuestion } from "../../../study/conclusion/index.ts";
import { buildCurves } from "../../../study/curves.ts";
import type { Arm, Study } from "../../../study/study.ts";
import { read } from "../../project.ts";
import { meanOf, ratioOf } from "../contest.ts";
import type { Studies } from "../definition.ts";
import { findBestWithin, isWithin, P90_LATENCY, USUAL_LIMIT_S } from "../latency-curve.ts";
import { parseContent } from "../scenario-content.ts";
import { formatOverride } from "../study-command.ts";
import { type SiteName, siteFile } from "./sites.ts";

/** The price of a wake-up in µC: the model's, and the ends of the measured range (docs/models/energy.md). */
export const CHEAP_UC = 1.9;
export const USUAL_UC = 4.7;
export const COSTLY_UC = 7.3;
export const PRICES_UC = [CHEAP_UC, USUAL_UC, COSTLY_UC];
const BOARDS = ["cheap", undefined, "costly"].map((price) =>
  price === undefined ? "nrf52840" : `./src/tools/findings/scenarios/${price}-wake-up.ts`,
);
const AT_EACH_PRICE = `nodes.board=${BOARDS.join(",")}`;

function priceUcOf({ circumstances }: Arm): number {
  const board = String(circumstances["nodes.board"]);
  return board.includes("cheap-wake-up") ? CHEAP_UC : board.includes("costly-wake-up") ? COSTLY_UC : USUAL_UC;
}

export const CURVE_SITES = ["deep", "neighbours"] as const;
export type CurveSite = (typeof CURVE_SITES)[number];
export const LATENCY_LIMITS_S = [1, 2, 3, 5, 10, 20, 30];

function summariseLatencyCurves(study: Study, site: SiteName) {
  const { require } = parseContent(read(siteFile(site))).verdict as { readonly require: readonly string[] };
  const { limits } = poseQuestion({ ...study, verdict: { ...study.verdict!, require } });
  const points = study.arms.map((arm) => ({
    protocol: arm.protocol,
    priceUc: priceUcOf(arm),
    settings: arm.choices,
    days: meanOf(arm).mean,
    latencyS: meanOf(arm, P90_LATENCY).mean,
    meetsOtherLimits: isWithin(arm, limits, Number.POSITIVE_INFINITY),
  }));
  const best = buildCurves(study, P90_LATENCY).flatMap((curve) =>
    LATENCY_LIMITS_S.flatMap((limitS) => {
      const arm = findBestWithin(curve, limits, limitS);
      return arm === undefined ? [] : { protocol: arm.protocol, priceUc: priceUcOf(arm), limitS, days: meanOf(arm) };
    }),
  );
  return { points, best };
}

const interval = (protocol: string): string => `protocols.${protocol}.radio.listening.interval`;
const SLOTFRAME = "protocols.mqtt-sn-tsch.radio.listening.schedule.unicastSlotframe";
/** Each unused cell to the gateway costs its neighbours, so this slotframe grows with the other. */
const ROOT_SLOTFRAME = "protocols.mqtt-sn-tsch.radio.listening.schedule.rootSlotframe";
/** A lost lock costs more at a longer interval, so the guard time grows with it. */
const GUARD = "protocols.flood.phase.guard";

function defineLatencyStudy(site: SiteName, only: readonly string[], sweep: object) {
  return {
    file: siteFile(site),
    only,
    // Without limits, the sweep adds no runs to confirm a choice.
    set: [`seed=${site}-latency`, "verdict.require=null", formatOverride("sweep", sweep), AT_EACH_PRICE],
    seeds: 10,
    measure: (study: Study) => summariseLatencyCurves(study, site),
  };
}

function defineSamplingStudy(...load: readonly string[]) {
  return {
    file: "src/tools/findings/scenarios/filtering.yaml",
    set: [...load, AT_EACH_PRICE],
    measure: (study: Study) => ({
      points: study.arms
        .filter(({ protocol }) => protocol === "every-sample")
        .map((baseline) => {
          const filtered = study.arms.find(
            ({ protocol, circumstances }) =>
              protocol === "mqtt-sn" &&
              ["sensor.every", "nodes.board"].every((path) => circumstances[path] === baseline.circumstances[path]),
          )!;
          const { limits } = poseQuestion(study);
          return {
            everyS: parseTimeUs(String(baseline.circumstances["sensor.every"])) / US_PER_S,
            priceUc: priceUcOf(baseline),
            gain: ratioOf(filtered, baseline),
            meetsLimits: [filtered, baseline].every((arm) => isWithin(arm, limits, USUAL_LIMIT_S)),
          };
        }),
    }),
  };
}

/** The studies of the sampling rate, each with the load of its board. */
export const LOAD_LABELS = {
  filtering: "bare board",
  "filtering-sensor": "BME280 sensor",
  "filtering-awake": "BME280, 64 ms awake per message",
} as const;
export type LoadStudy = keyof typeof LOAD_LABELS;
export const LOAD_STUDIES = Object.keys(LOAD_LABELS) as readonly LoadStudy[];

export const CURVE_STUDIES = {
  "deep-latency": defineLatencyStudy("deep", ["mqtt-sn", "mqtt-sn-tsch", "flood"], {
    [interval("mqtt-sn")]: ["100 ms", "355 ms", "630 ms", "1.25 s", "1.6 s", "2 s"],
    together: {
      [SLOTFRAME]: [17, 73, 199, 397],
      [ROOT_SLOTFRAME]: [7, 19, 43, 97],
      [interval("flood")]: ["80 ms", "300 ms", "900 ms", "1.8 s"],
      [GUARD]: ["2 ms", "2 ms", "5 ms", "10 ms"],
    },
  }),
  "neighbours-latency": defineLatencyStudy("neighbours", ["mqtt-sn", "mqtt-sn-tsch", "flood", "unicast"], {
    [interval("mqtt-sn")]: ["90 ms", "355 ms", "800 ms", "1.12 s", "1.6 s", "2.5 s"],
    [interval("unicast")]: ["224 ms", "450 ms", "950 ms", "2 s", "4 s"],
    together: {
      [SLOTFRAME]: [7, 17, 37, 127, 251, 349],
      [ROOT_SLOTFRAME]: [5, 11, 19, 43, 97, 97],
      [interval("flood")]: ["315 ms", "630 ms", "1.1 s", "1.4 s", "1.8 s", "2.5 s"],
      [GUARD]: ["5 ms", "5 ms", "5 ms", "10 ms", "10 ms", "10 ms"],
    },
  }),
  filtering: defineSamplingStudy(),
  "filtering-sensor": defineSamplingStudy("nodes.draws=[bme280]"),
  // The time awake is the worst case of docs/models/energy.md.
  "filtering-awake": defineSamplingStudy("nodes.draws=[bme280]", "nodes.awake=64 ms"),
} satisfies Studies;
