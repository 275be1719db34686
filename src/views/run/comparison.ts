/** Chooses and groups the rows of a run's table of all metrics. */

import type { Row } from "../../../reports/answer/answer.ts";
import type { MetricName } from "../../run/metrics/catalogue.ts";
import { metricValue } from "../../run/metrics/metric-value.ts";
import { describeMetric, MISSED_ALARMS, readingUnitOf, type SensorUnits } from "../../run/metrics/registry.ts";
import type { Metrics, RunResult } from "../../run/result/result.ts";
import { hasTraffic } from "../../study/study.ts";
import { isFollowed, markProjected } from "../conclusion/life-notes.ts";
import { metricRows, type NumberRow } from "./row-builder.ts";

export interface MetricGroup {
  readonly heading: string;
  /** A `Row` has a word for each protocol. */
  readonly rows: readonly (NumberRow | Row)[];
}

/** Drops rows that are undefined for every protocol. */
const defined = (rows: readonly NumberRow[]) => rows.filter(({ values }) => values.some((value) => value !== null));
/** Drops rows that are zero for every protocol. */
const nonZero = (rows: readonly NumberRow[]) => rows.filter(({ values }) => values.some((value) => value !== 0));

/** The metrics that can differ between the protocols of a result, by topic. */
export function metricGroups(result: RunResult): readonly MetricGroup[] {
  const all = Object.values(result.protocols).map(({ metrics }) => metrics);
  const optionalGroup = (heading: string, ...names: readonly MetricName[]): MetricGroup => ({
    heading,
    rows: defined(metricRows(all, ...names)),
  });
  return [
    optionalGroup(
      "Direct messages",
      "directMessages",
      "directArrived",
      "directAcknowledged",
      "directRepeats",
      "directDelayS",
    ),
    optionalGroup("Text generation", "tokensPerS", "firstTokenS", "answerS", "answerTokenJ"),
    optionalGroup("Recorded values", "recorded"),
    optionalGroup("Load", "offeredLoadBps", "throughputBps", "fairness", "normalisedLoad", "normalisedThroughput"),
    trafficGroup(all),
    deliveryGroup(all),
    energyGroup(all),
    lifetimeGroup(all, result.nodes),
    optionalGroup("Solar panels", "harvestedJ", "lowestCharge", "downS"),
    ...(all.some(hasTraffic) ? [] : [suppressionGroup(all, result)]),
    optionalGroup("Start-up", "startupS", "startupBytes", "startupEnergyJ", "warmupBytes", "warmupEnergyJ"),
    ...(all.some((m) => typeof m.dioMessages === "number") ? [optionalGroup("RPL", ...RPL_ROWS)] : []),
    optionalGroup("TSCH", "tschJoinS", "tschUnjoined", "tschSyncLosses", "tschBusiestCellShare"),
    ...setUpGroups(all),
    optionalGroup("Alignment", "alignedShare", "commonSpaces", "alignTimeS", "alignmentError", "alignmentErrorByHops"),
    optionalGroup(
      "Phase locking",
      "orderParameter",
      "lockTimeS",
      "settlingTimeS",
      "residualJitterUs",
      "neighbourOffsetUs",
      "lockedShare",
      "withinGuardShare",
    ),
    optionalGroup("Movement", "linkChangesPerMin", "outOfRangeShare", "surveyedSteps"),
    optionalGroup("After the last fault", "recoveryS", "unheardAfterFaults"),
    optionalGroup("Texts", "understoodShare", "siteTexts", "worstUnderstoodShare", "allClears", "missedAllClears"),
  ].filter(({ rows }) => rows.length > 0);
}

const RPL_ROWS = [
  "routeHops",
  "unrouted",
  "rplJoinS",
  "parentChanges",
  "dioMessages",
  "unicastDioMessages",
  "disMessages",
  "daoMessages",
] as const;

/** Counters that other rows already cover. */
const REDUNDANT_COUNTERS = [
  "alignment-error",
  "anchor-chunk",
  "duplicate",
  "forwarded",
  "message-sent",
  "message-arrived",
  "message-acknowledged",
  "message-repeated",
].map((fact) => `facts.${fact}`);

function trafficGroup(all: readonly Metrics[]): MetricGroup {
  return {
    heading: "Traffic",
    rows: [
      ...metricRows(all, "samples", "transmissions"),
      ...defined(metricRows(all, "updates", "keepAlives")),
      ...nonZero(metricRows(all, "droppedAtSource")),
      ...metricRows(all, "forwards", "framesOnAir"),
      ...nonZero(metricRows(all, "copiesOnAir")),
      ...metricRows(all, "bytesOnAir"),
      ...nonZero(defined(metricRows(all, "bytesByLayer"))),
      ...metricRows(all, "airtimeS", "channelLoad", "duplicates", "losses"),
      ...metricRows(all, "facts").filter(({ path }) => !REDUNDANT_COUNTERS.includes(path)),
    ],
  };
}

const LATENCY_PARTS = [
  "encodingS",
  "encodingJ",
  "encodingLatencyS",
  "encodingWakeUpS",
  "encodingComputeS",
  "encodingLoadS",
  "encodingQueueingS",
  "networkLatencyS",
] as const;

function deliveryGroup(all: readonly Metrics[]): MetricGroup {
  const sinks = Math.max(0, ...all.map((m) => m.audienceMembers));
  return {
    heading: "Delivery",
    rows: [
      ...metricRows(all, "deliveries", "expectedDeliveries", "deliveryRatio"),
      ...(all.some((m) => m.inFlightDeliveries > 0) ? metricRows(all, "inFlightDeliveries", "settledDeliveries") : []),
      ...(all.some((m) => (m.worstDeliveryRatio ?? 1) < 1)
        ? metricRows(all, "worstDeliveryRatio", "worstDeliveryBound", "worstNodeMessages")
        : []),
      ...metricRows(all, "audienceMembers", "membersReached"),
      ...metricRows(all, "latencyS"),
      // Without encoding latency, the breakdown adds nothing.
      ...(all.some((m) => (m.encodingLatencyS?.max ?? 0) > 0) ? metricRows(all, ...LATENCY_PARTS) : []),
      ...metricRows(all, "commands", "commandDeliveriesDue", "commandDeliveryRatio", "commandLatencyS"),
      // With one sink, the spread time equals the latency.
      ...(sinks === 1 ? [] : metricRows(all, "spreadS")),
      // With sensors, it is among the costs of suppression.
      ...(all.some(hasTraffic) ? defined(metricRows(all, "aoiS")) : []),
      ...metricRows(all, "hops"),
      ...defined(metricRows(all, "roundingError")),
    ],
  };
}

function energyGroup(all: readonly Metrics[]): MetricGroup {
  return {
    heading: "Energy of battery-powered nodes",
    // Omits the rows of peripherals if there are none.
    rows: defined(
      metricRows(
        all,
        "energyJ",
        "energyWithoutIdleListeningJ",
        "energyByStateJ",
        "acceleratorJ",
        "acceleratorShare",
        "radioDutyCycle",
        "meanCurrentA",
        "highestCurrentA",
        "solarLoadCycles",
      ),
    ),
  };
}

function lifetimeGroup(all: readonly Metrics[], nodes: number): MetricGroup {
  const isAnyFollowed = all.some(isFollowed);
  const lives = metricRows(all, "lifeDays", "lifeWithoutIdleListeningDays")
    .filter(({ path, values }) => !path.endsWith(".lastDead") || values.some((value) => value !== null))
    .map((row) => ({ ...row, label: markProjected(row.label, row.path, isAnyFollowed) }));
  return {
    heading: "Lifetime (non-idle: if idle listening were free)",
    rows: [
      // With up to ten nodes, the first 10 % is the first node.
      ...(nodes <= 10 ? lives.filter(({ path }) => !path.endsWith(".tenthDead")) : lives),
      { label: "seen or projected", cells: all.map(lifetimeBasis) },
      ...(all.some((m) => atShelfLife(m) !== "no") ? [{ label: "at shelf life", cells: all.map(atShelfLife) }] : []),
      ...metricRows(all, "deaths").map((row) =>
        isAnyFollowed ? { ...row, label: "deaths in the ordinary run" } : row,
      ),
      ...defined(metricRows(all, "serviceDays", "followedDays", "simulatedDays")),
    ],
  };
}

/** Present only if nodes must first join a network or align their encoders. */
function setUpGroups(all: readonly Metrics[]): readonly MetricGroup[] {
  if (all.every((m) => m.setUp.frames === 0 && !m.alignmentS && !m.joinS)) return [];
  const definedRows = defined(metricRows(all, "setUp", "alignmentS", "alignmentResidual", "joinS", "unjoined"));
  return [{ heading: "Set-up: joins, handshakes, anchors and probes", rows: definedRows }];
}

/** Whether shelf life limits the lifetime: actually, or only if idle listening were free. */
function atShelfLife({ lifeDays, lifeWithoutIdleListeningDays }: Metrics): string {
  if (lifeDays?.atShelfLife) return "yes";
  return lifeWithoutIdleListeningDays?.atShelfLife ? "only non-idle" : "no";
}

function lifetimeBasis(metrics: Metrics): string | null {
  const { lifeDays } = metrics;
  if (lifeDays === null) return null;
  if (isFollowed(metrics)) return lifeDays.projected ? "partly followed" : "followed";
  return lifeDays.projected ? "projected" : "seen";
}

/** Cost of suppression: unsent anomalies, missed events, and age and error of the sinks' estimates. */
function suppressionGroup(all: readonly Metrics[], units: SensorUnits): MetricGroup {
  const alarms = ["falseAlarms", "detectionDelayS", "alarmDelayS", "staleAlarmS"] as const;
  const estimates = [
    "aoiS",
    "aoiiS",
    "nrmse",
    "rmse",
    "otherRmse",
    "overallNrmse",
    "accuracy",
    "accuracyByEncoders",
    "unknownShare",
    "changes",
    "unfollowedChanges",
    "changeLatencyS",
  ] as const;
  const hasLateEvents = all.some((m) => (m.settledEvents ?? m.events) !== m.events);
  const settled = hasLateEvents ? (["settledEvents", "settledMissedEvents"] as const) : [];
  const deaths = ["deathNoticeS", "unnoticedDeaths", "falseDeathNotices"] as const;
  const withSensorUnit = (row: NumberRow): NumberRow => {
    const unit = readingUnitOf(row.path ?? "", units);
    return unit ? { ...row, label: `${row.label} (${unit})` } : row;
  };
  return {
    heading: "Cost of suppression",
    rows: [
      ...metricRows(all, "anomalousWindows", "missedAnomalousWindows", "anomalousSamples", "missedAnomalousSamples"),
      ...defined(metricRows(all, "repeats")),
      ...defined(missedAlarmRows(all)),
      ...defined(metricRows(all, ...alarms, ...settled, ...estimates, ...deaths)).map(withSensorUnit),
    ],
  };
}

/** The counts of missed events, then their share under the label that the main table gives it. */
function missedAlarmRows(all: readonly Metrics[]): readonly NumberRow[] {
  const values = all.map((metrics) => metricValue(metrics, MISSED_ALARMS) ?? null);
  return [
    ...metricRows(all, "events", "missedEvents", "unheardEvents").filter(({ as }) => as !== "percent"),
    { path: MISSED_ALARMS, label: describeMetric(MISSED_ALARMS).label, as: "percent", values },
  ];
}
