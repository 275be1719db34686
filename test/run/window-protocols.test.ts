// The sensor `bearing` produces windows (blocks of raw signal), from which a briefly trained model infers a machine's state.
// A rule says when a node reports: when the window's channels, features, label or encoded vector (`of`) change by more than `delta`.
// `expectedMessages` applies such a rule offline to all windows; the simulated protocols must deliver the same states.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { train } from "../../src/features/train/index.ts";
import { SetupError } from "../../src/run/base/setup-error.ts";
import { runProtocol } from "../../src/run/phases/protocol-run.ts";
import { build } from "../../src/run/setup/build.ts";
import { searchSpace } from "../../src/study/search/space/search-space.ts";
import { ifKind } from "../support/kinds.ts";
import { samplesOf } from "../support/laws/sensor.ts";
import { expectedMessages } from "../support/made-up-windows.ts";
import { scenarioOf } from "../support/scenarios.ts";

const TEXT = `
title: bearings
duration: 10 min
nodes: { count: 2, bootSpread: 0 s }
topology: line
reporting: { silence: off }
sensor: { kind: bearing, machines: 6, recorded: 10 min, lasts: 1 min, window: 32 ms }
encoder: { kind: trained, model: ./encoder.json, input: features, steps: 60 }
protocols: { p: send-all }
`;
const folder = mkdtempSync(join(tmpdir(), "window-protocols-"));
const file = join(folder, "scenario.yaml");
const read = (path) => readFileSync(resolve(folder, path), "utf8");

beforeAll(async () => {
  writeFileSync(file, TEXT);
  await train(file);
}, 120_000);
afterAll(() => rmSync(folder, { recursive: true }));

function buildWith(entry, ...set) {
  const scenario = scenarioOf(TEXT, [`protocols.p=${JSON.stringify(entry)}`, ...set], file);
  return build(scenario, read);
}

/** A checked run's result, and the states that reached the gateway from node-2, as [ordinal, value]. */
function simulate(built) {
  const [ordinals, received] = [new Map(), []];
  const observer = {
    published: (node, ordinal, timestampMs) => ordinals.set(`${built.world.nodes[node].name} ${timestampMs}`, ordinal),
    delivered(node, origin, timestampMs, value) {
      if (origin === "node-2" && built.world.nodes[node].isGateway)
        received.push([ordinals.get(`${origin} ${timestampMs}`), value]);
    },
  };
  const steps = runProtocol(built, built.protocols[0], { observers: [observer], isChecked: true });
  for (;;) {
    const step = steps.next();
    if (step.done) return { ...step.value.result, received };
  }
}

const filter = { smoothing: 0.5 };
const BY_CHANNELS = { of: "channels", delta: 3 };
const BY_FEATURES = { of: "features", delta: 0.4 };
const BY_LABEL = { of: "label", delta: 0.05 };
const DEADBAND_KINDS = ["deadband", "mqtt-deadband", "mqtt-sn"];

it("boots the gateway first, so that no node's first state is lost", () => {
  const { nodes } = buildWith("send-all", "nodes.bootSpread=10 s").world;
  expect(nodes).toHaveLength(3);
  for (const { isGateway, bootUs } of nodes) expect(bootUs === 0).toBe(isGateway);
});

describe("bearings on lossless links", () => {
  it.each([
    // Rows: the protocol's settings, and the equivalent offline rule.
    ...DEADBAND_KINDS.flatMap((kind) => [
      ...[BY_CHANNELS, BY_FEATURES, BY_LABEL].map((rule) => [{ kind, ...rule }, rule]),
      ...[BY_FEATURES, BY_LABEL].map((rule) => [
        { kind, ...rule, filter },
        { ...rule, ...filter },
      ]),
    ]),
    [{ kind: "send-all" }, {}],
    [{ kind: "mqtt" }, {}],
    [{ kind: "label-on-change", margin: 0.05 }, BY_LABEL],
    [
      { kind: "resonance", threshold: 0.1 },
      { of: "vector", delta: 0.1, isTernary: true },
    ],
    [
      { kind: "resonance", threshold: 0.1, vector: "i8", filter },
      { of: "vector", delta: 0.1, isTernary: false, ...filter },
    ],
  ])("%j delivers the states of its offline rule", (entry, rule) => {
    const built = buildWith(entry);
    const { sensor } = built.world.nodes.find(({ name }) => name === "node-2");
    const { windowModel } = built.protocols[0].encoder.encoder;
    const expected = expectedMessages(windowModel, sensor.signal, [...samplesOf(sensor).values], rule);
    const { received, violations } = simulate(built);
    expect(new Set(expected.map(([, value]) => value)).size).toBeGreaterThan(1);
    expect(received).toEqual(expected);
    expect(violations).toEqual([]);
    expect(built.diagnostics).toEqual([]);
  });
});

describe.each([
  ["vector", { kind: "resonance", vector: "i8", threshold: 0.05 }],
  ["feature-label", { kind: "label-on-change", of: "features", margin: 0.05 }],
])("of: %s", (of, entry) => {
  it.each([...DEADBAND_KINDS, "coap"])("over %s delivers a flood's states for the same work", (kind) => {
    const flood = buildWith({ ...entry, filter, route: "flood" });
    const built = buildWith({ kind, of, delta: 0.05, filter }, "nodes.accelerator=mcu-dsp");
    expect(built.protocols[0].protocol.sampleWork).toEqual(flood.protocols[0].protocol.sampleWork);
    const { received } = simulate(flood);
    expect(received.length).toBeGreaterThan(1);
    expect(simulate(built).received).toEqual(received);
    expect(built.diagnostics).toEqual([]);
  });
});

it("tunes delta over Resonance's thresholds for a vector, and over the same margins for both labels", () => {
  const valuesOf = (entry, name) => {
    const options = { latencyLimitUs: undefined, narrowed: {} };
    const { parameters } = searchSpace(buildWith(entry).scenario, read, "p", options);
    return parameters
      .find((parameter) => parameter.name === name)
      .patches.map((patch) => Number(Object.values(patch)[0]));
  };
  const deltasOf = (of) => valuesOf({ kind: "mqtt-sn", of }, "delta");
  expect(deltasOf("vector")).toEqual(valuesOf("resonance", "threshold"));
  expect(deltasOf("feature-label")).toEqual(deltasOf("label"));
});

describe("the search space for windows", () => {
  function spaceOf(entry, options = {}) {
    const scenario = scenarioOf(TEXT, [`protocols.p=${JSON.stringify(entry)}`], file);
    const { parameters, diagnostics } = searchSpace(scenario, read, "p", {
      latencyLimitUs: undefined,
      narrowed: {},
      ...options,
    });
    const values = Object.fromEntries(parameters.map(({ name, patches }) => [name, patches.flatMap(Object.values)]));
    return { values, codes: diagnostics.map(({ code }) => code) };
  }

  it.each([
    ["resonance", "threshold"],
    ["label-on-change", "margin"],
    [{ kind: "mqtt-sn", of: "label" }, "delta"],
  ])("has smoothing, and thresholds up to 0.99, for %j", (entry, filter) => {
    const { values, codes } = spaceOf(entry);
    expect([Number(values[filter].at(-1)), values["filter.smoothing"].at(-1), codes]).toEqual([0.99, 0.85, []]);
    expect(spaceOf(entry, { boundsError: false }).values["filter.smoothing"]).toBeUndefined();
  });

  it("has both packings of a trained vector", () =>
    expect(spaceOf("resonance").values.vector).toEqual(["trit5", "i8"]));

  it("has `of` only if it is listed, and warns of raw windows that the user did not choose", () => {
    const { values, codes } = spaceOf("mqtt-sn");
    expect([values.of, values["filter.smoothing"], codes]).toEqual([undefined, undefined, ["raw-windows"]]);
    expect(spaceOf({ kind: "mqtt-sn", of: "channels" }).codes).toEqual([]);
    const of = ["features", "label"];
    expect(spaceOf("mqtt-sn", { narrowed: { "protocols.p.of": of } })).toMatchObject({
      values: {
        of,
        "filter.smoothing": expect.any(Array),
        delta: spaceOf({ kind: "mqtt-sn", of: "label" }).values.delta,
      },
      codes: [],
    });
  });
});

describe("bearings on radios", () => {
  const onRadio = (radio) => ["topology=", "nodes.placement={ kind: line, spacing: 5 m }", `radio=${radio}`];

  it.each([
    ["ieee802154", { kind: "coap", ...BY_FEATURES }],
    ["wifi", { kind: "mqtt" }],
    ["ble", { kind: "label-on-change" }],
    ["lora", { kind: "mqtt-deadband", ...BY_FEATURES, filter }],
    ["lora", { kind: "lorawan", ...BY_LABEL }],
    ["lora", { kind: "mqtt-deadband", of: "vector", delta: 0.1 }],
  ])("%s carries %j", (radio, entry) => {
    const { metrics, violations } = simulate(buildWith(entry, ...onRadio(radio)));
    expect(metrics.accuracy).toBeGreaterThan(0.3);
    expect(violations).toEqual([]);
  });

  it.each([
    ["ble", { kind: "send-all" }],
    ["lora", { kind: "lorawan", payload: "json" }],
    ...ifKind("meshtastic", ["lora", { kind: "meshtastic" }]),
  ])("%s rejects %j", (radio, entry) => {
    expect(() => buildWith(entry, ...onRadio(radio))).toThrow(SetupError);
  });

  it("scores every window of a node that drops most of them", () => {
    const [fast, slow] = [1e6, 2000].map((operationsPerSecond) => {
      const accelerator = { kind: "mcu-dsp", operationsPerSecond };
      return simulate(buildWith({ kind: "label-on-change", accelerator })).metrics;
    });
    expect(fast.facts["window-dropped"]).toBeUndefined();
    expect(slow.facts["window-dropped"]).toBeGreaterThan(slow.samples / 2);
    expect(slow.samples).toBe(fast.samples);
    expect(slow.accuracy).toBeLessThan(fast.accuracy);
  });
});
