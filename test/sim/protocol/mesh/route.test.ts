import { describe, expect, it } from "vitest";
import { runText } from "../../../support/scenarios.ts";

const KINDS = [
  ["resonance", "threshold: 0.2"],
  ["resonance-por", "threshold: 0.2"],
  ["deadband", "delta: 12 Hz"],
  ["prediction", "delta: 12 Hz"],
  ["send-all", "ttl: 3"],
] as const;

/** What became of a protocol in a line of three nodes and a gateway, once for each route. */
function digestsOf(kind: string, settings: string, audience: string) {
  const { protocols, warnings } = runText(`
title: which way
duration: 10 min
nodes: { count: 3, bootSpread: 0 s }
topology: line
sensor: { kind: vibration, every: 10 s, probability: 0.3 }
encoder: { kind: level-hdc, dimensions: 64, range: [20 Hz, 80 Hz] }
audience: ${audience}
protocols:
  open: { kind: ${kind}, ${settings} }
  flood: { kind: ${kind}, ${settings}, route: flood }
${audience === "sink" ? `  tree: { kind: ${kind}, ${settings}, route: tree }` : ""}
`);
  const { open, flood, tree } = protocols;
  return { open: open!.digest, flood: flood!.digest, tree: tree?.digest, notes: open!.notes.join(), warnings };
}

describe("the way messages take where a scenario leaves it open", () => {
  it.each(KINDS)("of %s is the tree where the gateway alone listens", (kind, settings) => {
    const { open, flood, tree, notes } = digestsOf(kind, settings, "sink");
    expect(open).toBe(tree);
    expect(open).not.toBe(flood);
    expect(notes).toContain("go hop by hop to the gateway, since it alone listens (route).");
  });

  it.each(KINDS)("of %s is a flood where others listen, too", (kind, settings) => {
    const { open, flood, notes } = digestsOf(kind, settings, "all");
    expect(open).toBe(flood);
    expect(notes).toContain("are flooded over 3 hops, since nodes besides the gateway subscribe (route).");
  });

  it("makes settings of a flood idle along a tree, which is said", () => {
    const said = (audience: string) =>
      digestsOf("resonance", "threshold: 0.2, forward: { kind: counter }", audience).warnings.join("\n");
    expect(said("sink")).toContain("protocols.open.forward");
    expect(said("all")).not.toContain("protocols.open.forward");
  });
});
