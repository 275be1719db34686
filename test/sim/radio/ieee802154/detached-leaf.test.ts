/** A leaf without a parent only solicits parents, and attaches again when one returns. */
import { afterEach, describe, expect, it, vi } from "vitest";
import { Rpl } from "../../../../sim/net/rpl/rpl.ts";
import { CslWindows } from "../../../../sim/radio/ieee802154/csl-windows.ts";
import { Polling } from "../../../../sim/radio/ieee802154/polling.ts";
import { runText } from "../../../support/scenarios.ts";

const metricsOf = (text: string, ...set: string[]) => runText(text, set).protocols.p.metrics;

afterEach(() => {
  vi.restoreAllMocks();
});

describe("a sleepy leaf behind a dead relay", () => {
  const TEXT = `
title: A sleepy leaf behind a dead relay
duration: 12 h
warmup: 4 h
nodes: { count: 5, gateways: 1 }
topology: { kind: line }
radio: { kind: ieee802154, txPower: 8 dBm, listening: { kind: lpl, interval: 2 s }, leaves: { kind: sleepy-leaf, pollInterval: 1 h } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 4 h, lasts: 5 min, magnitude: [15 Hz, 30 Hz] } }
faults: [{ who: node-4, at: 0 s }]
protocols: { p: { kind: mqtt-sn, qos: -1, delta: 12 Hz, payload: binary } }
`;
  const RPL = ["routing=rpl", "rpl={ minInterval: 60 s, doublings: 10, probeInterval: off }"];

  it.each([
    { routes: "RPL", set: RPL, days: 174 },
    { routes: "static routes", set: [], days: 209 },
  ])("lasts about $days days with $routes, whatever the retry limit", ({ set, days }) => {
    for (const retries of [0, 3, 7]) {
      const { lifeDays, losses } = metricsOf(TEXT, ...set, `radio.retries=${retries}`);
      // The 8 h hold 24 attempts, give or take one.
      expect(Math.abs(lifeDays.firstDead / days - 1)).toBeLessThan(0.05);
      expect(losses["no-parent"]).toBeGreaterThan(0);
    }
  });

  it("lasts less than half as long if it still sends to that relay", () => {
    vi.spyOn(Polling.prototype, "hasLost").mockReturnValue(false);
    expect(metricsOf(TEXT, ...RPL).lifeDays.firstDead).toBeLessThan(100);
  });

  it("keeps to one attempt per 20 min if the relay had reported the loss of its route before", () => {
    const searches = vi.spyOn(Polling.prototype, "seekParent");
    const faults = "faults=[{ who: gateways, at: 10 min }, { who: [node-2, node-4], at: 1 h }]";
    const count = (duration: string) => {
      searches.mockClear();
      metricsOf(TEXT, ...RPL, faults, "radio.leaves.pollInterval=1 min", "warmup=0 s", `duration=${duration}`);
      // The steady run follows with its own leaves.
      return searches.mock.contexts.filter((polling, _, [ordinary]) => polling === ordinary).length;
    };
    const leaves = 2;
    expect(Math.abs(count("8 h") - count("4 h") - leaves * 12)).toBeLessThanOrEqual(leaves);
    expect(new Set(searches.mock.calls.flat()).size).toBe(leaves);
  });
});

describe("a leaf whose only parent is down for 10 min", () => {
  const TEXT = `
title: A leaf behind one relay
duration: 50 min
nodes: { count: 2, gateways: 1, placement: { kind: line, spacing: 65 m, gateway: end } }
channel: { pathLoss: { shadowing: 0 dB, asymmetry: 0 dB } }
radio: { kind: ieee802154 }
sensor: { kind: vibration, every: 20 s }
audience: sink
faults: [{ who: [node-1], at: 5 min, for: 10 min }]
protocols: { p: { kind: mqtt-sn, qos: -1 } }
`;
  const MAINS = "nodes.mains=[node-1]";
  const MOVING = "nodes.groups=[{ who: [node-2], mobility: { kind: gauss-markov, speed: 0.001 m/s } }]";
  const ROUTES = { "static routes": [], RPL: ["routing=rpl"], "a moving leaf": [MOVING] };
  const LEAVES = {
    "polls an always-on parent": [MAINS, "radio.leaves={ kind: sleepy-leaf, pollInterval: 1 h }"],
    "polls an LPL parent": [
      "nodes.placement.spacing=56 m",
      // The parent must wake over a distance that is over half of the gateway's range.
      "radio.ccaThreshold=5 dB",
      "radio.listening={ kind: lpl, interval: 1 s }",
      "radio.leaves=sleepy-leaf",
    ],
    "uses CSL": [MAINS, "radio.leaves={ kind: csl, period: 5 s }"],
  };
  const cases = Object.entries(ROUTES).flatMap(([routes, routeSet]) =>
    Object.entries(LEAVES).map(([leaf, leafSet]) => ({ routes, leaf, set: [...routeSet, ...leafSet] })),
  );

  it.each(cases)("attaches to it again if it $leaf, with $routes", ({ set }) => {
    const { aoiS, losses } = metricsOf(TEXT, ...set);
    expect(losses["no-parent"]).toBeGreaterThan(20);
    // The pause between attempts has grown to about the length of the outage.
    expect(aoiS.max).toBeGreaterThan(600);
    expect(aoiS.max).toBeLessThan(2 * 600 + 100);
    expect(metricsOf(TEXT, ...set, "warmup=30 min").deliveryRatio).toBeGreaterThan(0.95);
  });

  it.each(Object.entries(LEAVES))("does not poll under RPL if it %s: only a response ends its search", (_, set) => {
    vi.spyOn(Rpl.prototype, "unicastDio").mockImplementation(() => {});
    expect(metricsOf(TEXT, "routing=rpl", ...set).aoiS.max).toBeGreaterThan(40 * 60);
  });

  it("sends no reading to it with CSL either, unless it ignores that it is detached", () => {
    const unanswered = () => metricsOf(TEXT, "routing=rpl", ...LEAVES["uses CSL"]).losses["no-acknowledgement"];
    expect(unanswered()).toBe(4);
    vi.spyOn(CslWindows.prototype, "hasLost").mockReturnValue(false);
    expect(unanswered()).toBeGreaterThan(20);
  });
});
