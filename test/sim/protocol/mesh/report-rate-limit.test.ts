import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type AlarmLimits, ReportRateLimiter } from "../../../../sim/protocol/mesh/report-rate-limit.ts";

const S = 1e6;
const LIMITS: AlarmLimits = { low: 40, high: 60 };
const RATE: AlarmLimits = { change: 10, withinUs: 60 * S };

/** How readings, one every second, would go if each were reported that may. */
function hastes(values: readonly number[], { apartUs = 0, limits = undefined as AlarmLimits | undefined } = {}) {
  const pace = new ReportRateLimiter({ apartUs, alarmOf: () => limits }, "n");
  let lastMs = Number.NEGATIVE_INFINITY;
  return values.map((value, i) => {
    const haste = pace.classify(value, i * S, lastMs);
    if (haste === "later") return haste;
    pace.markReported();
    lastMs = i * 1000;
    return haste;
  });
}

describe("the pace of reports", () => {
  it("is that of the node where nothing is asked of it", () => {
    expect(hastes([50, 70, 50])).toEqual(["soon", "soon", "soon"]);
    // The last time stamp may be ahead of the clock.
    expect(new ReportRateLimiter({ apartUs: 0 }, "n").classify(50, 0, 1)).toBe("soon");
  });

  it("keeps reports apart, but none by which an alarm begins or ends", () => {
    const apartUs = 3 * S;
    expect(hastes([50, 51, 52, 53, 54], { apartUs })).toEqual(["soon", "later", "later", "soon", "later"]);
    const limits = LIMITS;
    expect(hastes([50, 61, 62, 59, 39, 38], { apartUs, limits })).toEqual([
      "now",
      "now",
      "later",
      "now",
      "now",
      "later",
    ]);
  });

  it("knows an alarm that is a fast change", () => {
    expect(hastes([50, 52, 61, 62], { limits: RATE })).toEqual(["now", "soon", "now", "soon"]);
  });

  it("takes the audience for ignorant once a report was dropped", () => {
    const pace = new ReportRateLimiter({ apartUs: 0, alarmOf: () => LIMITS }, "n");
    const looks = () => pace.classify(50, 0, 0);
    looks();
    pace.markReported();
    expect(looks()).toBe("soon");
    pace.dropped();
    expect(looks()).toBe("now");
  });

  it("goes on from a snapshot, taken at any moment, as it was", () => {
    const steps = fc.array(fc.record({ value: fc.integer({ min: 30, max: 70 }), isReported: fc.boolean() }));
    fc.assert(
      fc.property(steps, fc.constantFrom(LIMITS, RATE), (list, limits) => {
        const settings = { apartUs: 2 * S, alarmOf: () => limits };
        const whole = new ReportRateLimiter(settings, "n");
        let restored = new ReportRateLimiter(settings, "n");
        for (const [i, { value, isReported }] of list.entries()) {
          restored = new ReportRateLimiter(settings, "n", JSON.parse(JSON.stringify(restored.snapshot())));
          expect(restored.classify(value, i * S, 0)).toBe(whole.classify(value, i * S, 0));
          if (!isReported) continue;
          whole.markReported();
          restored.markReported();
        }
      }),
    );
  });
});
