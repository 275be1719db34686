// The rival of our lock: its cost, and the election of its root.
import { describe, expect, it } from "vitest";
import { runText } from "../../../../support/scenarios.ts";

const LINE = `
seed: 1
duration: 2 h
warmup: 1 h
nodes: { count: 8, gateways: 1, placement: { kind: line, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s, phase: steered } }
battery: cr2032
protocols: { por: { coupling: root } }`;

const metricsOf = (...set: string[]) => runText(LINE, set).protocols.por.metrics;
const LOCKED = { lockedShare: 1, withinGuardShare: 1 };
const TWO = "nodes.gateways=2";

describe("FTSP", () => {
  it("costs about as much as our lock, once both are locked", () => {
    const [root, mean] = [metricsOf(), metricsOf("protocols.por.coupling=mean")];
    expect(root).toMatchObject(LOCKED);
    expect(root.lifeDays.median / mean.lifeDays.median).toBeGreaterThan(0.8);
  });

  it.each([
    ["two gateways", [TWO]],
    ["a root that fails", [TWO, "faults=[{ kind: down, who: [gateway-1], at: 20 min }]"]],
    ["a root that comes late", [TWO, "faults=[{ kind: down, who: [gateway-1], at: 0 s, for: 20 min }]"]],
    ["its only root back from an outage", ["faults=[{ kind: down, who: gateways, at: 25 min, for: 20 min }]"]],
    ["a node that restarts", ["faults=[{ kind: down, who: [node-3], at: 40 min, for: 10 s }]"]],
    [
      "two separate networks",
      [
        "nodes={ count: 2, gateways: 2, placement: { kind: points, nodes: [[9 m, 0 m], [9 m, 9 km]], gateways: [[0 m, 0 m], [0 m, 9 km]] } }",
      ],
    ],
  ])("locks, and returns to short strobes, with %s", (_, set) => {
    const metrics = metricsOf(...set);
    expect(metrics).toMatchObject(LOCKED);
    // Strobing every beacon in full would leave less than half of this.
    expect(metrics.lifeDays.median).toBeGreaterThan(400);
  });

  it.each([
    ["strength=0.1", "root"],
    ["strength=0.1", "mean"],
    ["search=7 s", "root"],
    ["search=7 s", "mean"],
  ])("warns of %s exactly if it leaves the run unchanged, with %s", (setting, coupling) => {
    const set = [`protocols.por.coupling=${coupling}`, "warmup=0 s", "duration=20 min"];
    const [usual, changed] = [set, [...set, `protocols.por.${setting}`]].map((own) => runText(LINE, own));
    const warns = ({ diagnostics }) => diagnostics.some(({ code }) => code === "no-effect");
    const isUnchanged = usual.protocols.por.digest === changed.protocols.por.digest;
    expect([warns(usual), warns(changed), isUnchanged]).toEqual([false, coupling === "root", coupling === "root"]);
  });

  it.each([
    ["root", 0, ["no-time-root"]],
    ["mean", 1, []],
  ])("with the coupling %s, leaves a share of %d locked after the only gateway fails", (coupling, share, codes) => {
    const set = ["faults=[{ kind: down, who: gateways, at: 70 min }]", `protocols.por.coupling=${coupling}`];
    const { protocols, diagnostics = [] } = runText(LINE, set);
    expect(protocols.por.metrics.lockedShare).toBe(share);
    expect(diagnostics.map(({ code }) => code).filter((code) => /root|guard/u.test(code))).toEqual(codes);
  });

  it("warns without a gateway, and each remedy works", () => {
    const warns = (...set: string[]) =>
      (runText(LINE, set).diagnostics ?? []).some(({ code }) => code === "no-time-root");
    const mean = ["nodes.gateways=0", "protocols.por.coupling=mean"];
    expect([warns("nodes.gateways=0"), warns(), warns(...mean)]).toEqual([true, false, false]);
    expect(metricsOf(...mean)).toMatchObject(LOCKED);
  });
});
