/**
 * What the engine sends to the animation: the node layout ("site"), and then the trace in 200 chunks ("reels") of flat tables.
 * The fixtures are examples of scenarios/, with `--set` overrides; `runShipped` runs one without tracing.
 */
import { describe, expect, it } from "vitest";
import { countsAt } from "../../../../../src/addons/browser/page/animation/counters.ts";
import { nodeStatusAt } from "../../../../../src/addons/browser/page/animation/node-status.ts";
import { Recording } from "../../../../../src/addons/browser/page/animation/recording.ts";
import { handleSimulationRequest } from "../../../../../src/addons/browser/page/engine/run-requests.ts";
import { EVENT_COLUMNS, EVENT_KINDS, FRAME_COLUMNS } from "../../../../../src/addons/browser/page/messages.ts";
import { explain, loadScenario } from "../../../../../src/index.ts";
import { fileOfShipped, runShipped } from "../../../../support/scenarios.ts";
import { askedOfShipped } from "./engine-page.ts";

/** Rows of a column array as objects. */
function rowsOf(reels, column, names) {
  return reels.flatMap(({ [column]: numbers }) =>
    Array.from({ length: numbers.length / names.length }, (_, row) =>
      Object.fromEntries(names.map((name, i) => [name, numbers[row * names.length + i]])),
    ),
  );
}

function recordTrace(name, protocol, set) {
  const answers = [...handleSimulationRequest({ id: 7, kind: "film", protocol, asked: askedOfShipped(name, set) })];
  const reels = answers.filter(({ kind }) => kind === "reel");
  const events = rowsOf(reels, "events", EVENT_COLUMNS);
  return {
    answers,
    reels,
    site: answers[0],
    frames: rowsOf(reels, "frames", FRAME_COLUMNS),
    count: (what) => events.filter((event) => EVENT_KINDS[event.what] === what).length,
    events: events.map((event) => ({ ...event, what: EVENT_KINDS[event.what] })),
  };
}

describe("the site layout", () => {
  const siteOf = (name, set) =>
    [...handleSimulationRequest({ id: 1, kind: "open", asked: askedOfShipped(name, set) })][0];
  const modesOf = ({ nodes }) => [...new Set(nodes.map(({ listens }) => listens))].sort();

  it("gives each node's duty-cycling mode", () => {
    expect(modesOf(siteOf("line-of-ten"))).toEqual(["always"]);
    expect(modesOf(siteOf("factory-hall"))).toEqual(["always", "asleep"]);
    expect(modesOf(siteOf("battery-hall"))).toEqual(["always", "now and then"]);
  });

  it("names the node that must detect alarms, unless it is the gateway", () => {
    expect(siteOf("line-of-ten").listener).toBe(0);
    expect(siteOf("factory-hall").listener).toBeUndefined();
  });

  it("maps simulated time to the log's timestamps", () => {
    const rows = Array.from({ length: 288 }, (_, i) => {
      const time = new Date(Date.UTC(2024, 0, 8) + i * 600_000).toISOString().slice(0, 16);
      return `${time},hall,${i === 150 ? 30 : 20}\n${time},office,20`;
    });
    const timeBaseWith = (more = "") => {
      const scenario = `
title: Heating
sensor: { kind: csv, file: log.csv, timestamp: time, value: value, node: node${more} }
nodes: { count: 2 }
topology: { kind: line }
audience: { who: sink, alarm: { above: 25 } }
protocols: { mqtt: {} }`;
      const asked = { scenario, files: { "log.csv": ["time,node,value", ...rows].join("\n") } };
      return [...handleSimulationRequest({ id: 1, kind: "open", asked })][0].log;
    };
    const atHour = (hours) => Date.UTC(2024, 0, 8, hours);
    const common = { periodMs: 600_000, speedup: 1, zone: "UTC" };
    expect(timeBaseWith()).toEqual({ ...common, stretches: [{ fromUs: 0, logMs: atHour(0) }] });
    expect(timeBaseWith(", parts: [[0 h, 2 h], [24 h, 30 h]]").stretches).toEqual([
      { fromUs: 0, logMs: atHour(0) },
      { fromUs: 7200e6, logMs: atHour(24) },
    ]);
    // With a fixed UTC offset, the log's local timestamps are shown without a zone.
    const local = timeBaseWith(", format: { zone: ['+01:00'] }");
    expect([local.zone, local.stretches]).toEqual(["", [{ fromUs: 0, logMs: atHour(0) }]]);
  });

  it("gives the start of the first alarm, independently of the protocol", () => {
    const { firstAlarmUs, samplePeriodUs } = siteOf("factory-hall", ["duration=5 min", "warmup=0 s"]);
    expect(samplePeriodUs).toBe(10e6);
    const { events } = recordTrace("factory-hall", "deadband", ["duration=5 min", "warmup=0 s"]);
    expect(firstAlarmUs).toBe(
      Math.min(...events.filter(({ what }) => what === "alarm begins").map(({ atUs }) => atUs)),
    );
    expect(siteOf("factory-hall", ["duration=10 s"]).firstAlarmUs).toBeUndefined();
  });
});

describe("with a warm-up", () => {
  // It ends within a chunk.
  const set = ["duration=10 min", "warmup=181 s"];
  const { site, reels, events } = recordTrace("factory-hall", "mqtt", set);
  const record = (warmupUs: number) => {
    const recording = new Recording(site.nodes.length, site.durationUs, 0, undefined, warmupUs);
    for (const reel of reels) recording.add(reel);
    return recording;
  };

  it("the animation opens on the first alarm after it", () => {
    const onsetsUs = events.filter(({ what }) => what === "alarm begins").map(({ atUs }) => atUs);
    expect(site.warmupUs).toBe(181e6);
    expect(onsetsUs[0]).toBeLessThan(181e6);
    expect(site.firstAlarmUs).toBe(onsetsUs.find((atUs) => atUs >= 181e6));
  });

  it("the counters start again at its end, and end at the run's metrics", () => {
    const { metrics } = runShipped("factory-hall", set).protocols.mqtt;
    const recording = record(site.warmupUs);
    expect(countsAt(recording, site.warmupUs - 1).energyJ).toBeGreaterThan(0);
    expect(countsAt(recording, site.warmupUs)).toMatchObject({ sent: 0, alarms: 0, energyJ: 0 });
    const { sent, energyJ, alarms } = countsAt(recording, site.durationUs);
    expect(sent).toBe(metrics.framesOnAir);
    expect(energyJ! / metrics.energyJ).toBeCloseTo(1, 6);
    expect([alarms, recording.measuredAlarms.length]).toEqual([metrics.events, metrics.events]);
    // Counted from the start, they do not.
    expect(countsAt(record(0), site.durationUs).energyJ! / metrics.energyJ).toBeGreaterThan(1.2);
  });

  it.each([100e6, 181.5e6, 400.7e6, 600e6])("the inspected nodes add up to the counters at %i µs", (atUs) => {
    const recording = record(site.warmupUs);
    const statuses = site.nodes.map((_, node) => nodeStatusAt(recording, site, node, atUs));
    const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
    const onBatteries = statuses.filter((_, node) => !site.nodes[node].isOnMains);
    const { sent, energyJ } = countsAt(recording, atUs);
    expect(sum(statuses.map((one) => one.onAir))).toBe(sent);
    const { frames } = recording;
    expect(sum(statuses.map((one) => one.sent))).toBe(
      frames.before(atUs) - frames.before(recording.countedFromUs(atUs)),
    );
    expect(sum(onBatteries.flatMap((one) => one.energyJ)) / energyJ!).toBeCloseTo(1, 3);
  });
});

describe("the trace for the animation", () => {
  it("counts the copies of a strobe among the frames on air", () => {
    const set = [
      "nodes.count=6",
      "nodes.placement={ kind: line, spacing: 60 m }",
      "duration=5 min",
      "warmup=100 s",
      "protocols.resonance.threshold=1.5 Hz",
    ];
    const { site, reels, frames } = recordTrace("threshold-by-topology", "resonance", set);
    const recording = new Recording(site.nodes.length, site.durationUs, 0, undefined, site.warmupUs);
    for (const reel of reels) recording.add(reel);
    const { framesOnAir } = runShipped("threshold-by-topology", set).protocols.resonance.metrics;
    expect(countsAt(recording, site.durationUs).sent).toBe(framesOnAir);
    const byNode = site.nodes.map((_, node) => nodeStatusAt(recording, site, node, site.durationUs).onAir);
    expect(byNode.reduce((sum, frames) => sum + frames)).toBe(framesOnAir);
    expect(framesOnAir).toBeGreaterThan(frames.filter(({ startUs }) => startUs >= site.warmupUs).length);
  });

  it("reports its progress before the first chunk is complete", () => {
    const asked = askedOfShipped("factory-hall", ["duration=10 min"]);
    const fractions: number[] = [];
    const steps = handleSimulationRequest({ id: 1, kind: "film", protocol: "mqtt", asked }, (done) =>
      fractions.push(done),
    );
    const first = steps.find(({ kind }) => kind === "reel");
    expect(fractions.length).toBeGreaterThan(10);
    expect(fractions.at(-1)).toBeCloseTo(first.untilUs / 600e6, 6);
  });

  it("contains a language model's tokens and each machine's busy time", () => {
    const set = ["duration=10 s"];
    const { site, count, reels } = recordTrace("studies/cluster-lost-machine", "one-pi", set);
    const recording = new Recording(site.nodes.length, site.durationUs);
    for (const reel of reels) recording.add(reel);
    const busy = site.nodes.map((_, node) => Math.round(recording.snapshots.busyShare(node, 5e6)));
    // At 5 s, one machine is fully busy and the others are idle.
    expect(busy.toSorted((a, b) => b - a)).toEqual([1, ...busy.slice(1).fill(0)]);
    expect(site.nodes[busy.indexOf(1)].machine).toMatch(/^Raspberry Pi/);
    expect(site.writes).toBe(true);
    const { tokensPerS, firstTokenS } = runShipped("studies/cluster-lost-machine", set).protocols["one-pi"].metrics;
    expect(count("token") / (10 - firstTokenS.mean)).toBeCloseTo(tokensPerS, 0);
    expect(count("alarm begins")).toBe(0);
  });

  it("has the same alarm counts as the run's metrics", () => {
    const protocols = '{"mqtt-sn": {"qos": -1, "delta": "6 Hz"}, "resonance": {"threshold": 0.1, "route": "tree"}}';
    const set = [
      "duration=20 min",
      "warmup=0 s",
      "channel.loss=60%",
      "radio.retries=0",
      "nodes.count=20",
      `protocols=${protocols}`,
    ];
    const results = runShipped("factory-hall", set).protocols;
    const missed = Object.entries(results).map(([protocol, { metrics }]) => {
      const { count, reels, answers } = recordTrace("factory-hall", protocol, set);
      expect(answers.at(-1)).toEqual({ id: 7, kind: "done" });
      expect(reels.length).toBe(200);
      expect(count("alarm begins")).toBe(metrics.trueEvents);
      expect(count("missed")).toBe(metrics.missedEvents);
      expect(count("heard")).toBe(metrics.trueEvents - metrics.missedEvents);
      return metrics.missedEvents;
    });
    expect(Math.max(...missed)).toBeGreaterThan(0);
  });

  it("explains missed alarms like `resonance explain`", () => {
    const set = ["duration=10 min", "channel.loss=60%", "radio.retries=0", "nodes.count=20"];
    const stories = recordTrace("factory-hall", "deadband", set).reels.flatMap((reel) => reel.stories);
    const missed = stories.filter(({ sentences: [first] }) => first.endsWith(": missed."));
    expect(missed.length).toBeGreaterThan(2);
    const scenario = loadScenario(fileOfShipped("factory-hall"), { set });
    for (const { node, beginUs, sentences } of missed.slice(0, 3)) {
      const [explained] = explain(scenario, { protocol: "deadband", node: `node-${node + 1}`, atS: beginUs / 1e6 });
      expect(explained.stories).toEqual([{ node, beginUs, sentences }]);
    }
    for (const { node, diagram } of missed) expect(diagram.participants[0]).toBe(`node-${node + 1}`);
    expect(missed.some(({ diagram }) => diagram.steps.some(({ outcome }) => outcome === "link-loss"))).toBe(true);
  });

  it("records the origin of a frame's reading on every hop", () => {
    const { frames, site, events } = recordTrace("factory-hall", "deadband", ["duration=5 min"]);
    const gateway = site.nodes.findIndex(({ role }) => role === "gateway");
    const dataFrames = frames.filter(({ origin }) => origin >= 0);
    expect(dataFrames.some(({ from, origin }) => from !== origin)).toBe(true);
    expect(frames.filter(({ from }) => from === gateway).every(({ origin }) => origin === -1)).toBe(true);
    const published = new Set(events.filter(({ what }) => what === "published").map(({ node }) => node));
    expect(dataFrames.every(({ origin }) => published.has(origin))).toBe(true);
    expect(events).toEqual(events.toSorted((a, b) => a.atUs - b.atUs));
    const deliveries = events.filter(({ what }) => what === "delivered");
    for (const { origin, atUs } of deliveries) {
      const wasSentEarlier = dataFrames.some((frame) => frame.origin === origin && frame.startUs < atUs);
      expect(wasSentEarlier).toBe(true);
    }
  });
});
