// An episode is a period in which a sensor's value is shifted: an event to detect. With `episode.radius` it has a position, and all
// nodes within that radius observe it. `trueEvents` counts each event once, `events` once per subscriber.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { episodeAt } from "../../../models/sensor/episode-process.ts";
import { drawNearbyEpisodes, resolveOverlaps } from "../../../models/sensor/shared-episodes.ts";
import { build } from "../../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

describe("episodes with a position", () => {
  const process = { gapUs: 900, lastsUs: 100, magnitude: [1, 2] } as const;
  // The episodes within 10 m of (x, y): one per 1000 µs on average.
  const seenAt = ({ x, y, durationUs = 5e6 }) =>
    drawNearbyEpisodes({ position: { x, y }, sharedKey: streamKey("s", "sensor") }, 10, process, durationUs);

  it("occur at any position at the same rate as independent episodes", () => {
    // 5,000 are expected, with a standard deviation of 71.
    for (const seen of [seenAt({ x: 0, y: 0 }), seenAt({ x: -13, y: 25 }), seenAt({ x: 1e4, y: 9.99 })])
      expect(Math.abs(seen.length - 5000)).toBeLessThan(250);
  });

  it("are shared in proportion to the overlap of two nodes' discs", () => {
    const own = new Map(seenAt({ x: 3, y: 4 }).map((one) => [one.id, one]));
    const shared = seenAt({ x: 13, y: 4 }).filter(({ id }) => own.has(id));
    // The lens of two unit discs one radius apart.
    expect(shared.length / own.size).toBeCloseTo(2 / 3 - Math.sqrt(3) / (2 * Math.PI), 1);
    expect(shared).toEqual(shared.map(({ id }) => own.get(id)));
    // More than two radii away.
    expect(seenAt({ x: 23.1, y: 4 }).filter(({ id }) => own.has(id))).toEqual([]);
  });

  it("of a shorter run are a prefix of those of a longer run", () => {
    expect(seenAt({ x: 3, y: 4 }).filter(({ startUs }) => startUs < 1e5)).toEqual(
      seenAt({ x: 3, y: 4, durationUs: 1e5 }),
    );
  });

  it("shift a node's value by the active one that began last", async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(30), fc.integer({ min: 1, max: 15 }))), (spans) => {
        const episodes = spans
          .toSorted((a, b) => a[0] - b[0])
          .map(([startUs, lastsUs], offset) => ({ id: "", startUs, endUs: startUs + lastsUs, offset }));
        const resolved = resolveOverlaps(episodes);
        expect(resolved.windows.every(([from, to]) => from < to)).toBe(true);
        for (let atUs = 0; atUs < 50; atUs++)
          expect(resolved.offsets[episodeAt(resolved, atUs)]).toBe(
            episodes.findLast(({ startUs, endUs }) => startUs <= atUs && atUs < endUs)?.offset,
          );
      }),
    );
  });
});

/** Four nodes that all observe every episode. */
const SCENARIO = `
title: shared
seed: shared
duration: 6 h
nodes: { count: 4, gateways: 1, bootSpread: 0 s, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154 }
channel: { environment: office }
sensor: { kind: episodes, every: 30 s, noise: 0, episode: { every: 20 min, lasts: 3 min, radius: 100 km } }
audience: { who: sink, alarm: { outside: [40, 60] }, grace: 1 min }
protocols: { send-all: }
`;
const metricsOf = (...set: string[]) => runText(SCENARIO, set).protocols["send-all"].metrics;
const nodesDown = (...numbers: number[]) =>
  `faults=[{ kind: down, who: [${numbers.map((n) => `node-${n}`)}], at: 1 s }]`;

/** For each episode that a node samples, the wait for the first such sample. */
function firstSampleWaitsS(fromUs = 0) {
  const waits = new Map<string, number>();
  for (const { sensor } of build(scenarioOf(SCENARIO), () => "").world.nodes)
    for (const { id, startUs, endUs } of sensor?.sharedEpisodes ?? []) {
      const atUs = sensor.timeUs(sensor.countBefore(startUs));
      if (startUs >= fromUs && atUs < Math.min(endUs, 6 * 3600e6))
        waits.set(id, Math.min(waits.get(id) ?? Infinity, (atUs - startUs) / 1e6));
    }
  return [...waits.values()];
}

describe("an episode that several nodes observe", () => {
  it("counts once, and is detected by the first report", () => {
    const waits = firstSampleWaitsS();
    const { trueEvents, events, missedEvents, falseAlarms, detectionDelayS } = metricsOf();
    expect(waits.length).toBeGreaterThan(5);
    expect(trueEvents).toEqual(waits.length);
    expect(events).toEqual(waits.length);
    expect(missedEvents).toBe(0);
    expect(falseAlarms).toBe(0);
    expect(detectionDelayS.mean).toBeCloseTo(waits.reduce((a, b) => a + b) / waits.length, 1);
  });

  it("counts once for each subscriber, and not in the warm-up", () => {
    const { trueEvents, events } = metricsOf("audience.who=all", "warmup=3 h", "nodes.samplingPhase=aligned");
    // Four nodes and the gateway subscribe.
    expect(events).toBe(5 * trueEvents);
    expect(metricsOf("warmup=3 h").trueEvents).toBe(firstSampleWaitsS(3 * 3600e6).length);
  });

  it("is missed only if no node reports it", () => {
    expect(metricsOf("nodes.samplingPhase=aligned", nodesDown(1, 2, 3)).missedEvents).toBe(0);
    const { events, missedEvents, settledMissedEvents } = metricsOf(nodesDown(1, 2, 3, 4));
    expect(missedEvents).toEqual(events);
    expect(settledMissedEvents).toEqual(events);
  });

  it("is rejected without node positions", () => {
    const text = SCENARIO.replace(/, placement: .*\nradio.*\nchannel.*/, " }\ntopology: line");
    expect(() => runText(text)).toThrow(/episode\.radius/);
  });
});

describe("nodes whose messages are all removed by semantic deduplication", () => {
  it("are diagnosed with that setting", () => {
    const set = ["protocols={ p: { kind: resonance, threshold: 0.15, semanticDedup: 8 } }", "nodes.count=12"];
    const { diagnostics } = runText(SCENARIO, [...set, "encoder={ kind: level-hdc, range: [20, 80] }"]);
    expect(diagnostics.find(({ code }) => code === "lost").text).toContain("semanticDedup");
  });
});
