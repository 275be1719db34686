// The one definition of equal filters, on short runs of MQTT-SN with a deadband of 6 Hz against Resonance.
import { describe, expect, it } from "vitest";
import { withComparison } from "../../../src/study/versus/versus.ts";
import { runDerived } from "../../support/scenarios.ts";

const SITE = `
duration: 20 min
warmup: 0 s
radio: { kind: ieee802154, listening: lpl }
nodes: { count: 3, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 5 min, lasts: 1 min } }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { mqtt-sn: { delta: 6 Hz, qos: -1 }, resonance: { threshold: 6 Hz } }
`;
const pairsOf = (...set: string[]) => withComparison(runDerived(SITE, set)).versus.pairs;

describe("the filters of a pair", () => {
  it.each([
    { set: [], differences: [] },
    { set: ["protocols.mqtt-sn.delta=6.05 Hz"], differences: [] },
    { set: ["protocols.mqtt-sn.delta=6.07 Hz"], differences: ["deadband"] },
    { set: ["encoder.dimensions=50"], differences: [] },
    { set: ["encoder.dimensions=48"], differences: ["steps"] },
    { set: ["protocols.resonance.filter.smoothing=0.5"], differences: ["smoothing"] },
    { set: ["protocols.resonance.filter.smoothing=0.5", "protocols.mqtt-sn.filter.smoothing=0.5"], differences: [] },
    { set: ["protocols.resonance.filter.scope=mesh"], differences: ["scope"] },
    { set: ["protocols.resonance.semanticDedup=4"], differences: ["semanticDedup"] },
  ])("differ in $differences with $set", ({ set, differences }) => {
    expect(pairsOf(...set).find(({ role }) => role === "filtered").unequalFilters).toEqual(differences);
  });

  it("get a second pair if the strongest Resonance has another filter, and a weaker one is equal", () => {
    const pairs = pairsOf("protocols.coarse={ kind: resonance, threshold: 12 Hz }");
    const byRole = Object.fromEntries(
      pairs.map(({ role, sides, unequalFilters }) => [role, [sides[0].protocol, unequalFilters]]),
    );
    expect(byRole).toMatchObject({ filtered: ["coarse", ["deadband"]], routed: ["resonance", []] });
  });
});
