// Invariants are checks that watch a whole run. Each is tested here with a deliberately faulty protocol, battery or energy ledger.
// `violationsOf(network, protocol, tamper?)` runs a network and returns its violations as "invariant: description"; `tamper`
// alters the simulation beforehand. `test/sim/faults/` checks that correct protocols violate nothing.

import { describe, expect, it } from "vitest";
import { createKibam } from "../../../models/battery/kibam.ts";
import { POWER_STATE } from "../../../sim/energy/ledger.ts";
import { World } from "../../../sim/world.ts";
import { DutyCycleChecker } from "../../../src/run/invariants/duty-cycle.ts";
import { MemoryChecker } from "../../../src/run/invariants/memory.ts";
import { MessageChecker } from "../../../src/run/invariants/messages.ts";
import { Violations } from "../../../src/run/invariants/violation.ts";
import { textsOf, valuesOf } from "../../support/diagnostics.ts";
import { withOutages } from "../../support/drawn-faults.ts";
import { broken, violationsOf } from "../../support/invariants.ts";
import { loraWorld } from "../../support/lora-worlds.ts";
import { PROTOCOLS } from "../../support/protocols.ts";
import { runText } from "../../support/scenarios.ts";
import { flooder, hoarder, toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf } from "../../support/worlds.ts";

const NAMES = ["node-0", "node-1", "node-2"];
/** A lossless line of a gateway and two sensors with 20 samples each. Node 1 is down from 30 % to 50 % of the run. */
const spec = withOutages(worldOf({ ...PLAIN, nodes: 3, samples: 20, bitRate: 250_000 }), [
  { node: 1, from: 0.3, lasts: 0.2, keepsMemory: true },
]);
/** A correct toy protocol that floods every reading above 50. */
const correctProtocol = flooder(50);
/** Three LoRa nodes with an SNR of 10 dB on every link. */
const loraNetwork = (settings, { durationUs = 60e6 } = {}) => loraWorld(3, () => 10, settings, durationUs);

/** The invariants that a scenario with one protocol violates, and the rest of its result. */
function check(text: string) {
  const result = runText(`title: checked\nsensor: { kind: vibration, every: 1 min }\n${text}`, [], { isChecked: true });
  const [{ violations, metrics }] = Object.values(result.protocols);
  return { violated: violations!.map(({ invariant }) => invariant), metrics, warnings: textsOf(result) };
}

it("reports no violation for a correct run", () => {
  expect(violationsOf(spec, correctProtocol)).toEqual([]);
});

describe("the message invariants", () => {
  it("report a delivery that was never sent, and a duplicate delivery", () => {
    expect(violationsOf(spec, broken.inventor).join()).toContain("host.published");
    expect(violationsOf(spec, broken.repeater).join()).toContain("twice");
  });

  // Node 1 publishes samples, taken at these seconds, under one timestamp. The clock of a node is corrected at 76 s.
  it.each([
    ["two samples across the correction", [40, 100], 1, 2, []],
    ["a third delivery of these", [40, 100], 1, 3, ["twice"]],
    ["one sample twice across the correction", [40, 40], 1, 0, ["twice"]],
    ["the second sample twice", [40, 100, 100], 1, 0, ["twice"]],
    ["two samples after the correction", [80, 100], 1, 0, ["twice"]],
    ["two samples across another node's correction", [40, 100], 2, 0, ["twice"]],
  ])("judge a recurring timestamp: %s", (_, takenS, corrected, deliveries, expected) => {
    const violations = new Violations(NAMES);
    const faults = [{ kind: "clock", nodes: [corrected], atUs: 0, untilUs: 76e6, aheadUs: 60e6, driftPpm: 0 }];
    const checker = new MessageChecker({ ...spec, faults }, violations);
    for (const node of [0, 1]) checker.booted(node, 0);
    for (const s of takenS) checker.published(1, s, 100_000, s * 1e6, 100e6);
    for (let i = 0; i < deliveries; i++) checker.delivered(0, spec.nodes[1].name, 100_000, 0, 1, 101e6);
    expect(violations.all().map(({ invariant }) => invariant)).toEqual(expected);
  });

  it("report activity at a node that is down", () => {
    const violations = new Violations(NAMES);
    const checker = new MessageChecker(spec, violations);
    // A node that is really down emits nothing, so the checker is denied the boot events instead.
    new World(spec, correctProtocol, [
      {
        published: (...args) => checker.published(...args),
        delivered: (...args) => checker.delivered(...args),
      },
    ]).run();
    expect(violations.all()[0].invariant).toBe("down");
  });
});

describe("the energy invariant", () => {
  it("is violated if transmissions cost nothing", () => {
    const found = violationsOf(spec, correctProtocol, ({ ledger }) => {
      const setRadio = ledger.setRadio.bind(ledger);
      ledger.setRadio = (node, state, atUs) =>
        setRadio(node, state === POWER_STATE.transmit ? POWER_STATE.listen : state, atUs);
    });
    expect(found.join()).toMatch(/^energy: node-\d (drew|was billed)/);
  });

  it("is violated if a battery loses more charge than its node draws", () => {
    const nodes = spec.nodes.map((node) => {
      const { battery } = node;
      if (battery === undefined) return node;
      const draw: typeof battery.draw = (states, at, { currentA, durationS }) =>
        battery.draw(states, at, { currentA: 1.001 * currentA, durationS });
      return { ...node, battery: { ...battery, draw } };
    });
    expect(violationsOf({ ...spec, nodes }, correctProtocol).join()).toMatch(
      /^energy: node-\d drew .* mC.* lost .* mC/,
    );
  });

  it("allows stranded charge in an empty KiBaM battery, up to the content of its bound well", () => {
    const battery = createKibam({ capacityC: 0.05, availableFraction: 0.6, recoveryPerS: 1e-4 });
    const violationsWithDraw = (draw: typeof battery.draw) => {
      let world: World | undefined;
      const nodes = spec.nodes.map((node) => ({ ...node, battery: node.battery && { ...battery, draw } }));
      const violations = violationsOf({ ...spec, nodes, faults: [] }, correctProtocol, (one) => {
        world = one;
      });
      expect(world!.diedUs[2]).toBeLessThan(spec.durationUs);
      return violations;
    };
    expect(violationsWithDraw(battery.draw)).toEqual([]);
    /** Correct until it suddenly empties, with nine tenths of its charge left. */
    const collapsing: typeof battery.draw = (states, at, load) => {
      battery.draw(states, at, load);
      if (battery.remainingC(states, at) < 0.9 * battery.capacityC) states.fill(0, at, at + battery.stateNumbers);
    };
    expect(violationsWithDraw(collapsing).join()).toMatch(/^energy/);
  });

  it("tolerates the rounding of depletion to a microsecond on a high-power board", () => {
    const { violated, metrics } = check(`duration: 2 min
nodes: { count: 4, board: raspberry-pi-4 }
topology: line
battery: { kind: linear, capacity: 1.2345678 mAh }
protocols: { send-all: }`);
    expect(metrics.lifeDays!.projected).toBe(false);
    expect(violated).toEqual([]);
  });

  it("is violated if a node is charged for a radio that is off", () => {
    const found = violationsOf(spec, correctProtocol, ({ ledger }) => ledger.book(1, POWER_STATE.listen, 1));
    expect(found.join()).toContain("energy: node-1 was up for");
  });
});

it("the duty-cycle invariant reports a node that exceeds its airtime", () => {
  const limited = { dutyRule: "hour", shares: [0.0001] } as const;
  // The checker always applies the limit, whether or not the radios obey it.
  const violatedBy = ({ obeysLimit }) => {
    const world = loraNetwork(obeysLimit ? limited : {}, { durationUs: 600e6 });
    const sensors = worldOf({ ...PLAIN, nodes: 3, samples: 500 }).nodes;
    const nodes = world.nodes.map((node, i) => ({ ...node, sensor: sensors[i].sensor }));
    const violations = new Violations(NAMES);
    const checker = new DutyCycleChecker(violations);
    checker.begin(new World(loraNetwork(limited), correctProtocol));
    new World({ ...world, nodes }, correctProtocol, [checker]).run();
    return violations.all().map(({ invariant }) => invariant);
  };
  expect(violatedBy({ obeysLimit: true })).toEqual([]);
  expect(violatedBy({ obeysLimit: false })).toEqual(["duty-cycle"]);
});

describe("airtime across a reboot", () => {
  const transmitFor = ({ secondsAfterBoot }) => {
    const violations = new Violations(NAMES);
    const checker = new DutyCycleChecker(violations);
    // The limit is 36 s an hour.
    const world = loraNetwork({ dutyRule: "hour", shares: [0.01] });
    checker.begin(new World(world, correctProtocol));
    // Node 1 transmits without pause, and reboots at 30 s.
    for (let second = 0; second <= 30 + secondsAfterBoot; second++) {
      if (second === 30) checker.booted(1, second * 1e6);
      checker.frameOnAir(1, second * 1e6, 1e6);
    }
    return { violated: violations.all().map(({ invariant }) => invariant), excess: checker.rebootExcess };
  };

  it("is not a violation as long as the node has kept the limit since its boot", () => {
    expect(transmitFor({ secondsAfterBoot: 5 })).toEqual({ violated: [], excess: undefined });
    // 29 s over the limit in all, but not more than 36 s since the boot.
    expect(transmitFor({ secondsAfterBoot: 35 })).toEqual({
      violated: [],
      excess: { node: 1, bootUs: 30e6, excessUs: expect.closeTo(29e6) },
    });
    expect(transmitFor({ secondsAfterBoot: 37 }).violated).toEqual(["duty-cycle"]);
  });
});

it("the memory invariant reports unbounded state, but not a bounded queue of large messages that is still filling", () => {
  /** A protocol whose state grows by a 100-byte message every fourth sample up to `capacity`, as a list or joined into one buffer. */
  const queueing = ({ capacity, isJoined = false, wrap = (queue) => queue }) =>
    toyProtocol(() => {
      let count = 0;
      return {
        scanSamples: (_block, from) => from,
        onSample(block, index) {
          count = Math.min(capacity, Math.floor((block.firstOrdinal + index) / 4));
        },
        snapshot: () => wrap(isJoined ? new Uint8Array(100 * count) : Array(count).fill(new Uint8Array(100))),
      };
    });
  const violatedBy = (protocol: typeof hoarder, { samples = 400 } = {}) => {
    const violations = new Violations(NAMES);
    // States of up to 40 characters may grow freely.
    const checker = new MemoryChecker(violations, 40);
    const world = new World(worldOf({ ...PLAIN, nodes: 3, samples }), protocol);
    world.runUntil(world.spec.durationUs / 2);
    checker.atMidpoint(world);
    world.run();
    checker.end(world);
    return violations.all().map(({ invariant }) => invariant);
  };
  expect(violatedBy(PROTOCOLS.deadband)).toEqual([]);
  expect(violatedBy(hoarder)).toEqual(["memory"]);
  expect(violatedBy(queueing({ capacity: 16 }), { samples: 60 })).toEqual([]);
  expect(violatedBy(queueing({ capacity: Infinity }))).toEqual(["memory"]);
  expect(violatedBy(queueing({ capacity: Infinity, isJoined: true }))).toEqual(["memory"]);
  // The queue reaches 99 messages.
  const declaring = (wrap) => violatedBy(queueing({ capacity: Infinity, wrap }));
  expect(declaring((queue) => ({ queue, queueLimits: { queue: 100 } }))).toEqual([]);
  expect(declaring((queue) => ({ queue, queueLimits: { queue: 90 } }))).toEqual(["memory"]);
  expect(declaring((queue) => ({ queue, leak: queue, queueLimits: { queue: 100 } }))).toEqual(["memory"]);
});

it.each(["mqtt", "mqtt-sn"])("the filling queues of an overloaded %s broker get a warning and no violation", (kind) => {
  const overloaded = `title: slow links
duration: 3 min
nodes: { count: 8, gateways: 1, bootSpread: 0 s }
topology: { kind: complete, link: { kind: ideal, latency: [400 ms, 400 ms] } }
traffic: { kind: periodic, every: 2 s, size: 40 B }
audience: all
protocols: { ${kind}: { qos: 1${kind === "mqtt" ? ", inflightMessages: 1" : ""} } }`;
  const { protocols, diagnostics } = runText(overloaded, [], { isChecked: true });
  expect(protocols[kind].violations).toEqual([]);
  expect(valuesOf(diagnostics, "queues-growing")).toEqual({ node: "gateway" });
});

describe("the recovery invariant", () => {
  // The gateway is down from 10 % to 20 % of the run, and reboots without its state.
  const withGatewayReboot = withOutages(worldOf({ ...PLAIN, nodes: 2, samples: 1000 }), [
    { node: 0, from: 0.1, lasts: 0.1, keepsMemory: false },
  ]);

  it("is violated if the rebooted gateway ignores other nodes", () => {
    /** Nodes greet once at start-up, and accept messages only from nodes whose greeting they received. */
    const greetOnce = toyProtocol((host) => {
      const known = new Set<number>();
      return {
        start: () => host.broadcast(Uint8Array.of(0), 0),
        scanSamples: (_block, from) => from,
        onSample(block, index) {
          const ordinal = block.firstOrdinal + index;
          host.published(ordinal, ordinal);
          host.broadcast(new TextEncoder().encode(JSON.stringify([host.name, ordinal])), 0);
        },
        onFrame(frame, from) {
          if (frame.length === 1) known.add(from);
          else if (known.has(from))
            host.deliver(...(JSON.parse(new TextDecoder().decode(frame)) as [string, number]), 0, 1);
        },
      };
    });
    expect(violationsOf(withGatewayReboot, greetOnce).join()).toMatch(/^recovery: node-\d published \d+ messages/);
  });

  it("holds if the gateway would also filter the messages without the fault", () => {
    const { violated, metrics } = check(`duration: 1 h
nodes: { count: 3 }
topology: complete
encoder: { kind: level-hdc, dimensions: 64, range: [-1000, 1000] }
reporting: { silence: 3 min }
protocols: { resonance: { semanticDedup: 8 } }
faults: [{ kind: jammed, who: node-1, at: 10 min, for: 1 s }]`);
    expect(metrics.transmissions).toBeGreaterThan(45);
    expect(metrics.deliveries).toBeLessThanOrEqual(3);
    expect(violated).toEqual([]);
  });

  it("holds if all nodes deliver again", () => {
    expect(violationsOf(withGatewayReboot, correctProtocol)).toEqual([]);
  });
});

it("a run is aborted if simulated time stops advancing", () => {
  const spinner = (delayUs: number) =>
    toyProtocol((host) => {
      let turns = 0;
      // Just above the limit of about a million events at one instant.
      return { start: () => host.setTimer(0, 0), onTimer: () => ++turns < 1_020_000 && host.setTimer(0, delayUs) };
    });
  const alone = worldOf({ ...PLAIN, nodes: 2, samples: 1, bootSpreadUs: 1_000_000 });
  expect(() => violationsOf(alone, spinner(0))).toThrow(
    expect.objectContaining({ facts: expect.objectContaining({ limit: "events at one instant" }) }),
  );
  expect(violationsOf(alone, spinner(1))).toEqual([]);
});
