// The node is at −94 dBm from its gateway: above the sensitivity, and below the threshold of its channel checks.
import * as fc from "fast-check";
import { afterEach, expect, it, vi } from "vitest";
import { VirtualHost } from "../../../../../sim/node/virtual-host.ts";
import { ListeningBudget } from "../../../../../sim/protocol/resonance/alignment/listening-budget.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";
import { runText } from "../../../../support/scenarios.ts";

const SCENARIO = `
duration: 2 h
warmup: 1 h
outOfRange: simulate
nodes: { count: 1, gateways: 1, placement: { kind: line, spacing: 65 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 2 s } }
channel: { pathLoss: { kind: log-distance, exponent: 3, shadowing: 0 dB } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50, noise: 1, episode: { every: 10 min, lasts: 3 min, magnitude: [15, 25] } }
encoder: { kind: level-hdc, dimensions: 96, range: [20, 80] }
audience: sink
protocols: { resonance: { threshold: 0.15, route: flood, alignment: { encoders: 1 } } }`;
const PLAIN = "protocols.resonance.alignment=off";

const metricsOf = (...set: string[]) => runText(SCENARIO, set).protocols.resonance.metrics;

afterEach(() => vi.restoreAllMocks());

it.each([
  ["radio.listening.interval=125 ms"],
  ["radio.listening.interval=2 s"],
  ["protocols.resonance.alignment.anchors=1000"],
  ["security=tls"],
  ["faults=[{ kind: down, who: gateways, at: 0 s, for: 10 min }]"],
])("aligns a node that the gateway cannot wake, and lets it sleep again, with %s", (setting) => {
  const [aligned, plain] = [metricsOf(setting), metricsOf(setting, PLAIN)];
  expect(aligned).toMatchObject({ alignedShare: 1, deliveryRatio: 1 });
  expect(aligned.lifeDays.firstDead / plain.lifeDays.firstDead).toBeGreaterThan(0.98);
});

it("does not align it if its receiver stays off", () => {
  vi.spyOn(VirtualHost.prototype, "stayAwake").mockImplementation(() => {});
  expect(metricsOf()).toMatchObject({ alignedShare: 0, deliveryRatio: 0 });
});

it("keeps no receiver on where the gateway can wake it", () => {
  const stayAwake = vi.spyOn(VirtualHost.prototype, "stayAwake");
  expect(metricsOf("nodes.placement.spacing=30 m").alignedShare).toBe(1);
  expect(stayAwake).not.toHaveBeenCalled();
});

it("spends under 5 µA on a gateway that acknowledges but never answers, and far more without the budget", () => {
  const { send } = VirtualHost.prototype;
  vi.spyOn(VirtualHost.prototype, "send").mockImplementation(function (this: VirtualHost, ...call) {
    if (!this.isGateway) send.apply(this, call);
  });
  const extraA = () => metricsOf("duration=48 h").meanCurrentA - metricsOf("duration=48 h", PLAIN).meanCurrentA;
  expect(extraA()).toBeLessThan(5e-6);
  vi.spyOn(ListeningBudget.prototype, "startWait").mockReturnValue(8e6);
  expect(extraA()).toBeGreaterThan(40e-6);
});

it("never listens for longer than the initial budget, its refill and the chunks' credit, even if restored", async () => {
  const anySteps = fc.array(fc.tuple(fc.nat(10e6), fc.boolean()), { minLength: 50, maxLength: 200 });
  const law = (steps) => {
    let [budget, nowUs, listenedUs, chunks] = [new ListeningBudget(1e6), 0, 0, 0];
    for (const [gapUs, hasNewChunk] of steps) {
      if (hasNewChunk) budget.earn(nowUs);
      const waitUs = budget.startWait(nowUs);
      // A full wait lasts four strobes.
      reach("the budget cuts a wait short", waitUs < Math.min(gapUs, 4e6));
      listenedUs += Math.min(gapUs, waitUs);
      budget = new ListeningBudget(1e6, budget.state);
      nowUs += gapUs;
      chunks += Number(hasNewChunk);
    }
    expect(listenedUs).toBeLessThanOrEqual(64e6 + 0.0005 * nowUs + 50_000 * chunks + 1);
  };
  await assertProperty(["the budget cuts a wait short"], fc.property(anySteps, law));
});
