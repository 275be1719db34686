// The nodes form the line node-1, node-2, gateway, node-3, node-4, and a link makes 3 attempts per frame.
// A diagram's step with a `to` is an arrow (a frame); one without is an event at the node `from`.
import { describe, expect, it } from "vitest";
import { Trace } from "../../../sim/trace/trace.ts";
import { World } from "../../../sim/world.ts";
import { buildSequenceDiagram } from "../../../src/features/explain/sequence.ts";
import { drawSequence, MAX_PARTICIPANTS, MAX_STEPS } from "../../../src/features/explain/sequence-steps.ts";
import { QuestionError } from "../../../src/run/input-error.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `
title: Line
duration: 3 min
nodes: { count: 4, gateways: 1 }
topology: { kind: line, link: { kind: lossy, latency: 2 ms, bitRate: 250 kbit/s, loss: 0 %, retries: 2 } }
sensor: { kind: vibration, every: 20 s }
audience: { who: sink }
protocols:
  udp: { kind: send-all, route: tree }
  flood: { kind: send-all, route: flood, ttl: 60 }
  mqtt: {}
`;
const SHARED = "topology.medium=broadcast";
const CUT = "faults=[{ kind: jammed, who: [node-2], at: 55 s, for: 30 s }]";

/** Runs a protocol. Returns the records of an independent observer, and a function that draws diagrams. */
function simulate(name, set = []) {
  const built = build(scenarioOf(SCENARIO, set), () => "");
  const one = built.protocols.find((each) => each.name === name);
  const names = built.world.nodes.map((node) => node.name);
  const [messages, frames, outcomes] = [[], [], []];
  const observer = {
    published: (node, _n, timestampMs, _t, atUs) => messages.push({ origin: names[node], timestampMs, atUs }),
    frameOnAir: (node, atUs, _air, _bytes, to) => frames.push({ atUs, from: names[node], to: names[to] }),
    frameOutcome: (to, from, atUs, outcome) => outcomes.push({ atUs, from: names[from], to: names[to], outcome }),
  };
  new World(built.world, one.protocol, [observer], one.changes).runUntil(built.world.durationUs);
  const draw = (query) => {
    const steps = buildSequenceDiagram(built, one, query);
    for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
  };
  const messageAfter = (atUs, origin = "node-1") => messages.find((each) => each.origin === origin && each.atUs > atUs);
  return { built, one, names, frames, outcomes, draw, messageAfter };
}

const arrowsOf = ({ steps }) => steps.filter(({ to }) => to !== undefined);
const linksOf = (diagram) => arrowsOf(diagram).map(({ from, to, outcome }) => `${from} ${to} ${outcome}`);

describe("the sequence diagram of a message", () => {
  it("follows it from its origin to the sink, or to the requested node", () => {
    const { draw, messageAfter } = simulate("udp");
    const message = messageAfter(30e6);
    const diagram = draw({ message });
    expect(diagram.participants).toEqual(["node-1", "node-2", "gateway"]);
    expect(linksOf(diagram)).toEqual(["node-1 node-2 received", "node-2 gateway received"]);
    expect(diagram.steps[0]).toMatchObject({ atUs: message.atUs, from: "node-1" });
    expect(diagram.steps.at(-1).from).toBe("gateway");
    expect(diagram.notes).toEqual([]);
    expect(linksOf(draw({ message, node: "node-4" }))).toEqual(linksOf(diagram));
  });

  it("shows each attempt of a lost one, and none of the next message", () => {
    const { draw, messageAfter } = simulate("udp", [CUT]);
    const diagram = draw({ message: messageAfter(55e6) });
    expect(linksOf(diagram)).toEqual(new Array(3).fill("node-1 node-2 link-loss"));
    expect(arrowsOf(diagram).map(({ isRetry }) => isRetry === true)).toEqual([false, true, true]);
  });

  it("shows the retransmissions of an earlier segment that it waited behind", () => {
    const { draw, messageAfter, frames } = simulate("mqtt", [CUT, "sensor.every=10 s"]);
    const message = messageAfter(66e6);
    const diagram = draw({ message });
    // The jamming ends at 85 s.
    const sent = frames.filter(({ from, atUs }) => from === "node-1" && atUs >= message.atUs && atUs < 85e6);
    const lost = arrowsOf(diagram).filter(({ outcome }) => outcome === "link-loss");
    expect(sent.length).toBeGreaterThan(2);
    expect(lost.map(({ atUs }) => atUs)).toEqual(sent.map(({ atUs }) => atUs));
    expect(diagram.steps.some(({ from, to, atUs }) => from === "gateway" && !to && atUs > 85e6)).toBe(true);
  });

  it("merges the hops of a long route, but not those of a flood", () => {
    const long = simulate("udp", ["nodes.count=40", "duration=1 min"]);
    const merged = long.draw({ message: long.messageAfter(20e6) });
    expect(linksOf(merged)).toEqual(["node-1 gateway received"]);
    expect(merged.notes.length).toBe(2);
    const flood = simulate("flood", ["nodes.count=16", "duration=1 min"]);
    const cut = flood.draw({ message: flood.messageAfter(20e6) });
    expect(cut.participants.length).toBe(MAX_PARTICIPANTS);
    expect(cut.participants).toEqual(expect.arrayContaining(["node-1", "gateway"]));
    for (const { atUs, from, to } of arrowsOf(cut)) expect(flood.frames).toContainEqual({ atUs, from, to });
    expect(cut.notes.length).toBe(1);
  });

  it("does not mistake a counter named 'published' for a publication", () => {
    const trace = new Trace(10);
    // At 1 µs, at node 0, without a cause or a message.
    trace.add(1, 0, trace.kind("published", "node"), -1, -1, 0, 0);
    const scope = { title: "", fromUs: 0, untilUs: 2, source: 0, sinks: new Set<number>(), hasRelayed: true };
    expect(drawSequence(trace, ["a"], scope).steps).toMatchObject([{ atUs: 1, from: "a" }]);
  });

  it("is undefined for one that was never published", () => {
    const { draw } = simulate("udp");
    expect(draw({ message: { origin: "node-1", timestampMs: 5 } })).toBeUndefined();
    expect(draw({ message: { origin: "nobody", timestampMs: 5 } })).toBeUndefined();
  });
});

describe("the sequence diagram of a time window", () => {
  const within = (list, fromUs, untilUs) => list.filter(({ atUs }) => atUs >= fromUs && atUs < untilUs);

  it("has every frame with its outcome", () => {
    const { draw, frames, outcomes } = simulate("udp", ["topology.link.loss=30%"]);
    const diagram = draw({ fromUs: 40e6, untilUs: 90e6 });
    expect(arrowsOf(diagram)).toMatchObject(within(frames, 40e6, 90e6));
    const expected = within(outcomes, 40e6, 90e6).map(({ from, to, outcome }) => `${from} ${to} ${outcome}`);
    expect(linksOf(diagram).sort()).toEqual(expected.sort());
    expect(expected.some((link) => link.endsWith("link-loss"))).toBe(true);
  });

  it("includes the broadcasts that a selected node receives", () => {
    const { draw, outcomes } = simulate("flood", [SHARED]);
    const received = within(outcomes, 40e6, 50e6).filter(({ to }) => to === "gateway");
    const arrows = arrowsOf(draw({ fromUs: 40e6, untilUs: 50e6, node: "gateway" }));
    expect(received.length).toBeGreaterThan(1);
    expect(arrows.filter(({ to }) => to === "gateway").length).toBe(received.length);
  });

  it("keeps the first and last steps if there are too many", () => {
    const { draw, frames } = simulate("mqtt");
    const { steps } = draw({ fromUs: 0, untilUs: Infinity });
    expect(steps.length).toBe(MAX_STEPS);
    // The step without a node stands for the omitted ones.
    expect(steps.filter(({ from }) => from === undefined).length).toBe(1);
    expect(steps.map(({ atUs }) => atUs)).toEqual(steps.map(({ atUs }) => atUs).sort((a, b) => a - b));
    expect(frames.at(-1).atUs - steps.at(-1).atUs).toBeLessThan(1e6);
  });

  it("notes that the trace was full instead of showing an empty window", () => {
    const { built, one, names } = simulate("udp");
    const trace = new Trace(10);
    new World({ ...built.world, trace }, one.protocol, [], one.changes).runUntil(60e6);
    const scope = { title: "", fromUs: 50e6, untilUs: 60e6, source: undefined, sinks: new Set<number>() };
    expect(drawSequence(trace, names, scope).notes).toEqual([expect.stringContaining(`${trace.stoppedUs / 1e6}`)]);
  });

  it.each([
    { fromUs: 5e6, untilUs: 5e6 },
    { fromUs: 181e6, untilUs: 190e6 },
    { fromUs: Number.NaN, untilUs: 1e6 },
    { fromUs: 0, untilUs: 1e6, node: "nobody" },
  ])("refuses %o", (query) => expect(() => simulate("udp").draw(query)).toThrow(QuestionError));
});

it("draws a requested node that takes part in no step", () => {
  const { draw } = simulate("udp", ["faults=[{ who: node-4, at: 1 s }]"]);
  const window = { fromUs: 60e6, untilUs: 120e6 };
  expect(draw(window).participants).not.toContain("node-4");
  expect(draw({ ...window, participants: ["node-4"] }).participants).toContain("node-4");
});
