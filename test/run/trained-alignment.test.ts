// Nodes with three independently trained encoders (those of the shipped scenario no-server) classify bearing faults over lossless
// links. Alignment fits a map between two encoders' vector spaces on anchors: inputs that both encode. `accuracy` is the share of
// time for which subscribers hold the true state, and `alignedShare` the share of nodes that are aligned at the end.
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../models/base/random.ts";
import { TrainedSpaces } from "../../sim/protocol/resonance/alignment/trained-spaces.ts";
import { World } from "../../sim/world.ts";
import { parseScenario } from "../../src/loader/load.ts";
import { run } from "../../src/run/run.ts";
import { build } from "../../src/run/setup/build.ts";
import { fileOfShipped, scenarioOf } from "../support/scenarios.ts";

const file = fileOfShipped("no-server");
const read = (path) => readFileSync(resolve(dirname(file), path), "utf8");
const THREE_ENCODERS = /^encoder:.*\n(?: {2}- .*\n)+/m.exec(read(file))![0];
const TEXT = `
title: Three encoders
duration: 40 min
warmup: 10 min
nodes: { count: 6, gateways: 0 }
topology: complete
sensor: { kind: bearing, every: 10 s }
audience: all
${THREE_ENCODERS}protocols: { p: { kind: resonance, threshold: 0.1, vector: i8, ttl: 1 } }
`;
const scenarioWith = (alignment, ...set) => scenarioOf(TEXT, [`protocols.p.alignment=${alignment}`, ...set], file);
const metricsOf = (alignment, ...set) => run(scenarioWith(alignment, ...set), read).result.protocols.p.metrics;

describe("independently trained encoders", () => {
  it.each(["procrustes", "linear"])("are interoperable after a %s map fitted on recorded anchors", (map) => {
    const { accuracy, alignedShare } = metricsOf(`{ map: ${map} }`);
    expect(accuracy).toBeGreaterThan(0.9);
    expect(alignedShare).toBe(1);
    // Five nodes receive 64 windows of 512 bytes.
    expect(metricsOf(`{ map: ${map} }`, "warmup=0 s").setUp.bytes).toBeGreaterThan(5 * 64 * 512);
  });

  it("gain nothing from shared random vectors", () => {
    const [none, vectors] = [metricsOf("off"), metricsOf("{ from: vectors, preloaded: true }")];
    expect(none.accuracy).toBeLessThan(0.6);
    expect(vectors.accuracy).toBeLessThan(0.65);
    expect(vectors.alignedShare).toBeLessThan(0.5);
  });

  it("align with a gateway's space, also in ternary vectors", () => {
    const set = ["nodes.gateways=1", "audience=sink", "protocols.p.vector=trit5", "protocols.p.ttl=null"];
    expect(metricsOf("{}", ...set).accuracy).toBeGreaterThan(0.9);
  });

  it("pass the drift probe, if it is switched on", () => {
    const { accuracy, alignmentS } = metricsOf("{ probe: 1 min, preloaded: true }");
    expect(accuracy).toBeGreaterThan(0.9);
    expect(alignmentS.max).toBeLessThan(1);
  });

  it("are assigned round-robin, and each node has the computation time of its own", () => {
    const { world, protocols } = build(scenarioWith("off"), read);
    const { processors } = new World(world, protocols[0].protocol, []);
    const timesUs = world.nodes.map((_, node) => processors.sampleUs(node));
    expect(protocols[0].encoderOfNode).toEqual([0, 1, 2, 0, 1, 2]);
    expect(new Set(timesUs).size).toBe(3);
    expect(timesUs.slice(3)).toEqual(timesUs.slice(0, 3));
  });

  it("take their anchors from the training groups only", () => {
    const { context, protocols } = build(scenarioWith("off"), read);
    const { signal } = context;
    const [first] = protocols[0].encoder.encoder.list;
    const view = first.windowModel.channels(0);
    // Wraps the first encoder so as to log the windows of the recordings that it is asked to encode.
    const requested = [];
    const watched = { ...view, describe: (window) => requested.push(window) && view.describe(window) };
    const local = { ...first, windowModel: { channels: () => watched } };
    const settings = {
      encoders: [{ local }],
      indexOf: () => 0,
      samples: signal,
      networkKey: streamKey("a", "encoder"),
    };
    new TrainedSpaces({ ...settings, anchors: 300, from: "recordings" }).anchorBytes("node-1");
    const recordings = requested.map((window) => signal.recordings.findLast((one) => one.first <= window));
    expect(recordings.length).toBe(300);
    expect(recordings.filter(({ isHeldOut }) => isHeldOut)).toEqual([]);
  });

  it.each(["vector=trit5", "framing=v-frame"])("align with nobody as with alignment off: %s", (setting) => {
    const set = ["duration=1 min", "warmup=0 s", `protocols.p.${setting}`];
    expect(metricsOf("{ with: nobody }", ...set)).toEqual(metricsOf("off", ...set));
  });

  it.each([
    ["{ encoders: 3 }", "encoders"],
    ["{ encoders: 3, with: nobody }", "encoders"],
    ["{ with: gateway }", "with"],
    ["{ replaced: 5 min }", "replaced"],
    ["{ anchors: 100000 }", "anchors"],
  ])("reject alignment: %s", (alignment, key) => {
    const path = ["protocols", "p", "alignment", key];
    expect(() => build(scenarioWith(alignment), read)).toThrow(expect.objectContaining({ path }));
  });

  it("have errors located at their entry of the list", () => {
    const { problems } = parseScenario(TEXT.replace("dimensions: 32", "dimensions: many"), { file });
    expect(problems.map(({ line }) => line)).toEqual([11]);
    const path = ["encoder", "of", 1, "model"];
    for (const change of ["encoder[1].seed=7", "encoder.of[1].seed=7"])
      expect(() => build(scenarioWith("off", change), read)).toThrow(expect.objectContaining({ path }));
  });
});
