// A wake-up schedule with a rate is computed in closed form. The law compares it with a node that sets a timer for each beat.
import * as fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import { VirtualHost } from "../../../sim/node/virtual-host.ts";
import { WakeSchedules } from "../../../sim/node/wake-schedules.ts";
import { PhaseLockedNode } from "../../../sim/protocol/resonance/phase-locking/phase-locked-node.ts";
import { WakeSchedule } from "../../../sim/radio/ieee802154/wake-schedule.ts";
import { World } from "../../../sim/world.ts";
import { defineProtocol } from "../../../src/protocol.ts";
import { build } from "../../../src/run/setup/build.ts";
import { plainHost } from "../../platform/node/user-modules/plain-host.ts";
import { assertProperty, checkProperty, reach } from "../../support/properties.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const BEAT_TIMER = 99;
/** Clocks, timers and checks each round to whole microseconds. */
const TOLERANCE_US = 3;

const fault = fc.oneof(
  fc
    .record({ atS: fc.nat(200), forS: fc.integer({ min: 5, max: 100 }), ppm: fc.constantFrom(-60, 3, 30) })
    .map(({ atS, forS, ppm }) => `{ kind: clock, who: node-1, at: ${atS} s, for: ${forS} s, drift: ${ppm} ppm }`),
  fc.integer({ min: 1, max: 200 }).map((atS) => `{ kind: down, who: node-2, at: ${atS} s, for: 10 s }`),
);

const scenario = fc
  .record({
    seed: fc.nat(999),
    count: fc.integer({ min: 2, max: 4 }),
    driftPpm: fc.constantFrom(0, 20, 200),
    intervalMs: fc.constantFrom(250, 1000),
    coupling: fc.constantFrom("mean", "kuramoto", "pulse", "root"),
    faults: fc.array(fault, { maxLength: 3 }),
  })
  .map(
    ({ seed, count, driftPpm, intervalMs, coupling, faults }) => `
seed: s${seed}
duration: 5 min
nodes: { count: ${count}, gateways: 1, clockDrift: ${driftPpm} ppm, placement: { kind: line, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: ${intervalMs} ms, phase: steered } }
faults: [${faults.join(", ")}]
protocols: { por: { coupling: ${coupling}, beacon: 20 s } }`,
  );

/** A node's own account of its beats, which moves their origin step by step. */
class PlainBeats {
  constructor(host, onBeat) {
    Object.assign(this, { host, onBeat });
  }

  keepRhythm(beatUs, periodUs, rate) {
    Object.assign(this, { beatUs, periodUs, rate, setUs: this.host.clockUs() });
    const lateUs = this.lateUs();
    // A beat that has just passed may belong to the former schedule.
    this.wait(lateUs < -TOLERANCE_US ? -lateUs : periodUs - lateUs);
  }

  onTimer() {
    const lateUs = this.lateUs();
    if (lateUs >= 0) this.onBeat(lateUs);
    this.wait(lateUs < 0 ? -lateUs : this.periodUs - lateUs);
  }

  /** The time since the nearest beat. */
  lateUs() {
    const nowUs = this.host.clockUs();
    const sinceUs = nowUs - this.beatUs - this.rate * (nowUs - this.setUs);
    return sinceUs - Math.round(sinceUs / this.periodUs) * this.periodUs;
  }

  wait(delayUs) {
    this.host.setTimer(BEAT_TIMER, Math.ceil(delayUs));
  }
}

/** The largest distance of a timer's beat from the radio's check, and from the beat that observers were told. */
function largestErrorUs(text: string): number {
  const radios = vi.spyOn(WakeSchedule.prototype, "keepRhythm");
  const beatsOfNode = new WeakMap();
  const observed = [];
  const errorsUs = [];
  const { world: spec, protocols } = build(scenarioOf(text), () => "");
  const onBeat = (node: number) => (lateUs: number) => {
    const atUs = world.kernel.nowUs - lateUs;
    const { beatUs, periodUs } = observed[node];
    errorsUs.push(atUs - beatUs - Math.round((atUs - beatUs) / periodUs) * periodUs);
    if (!spec.nodes[node].isGateway) errorsUs.push(radios.mock.contexts[0].nextWakeUs(node, atUs - 1000) - atUs);
  };
  const { keepRhythm } = VirtualHost.prototype;
  const hosts = vi.spyOn(VirtualHost.prototype, "keepRhythm").mockImplementation(function (...rhythm) {
    const [beatUs, periodUs, , rate] = rhythm;
    keepRhythm.apply(this, rhythm);
    const node = world.protocolNodes[this.node];
    if (!beatsOfNode.has(node)) beatsOfNode.set(node, new PlainBeats(this, onBeat(this.node)));
    beatsOfNode.get(node).keepRhythm(beatUs, periodUs, rate);
    reach("a rate", Math.abs(rate) > 5e-6);
  });
  const { onTimer } = PhaseLockedNode.prototype;
  const timers = vi.spyOn(PhaseLockedNode.prototype, "onTimer").mockImplementation(function (timer) {
    if (timer === BEAT_TIMER) beatsOfNode.get(this).onTimer();
    else onTimer.call(this, timer);
  });
  const keptRhythm = (node, beatUs, periodUs) => (observed[node] = { beatUs, periodUs });
  const world = new World(spec, protocols[0].protocol, [{ keptRhythm }]);
  world.run();
  for (const spy of [radios, hosts, timers]) spy.mockRestore();
  for (const { kind } of world.effectiveFaults) reach(`a fault: ${kind}`);
  reach("FTSP", text.includes("root"));
  expect(errorsUs.length).toBeGreaterThan(200);
  return errorsUs.reduce((most, errorUs) => Math.max(most, Math.abs(errorUs)), 0);
}

describe("a rhythm with a rate", () => {
  const law = fc.property(scenario, (text) => largestErrorUs(text) <= TOLERANCE_US);
  const CASES = { numRuns: 40, endOnFailure: true };
  afterEach(() => void vi.restoreAllMocks());

  it("wakes the radio when plain timers on the node's clock would", () =>
    assertProperty(["a rate", "a fault: clock", "a fault: down", "FTSP"], law, CASES));

  it("breaks that law if the rate is ignored", async () => {
    const { set } = WakeSchedules.prototype;
    vi.spyOn(WakeSchedules.prototype, "set").mockImplementation(function (node, beatUs, periodUs, guardUs) {
      set.call(this, node, beatUs, periodUs, guardUs, 0);
    });
    expect(await checkProperty(law, CASES)).toMatchObject({
      failed: true,
      errorInstance: { message: "Property failed by returning false" },
    });
  });

  it("breaks that law if it does not follow a clock's fault", async () => {
    vi.spyOn(WakeSchedules.prototype, "clockRateChanged").mockReturnValue();
    expect(await checkProperty(law, CASES)).toMatchObject({
      failed: true,
      errorInstance: { message: "Property failed by returning false" },
    });
  });
});

const SITE = `
duration: 20 min
nodes: { count: 3, gateways: 1, clockDrift: 40 ppm, placement: { kind: line, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 250 ms, phase: steered } }
faults: [{ kind: clock, who: node-1, at: 5 min, for: 10 min, drift: 3 ppm }]
protocols: { por: { beacon: 30 s } }`;

describe("a lock that is restored from its state, as at a fork", () => {
  it.each(["mean", "root"])("keeps its rhythm with the coupling %s", (coupling) => {
    const { world: spec, protocols } = build(scenarioOf(SITE, [`protocols.por.coupling=${coupling}`]), () => "");
    const [{ protocol }] = protocols;
    const [whole, restored] = [[], [{ atUs: 600e6, protocol: { ...protocol } }]].map((changes) => {
      const rhythms = [];
      const world = new World(spec, protocol, [{ keptRhythm: (...rhythm) => rhythms.push(rhythm) }], changes);
      world.run();
      return { rhythms, states: world.protocolNodes.map((node) => node.snapshot()) };
    });
    expect(restored).toEqual(whole);
    expect(whole.rhythms.at(-1).at(-1)).toBeGreaterThan(600e6);
  });
});

describe("a user's module", () => {
  const keeping = (rhythm: (nowUs: number) => unknown[], traits = {}) =>
    defineProtocol({
      summary: "",
      traits: () => traits,
      node: (host) => ({ start: () => host.timing.keepRhythm(...rhythm(host.clockUs())) }),
    }).build({}, {});

  it.each([
    [undefined, 0],
    [0, 0],
    [100e-6, 100],
    [-100e-6, -100],
  ])("with a rate of %s moves its checks by %i µs in a second", (rate, movedUs) => {
    const radios = vi.spyOn(WakeSchedule.prototype, "keepRhythm");
    const { world: spec } = build(scenarioOf(SITE, ["nodes.clockDrift=0 ppm", "faults=null"]), () => "");
    // The named beat is long past, and the rate still counts from the call.
    const protocol = keeping((nowUs) => [nowUs - 3600e6, 250_000, undefined, rate]);
    new World(spec, protocol).run();
    const { bootUs } = spec.nodes[1];
    const checkUs = radios.mock.contexts[0].nextWakeUs(1, bootUs + 900_000);
    expect(Math.abs(checkUs - bootUs - 1e6 - movedUs)).toBeLessThanOrEqual(1);
    radios.mockRestore();
  });

  it.each([
    [[Number.NaN, 1000]],
    [[0, 0]],
    [[0, "1 s"]],
    [[0, 1000, Number.NaN]],
    [[0, 1000, -5]],
    [[0, 1000, null, 20e-6]],
    [[0, 1000, 10, 20]],
    [[0, 1000, 10, Number.NaN]],
    [[0, 1000, 10, null]],
  ])("is refused the rhythm %j, with or without the built-in MAC", (rhythm) => {
    const timing = { keepRhythm: () => {} };
    for (const phy of [undefined, {}]) {
      const node = keeping(() => rhythm).create({ ...plainHost(() => 0), timing, phy });
      expect(() => node.start()).toThrow("timing.keepRhythm");
    }
  });
});
