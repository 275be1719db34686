// The settled packet delivery ratio (PDR) excludes the messages sent so late that they may still be in flight when the run ends.
import seedrandom from "seedrandom";
import { describe, expect, it } from "vitest";
import { PublishedValues } from "../../../sim/node/published-values.ts";
import { countInFlight } from "../../../src/run/metrics/settling.ts";
import { RunRecord } from "../../../src/run/recorders/run-record.ts";
import { findIneligibleArms } from "../../../src/study/conclusion/ranking.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

const S = 1e6;
const [SENSOR, SINK] = [0, 1];
/** For each node, the subscriber that it is, or −1. */
const SUBSCRIBERS = Int32Array.of(-1, SINK);

/**
 * One message per second for 1,000 s. `arrivalS` gives a message's arrival time, `Infinity` for a loss, or `undefined`
 * for a full queue.
 */
function settle(arrivalS: (sentS: number) => number | undefined) {
  const record = new RunRecord({ nodes: [{ name: "node" }, { name: "sink" }], subscribers: SUBSCRIBERS });
  for (let sentS = 0; sentS < 1000; sentS++) {
    const atS = arrivalS(sentS);
    const [sample, timestamp, sentUs, value, hops] = [sentS, sentS, sentS * S, 0, 1];
    if (atS === undefined) record.noted(SENSOR, "overflow", sentUs);
    else record.published(SENSOR, sample, timestamp, sentUs, sentUs);
    if (atS !== undefined && atS < 1000) record.delivered(SINK, "node", timestamp, value, hops, atS * S);
  }
  const { expected, delivered } = countInFlight(
    record,
    { spec: { durationUs: 1000 * S }, observers: { publishedValues: new PublishedValues() } },
    SUBSCRIBERS,
  );
  return {
    inFlight: expected,
    pdr: record.deliveries / 1000,
    settled: (record.deliveries - delivered) / (1000 - expected),
  };
}

describe("the settled PDR", () => {
  it.each([
    ["constant latency", (sentS) => sentS + 249.5],
    ["a periodic flush", (sentS) => (Math.floor(sentS / 150) + 1) * 150],
  ])("is 100 %% without loss, with %s", (_, arrivalS) => {
    const { pdr, settled } = settle(arrivalS);
    expect(pdr).toBeLessThan(0.91);
    expect(settled).toBe(1);
  });

  it("is unbiased under random loss, drops and latency", () => {
    const random = seedrandom("settling");
    const arrivalS = (sentS: number) =>
      random() < 0.2 ? undefined : random() < 0.25 ? Infinity : sentS + 300 * random();
    const runs = Array.from({ length: 40 }, () => settle(arrivalS));
    const mean = (key: "pdr" | "settled") => runs.reduce((sum, run) => sum + run[key], 0) / runs.length;
    // 20 % are dropped and 25 % of the rest are lost: 0.8 × 0.75.
    expect(mean("settled")).toBeCloseTo(0.6, 2);
    expect(mean("pdr")).toBeLessThan(0.53);
  });

  it.each([
    ["a dead network", () => Infinity, 0],
    ["a final outage", (sentS) => (sentS < 600 ? sentS + 0.1 : Infinity), 0.6],
    ["a final outage after an earlier backlog", (sentS) => (sentS < 800 ? Math.max(700, sentS + 0.1) : Infinity), 0.8],
    [
      "drops during an outage",
      (sentS) => (sentS < 50 || sentS > 950 ? sentS + 0.1 : sentS < 451 ? 950 : undefined),
      0.5,
    ],
  ])("does not count losses as in flight after %s", (_, arrivalS, pdr) => {
    expect(settle(arrivalS)).toEqual({ inFlight: 0, pdr, settled: pdr });
  });

  it("does not mistake the loss of equal values without timestamps for latency", () => {
    const { metrics } = runText(`title: constant readings
duration: 2 d
nodes: { count: 4 }
topology: { kind: complete, link: { kind: ideal, latency: 10 ms } }
faults: [{ kind: jammed, who: gateways, at: 2 h, for: 10 h }]
sensor: { kind: vibration, every: 10 min, probability: 0 % }
protocols: { mqtt-sn: { qos: -1, delta: 30 Hz, payload: value } }`).protocols["mqtt-sn"];
    // The gateway is jammed for 10 of 48 hours.
    expect(metrics.deliveryRatio).toBeCloseTo(38 / 48, 1);
    expect(metrics).toMatchObject({ inFlightDeliveries: 0, settledDeliveryRatio: metrics.deliveryRatio });
  });

  it.each([0.6, 0.9])("counts a growing backlog as lost, if the link serves %d of the load", (share) => {
    expect(settle((sentS) => sentS / share + 0.1).settled).toBeLessThan(share + 0.01);
  });

  it("excludes at most half of the run", () => {
    expect(settle((sentS) => sentS + 900).inFlight).toBeLessThanOrEqual(500);
  });
});

describe("a run over lossless links with a latency of 5 min", () => {
  const SLOW = `title: slow links
duration: 20 min
nodes: { count: 4 }
topology: { kind: complete, link: { kind: ideal, latency: 5 min } }
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 4 min, lasts: 40 s, magnitude: [20 Hz, 30 Hz] } }
audience: { who: sink, alarm: { outside: [40 Hz, 60 Hz] }, grace: 6 min }
protocols: { send-all: }
`;

  it("reports the last quarter as in flight, and warns", () => {
    const slow = runText(SLOW);
    const { metrics } = slow.protocols["send-all"];
    expect(metrics.deliveryRatio).toBeCloseTo(0.75, 1);
    expect(metrics).toMatchObject({
      inFlightDeliveries: 40,
      settledDeliveries: metrics.deliveries,
      settledDeliveryRatio: 1,
    });
    // The other warning is about the late first estimates.
    expect(textsOf(slow).length).toBe(textsOf(runText(SLOW.replace("5 min", "5 ms"))).length + 2);
  });

  it("excludes messages sent during the warm-up, even if they arrive after it", () => {
    const { metrics } = runText(SLOW, ["warmup=6 min"]).protocols["send-all"];
    // Each of four nodes sends 28 messages in the last 14 min, of which the last 10 are still in flight.
    expect(metrics).toMatchObject({ expectedDeliveries: 4 * 28, deliveries: 4 * 18, settledDeliveryRatio: 1 });
  });

  it("excludes events too recent to be detected, but not those whose grace period is over", () => {
    const brief = SLOW.replace("every: 4 min", "every: 15 min").replace("count: 4", "count: 30");
    const [withGrace, withoutGrace] = [brief, brief.replace("6 min", "0 s")].map(
      (text) => runText(text).protocols["send-all"].metrics,
    );
    const tooRecent = withGrace.events! - withGrace.settledEvents!;
    expect(tooRecent).toBeGreaterThan(3);
    expect(withGrace.settledMissedEvents).toBeGreaterThanOrEqual(withGrace.missedEvents! - tooRecent);
    expect(withGrace.settledMissedEvents).toBeLessThan(withGrace.missedEvents! / 2);
    expect(withoutGrace.events! - withoutGrace.settledEvents!).toBeLessThan(tooRecent / 2);
    expect(withoutGrace.settledMissedEvents).toBeGreaterThan(0.9 * withoutGrace.settledEvents!);
  });

  it("meets the reliability target when compared with fast links, unless the result lacks the settled metrics", () => {
    // The ranking compares arms: one protocol each, with its metrics per seed in `worlds`.
    const withoutEvents = SLOW.replace("every: 4 min", "every: 100 d");
    const [slow, fast] = [withoutEvents, withoutEvents.replace("5 min", "5 ms")].map(
      (text) => runAsStudy(runText(text)).arms[0],
    );
    expect(findIneligibleArms([slow, fast], undefined).size).toBe(0);
    const { settledDeliveries: _, settledDeliveryRatio: __, ...stored } = slow.worlds[0]!;
    expect([...findIneligibleArms([{ ...slow, worlds: [stored] }, fast], undefined).values()]).toEqual(["undelivered"]);
  });
});
