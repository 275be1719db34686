/** A strobe is the train of copies of a frame that wakes a low-power listener. `hold` pauses it, and `release` resumes it. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { COPY_GAP_US } from "../../../../sim/radio/ieee802154/lpl-timing.ts";
import { TURNAROUND_US } from "../../../../sim/radio/ieee802154/standard.ts";
import { NO_EDGE, StrobeTable } from "../../../../sim/radio/ieee802154/strobing.ts";

/** A strobe, the copy before which it is paused, and the length of the pause. */
const strobe = fc.record({
  copyUs: fc.integer({ min: 500, max: 4_300 }),
  copies: fc.integer({ min: 2, max: 12 }),
  heldBefore: fc.integer({ min: 1, max: 12 }),
  heldForUs: fc.nat(20_000),
});

test("StrobeTable counts only the copies sent outside pauses, over consecutive strobes", () => {
  let skipped = 0;
  fc.assert(
    fc.property(fc.array(strobe, { minLength: 1, maxLength: 4 }), (strobes) => {
      const clock = { nowUs: 1000 };
      const trains = new StrobeTable(2, clock);
      for (const { copyUs, copies, heldBefore, heldForUs } of strobes) {
        const startUs = clock.nowUs;
        const periodUs = copyUs + COPY_GAP_US;
        const lastsUs = copies * periodUs - COPY_GAP_US;
        const holdUs = startUs + heldBefore * periodUs - TURNAROUND_US;
        let sent = 0;
        const events = [
          ...Array.from({ length: copies }, (_, i) => ({
            atUs: startUs + i * periodUs,
            happens: () => {
              if (trains.sendsNow(1)) sent++;
            },
          })),
          { atUs: holdUs, happens: () => trains.hold(1) },
          { atUs: holdUs + heldForUs, happens: () => expect(trains.release(1)).toBe(true) },
        ].filter(({ atUs }) => atUs <= startUs + lastsUs);
        trains.begin(1, copyUs, lastsUs, NO_EDGE);
        for (const { atUs, happens } of events.toSorted((a, b) => a.atUs - b.atUs)) {
          clock.nowUs = atUs;
          happens();
        }
        clock.nowUs = startUs + lastsUs;
        expect(trains.copiesSent(1, lastsUs)).toBe(sent);
        skipped += copies - sent;
        trains.end(1);
        expect([trains.isActive(1), trains.copyUs(1), trains.isActive(0)]).toEqual([false, copyUs, false]);
        clock.nowUs++;
      }
    }),
  );
  expect(skipped).toBeGreaterThan(100);
});
