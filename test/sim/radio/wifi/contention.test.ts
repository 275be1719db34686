/** Laws of DCF contention (IEEE Std 802.11-2016, 10.3), checked on the frames of random networks. Each has a faulty MAC that breaks it. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { uniformBelow } from "../../../../models/base/random.ts";
import { checkProperty } from "../../../support/properties.ts";
import { ACCESS_POINT, type NetworkOptions, runNetwork } from "./network.ts";

const SIFS_US = 10;
const FRAMES = 12;

/** Stations that all hear each other equally well, start at any time, and send frames of different lengths. */
const cells = fc
  .record({
    seed: fc.string(),
    rate: fc.constantFrom("1 Mbit/s", "11 Mbit/s", "MCS0", "MCS7"),
    each: fc.array(fc.record({ startUs: fc.nat(5000), bytes: fc.integer({ min: 43, max: 300 }) }), {
      minLength: 2,
      maxLength: 12,
    }),
  })
  .map(({ each, ...rest }) => ({
    ...rest,
    stations: each.length,
    startUs: (node) => each[node - 1]?.startUs ?? 0,
    bytes: (node) => each[node - 1]!.bytes,
  }));

const overlap = (one, other) => one !== other && one.atUs < other.endUs && other.atUs < one.endUs;

function law<T extends NetworkOptions>(title: string, networks: fc.Arbitrary<T>, holds, faults) {
  const check = (sabotage?) =>
    fc.property(networks, (options) => holds(runNetwork({ frames: FRAMES, ...options, sabotage }), options));
  describe(title, () => {
    it("holds", () => fc.assert(check(), { numRuns: 60 }));
    it.each(Object.keys(faults))("is broken by a MAC that %s", async (name) => {
      const { failed, errorInstance } = await checkProperty(check(faults[name]), { numRuns: 60, endOnFailure: true });
      expect(failed).toBe(true);
      // The law fails, not the MAC.
      expect(errorInstance).not.toBeInstanceOf(TypeError);
    });
  });
}

law(
  "frames overlap only if they begin less than a slot apart, and never overlap an ACK",
  cells,
  ({ onAir, rate }) =>
    onAir.every((one) =>
      onAir.every(
        (other) => !overlap(one, other) || (one.node !== ACCESS_POINT && Math.abs(one.atUs - other.atUs) < rate.slotUs),
      ),
    ),
  {
    "never freezes its counter": (mac) => (mac.contention.freeze = () => {}),
  },
);

law(
  "a frame among others of equal power is received exactly if none overlaps it",
  cells,
  ({ sent }) => sent.every((one) => one.isReceived === !sent.some((other) => overlap(one, other))),
  { "detects overlapping preambles": (mac) => (mac.preambles.dropMasked = () => {}) },
);

/** The idle slots that a station saw from `fromUs` until it sent `frame`, counted from the other frames alone. */
function idleSlotsBefore(frame, fromUs, { onAir, rate: { slotUs } }) {
  const difsUs = SIFS_US + 2 * slotUs;
  let slots = 0;
  let idleUs = fromUs;
  for (const other of onAir) {
    if (other.endUs <= fromUs || other.atUs > frame.atUs - slotUs) continue;
    slots += Math.max(0, Math.ceil((other.atUs - idleUs - difsUs) / slotUs));
    idleUs = Math.max(idleUs, other.endUs);
  }
  return slots + (frame.atUs - idleUs - difsUs) / slotUs;
}

law(
  "a station transmits after as many idle slots as it drew from its doubling window, however often it is interrupted",
  cells,
  (run, { stations, startUs }) => {
    const { slotUs, window, layer } = run.rate;
    const ackUs = SIFS_US + layer.airtimeUs(14);
    return Array.from({ length: stations }, (_, i) => run.sent.filter(({ node }) => node === i + 1)).every((own) =>
      own.every((frame, k) => {
        const last = own[k - 1];
        const fromUs = last === undefined ? startUs(frame.node) : last.endUs + ackUs + (last.isReceived ? 0 : slotUs);
        const slots = Math.min(1024, (window + 1) * 2 ** frame.attempt);
        return idleSlotsBefore(frame, fromUs, run) === uniformBelow(run.keys.at(frame.node), k, slots);
      }),
    );
  },
  {
    "restarts its counter": ({ contention }) => {
      const freeze = contention.freeze.bind(contention);
      contention.freeze = (node) => {
        const slots = contention.slotsLeft[node];
        freeze(node);
        contention.slotsLeft[node] = slots;
      };
    },
    "detects a frame at once": ({ contention }) => {
      const freeze = contention.freeze.bind(contention);
      contention.freeze = (node) => {
        freeze(node);
        contention.kernel.cancelIn(contention.expiries, node);
      };
    },
  },
);

law(
  "of two frames in one slot, the one that is 10 dB stronger is received, whichever begins first",
  fc
    .record({ seed: fc.string(), strong: fc.constantFrom(1, 2), laterUs: fc.nat(19) })
    .map(({ seed, strong, laterUs }) => ({
      ...{ seed, strong, stations: 2, window: 1 },
      startUs: (node) => (node === 2 ? laterUs : 0),
      linkDbm: (one, other) => (one + other === strong ? -50 : -60),
    })),
  ({ sent }, { strong }) =>
    sent.every((one) => one.isReceived === (one.node === strong || !sent.some((other) => overlap(one, other)))),
  { "keeps the first preamble": (mac) => (mac.preambles.dropMasked = () => {}) },
);

law(
  "a station that hears a frame but not its ACK does not disturb that ACK",
  fc.string().map((seed) => ({
    ...{ seed, stations: 2 },
    // A chain: access point, station 1, station 2.
    linkDbm: (one, other) => (Math.abs(one - other) === 1 ? -60 : undefined),
  })),
  ({ onAir }) => onAir.every((ack) => ack.node !== ACCESS_POINT || !onAir.some((other) => overlap(ack, other))),
  { "has no NAV": (mac) => (mac.contention.reserve = () => {}) },
);

law(
  "every frame of a surviving station gets an outcome, with hidden stations, weak links and failures",
  fc
    .tuple(
      cells,
      fc.array(fc.option(fc.integer({ min: -105, max: -50 }), { nil: undefined, freq: 2 }), { minLength: 7 }),
      fc.array(fc.option(fc.nat(20_000), { nil: undefined, freq: 2 }), { minLength: 13, maxLength: 13 }),
    )
    .map(([cell, powers, failures]) => ({
      ...cell,
      linkDbm: (one, other) => powers[(one * other + one + other) % powers.length],
      failsUs: (node) => failures[node],
    })),
  ({ outcomes }, { failsUs }) =>
    outcomes.every((own, node) => node === ACCESS_POINT || failsUs(node) !== undefined || own.length === FRAMES),
  { "misses the end of a frame": (mac) => (mac.endFrame = (node, isComplete) => mac.air.end(node, isComplete)) },
);
