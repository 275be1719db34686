import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { METRICS } from "../../../src/run/metrics/catalogue.ts";
import type { Metrics, RunResult } from "../../../src/run/result.ts";
import { buildComparison } from "../../../src/views/run/comparison.ts";
import { root } from "../../house/project.ts";
import { mqttMetrics, sample } from "../../reports/sample.ts";

const quantiles = { count: 2, mean: 20, p50: 10, p90: 30, p99: 30, max: 30 };
/** A protocol of which everything is defined, and nothing that may be left out is zero. */
const everything: Metrics = {
  ...mqttMetrics,
  droppedAtSource: 1,
  copiesOnAir: 1,
  bytesByLayer: { ...mqttMetrics.bytesByLayer, fragmentation: 1, repetitions: 1 },
  energyByStateJ: { ...mqttMetrics.energyByStateJ, parts: 1 },
  audienceMembers: 2,
  spreadS: quantiles,
  facts: { suppressed: 1 },
  deathNoticeS: quantiles,
  unnoticedDeaths: 1,
  orderParameter: 1,
  lockTimeS: 1,
  residualJitterUs: 1,
  setUp: { frames: 1, bytes: 1, airtimeS: 1 },
  alignmentS: quantiles,
  alignmentResidual: quantiles,
  joinS: quantiles,
  unjoined: 1,
  lockedShare: 1,
  alignedShare: 1,
  encodingLatencyS: quantiles,
  encodingWakeUpS: 1,
  encodingComputeS: 1,
  encodingQueueingS: 1,
  networkLatencyS: quantiles,
  acceleratorJ: 1,
  acceleratorShare: 1,
  startupS: 1,
  startupBytes: 1,
  startupEnergyJ: 1,
  warmupBytes: 1,
  warmupEnergyJ: 1,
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
  directDelayS: quantiles,
};

/** Titles, and below them the rows: label, unit, and a value a protocol. */
const textOf = (result: RunResult) =>
  buildComparison(result).sections.flatMap(({ title, rows }) => [
    title,
    ...rows.map(({ label, unit, shown }) => `  ${label}${unit && `, ${unit}`}: ${shown.join(" | ")}`),
  ]);

describe("the rows that metrics declare", () => {
  it("are all in the table, unless there is nothing to tell", () => {
    const full = { ...sample, protocols: { mqtt: { ...sample.protocols.mqtt, metrics: everything } } };
    const shown = textOf(full).join("\n");
    const labels = Object.values(METRICS).flatMap(({ rows = [] }) => rows.map(({ label }) => label));
    expect(labels.length).toBeGreaterThan(80);
    expect(labels.filter((label) => !shown.includes(`\n  ${label}`))).toEqual([]);
  });

  it("show a stored result as ever", () => {
    const stored = JSON.parse(readFileSync(join(root, "test/fixtures/format-1/traced/result.json"), "utf8"));
    expect(textOf(stored).join("\n")).toBe(STORED);
  });
});

const STORED = `In short
  messages: 96 | 40
  bytes on air: 80,680 | 2,880
  delivered, %: 100.0 | 100.0
  energy, J: 3.297 | 3.269
  idle listening, % of energy: 90.80 | 91.59
  half of the nodes dead, d: 2,181 | 2,201
  missed events: 0 | 0
Traffic
  samples taken: 96 | 96
  messages originated: 96 | 40
  messages forwarded: 0 | 0
  frames on air: 1,921 | 80
  of them repeated copies: 1,101 | 0
  bytes on air: 80,680 | 2,880
  of them application: 8,908 | 1,360
  of them TCP headers: 8,400 | 0
  of them IPv6 and UDP headers: 2,912 | 400
  of them link: 7,072 | 680
  of them acknowledgements: 4,444 | 440
  of them repeated copies: 48,944 | 0
  airtime, s: 2.582 | 0.09216
  channel load mean, %: 0.04201 | 0.001280
  channel load max, %: 0.04201 | 0.001280
  duplicates heard: 0 | 0
  lost: channel-access-failure: 1 | 0
  lost: no-acknowledgement: 3 | 0
  lost: receiver-down: 12 | 0
Delivery
  deliveries: 96 | 40
  expected deliveries: 96 | 40
  delivery ratio, %: 100.0 | 100.0
  subscribers reached of 1: 1 | 1
  latency mean, ms: 87.00 | 3.458
  latency median, ms: 65.13 | 3.234
  latency p90, ms: 124.1 | 4.194
  latency p99, ms: 127.3 | 4.514
  latency max, ms: 127.3 | 4.514
  hops mean: n/a | 1.000
  hops max: n/a | 1
Energy of battery-powered nodes
  total, J: 3.297 | 3.269
  without idle listening, J: 0.3035 | 0.2751
  sleep, J: 0.2729 | 0.2729
  processor, J: 0 | 1.899e-6
  transmit, J: 0.01269 | 0.001498
  receive, J: 0.01794 | 0.0006767
  idle listening, J: 2.994 | 2.994
Lifetime (* if idle listening were free)
  first node dead, d: 2,181 | 2,201
  half dead, d: 2,181 | 2,201
  first node dead *, d: 23,516 | 26,121
  half dead *, d: 23,567 | 26,163
  seen or projected: projected | projected
  deaths in the run: 0 | 0
Cost of suppression
  alarm windows: n/a | n/a
  windows without a message: n/a | n/a
  share of windows, %: n/a | n/a
  anomalous samples: n/a | n/a
  anomalous samples not sent: n/a | n/a
  share of samples, %: n/a | n/a
  events × subscribers: 6 | 6
  missed events: 0 | 0
  share of events, %: 0 | 0
  false alarms: 0 | 0
  detection delay median, ms: 117.1 | 3.234
  detection delay p99, ms: 123.5 | 4.194
  age of information mean, s: 148.8 | 494.3
  age of information p99, s: 297.0 | 1,706
  AoII mean, µs: 2.675 | 0.007217
  AoII p99, µs: 0 | 0
  RMS error, % of data range: 0.3624 | 3.683
  time without estimate, %: 0.001236 | 4.593e-5
  estimates out of tolerance: 11 | 30
  not corrected by a message: 0 | 0
  corrected after median, ms: 119.0 | 3.234
  corrected after p99, ms: 125.6 | 4.514
  falsely declared dead: 0 | n/a`;
