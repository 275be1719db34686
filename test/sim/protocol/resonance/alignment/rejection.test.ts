// Anchors that barely span the space: the warnings, and what nodes do with a rejected solution.
import { describe, expect, it } from "vitest";
import { runText } from "../../../../support/scenarios.ts";

/** With this seed, the 96 anchors are nearly singular. */
const SCENARIO = `
title: As many anchors as dimensions
seed: 17
duration: 3 h
nodes: { count: 3, gateways: 1 }
topology: { kind: line }
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 1 h, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }
protocols:
  resonance: { threshold: 0.2, alignment: { anchors: 96, encoders: 3 } }
`;
const alignment = (setting: string) => `protocols.resonance.alignment.${setting}`;

function resultOf(...set: string[]) {
  const result = runText(SCENARIO, set);
  const { metrics } = result.protocols.resonance;
  const find = (code: string) => result.diagnostics?.find((one) => one.code === code);
  return { metrics, find };
}

describe("one anchor per dimension", () => {
  it("runs with a warning, whose number of anchors aligns every node", () => {
    const advised = resultOf().find("few-spare-anchors")!.values!.advisedAnchors;
    const { metrics, find } = resultOf(alignment(`anchors=${advised}`));
    expect([metrics.alignedShare, find("few-spare-anchors")]).toEqual([1, undefined]);
  });

  it.each(["neighbour", "gateway"])("is rejected once per node, and is no drift, with: %s", (solver) => {
    const { metrics, find } = resultOf(alignment(`with=${solver}`));
    const rejected = metrics.facts["alignment-rejected"];
    expect(rejected).toBeGreaterThan(0);
    expect(metrics.facts.drifted).toBeUndefined();
    expect(resultOf(alignment(`with=${solver}`), "duration=10 min").metrics.facts["alignment-rejected"]).toBe(rejected);
    expect(find("startup-unfinished")).toMatchObject({ values: { reason: "alignment", isStalled: true, rejected } });
  });

  it("is solved again for a replaced encoder", () => {
    const { facts } = resultOf(alignment("replaced=90 min")).metrics;
    expect(facts.aligning).toBe(6);
  });

  it("is sent to the gateway again for a replaced encoder, unless probes are off", () => {
    // With this seed, the anchors of one node's first encoder are rejected, and those of its second are not.
    const settings = "{ with: gateway, anchors: 16, replaced: 90 min }";
    const set = ["seed=23", "duration=4 h", "encoder.dimensions=16", `protocols.resonance.alignment=${settings}`];
    const { facts, alignedShare } = resultOf(...set).metrics;
    expect([facts["alignment-rejected"], facts.agreed, alignedShare]).toEqual([1, 4, 1]);
    expect(resultOf(...set, alignment("probe=off")).metrics.facts.agreed).toBe(3);
    expect(resultOf(...set, alignment("replaced=never")).metrics.facts.agreed).toBe(3);
  });

  it("is sent to the gateway twice at most", () => {
    const bytesOf = (...set: string[]) => resultOf(alignment("with=gateway"), ...set).metrics.setUp.bytes;
    expect(bytesOf()).toBeLessThan(2.5 * bytesOf(alignment("anchors=98")));
  });
});

describe("an unfinished alignment", () => {
  it("blames the duration while anchors are under way", () => {
    const { path, values } = resultOf("duration=2 s").find("startup-unfinished")!;
    expect([path, values]).toEqual(["duration", { reason: "alignment" }]);
  });

  it("blames the maps if they are accepted but inaccurate", () => {
    const { find } = resultOf(alignment("anchors=98"), alignment("noise=0.5"), alignment("residual=1.5"));
    expect(find("startup-unfinished")!.values).toMatchObject({ rejected: 0, inaccurate: 3 });
  });
});
