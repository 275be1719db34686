/** Each metric in the registry (`METRICS`) declares its rows in a run's table of all metrics; `at` names a part of it, such as p50. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { metricsTable } from "../../../src/features/compare/metrics-table.ts";
import { METRICS } from "../../../src/run/metrics/catalogue.ts";
import { metricColumn } from "../../../src/run/metrics/metric-columns.ts";
import type { Metrics, RunResult } from "../../../src/run/result.ts";
import { root } from "../../../src/tools/project.ts";
import { mqttMetrics, sample } from "../../reports/sample.ts";

const quantiles = { count: 2, mean: 20, p50: 10, p90: 30, p99: 30, max: 30 };
/** Metrics with every optional field defined and non-zero. */
const everything: Metrics = {
  ...mqttMetrics,
  droppedAtSource: 1,
  copiesOnAir: 1,
  bytesByLayer: { ...mqttMetrics.bytesByLayer, routing: 1, fragmentation: 1, repetitions: 1 },
  energyByStateJ: { ...mqttMetrics.energyByStateJ, parts: 1 },
  audienceMembers: 2,
  spreadS: quantiles,
  facts: { suppressed: 1 },
  recorded: { x: { ...quantiles, min: 0 } },
  deathNoticeS: quantiles,
  unnoticedDeaths: 1,
  linkChangesPerMin: 1,
  outOfRangeShare: 0.1,
  surveyedSteps: 2,
  orderParameter: 1,
  lockTimeS: 1,
  residualJitterUs: 1,
  setUp: { frames: 1, bytes: 1, airtimeS: 1 },
  alignmentS: quantiles,
  alignmentResidual: quantiles,
  offeredLoadBps: 1,
  throughputBps: 1,
  fairness: 1,
  normalisedLoad: 1,
  normalisedThroughput: 1,
  joinS: quantiles,
  unjoined: 1,
  meanCurrentA: 1e-5,
  highestCurrentA: 2e-5,
  worstDeliveryRatio: 0.5,
  worstDeliveryBound: 0.7,
  worstNodeMessages: 60,
  solarLoadCycles: 1,
  rmse: 1,
  radioDutyCycle: 0.01,
  tschJoinS: quantiles,
  tschUnjoined: 1,
  tschSyncLosses: 1,
  tschBusiestCellShare: 0.5,
  routeHops: quantiles,
  rplJoinS: quantiles,
  unrouted: 1,
  parentChanges: 1,
  dioMessages: 1,
  unicastDioMessages: 1,
  disMessages: 1,
  daoMessages: 1,
  lockedShare: 1,
  alignedShare: 1,
  encodingLatencyS: quantiles,
  encodingWakeUpS: 1,
  encodingComputeS: 1,
  encodingQueueingS: 1,
  networkLatencyS: quantiles,
  updateLatencyS: quantiles,
  acceleratorJ: 1,
  acceleratorShare: 1,
  startupS: 1,
  startupBytes: 1,
  startupEnergyJ: 1,
  warmupBytes: 1,
  warmupEnergyJ: 1,
  commonSpaces: 1,
  withinGuardShare: 0.9,
  alignTimeS: 1,
  alignmentError: quantiles,
  alignmentErrorByHops: { 1: 0.001 },
  harvestedJ: 1,
  lowestCharge: 0.5,
  repeats: 1,
  unheardEvents: 1,
  staleAlarmS: quantiles,
  downS: 1,
  recoveryS: 60,
  unheardAfterFaults: 1,
  roundingError: quantiles,
  tokensPerS: 21,
  firstTokenS: quantiles,
  answerS: 5,
  tokenJ: 1,
  answerTokenJ: 1,
  directMessages: 4,
  directArrived: 3,
  directAcknowledged: 2,
  directRepeats: 1,
  overallNrmse: 1,
  accuracy: 0.9,
  accuracyByEncoders: { "1to2": 0.9 },
  settledEvents: 1,
  settledMissedEvents: 1,
  inFlightDeliveries: 1,
  directDelayS: quantiles,
};

/** Group headings, each followed by its rows. */
const textOf = (result: RunResult) =>
  metricsTable(result).groups.flatMap(({ heading, rows }) => [
    heading,
    ...rows.map(({ label, cells }) => `  ${label}: ${cells.map((cell) => cell ?? "n/a").join(" | ")}`.trimEnd()),
  ]);

describe("the rows that metrics declare", () => {
  it("are all in the table, under the labels of the registry", () => {
    // With an offered load, the table omits the rows of alarms and estimates.
    const followed = {
      lifeDays: { ...everything.lifeDays, lastDead: 9 },
      serviceDays: { tenthLost: 1, halfLost: 2, allLost: 3 },
      followedDays: 9,
      simulatedDays: 1,
    };
    const shown = [everything, { ...everything, ...followed, offeredLoadBps: null }]
      .flatMap((metrics) => textOf({ ...sample, protocols: { mqtt: { ...sample.protocols.mqtt, metrics } } }))
      .join("\n");
    const labels = Object.entries(METRICS).flatMap(([name, { rows = [] }]) =>
      rows.map(
        ({ at }) =>
          metricColumn(at === undefined ? name : `${name === "recorded" ? "recorded.x" : name}.${at}`)?.label ??
          METRICS[name].label,
      ),
    );
    expect(labels.length).toBeGreaterThan(80);
    expect(labels.filter((label) => !shown.includes(`\n  ${label}`))).toEqual([]);
  });

  it("show the values of a stored result", () => {
    const stored = JSON.parse(readFileSync(join(root, "test/fixtures/format-1/traced/result.json"), "utf8"));
    expect(textOf(stored).join("\n")).toMatchSnapshot();
  });
});
