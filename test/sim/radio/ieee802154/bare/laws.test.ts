import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { POWER_STATE } from "../../../../../sim/energy/ledger.ts";
import { AT_ONCE, channelKhz, NEVER, type Phy } from "../../../../../sim/phy.ts";
import { checkProperty } from "../../../../support/properties.ts";
import { type Options, runScripts, type Script } from "./harness.ts";

/** 0xff is no frame type, so these have no MAC header. */
const frameOf = (mark: number, length = 20) => new Uint8Array(length).fill(0xff).fill(mark, 1);
const airtimeUs = (length: number) => (length + 8) * 32;
const tune = (channel: number) => [0, (phy: Phy) => phy.configure({ frequencyKhz: channelKhz(channel) })] as const;
const listen = (fromUs = AT_ONCE, untilUs = NEVER) => [1, (phy: Phy) => phy.listen(fromUs, untilUs)] as const;
const send = (frame: Uint8Array, atUs: number) => [2, (phy: Phy) => phy.transmit(frame, atUs)] as const;
const channel = fc.integer({ min: 11, max: 26 });

/** Tests a law, and that it fails with a faulty transceiver. */
function law<T>(
  name: string,
  cases: fc.Arbitrary<T>,
  check: (one: T, options: Options) => void,
  faulty: Options["variant"],
) {
  const property = (options: Options) =>
    fc.property(cases, fc.boolean(), (one, isSparse) => check(one, { ...options, isSparse }));
  describe(name, () => {
    it("holds", () => fc.assert(property({}), { numRuns: 40 }));
    it("fails with a faulty transceiver", async () => {
      const { failed, errorInstance } = await checkProperty(property({ variant: faulty! }), {
        numRuns: 200,
        endOnFailure: true,
      });
      expect([failed, (errorInstance as Error).name]).toEqual([true, "AssertionError"]);
    });
  });
}

law(
  "frames on different channels never collide, and are heard only on their own",
  fc.tuple(fc.uniqueArray(channel, { minLength: 2, maxLength: 2 }), fc.integer({ min: -800, max: 800 })),
  ([[one, other], offsetUs], options) => {
    const scripts = [
      [tune(one), listen()],
      [tune(one), send(frameOf(1), 5000)],
      [tune(other), send(frameOf(2), 5000 + offsetUs)],
      [tune(other), listen()],
    ];
    const { received, outcomes } = runScripts(scripts, options);
    expect([received(0), received(3)]).toEqual([[[...frameOf(1)]], [[...frameOf(2)]]]);
    expect(outcomes.filter(([, outcome]) => outcome === "collision" || outcome === "receiver-busy")).toEqual([]);
  },
  () => ({ configure: () => true }),
);

law(
  "a frame is received whole if and only if it begins within the window",
  fc.tuple(fc.constantFrom(-300, -1, 0, 1, 499, 500, 501), fc.constantFrom(0, 1)),
  ([afterOpeningUs, receiver], options) => {
    const scripts: Script[] = [[listen(5000, 5500)], [send(frameOf(1), 5000 + afterOpeningUs)]];
    const { received, world } = runScripts(receiver === 0 ? scripts : scripts.toReversed(), options);
    const isWithin = afterOpeningUs >= 0 && afterOpeningUs < 500;
    expect(received(receiver)).toHaveLength(isWithin ? 1 : 0);
    const onUs = world.ledger.residency(receiver, POWER_STATE.listen, world.kernel.nowUs);
    expect(onUs).toBe(isWithin ? afterOpeningUs + airtimeUs(20) : 500);
  },
  (phy) => ({ listen: (fromUs, untilUs) => phy.listen(fromUs, untilUs + 1) }),
);

law(
  "a radio receives nothing that overlaps its transmission or the turnarounds around it",
  fc.oneof(fc.integer({ min: -1500, max: 1500 }), fc.constantFrom(-1089, -1087, 1087, 1088)),
  (offsetUs, options) => {
    fc.pre(offsetUs !== -airtimeUs(20) - 192);
    const { received } = runScripts([[listen(), send(frameOf(0), 5000)], [send(frameOf(1), 5000 + offsetUs)]], options);
    expect(received(0)).toHaveLength(Math.abs(offsetUs) >= airtimeUs(20) + 192 ? 1 : 0);
  },
  // It turns around only after it has transmitted.
  (phy) => ({ transmit: (frame, atUs) => phy.transmit(frame, atUs + (frame[1] === 0 ? 192 : 0)) }),
);

law(
  "times are on each node's drifting clock",
  fc.tuple(
    fc.integer({ min: -100, max: 100 }),
    fc.integer({ min: -100, max: 100 }),
    fc.integer({ min: 1e6, max: 9e7 }),
  ),
  ([receiverPpm, senderPpm, atUs], options) => {
    const driftsPpm = [receiverPpm, senderPpm];
    const { logs, onAir } = runScripts([[listen()], [send(frameOf(1), atUs)]], { ...options, driftsPpm });
    const startUs = atUs / (1 + senderPpm / 1e6);
    expect(Math.abs(onAir[0].startUs - startUs)).toBeLessThanOrEqual(1);
    const { syncUs } = logs[0].rxEnds[0]!;
    expect(Math.abs(syncUs - (startUs + 160) * (1 + receiverPpm / 1e6))).toBeLessThan(2);
    expect(logs[0].rxStarts).toEqual([syncUs]);
  },
  // It takes the time as that of the end of the start-of-frame delimiter.
  (phy) => ({ transmit: (frame, atUs) => phy.transmit(frame, atUs - 160) }),
);

law(
  "less transmit power lowers the level at receivers by as much, for that frame only",
  fc.integer({ min: 1, max: 10 }),
  (lessDb, options) => {
    const sender: Script = [
      [0, (phy) => phy.configure({ powerDbm: -lessDb })],
      send(frameOf(1), 5000),
      [9000, (phy) => phy.configure({ powerDbm: 0 }) && phy.transmit(frameOf(2), 10_000)],
    ];
    const sensing: Script = [4900, 9900].map((atUs) => [atUs, (phy) => phy.sense(300)]);
    const { logs } = runScripts([[listen(), ...sensing], sender], options);
    const [weak, strong] = logs[0].rxEnds;
    expect(strong!.snrDb - weak!.snrDb).toBeCloseTo(lessDb, 3);
    // 46.68 dB at 1 m, and 30 dB more at 10 m.
    expect([weak!.rssiDbm, strong!.rssiDbm]).toEqual([-77 - lessDb, -77]);
    expect(logs[0].sensed[1][0] - logs[0].sensed[0][0]).toBeCloseTo(lessDb, 0);
  },
  () => ({ configure: () => true }),
);
