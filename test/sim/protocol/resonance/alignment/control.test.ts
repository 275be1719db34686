// The unaligned control, and the default number of anchors.
import { describe, expect, it } from "vitest";
import { runText } from "../../../../support/scenarios.ts";

const SCENARIO = `
title: Different encoders
duration: 10 min
warmup: 2 min
nodes: { count: 6, gateways: 1 }
topology: complete
sensor: { kind: episodes, every: 10 s, baseline: 50, noise: 4, episode: { every: 3 min, lasts: 1 min } }
encoder: { kind: level-hdc, dimensions: 32, range: [20, 80] }
protocols: { p: { kind: resonance, threshold: 0.05 } }
`;
const CONTROL = "{ encoders: 3, with: nobody }";
const PEERS = ["nodes.gateways=0", "audience=all"];
const FRAMED = "protocols.p.framing=v-frame";

function resultOf(alignment: string, ...set: string[]) {
  const { protocols, diagnostics } = runText(SCENARIO, [`protocols.p.alignment=${alignment}`, ...set]);
  return { ...protocols.p, find: (code: string) => diagnostics?.find((one) => one.code === code) };
}

describe("alignment with nobody", () => {
  it.each(["trit5", "binary", "float32"])("misreads %s at the cost of a shared encoder", (vector) => {
    const [shared, control] = ["off", CONTROL].map((one) => resultOf(one, `protocols.p.vector=${vector}`).metrics);
    expect(control).toMatchObject({ deliveries: shared.deliveries, energyJ: shared.energyJ, alignedShare: null });
    expect(control.overallNrmse).toBeGreaterThan(2 * shared.overallNrmse);
  });

  it("changes nothing between nodes with one encoder", () => {
    expect(resultOf("{ encoders: 1, with: nobody }", ...PEERS).digest).toBe(resultOf("off", ...PEERS).digest);
  });

  it("accepts only the V-Frames of a node's own space, and names that cause", () => {
    expect(resultOf(CONTROL, FRAMED).metrics.deliveries).toBe(0);
    const { metrics, find } = resultOf(CONTROL, FRAMED, ...PEERS);
    // One of a node's five peers has its encoder.
    expect(metrics.deliveryRatio).toBeCloseTo(1 / 5);
    expect(find("low-pdr")!.values!.cause).toBe("unknown-space");
  });

  it.each([
    ["anchors", "1000"],
    ["from", "vectors"],
    ["map", "linear"],
    ["preloaded", "true"],
    ["probe", "2 h"],
    ["replaced", "1 min"],
  ])("refuses %s", (key, value) => {
    const path = ["protocols", "p", "alignment", key];
    expect(() => resultOf(`{ with: nobody, ${key}: ${value} }`)).toThrow(expect.objectContaining({ path }));
  });

  it("is the same under the preset that is called aligned", () => {
    const preset = resultOf(CONTROL, "protocols.p.kind=resonance-aligned", "protocols.p.vector=trit5");
    expect(preset.digest).toBe(resultOf(CONTROL).digest);
  });

  it("accepts a written default, as resolved scenarios have them, and says that it has no effect", () => {
    expect(resultOf("{ with: nobody, probe: 1 h }").find("no-effect")!.path).toBe("protocols.p.alignment.probe");
  });
});

it.each([16, 48])("defaults to the fewest anchors that get no warning, at %i dimensions", (dimensions) => {
  const [usual, written, fewer] = ["{}", `{ anchors: ${dimensions + 8} }`, `{ anchors: ${dimensions + 7} }`].map(
    (one) => resultOf(one, `encoder.dimensions=${dimensions}`),
  );
  expect([usual.digest, usual.metrics.alignedShare]).toEqual([written.digest, 1]);
  expect(usual.find("few-spare-anchors")).toBeUndefined();
  expect(fewer.find("few-spare-anchors")).toBeDefined();
});
