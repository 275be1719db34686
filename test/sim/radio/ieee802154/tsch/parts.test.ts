import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseMacHeader } from "../../../../../sim/radio/ieee802154/bare/mac-header.ts";
import * as frames from "../../../../../sim/radio/ieee802154/modes/tsch/frames.ts";
import {
  cellsOf,
  isActive,
  listeningFraction,
  nextAsn,
} from "../../../../../sim/radio/ieee802154/modes/tsch/schedule.ts";
import { SLOT_US, SlotClock } from "../../../../../sim/radio/ieee802154/modes/tsch/slot-clock.ts";

const address = fc.integer({ min: 1, max: 0xfffd });
const byte = fc.nat(255);

it("a beacon carries its addresses, ASN and join metric", async () => {
  const length = fc.option(fc.integer({ min: 1, max: 0xffff }), { nil: undefined });
  const asn = fc.integer({ min: 0, max: 2 ** 40 - 1 });
  await fc.assert(
    fc.property(address, asn, fc.nat(300), length, fc.boolean(), (source, asn, metric, length, isSecured) => {
      const payload = frames.beaconPayload(frames.beaconTemplate(length), asn, metric, isSecured ? 10 : 0);
      const frame = frames.encodeFrame(0, { pan: 7, source, destination: 0xffff }, 1, payload, isSecured);
      expect(parseMacHeader(frame)).toMatchObject({ type: 0, pan: 7, source, wantsAck: false });
      expect([frames.beaconAsn(frame), frames.beaconJoinMetric(frame)]).toEqual([asn, Math.min(255, metric)]);
    }),
  );
});

it("an acknowledgement carries its sequence number and a signed correction", async () => {
  await fc.assert(
    fc.property(address, byte, fc.integer({ min: -2048, max: 2047 }), (destination, sequence, correctionUs) => {
      const frame = frames.encodeAck(destination, sequence, correctionUs);
      expect(parseMacHeader(frame)).toMatchObject({ type: 2, destination, sequence });
      expect(frames.ackCorrectionUs(frame)).toBe(correctionUs);
    }),
  );
});

it("finds a cell's next slot", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 500 }), fc.nat(), fc.nat(), (length, slot, asn) => {
      const cell = { length, slot: slot % length, channelOffset: 0 };
      const next = nextAsn(cell, asn);
      expect(isActive(cell, next) && next >= asn && next < asn + length).toBe(true);
    }),
  );
});

it("charges for as many of Orchestra's cells as a node has", () => {
  const schedule = { kind: "orchestra", beaconSlotframe: 11, unicastSlotframe: 3, broadcastSlotframe: 7 } as const;
  const cells = Object.values(cellsOf(schedule, 5, 4));
  const slots = Array.from({ length: 11 * 3 * 7 }, (_, asn) => cells.some((cell) => isActive(cell, asn)));
  expect(listeningFraction(schedule)).toBeCloseTo(slots.filter(Boolean).length / slots.length, 12);
});

it("learns a constant drift from corrections", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: -80, max: 80 }), fc.integer({ min: 1, max: 1200 }), (ppm, slots) => {
      const trueUs = (asn: number) => Math.round(asn * SLOT_US * (1 + ppm / 1e6));
      const clock = new SlotClock();
      clock.set(0, 0);
      let asn = 0;
      while (!clock.hasLearnedDrift) {
        asn += slots;
        clock.correct(asn, trueUs(asn) - clock.startUs(asn));
      }
      expect(Math.abs(trueUs(asn + 6000) - clock.startUs(asn + 6000))).toBeLessThan(100);
    }),
  );
});
