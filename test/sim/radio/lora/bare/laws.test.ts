import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { POWER_STATE } from "../../../../../sim/energy/ledger.ts";
import { AT_ONCE, NEVER, type Phy, type PhyConfig } from "../../../../../sim/phy.ts";
import { airtimeUs } from "../../../../../sim/radio/lora/airtime.ts";
import { BANDWIDTHS_HZ } from "../../../../../sim/radio/lora/modulation.ts";
import { regions } from "../../../../../sim/radio/lora/regions.ts";
import type { World } from "../../../../../sim/world.ts";
import { checkProperty } from "../../../../support/properties.ts";
import { type Options, runScripts } from "./harness.ts";

const SYMBOL_US = 1024;
const FRAME = new Uint8Array(20).fill(7);
/** 12.25 symbols of preamble and 43 of payload. */
const FRAME_US = 56_576;
const START_US = 1_000_000;
const tune = (config: Partial<PhyConfig>) => [0, (phy: Phy) => phy.configure(config)] as const;
const listen = (fromUs = AT_ONCE, untilUs = NEVER) => [1, (phy: Phy) => phy.listen(fromUs, untilUs)] as const;
const send = (frame = FRAME, atUs = START_US) => [2, (phy: Phy) => phy.transmit(frame, atUs)] as const;
const sense = (atUs: number, forUs: number) => [atUs, (phy: Phy) => phy.sense(forUs)] as const;
const between = (min: number, max: number) => fc.integer({ min, max });
const listenedUs = (world: World) => world.ledger.residency(0, POWER_STATE.listen, world.kernel.nowUs);
const ignoring = (setting: keyof PhyConfig) => (phy: Phy) => ({
  configure: (config: Partial<PhyConfig>) => phy.configure({ ...config, [setting]: undefined }),
});

const tunings = fc.record({
  frequencyKhz: between(150_000, 959_000),
  spreadingFactor: between(5, 12),
  bandwidthHz: fc.constantFrom(...BANDWIDTHS_HZ),
  codingRate: between(5, 8),
  preambleSymbols: between(6, 100),
  syncWord: between(0, 255),
  isIqInverted: fc.boolean(),
});

/** Tests a law, and that it fails with each faulty transceiver. */
function law<T>(
  name: string,
  cases: fc.Arbitrary<T>,
  check: (one: T, options: Options) => void,
  ...faulty: NonNullable<Options["variant"]>[]
) {
  const property = (options: Options) => fc.property(cases, (one) => check(one, options));
  describe(name, () => {
    it("holds", () => fc.assert(property({}), { numRuns: 40 }));
    it.each(faulty)("fails with faulty transceiver %#", async (variant) => {
      const { failed, errorInstance } = await checkProperty(property({ variant }), {
        numRuns: 200,
        endOnFailure: true,
      });
      expect([failed, (errorInstance as Error).name]).toEqual([true, "AssertionError"]);
    });
  });
}

law(
  "1 to 255 B go on the air unchanged and on time, with the airtime and timestamp of the sender's settings",
  fc.tuple(tunings, fc.oneof(fc.constantFrom(1, 255), between(1, 255))),
  ([tuning, length], options) => {
    const frame = Uint8Array.from({ length }, (_, i) => 3 * i);
    const receiver = tune({ ...tuning, codingRate: 5, preambleSymbols: 8 });
    const { logs, onAir, received } = runScripts(
      [
        [receiver, listen()],
        [tune(tuning), send(frame)],
      ],
      options,
    );
    const durationUs = airtimeUs(tuning, length);
    const symbols = tuning.preambleSymbols + (tuning.spreadingFactor < 7 ? 6.25 : 4.25);
    const syncUs = START_US + (symbols * 2 ** tuning.spreadingFactor * 1e6) / tuning.bandwidthHz;
    expect(onAir).toEqual([{ startUs: START_US, airtimeUs: durationUs, bytes: length }]);
    expect(received(0)).toEqual([frame]);
    expect([logs[0].rxStarts, logs[0].rxEnds[0]!.syncUs]).toEqual([[syncUs], syncUs]);
    expect(logs[1].txEnds).toEqual([START_US + durationUs]);
  },
  (phy) => ({ transmit: (frame, atUs) => phy.transmit(Uint8Array.of(0, ...frame), atUs) }),
  (phy) => ({ transmit: (frame) => phy.transmit(frame, AT_ONCE) }),
  ignoring("codingRate"),
  ignoring("preambleSymbols"),
);

const MATCHED = ["frequencyKhz", "spreadingFactor", "bandwidthHz", "syncWord", "isIqInverted"] as const;

law(
  "a receiver hears only a frame that matches; activity detection ignores the sync word",
  fc.tuple(tunings, tunings, fc.constantFrom(...MATCHED)),
  ([tuning, other, setting], options) => {
    const receiver = tune({ ...tuning, [setting]: other[setting] });
    const scripts = [
      [receiver, listen(), sense(10, 100e6)],
      [tune(tuning), send()],
    ];
    const { logs } = runScripts(scripts, options);
    const isSame = tuning[setting] === other[setting];
    expect(logs[0].rxEnds.length).toBe(isSame ? 1 : 0);
    expect(logs[0].sensed[0][1]).toBe(isSame || setting === "syncWord");
  },
  ...MATCHED.map(ignoring),
);

law(
  "equally strong frames collide on one frequency, whatever their sync word, and never in separate bands",
  fc.tuple(fc.oneof(fc.constant(0), between(125, 2000)), between(0, 255), between(1, 20_000)),
  ([apartKhz, syncWord, laterUs], options) => {
    const other = [tune({ frequencyKhz: 868_100 + apartKhz, syncWord }), send(FRAME, START_US + laterUs)];
    const { logs } = runScripts([[listen()], [send()], other], options);
    expect(logs[0].rxEnds.map((frame) => frame?.bytes)).toEqual([apartKhz === 0 ? undefined : FRAME]);
  },
  ignoring("frequencyKhz"),
);

law(
  "a window receives a frame that begins in it to its end, and costs exactly the time that the receiver is on",
  fc.tuple(between(1, 100_000), fc.oneof(between(-2, 2), between(-50_000, 50_000)), between(6, 40)),
  ([beforeUs, afterUs, preambleSymbols], options) => {
    const untilUs = START_US + afterUs;
    const fromUs = Math.min(START_US, untilUs) - beforeUs;
    const { world, received } = runScripts([[listen(fromUs, untilUs)], [tune({ preambleSymbols }), send()]], options);
    const endUs = START_US + FRAME_US + (preambleSymbols - 8) * SYMBOL_US;
    expect(received(0).length).toBe(afterUs > 0 ? 1 : 0);
    expect(listenedUs(world)).toBe((afterUs > 0 ? endUs : untilUs) - fromUs);
  },
  (phy) => ({ listen: (fromUs) => phy.listen(fromUs, NEVER) }),
  (phy) => ({ listen: (fromUs, untilUs) => phy.listen(fromUs, untilUs - 1) }),
);

law(
  "a window that opens during a long preamble receives the frame if it lasts two symbols and five remain",
  fc.tuple(between(1, 110 * SYMBOL_US), between(1, 4 * SYMBOL_US)),
  ([lateUs, lengthUs], options) => {
    const window = listen(START_US + lateUs, START_US + lateUs + lengthUs);
    const { received } = runScripts([[window], [tune({ preambleSymbols: 100 }), send()]], options);
    const lockUs = 95 * SYMBOL_US;
    const isCaught = lateUs <= lockUs && (lengthUs >= 2 * SYMBOL_US || lateUs + lengthUs > lockUs);
    expect(received(0).length).toBe(isCaught ? 1 : 0);
  },
  ignoring("preambleSymbols"),
);

law(
  "a measurement finds the peak of any overlapping frame, and detects one that overlaps by two symbols",
  fc.tuple(between(-80_000, 80_000), fc.oneof(between(1, 5000), between(1, 200_000))),
  ([offsetUs, forUs], options) => {
    const { logs } = runScripts([[sense(START_US + offsetUs, forUs)], [send()]], options);
    const overlapUs = Math.min(FRAME_US, offsetUs + forUs) - Math.max(0, offsetUs);
    fc.pre(overlapUs !== 0);
    const [[peakDbm, sawPreamble]] = logs[0].sensed;
    expect(peakDbm).toBeCloseTo(overlapUs > 0 ? -96.957 : -117, 2);
    expect(sawPreamble).toBe(overlapUs >= 2 * SYMBOL_US);
  },
  (phy) => ({ sense: () => phy.sense(1) }),
);

law(
  "RSSI follows the power, SNR also the bandwidth, and reception the spreading factor's threshold",
  fc.tuple(between(-9, 14), between(7, 12), fc.constantFrom(125_000, 250_000, 500_000)),
  ([powerDbm, spreadingFactor, bandwidthHz], options) => {
    const tuned = tune({ powerDbm, spreadingFactor, bandwidthHz });
    const { logs } = runScripts(
      [
        [tuned, listen()],
        [tuned, send()],
      ],
      { ...options, snrDb: 0 },
    );
    const snrDb = powerDbm - 14 - 3 * Math.log2(bandwidthHz / 125_000);
    const marginDb = snrDb + 2.5 * (spreadingFactor - 4);
    if (marginDb < -3) expect(logs[0].rxEnds).toEqual([]);
    if (marginDb > 0) expect(logs[0].rxEnds).toMatchObject([{ rssiDbm: -131 + powerDbm, snrDb }]);
  },
  ignoring("powerDbm"),
  ignoring("bandwidthHz"),
  ignoring("spreadingFactor"),
);

law(
  "times follow the node's drifting clock",
  fc.tuple(between(-100, 100), between(10e6, 3600e6)),
  ([driftPpm, atUs], options) => {
    const { onAir, logs } = runScripts([[listen(), send(FRAME, atUs)], [send()]], { ...options, driftPpm });
    const rate = 1 + driftPpm / 1e6;
    expect(Math.abs(onAir[1].startUs - atUs / rate)).toBeLessThanOrEqual(1);
    expect(Math.abs(logs[0].rxEnds[0]!.syncUs - (START_US + 12.25 * SYMBOL_US) * rate)).toBeLessThanOrEqual(1);
  },
  (phy) => ({ transmit: (frame, atUs) => phy.transmit(frame, atUs + 3) }),
);

describe("a transceiver", () => {
  it("refuses what the chip cannot do, and then changes nothing", () => {
    const invalid = [
      { frequencyKhz: 2_405_000 },
      { spreadingFactor: 13 },
      { spreadingFactor: 7.5 },
      { bandwidthHz: 100_000 },
      { codingRate: 4 },
      { preambleSymbols: 5 },
      { syncWord: 256 },
      { powerDbm: 15 },
      { powerDbm: -10 },
    ].map((config) => tune({ frequencyKhz: 869_525, powerDbm: 0, ...config }));
    const filter = [0, (phy: Phy) => phy.filter({})] as const;
    const script = [...invalid, filter, send(new Uint8Array(256)), send(FRAME, 1), send(), [3, invalid[0][1]] as const];
    const { logs } = runScripts([[listen()], script]);
    expect(logs[1].results).toEqual([...new Array(12).fill(false), true, false]);
    expect(logs[0].rxEnds).toMatchObject([{ rssiDbm: -97 }]);
  });

  it.each([
    ["not-listening", (phy: Phy) => phy.configure({})],
    ["not-listening", (phy: Phy) => phy.listen(NEVER, NEVER)],
    ["half-duplex", (phy: Phy) => phy.transmit(FRAME, AT_ONCE)],
  ])("aborts a reception as %s, without an event", (outcome, act) => {
    const { logs, outcomes } = runScripts([[listen(), [START_US + 20_000, act]], [send()]]);
    expect(logs[0].rxEnds).toEqual([]);
    expect(outcomes).toContainEqual([0, outcome]);
  });

  it("is charged for a turnaround, and for the airtime at the current of its power", () => {
    const chargesC = [14, 0].map((powerDbm) => {
      const { world } = runScripts([[tune({ powerDbm }), send(FRAME, AT_ONCE)], []]);
      expect(listenedUs(world)).toBe(400);
      return world.stateChargeC(0, POWER_STATE.transmit, world.kernel.nowUs);
    });
    // The SX1262's currents at 14 and 0 dBm.
    expect(chargesC[0] - chargesC[1]).toBeCloseTo(((89.3e-3 - 40.6e-3) * FRAME_US) / 1e6, 9);
  });

  it.each([
    [1000, []],
    [20_000, [undefined]],
  ])("is released by a sender that dies %i µs into its frame", (afterUs, rxEnds) => {
    const faults = [{ kind: "down", node: 1, atUs: START_US + afterUs, isForGood: true }] as const;
    const { logs, world } = runScripts([[listen(START_US, START_US + 10)], [send()]], { spec: { faults } });
    expect([logs[0].rxEnds, logs[1].txEnds, listenedUs(world)]).toEqual([rxEnds, [], afterUs]);
  });

  it("suffers interference from a partly overlapping band in proportion to the overlap", () => {
    // A quarter of the power is 6 dB less, which is the capture threshold.
    const count = (apartKhz: number) =>
      runScripts([[listen()], [send()], [tune({ frequencyKhz: 868_100 + apartKhz }), send()]]).received(0).length;
    expect([count(90), count(97)]).toEqual([0, 1]);
  });
});

describe("the region's limits", () => {
  /** Sends 255 B at SF12, which last 9.02 s, at these times. 1 % of an hour is 36 s. */
  const breachesOf = (timesS: number[], config: Partial<PhyConfig> = {}, medium = {}) => {
    const frames = timesS.map((s) => [s * 1e6, (phy: Phy) => phy.transmit(new Uint8Array(255), AT_ONCE)] as const);
    const { world, onAir } = runScripts([[], [tune({ spreadingFactor: 12, ...config }), ...frames]], {
      medium: { region: regions.eu868, dutyRule: "hour", shares: [0.01], ...medium },
    });
    expect(onAir.length).toBe(timesS.length);
    return Object.fromEntries([...world.linkLayer.breaches!].map(([limit, { frames }]) => [limit, frames]));
  };
  const burst = [10, 20, 30, 40, 50];

  it("stop no frame, but count those beyond a sub-band's duty cycle in any hour", () => {
    expect(breachesOf(burst)).toEqual({ "duty-cycle": 2 });
    expect(breachesOf([10, 20, 30, 3700, 3710])).toEqual({});
    expect(breachesOf(burst, { frequencyKhz: 869_525 })).toEqual({});
    expect(breachesOf(burst, {}, { region: undefined })).toEqual({});
  });

  it("count frames outside the bands or above their power", () => {
    expect(breachesOf([10], { frequencyKhz: 915_000 })).toEqual({ band: 1 });
    expect(breachesOf([10], {}, { transmitPowerDbm: 22 })).toEqual({ power: 1 });
  });
});
