// Phase locking with its default settings, on sites unlike the examples.
import { describe, expect, it } from "vitest";
import { runText } from "../../../../support/scenarios.ts";

const LINE = `
seed: 1
duration: 70 min
warmup: 40 min
nodes: { count: 6, placement: { kind: line, spacing: 40 m, gateway: end } }
channel: { environment: office, pathLoss: { shadowing: 0 dB } }
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: lpl, phase: steered } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50, noise: 1, episode: { every: 2 h, lasts: 3 min, magnitude: [15, 25] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20, 80] }
protocols: { p: { kind: resonance, threshold: 0.15, route: flood, phase: {} } }`;

function resultOf(...set: string[]) {
  const { protocols, diagnostics } = runText(LINE, set);
  return { metrics: protocols.p.metrics, diagnostics };
}

describe("a dense floor with checks every second", () => {
  it("locks although beacons queue, and stays locked", () => {
    const { metrics } = resultOf(
      "nodes={ count: 48, placement: { kind: grid, spacing: 15 m } }",
      "channel={ environment: office }",
      "radio.txPower=0 dBm",
      "radio.listening.interval=1 s",
    );
    expect(metrics.lockedShare).toBe(1);
    expect(metrics.facts["out-of-step"] ?? 0).toBe(0);
    // Without a lock, it lasts 48 days.
    expect(metrics.lifeDays.firstDead).toBeGreaterThan(150);
  });
});

describe("a node that hears nobody", () => {
  it("pays for no more than a strobe per beacon interval", () => {
    const { metrics } = resultOf(
      "nodes.count=1",
      "faults=[{ kind: partition, who: [node-1], at: 0 s, for: 70 min }]",
      "radio.listening.interval=2 s",
    );
    expect(metrics.lockedShare).toBe(0);
    // It and the gateway have about 15 beacon intervals each.
    expect(metrics.facts.beacon).toBeLessThan(36);
  });
});

describe("sleepy leaves", () => {
  const SLEEPY = ["radio.leaves={ kind: sleepy-leaf, pollInterval: 5 min }", "protocols.p.ttl=8"];
  const codesOf = ({ diagnostics }): string[] => diagnostics.map(({ code }) => code);

  it.each(["mean", "root"])("neither search nor count, also after a restart: %s", (coupling) => {
    const restart = "faults=[{ kind: down, who: all, at: 10 s, for: 10 s }]";
    // At 40 m, every second node sleeps, and the relays lose beacons on their weak links.
    const result = resultOf(
      ...SLEEPY,
      restart,
      "nodes.placement.spacing=50 m",
      `protocols.p.phase.coupling=${coupling}`,
    );
    expect(result.metrics).toMatchObject({
      lockedShare: 1,
      withinGuardShare: 1,
      orderParameter: expect.closeTo(1, 3),
      lockTimeS: expect.any(Number),
    });
    expect(codesOf(result)).not.toContain("startup-unfinished");
  });

  it.each([1, 2])("leave no lock to measure or pay for, if only %d gateways are awake", (gateways) => {
    const star = [...SLEEPY, `nodes={ count: 6, gateways: ${gateways}, placement: { kind: grid, spacing: 5 m } }`];
    const [result, without] = [resultOf(...star), resultOf(...star, "protocols.p.phase=off")];
    expect(result.metrics).toMatchObject({
      lockedShare: null,
      withinGuardShare: null,
      orderParameter: null,
      lockTimeS: null,
    });
    expect(result.metrics.lifeDays.firstDead / without.metrics.lifeDays.firstDead).toBeCloseTo(1, 2);
    expect(codesOf(result).filter((code) => !codesOf(without).includes(code))).toEqual(["phase-not-followed"]);
  });
});

describe("por alone", () => {
  it("runs without a sensor, and its strength changes the jitter but not the time to lock", () => {
    const ring =
      "{ duration: 30 min, nodes: { count: 19 }, topology: ring, protocols: { por: { coupling: kuramoto } } }";
    const [weak, strong] = [0.000001, 0.5].map(
      (strength) => runText(ring, [`protocols.por.strength=${strength}`]).protocols.por.metrics,
    );
    expect(weak.lockTimeS / strong.lockTimeS).toBeCloseTo(1, 1);
    expect(weak.residualJitterUs).toBeGreaterThan(strong.residualJitterUs);
  });
});
