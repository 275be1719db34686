// Phase locking (`phase: {}`) aligns the wake-ups of low-power listening through beacons. It comes from the Resonance protocol;
// these tests add it to others. `lockedShare` is the share of nodes that lock, and `metrics.facts` are event counters.

import { describe, expect, it } from "vitest";
import { defineProtocol } from "../../sim/protocol/custom/define-protocol.ts";
import { VERSION } from "../../sim/protocol/resonance/v-frames/frame-format.ts";
import { loadScenario, run } from "../../src/index.ts";
import { SetupError } from "../../src/run/base/setup-error.ts";
import { spaceOf } from "../study/search/space/support.ts";
import { ifKind } from "../support/kinds.ts";
import { runText } from "../support/scenarios.ts";

const TEXT = `
title: Phase locking for all
duration: 20 min
warmup: 5 min
nodes: { count: 4, placement: { kind: grid, spacing: 15 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, phase: steered } }
sensor: { kind: vibration, every: 30 s }
protocols: { p: send-all }
`;
const resultOf = (entry, ...set) => runText(TEXT, [`protocols.p={ ${entry} }`, ...set]).protocols.p;

describe("phase: off", () => {
  it.each([
    ["send-all, route: flood", "send-all, route: flood"],
    ["mqtt-sn", "mqtt-sn"],
    ["resonance-por", "resonance"],
  ])("makes %s run as %s does by default", (kind, plain) => {
    const set = ["duration=1 min", "warmup=0 s", "encoder={ kind: level-hdc, range: [20 Hz, 80 Hz] }"];
    expect(resultOf(`kind: ${kind}, phase: off`, ...set).digest).toBe(resultOf(`kind: ${plain}`, ...set).digest);
  });

  it.each(["send-all", "resonance-por"])("stays off when a flood of %s is tuned", (kind) => {
    const phasePaths = (...set) =>
      spaceOf([`protocols.p={ kind: ${kind}, route: flood }`, ...set])
        .parameters.flatMap(({ patches }) => patches.flatMap(Object.keys))
        .filter((path) => path.includes(".phase"));
    expect(phasePaths()).toEqual(expect.arrayContaining(["protocols.p.phase.search", "protocols.p.phase.beacon"]));
    expect(phasePaths("protocols.p.phase=off")).toEqual([]);
  });
});

describe("phase locking", () => {
  it.each([
    "mqtt",
    "mqtt-sn",
    "coap",
    "send-all",
    "prediction, delta: 0.1",
    ...ifKind("latent-stream", "latent-stream, dimensions: 16"),
  ])("locks the nodes under %s, which send beacons without loss of delivery ratio", (kind) => {
    const [{ metrics: without }, { metrics }] = [resultOf(`kind: ${kind}`), resultOf(`kind: ${kind}, phase: {}`)];
    expect(without.lockedShare).toBe(null);
    expect(metrics.lockedShare).toBe(1);
    expect(metrics.facts.malformed ?? 0).toBe(0);
    expect(metrics.facts.beacon).toBeGreaterThan(0);
    expect(metrics.deliveryRatio).toBeGreaterThan(without.deliveryRatio - 0.02);
  });

  it("saves energy for floods of plain values, as it does for vectors", () => {
    const [without, locked] = ["", ", phase: {}"].map(
      (more) => resultOf(`kind: send-all, route: flood${more}`).metrics,
    );
    expect(locked.energyWithoutIdleListeningJ).toBeLessThan(0.5 * without.energyWithoutIdleListeningJ);
  });

  it("does not collide with CoAP's timer IDs, which are numbered by node", () => {
    const set = ["nodes.count=70", "nodes.placement.spacing=2 m", "duration=8 min", "sensor.every=2 min"];
    expect(resultOf("kind: coap, phase: {}", ...set).metrics.lockedShare).toBe(1);
  });

  it("does not interfere with a custom protocol's timers, frames or checked states", () => {
    const states = new Set();
    const mine = defineProtocol({
      summary: "Broadcasts bytes that begin like a beacon.",
      node(host) {
        let received = false;
        return {
          start: () => host.setTimer(64, 400e6),
          onTimer: () => host.broadcast(Uint8Array.of(VERSION, ...new Uint8Array(55)), 0),
          onFrame: () => {
            received = true;
          },
          snapshot: () => ({ received }),
        };
      },
      check: (nodes) => nodes.forEach(({ state }) => void states.add(state.received)),
    });
    const scenario = loadScenario({ text: TEXT }, { protocols: { mine }, set: ["protocols.mine.phase={}"] });
    const { metrics, violations } = run(scenario, { isChecked: true }).result.protocols.mine;
    expect(violations).toEqual([]);
    expect(metrics.lockedShare).toBe(1);
    expect([...states]).toEqual([false, true]);
  });

  it.each([
    ["kind: mqtt", "radio=wifi"],
    ...ifKind("meshtastic", ["kind: meshtastic", "radio=lora"]),
    // por is phase locking on its own, so it needs no other change to be rejected.
    ["kind: por", "seed=1"],
  ])("is rejected for %s with %s", (entry, change) => {
    expect(() => resultOf(`${entry}, phase: {}`, change)).toThrow(SetupError);
  });
});

it("a sleepy leaf seeks a new parent among relays whose steered intervals are no whole microseconds", () => {
  const { metrics } = resultOf(
    "kind: send-all, phase: {}",
    "routing=rpl",
    "radio.leaves=sleepy-leaf",
    "nodes.placement={ kind: line, spacing: 45 m, gateway: end }",
    "channel.pathLoss.shadowing=0 dB",
    "faults=[{ who: main-relay, at: 6 min, for: 5 min }]",
  );
  expect(metrics.disMessages).toBeGreaterThan(0);
});
