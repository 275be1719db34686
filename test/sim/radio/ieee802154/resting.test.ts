/** `restRadio` turns off the receiver of always-on and LPL nodes; elsewhere the run warns, as it does of an ignored `drivesRadio`. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { nrf52840 } from "../../../../models/board/nrf52-boards.ts";
import { RADIO_MODE, TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { defineProtocol } from "../../../../sim/protocol/custom/define-protocol.ts";
import { frameWakeC } from "../../../../sim/radio/ieee802154/wake-up-charge.ts";
import { registerCustomKind } from "../../../../src/scenario/custom-kinds.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { runText } from "../../../support/scenarios.ts";
import { ALWAYS_ON, Harness } from "./harness.ts";

const LPL = {
  kind: "lpl",
  intervalUs: 20_000,
  guardUs: 1000,
  phase: "independent",
  spreadUs: 0,
  clockTolerancePpm: 20,
} as const;
const SECOND_US = 1e6;

describe.each([ALWAYS_ON, LPL])("a resting $kind node", (policy) => {
  function resting(): Harness {
    const harness = new Harness(() => 30, [policy, policy]);
    harness.medium.rest(1, true);
    return harness;
  }

  it("receives nothing and draws nothing until it resumes", () => {
    const harness = resting();
    harness.sendAt(1000, 0, TO_ALL, 50, 1);
    harness.sendAt(100_000, 0, 1, 50, 2);
    harness.run(SECOND_US);
    expect(harness.spentUs(1, "off")).toBe(SECOND_US);
    expect(harness.spentUs(1, "listen")).toBe(0);
    harness.medium.rest(1, false);
    harness.sendAt(SECOND_US + 1000, 0, 1, 50, 3);
    harness.run(2 * SECOND_US);
    expect(harness.of("delivered").map(({ detail }) => detail)).toEqual(["3"]);
    expect(harness.of("ended").map(({ detail }) => detail)).toEqual(["sent", "lost", "acknowledged"]);
  });

  it("wakes to send, and rests again", () => {
    const harness = resting();
    harness.sendAt(1000, 1, 0);
    expect(harness.run(SECOND_US).count("ended", "acknowledged")).toBe(1);
    expect(harness.spentUs(1, "off")).toBeGreaterThan(SECOND_US - 2 * LPL.intervalUs);
  });

  it("listens again after a reboot", () => {
    const harness = resting();
    harness.medium.powerDown(1);
    harness.medium.powerUp(1);
    harness.sendAt(1000, 0, 1);
    expect(harness.run(SECOND_US).of("delivered")).toHaveLength(1);
  });
});

it("whenever nodes rest or resume, every frame ends, and each radio settles in the state last asked for", async () => {
  const node = fc.integer({ min: 0, max: 3 });
  const action = fc.record({
    atUs: fc.nat(30).map((n) => n * 977),
    node,
    to: node,
    isResting: fc.option(fc.boolean(), { freq: 2 }),
  });
  const policies = fc.array(fc.constantFrom(ALWAYS_ON, LPL), { minLength: 4, maxLength: 4 });
  await fc.assert(
    fc.property(policies, fc.array(action, { minLength: 10, maxLength: 30 }), (policies, actions) => {
      const harness = new Harness((from, to) => [30, 12, -2][Math.abs(from - to) - 1], policies);
      const { medium } = harness;
      for (const { atUs, node, to, isResting } of actions) {
        if (isResting === null) harness.sendAt(atUs, node, to === node ? TO_ALL : to);
        else harness.at(atUs, () => medium.rest(node, isResting));
      }
      harness.run(30 * SECOND_US);
      expect(harness.of("ended")).toHaveLength(actions.filter(({ isResting }) => isResting === null).length);
      const before = policies.map((_, node) => harness.spentUs(node, "off"));
      harness.run(31 * SECOND_US);
      policies.forEach((policy, node) => {
        const isResting = medium.listening.isResting(node);
        expect(medium.air.mode[node]).toBe(isResting || policy === LPL ? RADIO_MODE.asleep : RADIO_MODE.listening);
        expect(harness.spentUs(node, "off") - before[node]).toBe(isResting ? SECOND_US : 0);
      });
    }),
  );
});

describe("a protocol that rests between its broadcasts", () => {
  const model = (drivesRadio: boolean) =>
    defineProtocol({
      summary: "Broadcasts every second, and rests otherwise.",
      needsNoSensor: true,
      traits: () => (drivesRadio ? { drivesRadio } : {}),
      node: (host) => ({
        start() {
          if (host.isGateway) return;
          host.restRadio?.(true);
          host.setTimer(0, SECOND_US);
        },
        onTimer() {
          host.restRadio?.(false);
          host.broadcast(new Uint8Array(20), 0);
          host.setTimer(0, SECOND_US);
        },
        onSendOutcome: () => host.restRadio?.(true),
      }),
    });
  const [plain, driving] = [false, true].map((drives) => registerCustomKind({ name: "rester", model: model(drives) }));
  const run = (radio: string, kind = plain) =>
    runText(
      `
title: Resting
duration: 10.5 s
nodes: { count: 1, bootSpread: 0 s, placement: { kind: line, spacing: 5 m } }
radio: ${radio}
channel: { environment: open-field }
sensor: none
protocols: { p: { kind: ${kind} } }`,
      [],
      { isChecked: true },
    );
  const ignored = (radio: string) => run(radio).diagnostics.find(({ code }) => code === "radio-stays-on")?.values.nodes;

  it("pays for ten wake-ups and back-offs, and keeps the energy invariant", () => {
    const { protocols, diagnostics } = run("{ kind: ieee802154, listening: always-on }");
    const warnings = textsOf({ diagnostics });
    const { idleListening } = protocols.p.metrics.energyByStateJ;
    const wakeJ = frameWakeC(nrf52840, 0) * nrf52840.supplyV;
    // The longest back-off, the CCA and the turnaround.
    const accessJ = 2560e-6 * nrf52840.radios.ieee802154.receiveA * nrf52840.supplyV;
    expect(idleListening).toBeGreaterThan(10 * wakeJ);
    expect(idleListening).toBeLessThan(10 * (wakeJ + accessJ));
    expect(protocols.p.violations).toEqual([]);
    expect(warnings).toEqual([]);
  });

  it("is warned where the radio keeps its own schedule", () => {
    expect(ignored("{ kind: ieee802154, listening: lpl }")).toBeUndefined();
    for (const mode of ["sleepy-leaf", "csl"])
      expect(ignored(`{ kind: ieee802154, listening: ${mode} }`)).toEqual(["node-1"]);
  });

  it("is warned that drivesRadio does not bypass the MAC", () => {
    const warnings = textsOf(run("{ kind: ieee802154, listening: always-on }", driving));
    expect(warnings).toEqual([expect.stringContaining("usesPhy")]);
  });
});
