// A derived vector takes no more frames than the smallest one that gives an equal filter, on every radio that splits messages.
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { loadScenario, run } from "../../../src/index.ts";
import { dimensionsFor } from "../../../src/loader/deadband-threshold.ts";
import { build } from "../../../src/run/setup/build.ts";
import { splitByNetwork } from "../../../src/scenario/network-overrides.ts";
import { assertProperty, checkProperty, reach } from "../../support/properties.ts";

const NEAR = "10 m";
/** The radio, the distance between the nodes, and the row's own radio. */
const NETWORKS = [
  [{ kind: "ieee802154", listening: "lpl" }, NEAR],
  [{ kind: "ieee802154", listening: "tsch" }, NEAR],
  [{ kind: "wifi", sleep: "deep" }, NEAR],
  [{ kind: "lora", preset: "LongFast" }, NEAR],
  [{ kind: "lora", preset: "DR0", adaptive: false }, NEAR],
  [{ kind: "lora", preset: "DR3", adaptive: false }, NEAR],
  [{ kind: "lora", preset: "DR5", adaptive: true }, NEAR],
  [{ kind: "lora", preset: "DR5", adaptive: true }, "2 km"],
  [{ kind: "lora", preset: "DR5", adaptive: false }, NEAR, { preset: "DR0" }],
  [{ from: join(import.meta.dirname, "../../../scenarios/own/my-radio.ts") }, NEAR],
] as const;
const RANGE = { low: 0, high: 100 };

const arbitraryCase = fc.record({
  network: fc.constantFrom(...NETWORKS),
  security: fc.constantFrom("none", "tls"),
  deadband: fc.integer({ min: 2, max: 20 }),
  vector: fc.constantFrom("binary", "trit5", "i8", "float32"),
  framing: fc.constantFrom("protobuf", "v-frame"),
});

function scenarioOf({ network: [radio, spacing, own], security, deadband, vector, framing }, dimensions?) {
  const row = { threshold: `${deadband} °C`, vector, framing, ...(dimensions && { encoder: { dimensions } }) };
  return {
    ...{
      duration: "1 h",
      warmup: "0 s",
      radio,
      channel: { environment: "ideal" },
      outOfRange: "simulate",
      routing: "known",
    },
    nodes: { count: 2, placement: { kind: "line", spacing } },
    sensor: {
      ...{ kind: "episodes", every: "5 min", baseline: "30 °C", noise: "0.1 °C" },
      episode: { every: "20 min", lasts: "10 min", magnitude: ["25 °C", "30 °C"] },
    },
    encoder: { kind: "level-hdc", range: [`${RANGE.low} °C`, `${RANGE.high} °C`] },
    security,
    protocols: { resonance: { ...row, ...(own && { radio: own }) } },
  };
}

/** The size of a row's vector and the frames of its message, on the network as it is built. */
function measure(written) {
  const { scenario, text } = loadScenario(written);
  const { protocols, context } = build(splitByNetwork(scenario).at(-1), text);
  const { dimensions } = scenario.settings.protocols.resonance.encoder;
  return { dimensions, frames: context.datagramFrames(protocols[0].protocol.messageBytes) };
}

const sizeFor = ({ deadband }, steps: number) => dimensionsFor({ deadband, ...RANGE }, steps);

const law = (chooseSize: (site) => number | undefined) =>
  fc.property(arbitraryCase, (site) => {
    const [chosen, smallest, finest] = [chooseSize(site), sizeFor(site, 2.5), sizeFor(site, 5.5)].map((dimensions) =>
      measure(scenarioOf(site, dimensions)),
    );
    reach("finer steps would take a further frame", finest.frames > smallest.frames);
    reach("finer steps are taken", chosen.dimensions > smallest.dimensions);
    expect(chosen.dimensions).toBeGreaterThanOrEqual(smallest.dimensions);
    expect(chosen.frames).toBe(smallest.frames);
  });

it("a derived vector takes no further frame for finer steps", () =>
  assertProperty(
    ["finer steps would take a further frame", "finer steps are taken"],
    law(() => undefined),
    { numRuns: 150 },
  ));

it("the law catches a size that ignores the frames", async () => {
  expect((await checkProperty(law((site) => sizeFor(site, 5.5)))).failed).toBe(true);
});

it("on LoRaWAN, each update is one frame, and a stored run keeps a size that takes two", () => {
  const site = { network: NETWORKS[4], security: "none", deadband: 5, vector: "binary", framing: "protobuf" };
  const framesPerUpdate = (written) => {
    const { framesOnAir, updates } = run(loadScenario(written)).result.protocols.resonance.metrics;
    return framesOnAir / updates;
  };
  expect(framesPerUpdate(scenarioOf(site))).toBe(1);
  const stored = loadScenario(scenarioOf(site, sizeFor(site, 5.5))).scenario.readable;
  expect(framesPerUpdate(stored)).toBe(2);
});
