// A flood's hop limit, as the set-up counts it on a site's links. In LINE, node-6 is six hops from the gateway.
import { describe, expect, it } from "vitest";
import { withComparison } from "../../../src/study/versus/versus.ts";
import { extraBytesText } from "../../../src/views/versus/extra-bytes-text.ts";
import { valuesOf } from "../../support/diagnostics.ts";
import { runDerived } from "../../support/scenarios.ts";

const LINE = `
duration: 10 min
warmup: 1 min
nodes: { count: 6 }
topology: { kind: line, gateway: first }
sensor: { kind: vibration, every: 30 s }
protocols: { p: { kind: send-all, route: flood } }
`;
const hopLimitIn = ({ derived }) => derived.find(({ path }) => path === "protocols.p.ttl")?.values[0];
const pdrIn = ({ protocols }) => protocols.p.metrics.settledDeliveryRatio;

describe("the derived hop limit", () => {
  it.each([
    [[], 7],
    [["nodes.count=12"], 13],
    [["topology.gateway=centre"], 4],
    [["topology=complete"], 2],
    [["topology=ring", "audience=all"], 4],
    [["topology=line", "audience=all"], 6],
    [["topology=line", "audience={ who: all, hops: 2 }"], 3],
  ])("with %j is %i, and reaches every subscriber", (set, hops) => {
    const result = runDerived(LINE, set);
    expect([hopLimitIn(result), pdrIn(result)]).toEqual([hops, 1]);
  });

  it("has one spare hop, and runs as the written number does", () => {
    const [derived, written, tight, short] = [null, 7, 6, 5].map((ttl) => runDerived(LINE, [`protocols.p.ttl=${ttl}`]));
    expect(written.protocols.p.digest).toBe(derived.protocols.p.digest);
    expect(pdrIn(tight)).toBe(1);
    expect(pdrIn(short)).toBeCloseTo(5 / 6, 1);
  });

  it("reaches the other gateway if a fault stops one", () => {
    const ends =
      "{ kind: points, gateways: [[0 m, 0 m], [350 m, 0 m]], nodes: [[70 m, 0 m], [140 m, 0 m], [210 m, 0 m], [280 m, 0 m]] }";
    const site = [
      "topology=null",
      `nodes={ count: 4, gateways: 2, placement: ${ends} }`,
      "radio.listening=always-on",
      "channel.pathLoss.shadowing=0 dB",
    ];
    const outage = [...site, "faults=[{ who: gateway-1, at: 1 min }]"];
    const [sound, failing, unprepared] = [site, outage, [...outage, "protocols.p.ttl=auto"]].map((set) =>
      runDerived(LINE, set),
    );
    expect([sound, failing].map(hopLimitIn)).toEqual([3, 5]);
    expect(pdrIn(failing)).toBeGreaterThan(0.95);
    expect(pdrIn(unprepared)).toBeLessThan(0.8);
  });
});

describe("a written hop limit that is far wider than needed", () => {
  const WIDE = `
duration: 30 min
warmup: 1 min
nodes: { count: 20, gateways: 1 }
topology: ring
sensor: { kind: vibration, every: 30 s }
audience: { who: all, hops: 1 }
protocols: { mqtt-sn: { delta: 6 Hz }, resonance: { threshold: 6 Hz, route: flood, ttl: 16 } }
`;

  it.each([
    [16, { ttl: 16, needed: 2 }],
    [3, undefined],
    [null, undefined],
  ])("of %j has the note %j", (ttl, values) => {
    expect(valuesOf(runDerived(WIDE, [`protocols.resonance.ttl=${ttl}`]).diagnostics, "wide-flood")).toEqual(values);
  });

  it("is named as the cause of the extra bytes, and leaving it out saves most of them", () => {
    const [wide, derived] = [[], ["protocols.resonance.ttl=null"]].map((set) => withComparison(runDerived(WIDE, set)));
    const [pair] = wide.versus.pairs;
    expect(pair.extraBytes.hopLimit).toEqual({ ttl: 16, needed: 2 });
    expect(extraBytesText(pair, ["A", "B"]).match(/\d+/gu)).toEqual(["16", "2"]);
    expect(derived.versus.pairs[0].extraBytes?.hopLimit).toBeUndefined();
    const bytesOf = ({ protocols }) => protocols.resonance.metrics.bytesOnAir;
    expect(bytesOf(derived)).toBeLessThan(bytesOf(wide) / 2);
  });
});
