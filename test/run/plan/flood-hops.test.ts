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

  const ENDS =
    "{ kind: points, gateways: [[0 m, 0 m], [350 m, 0 m]], nodes: [[70 m, 0 m], [140 m, 0 m], [210 m, 0 m], [280 m, 0 m]] }";
  const TWO_GATEWAYS = [
    "topology=null",
    `nodes={ count: 4, gateways: 2, placement: ${ENDS} }`,
    "radio.listening=always-on",
    "channel.pathLoss.shadowing=0 dB",
  ];

  it.each([
    "who: gateway-1, at: 1 min",
    "kind: jammed, who: gateway-1, at: 1 min",
    "kind: partition, who: gateway-1, at: 1 min",
    "kind: partition, who: all, from: [gateway-1], at: 1 min",
    "kind: added, who: gateway-1, at: 9 min",
  ])("reaches the other gateway under the fault { %s }", (fault) => {
    const outage = [...TWO_GATEWAYS, `faults=[{ ${fault} }]`];
    const [failing, unprepared] = [outage, [...outage, "protocols.p.ttl=auto"]].map((set) => runDerived(LINE, set));
    expect(hopLimitIn(failing)).toBe(5);
    expect(pdrIn(failing)).toBeGreaterThan(0.95);
    expect(pdrIn(unprepared)).toBeLessThan(0.85);
  });

  it.each([
    ["", 3],
    ["{ kind: jammed, who: node-1, at: 1 min }", 3],
    ["{ kind: delayed, who: gateway-1, at: 1 min }", 3],
    ["{ kind: corrupted, who: gateway-1, at: 1 min }", 5],
    ["{ kind: jammed, who: gateway-1, at: 1 min, share: 10 % }", 5],
  ])("with two gateways and the faults [%s] is %i", (fault, hops) => {
    expect(hopLimitIn(runDerived(LINE, [...TWO_GATEWAYS, `faults=[${fault}]`]))).toBe(hops);
  });
});

describe("a derived hop limit that a few far nodes set", () => {
  /** A strip of 6 × 10 nodes with a gateway in the middle of each row, and a tail of nodes that leads away from it. */
  function runStrip(tail: number, ...set: string[]) {
    const point = (x: number, y: number) => `[${70 * x} m, ${70 * y} m]`;
    const strip = Array.from({ length: 60 }, (_, i) => point([-3, -2, -1, 1, 2, 3][i % 6], Math.floor(i / 6)));
    const nodes = [...strip, ...Array.from({ length: tail }, (_, i) => point(4 + i, 0))];
    const gateways = Array.from({ length: 10 }, (_, y) => point(0, y));
    const site = `nodes={ count: ${nodes.length}, gateways: 10, placement: { kind: points, gateways: [${gateways}], nodes: [${nodes}] } }`;
    const radio = ["topology=null", "radio.listening=always-on", "channel.pathLoss.shadowing=0 dB", "duration=3 min"];
    const result = runDerived(LINE, [site, ...radio, ...set]);
    return { note: valuesOf(result.diagnostics, "wide-flood"), ttl: hopLimitIn(result), ...result.protocols.p.metrics };
  }

  it("names them, and the limit and cost of the site without them are as it says", () => {
    const [wide, without] = [runStrip(3), runStrip(0)];
    const nodes = ["node-63", "node-62", "node-61"];
    expect(wide.note).toEqual({ ttl: wide.ttl, neededByOthers: without.ttl, nodes });
    expect(without.note).toBeUndefined();
    expect(wide.forwards / wide.transmissions).toBeGreaterThan((1.5 * without.forwards) / without.transmissions);
  });

  it("names none if they do not set the limit", () => {
    expect(runStrip(3, "protocols.p.ttl=5").note).toBeUndefined();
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
