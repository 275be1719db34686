/** Graph analysis of a mesh: single points of failure, reachability, and a small set of relays that connects all nodes. */
import { describe, expect, it } from "vitest";
import { analyzeTopology } from "../../../../src/addons/advise/mesh/topology-findings.ts";
import { criticalText } from "../../../../src/addons/advise/mesh/topology-text.ts";

/** A mesh of links such as "roof-tower"; the first name is the gateway. Nodes in `alone` have no link, and `leaves` do not forward. */
function topologyOf(links, { alone = [], leaves = [], mains = [] } = {}) {
  const ends = links.map((link) => link.split("-"));
  const names = [...new Set([...ends.flat(), ...alone])];
  const neighbours = names.map((name) =>
    ends
      .filter((pair) => pair.includes(name))
      .map(([a, b]) => names.indexOf(a === name ? b : a))
      .sort((a, b) => a - b),
  );
  return {
    names,
    gateways: [0],
    graph: { order: names.length, neighbours },
    isLeaf: (vertex) => leaves.includes(names[vertex]),
    isOnBattery: (vertex) => !mains.includes(names[vertex]),
    isOnMains: (vertex) => mains.includes(names[vertex]),
  };
}

const analyze = (...given) => analyzeTopology(topologyOf(...given));
const RING = ["roof-tower", "tower-mill", "mill-farm", "farm-roof"];

describe("the graph of a mesh", () => {
  it("has single points of failure, most dependents first", () => {
    expect(analyze(["roof-tower", "tower-mill", "tower-farm", "farm-barn", "roof-school"]).critical).toEqual([
      { node: "tower", cutOff: ["mill", "farm", "barn"] },
      { node: "farm", cutOff: ["barn"] },
    ]);
  });

  it("has none in a ring, unless a node does not forward", () => {
    expect(analyze(RING).critical).toEqual([]);
    expect(analyze(RING, { leaves: ["farm"] }).critical).toEqual([{ node: "tower", cutOff: ["mill"] }]);
  });

  it("distinguishes isolated nodes from those without a route", () => {
    const findings = analyze(["roof-tower", "barn-well"], { alone: ["hut"] });
    expect(findings).toMatchObject({
      isolated: ["hut"],
      unreachable: ["barn", "well"],
      nodes: 4,
      connected: 1,
      links: 2,
    });
  });

  it("chooses the relay that covers most nodes, and among equals a mains-powered one", () => {
    const links = ["roof-tower", "roof-mill", "tower-farm", "mill-farm", "mill-barn"];
    expect(analyze(links)).toMatchObject({ relays: ["mill"], connected: 4 });
    for (const name of ["mill", "tower"]) {
      const { relays, onBattery } = analyze(links.slice(0, 4), { mains: [name] });
      expect(relays).toEqual([name]);
      expect(onBattery).not.toContain(name);
    }
  });

  it("reports a sole gateway separately, and treats several gateways like other nodes", () => {
    const topology = topologyOf(["roof-tower", "tower-mill", "roof-school"]);
    // Without the gateway, "school" is separated from the larger part of the mesh.
    expect(analyzeTopology(topology).splitByGateway).toEqual(["school"]);
    expect(analyzeTopology({ ...topology, gateways: [0, 1] })).toMatchObject({
      splitByGateway: null,
      critical: [
        { node: "roof", cutOff: ["school"] },
        { node: "tower", cutOff: ["mill"] },
      ],
    });
  });

  it("is described with all names, or abridged", () => {
    const findings = analyze(["roof-tower", "tower-a", "tower-b", "tower-c", "tower-d"]);
    expect(criticalText(findings, Number.POSITIVE_INFINITY)).toContain("(a, b, c and d)");
    expect(criticalText(findings, 2)).toContain("(a, b and 2 more)");
  });
});
