/**
 * Invariants of small random IEEE 802.15.4 networks, for every protocol. `radioRecipe` generates 2 to 6 nodes with various MAC modes
 * and batteries; node 0 is the gateway. A digest is a hash of the events of a node or a run.
 * `broken` holds deliberately faulty protocols: `inventor` and `repeater` deliver wrongly, and `dicer` broadcasts random numbers.
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { POWER_STATE, POWER_STATE_COUNT, type PowerState } from "../../../sim/energy/ledger.ts";
import type { Protocol } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";
import { broken, violationsOf } from "../../support/invariants.ts";
import {
  type RadioRecipe,
  radioRecipe,
  radioWorldOf,
  withWindows as withCslLeaves,
} from "../../support/radio-worlds.ts";
import { toyProtocol } from "../../support/toy-protocols.ts";
import { protocol as mqtt } from "../protocol/baseline/mqtt/support.ts";

const encoder = builtInCatalogues.encoders["level-hdc"].build(
  { dimensions: 384, range: [0, 100], levels: undefined },
  { key: streamKey("test", "encoder"), earlyRange: undefined },
);
const context = { encoder, epochMs: 1_767_225_600_000, audience: "all" as const };
const flood = { forward: { kind: "flood" as const }, ttl: 4, jitter: 20_000, seenCache: 64, heartbeat: "off" as const };
const { resonance, "resonance-por": resonancePor, deadband } = builtInCatalogues.protocols;
const phase = {
  coupling: "mean",
  strength: 0.5,
  beacon: 4_000_000,
  search: 500_000,
  guard: 5000,
  period: 125_000,
} as const;
const resonanceSettings = {
  threshold: 0.2,
  semanticDedup: 0,
  framing: "protobuf",
  alignment: "off",
  phase: "off",
  filter: { scope: "own" },
  ...flood,
} as const;
const toSink = { ...context, audience: "sink" as const };

const PROTOCOLS: { readonly [name: string]: Protocol } = {
  "mqtt, QoS 0": mqtt({ qos: 0, keepAlive: 5_000_000 }),
  "mqtt, QoS 1, all": mqtt({ qos: 1 }, "all"),
  "mqtt-deadband": mqtt({ qos: 1, delta: 20 }),
  "resonance, flood": resonance.build({ ...resonanceSettings, vector: "trit5", route: "flood" }, context),
  "resonance-por": resonancePor.build({ ...resonanceSettings, vector: "trit5", route: "flood", phase }, context),
  "resonance, two fragments": resonance.build({ ...resonanceSettings, vector: "ternary2", route: "flood" }, context),
  "resonance, tree": resonance.build({ ...resonanceSettings, vector: "trit5", route: "tree" }, toSink),
  deadband: deadband.build({ delta: 20, ...flood, route: "flood" }, context),
};

const RUNS = { numRuns: 12 };

/** The digest of each node, followed by that of the whole run. */
function runDigests(spec: WorldSpec, protocol: Protocol, observers: readonly Observer[] = []): string[] {
  const world = new World(spec, protocol, observers);
  world.run();
  return digestsOf(spec, world);
}

function digestsOf(spec: WorldSpec, world: World): string[] {
  return [...spec.nodes.map((_, node) => world.digest.nodeDigest(node)), world.digest.total()];
}

/** Runs a world and records, independently of its ledger, how long each live node's radio was off. */
function runWithOffTime(spec: WorldSpec, protocol: Protocol) {
  const world = new World(spec, protocol);
  const { ledger } = world;
  const offUs = spec.nodes.map(() => 0);
  const settle = (node: number, atUs: number) => {
    if (ledger.isUp(node) && ledger.radio(node) === POWER_STATE.off) offUs[node] += atUs - ledger.radioSince(node);
  };
  const setRadio = ledger.setRadio.bind(ledger);
  ledger.setRadio = (node, state, atUs) => {
    settle(node, atUs);
    setRadio(node, state, atUs);
  };
  const book = ledger.book.bind(ledger);
  ledger.book = (node, state, durationUs) => {
    // A channel sample that is booked afterwards: the radio was not off for that time.
    if (state !== POWER_STATE.cpu && ledger.radio(node) === POWER_STATE.off) offUs[node] -= durationUs;
    book(node, state, durationUs);
  };
  world.run();
  for (let node = 0; node < spec.nodes.length; node++) settle(node, world.kernel.nowUs);
  return { world, offUs };
}

/** Violations of the energy invariants: state residencies add up to the uptime, and charge is conserved. */
function energyViolations(spec: WorldSpec, protocol: Protocol, tamper: (world: World) => void = () => {}): string[] {
  const { world, offUs } = runWithOffTime(spec, protocol);
  tamper(world);
  const violations: string[] = [];
  spec.nodes.forEach(({ bootUs, battery, name }, node) => {
    const endUs = Math.min(world.diedUs[node], world.kernel.nowUs);
    const aliveUs = Math.max(0, endUs - bootUs);
    const timeInUs = (state: PowerState) => world.ledger.residency(node, state, endUs);
    const radioUs =
      timeInUs(POWER_STATE.listen) + timeInUs(POWER_STATE.sample) + timeInUs(POWER_STATE.transmit) + offUs[node];
    // The sleep current is a floor that is drawn throughout the uptime.
    if (timeInUs(POWER_STATE.sleep) !== aliveUs)
      violations.push(`${name} was alive for ${aliveUs}, floor ${timeInUs(POWER_STATE.sleep)}`);
    if (radioUs !== aliveUs) violations.push(`${name} was alive for ${aliveUs}, its radio for ${radioUs}`);
    for (let state = 0; state < POWER_STATE_COUNT; state++) {
      if (timeInUs(state as PowerState) < 0)
        violations.push(`${name} was in state ${state} for ${timeInUs(state as PowerState)}`);
    }
    if (battery === undefined) return;
    const missingC = world.chargeC(node, endUs) + world.depletion.remainingC(node)! - battery.capacityC;
    if (Math.abs(missingC) > UNSETTLED_C) {
      violations.push(`${name} drew ${missingC} C more than its battery lost`);
    }
  });
  return violations;
}

/** Late-booked charge that a depleted battery may have missed: 30 ms of listening at 6.53 mA, or a strobe's gaps. */
const UNSETTLED_C = 0.03 * 6.53e-3;

/** Checks a run's energy, and that it is the same with one kernel event per sample as with bulk scans. @returns its digests */
function expectAccountedAndSame(spec: WorldSpec, protocol: Protocol): string[] {
  let digests: string[] = [];
  const violations = energyViolations(spec, protocol, (world) => {
    digests = digestsOf(spec, world);
  });
  expect(violations).toEqual([]);
  expect(runDigests({ ...spec, takesShortcuts: false }, protocol)).toEqual(digests);
  return digests;
}

describe.each(Object.entries(PROTOCOLS))("%s in small random radio networks", (_name, protocol) => {
  it("violates no invariant: it delivers only what was sent, nothing twice, and time never runs backwards", async () => {
    await fc.assert(
      fc.property(radioRecipe, (recipe) => {
        expect(violationsOf(radioWorldOf(recipe), protocol)).toEqual([]);
      }),
      RUNS,
    );
  });

  it("conserves charge, and is unaffected by observers, an out-of-range node and per-sample events", async () => {
    await fc.assert(
      fc.property(radioRecipe, (recipe) => {
        const spec = radioWorldOf(recipe);
        const digests = expectAccountedAndSame(spec, protocol);
        const observer: Observer = { frameOnAir() {}, frameOutcome() {}, copiesOnAir() {}, delivered() {}, noted() {} };
        expect(runDigests(spec, protocol, [observer, observer])).toEqual(digests);
        const nodes = recipe.positions.length + 1;
        const hasOutOfRangeNode = true;
        const withExtraNode = runDigests(radioWorldOf(recipe, hasOutOfRangeNode), protocol);
        expect(withExtraNode.slice(0, nodes)).toEqual(digests.slice(0, nodes));
      }),
      RUNS,
    );
  });
});

describe("CSL leaves in small random radio networks", () => {
  const recipes = radioRecipe.map((recipe): RadioRecipe => ({ ...recipe, listening: "always-on", sleepyLeaves: true }));

  it.each(["mqtt, QoS 1, all", "resonance, flood", "resonance, tree"])("keep the same invariants: %s", async (name) => {
    const protocol = PROTOCOLS[name];
    await fc.assert(
      fc.property(recipes, fc.constantFrom(100_000, 1_000_000), (recipe, periodUs) => {
        const spec = withCslLeaves(radioWorldOf(recipe), periodUs);
        expect(violationsOf(spec, protocol)).toEqual([]);
        expectAccountedAndSame(spec, protocol);
      }),
      RUNS,
    );
  });
});

/** Protocols whose mains-powered gateway keeps transmitting after all other nodes have died. */
const GATEWAY_KEEPS_SENDING = new Set([PROTOCOLS["resonance-por"]]);

/** Runs past the depletion of all batteries; returns activity of dead nodes, survivors and pending events. */
function violationsAfterDepletion(recipe: RadioRecipe, capacityC: number, protocol: Protocol): string[] {
  const mortal = radioWorldOf({ ...recipe, capacityC });
  const hours = GATEWAY_KEEPS_SENDING.has(protocol) ? 0.5 : 4;
  const spec = { ...mortal, durationUs: mortal.durationUs + hours * 3600 * 1_000_000 };
  const violations: string[] = [];
  const checkAlive = (node: number, atUs: number, what: string) => {
    if (atUs > world.diedUs[node])
      violations.push(`node ${node}, dead since ${world.diedUs[node]}, ${what} at ${atUs}`);
  };
  const world: World = new World(spec, protocol, [
    {
      frameOnAir: (node, startUs) => checkAlive(node, startUs, "sends"),
      frameOutcome: (node, _from, atUs, outcome) => {
        if (outcome === "received") checkAlive(node, atUs, "receives");
      },
      delivered: (node, _origin, _timestampMs, _value, _hops, atUs) => checkAlive(node, atUs, "delivers"),
      published: (node, _ordinal, _timestampMs, _takenAtUs, atUs) => checkAlive(node, atUs, "publishes"),
    },
  ]);
  world.run();
  if (!world.diedUs.slice(1).every(Number.isFinite)) violations.push("a node is still alive");
  if (world.kernel.pending > 0 && !GATEWAY_KEEPS_SENDING.has(protocol))
    violations.push(`${world.kernel.pending} events are pending`);
  return violations;
}

describe.each(Object.entries(PROTOCOLS))("%s when all batteries are depleted", (_name, protocol) => {
  it("shows no activity of dead nodes, and leaves no events pending", async () => {
    await fc.assert(
      fc.property(radioRecipe, fc.constantFrom(0.02, 0.005, 0.001), (recipe, capacityC) => {
        expect(violationsAfterDepletion(recipe, capacityC, protocol)).toEqual([]);
      }),
      RUNS,
    );
  });
});

describe("the invariant checks", async () => {
  const recipe: RadioRecipe = {
    ...(await fc.sample(radioRecipe, { seed: 1, numRuns: 1 }))[0],
    positions: [
      { x: 30, y: 0 },
      { x: 0, y: 30 },
    ],
    listening: "lpl-independent",
    sleepyLeaves: false,
    samples: 12,
    capacityC: 7200,
    shadowingDb: 0,
  };
  const spec = radioWorldOf(recipe);

  it("are exercised: the runs contain frames, deliveries and deaths", () => {
    for (const [name, protocol] of Object.entries(PROTOCOLS)) {
      let [frames, deliveries] = [0, 0];
      new World(spec, protocol, [{ frameOnAir: () => frames++, delivered: () => deliveries++ }]).run();
      expect(frames, name).toBeGreaterThan(5);
      expect(deliveries, name).toBeGreaterThan(0);
    }
    const dying = new World(radioWorldOf({ ...recipe, capacityC: 0.001, listening: "always-on" }), PROTOCOLS.deadband);
    dying.run();
    expect(dying.diedUs[1]).toBeLessThan(dying.kernel.nowUs);
  });

  it("detect a spurious and a duplicate delivery", () => {
    expect(violationsOf(spec, broken.inventor).join()).toContain("never sent");
    expect(violationsOf(spec, broken.repeater).join()).toContain("twice");
  });

  it("detect an error of 1 µs in the energy ledger", () => {
    for (const state of [POWER_STATE.sleep, POWER_STATE.listen, POWER_STATE.sample, POWER_STATE.transmit]) {
      const [node, extraUs] = [1, 1];
      const tamper = (world: World) => world.ledger.book(node, state, extraUs);
      expect(energyViolations(spec, PROTOCOLS.deadband, tamper)).not.toEqual([]);
    }
    expect(energyViolations(spec, PROTOCOLS.deadband)).toEqual([]);
  });

  it("detect a surviving node and a timer that is never stopped", () => {
    expect(violationsAfterDepletion(recipe, 7200, PROTOCOLS.deadband).join()).toContain("still alive");
    const ticking = toyProtocol((host) => ({
      start: () => host.setTimer(0, 60_000_000),
      onTimer: () => host.setTimer(0, 60_000_000),
    }));
    // The pending event is the timer of the mains-powered gateway.
    expect(violationsAfterDepletion(recipe, 0.001, ticking)).toEqual(["1 events are pending"]);
  });

  it("detect an observer that draws random numbers", () => {
    const digests = runDigests(spec, broken.dicer);
    const perturbed: World = new World(spec, broken.dicer, [{ frameOnAir: (node) => perturbed.draws.next(node) }]);
    perturbed.run();
    expect(perturbed.digest.total()).not.toBe(digests.at(-1));
  });

  it("detect an extra node in range", () => {
    const nearer = radioWorldOf({ ...recipe, positions: [...recipe.positions, { x: 10, y: 10 }] });
    expect(runDigests(nearer, PROTOCOLS.deadband).slice(0, 3)).not.toEqual(
      runDigests(spec, PROTOCOLS.deadband).slice(0, 3),
    );
  });

  it("detect a sample scan with side effects", () => {
    let scans = 0;
    const statefulScan = toyProtocol((host) => ({
      scanSamples: (_block, from, to) => (++scans % 3 === 0 ? from : to),
      onSample: (block, index) => host.broadcast(Uint8Array.of(block.firstOrdinal + index), 0),
    }));
    scans = 0;
    const inBulk = runDigests(spec, statefulScan);
    scans = 0;
    expect(runDigests({ ...spec, takesShortcuts: false }, statefulScan)).not.toEqual(inBulk);
  });
});
