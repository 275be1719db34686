import { describe, expect, it } from "vitest";
import { runText } from "../../../support/scenarios.ts";

const KINDS = [
  ["resonance", "threshold: 0.2"],
  ["resonance-por", "threshold: 0.2"],
  ["deadband", "delta: 12 Hz"],
  ["prediction", "delta: 12 Hz"],
  ["send-all", "ttl: 3"],
] as const;

/** Runs a protocol on a line of three nodes and a gateway, once per route; `unset` has none. Equal digests mean identical runs. */
function digestsOf(kind: string, settings: string, audience: string) {
  const { protocols, diagnostics } = runText(`
title: which way
duration: 10 min
nodes: { count: 3, bootSpread: 0 s }
topology: line
sensor: { kind: vibration, every: 10 s, probability: 0.3 }
encoder: { kind: level-hdc, dimensions: 64, range: [20 Hz, 80 Hz] }
audience: ${audience}
protocols:
  unset: { kind: ${kind}, ${settings} }
  flood: { kind: ${kind}, ${settings}, route: flood }
${audience === "sink" ? `  tree: { kind: ${kind}, ${settings}, route: tree }` : ""}
`);
  const { unset, flood, tree } = protocols;
  return { unset: unset!.digest, flood: flood!.digest, tree: tree?.digest, notes: unset!.notes, diagnostics };
}

describe("the default route", () => {
  it.each(KINDS)("of %s is the tree if only the sink subscribes", (kind, settings) => {
    const { unset, flood, tree, notes } = digestsOf(kind, settings, "sink");
    expect(unset).toBe(tree);
    expect(unset).not.toBe(flood);
    expect(notes).toContainEqual(expect.stringMatching(/hop by hop.*\(route\)/));
  });

  it.each(KINDS)("of %s is a flood if other nodes subscribe too", (kind, settings) => {
    const { unset, flood, notes } = digestsOf(kind, settings, "all");
    expect(unset).toBe(flood);
    expect(notes).toContainEqual(expect.stringMatching(/ 3 hops.*\(route\)/));
  });

  it("causes a warning about unused flood settings if it is the tree", () => {
    const pathsFor = (audience: string) =>
      digestsOf("resonance", "threshold: 0.2, forward: { kind: counter }", audience).diagnostics.map(
        ({ path }) => path,
      );
    expect(pathsFor("sink")).toContain("protocols.unset.forward");
    expect(pathsFor("all")).not.toContain("protocols.unset.forward");
  });
});
