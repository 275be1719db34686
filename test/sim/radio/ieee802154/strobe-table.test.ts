/** A strobe is the train of copies of a frame that wakes a low-power listener. `hold` pauses it, and `release` resumes it. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { COPY_GAP_US } from "../../../../sim/radio/ieee802154/lpl-timing.ts";
import { TURNAROUND_US } from "../../../../sim/radio/ieee802154/standard.ts";
import { NO_EDGE, StrobeTable } from "../../../../sim/radio/ieee802154/strobing.ts";

const [IDLE_NODE, SENDER] = [0, 1];

/** A strobe, the copy before which it is paused, and the length of the pause. */
const strobe = fc.record({
  copyUs: fc.integer({ min: 500, max: 4_300 }),
  copies: fc.integer({ min: 2, max: 12 }),
  heldBefore: fc.integer({ min: 1, max: 12 }),
  heldForUs: fc.nat(20_000),
});

test("StrobeTable counts only the copies sent outside pauses, over consecutive strobes", async () => {
  let skipped = 0;
  await fc.assert(
    fc.property(fc.array(strobe, { minLength: 1, maxLength: 4 }), (strobes) => {
      const clock = { nowUs: 1000 };
      const table = new StrobeTable(2, clock);
      for (const { copyUs, copies, heldBefore, heldForUs } of strobes) {
        const startUs = clock.nowUs;
        const periodUs = copyUs + COPY_GAP_US;
        const durationUs = copies * periodUs - COPY_GAP_US;
        const holdUs = startUs + heldBefore * periodUs - TURNAROUND_US;
        let sent = 0;
        const events = [
          ...Array.from({ length: copies }, (_, i) => ({
            atUs: startUs + i * periodUs,
            action: () => {
              if (table.sendsNow(SENDER)) sent++;
            },
          })),
          { atUs: holdUs, action: () => table.hold(SENDER) },
          { atUs: holdUs + heldForUs, action: () => expect(table.release(SENDER)).toBe(true) },
        ].filter(({ atUs }) => atUs <= startUs + durationUs);
        table.begin(SENDER, copyUs, durationUs, NO_EDGE);
        for (const { atUs, action } of events.toSorted((a, b) => a.atUs - b.atUs)) {
          clock.nowUs = atUs;
          action();
        }
        clock.nowUs = startUs + durationUs;
        expect(table.copiesSent(SENDER, durationUs)).toBe(sent);
        skipped += copies - sent;
        table.end(SENDER);
        expect(table.isActive(SENDER)).toBe(false);
        expect(table.copyUs(SENDER)).toBe(copyUs);
        expect(table.isActive(IDLE_NODE)).toBe(false);
        clock.nowUs++;
      }
    }),
  );
  expect(skipped).toBeGreaterThan(100);
});
