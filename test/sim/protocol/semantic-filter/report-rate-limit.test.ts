/**
 * The urgency of a reading: "now" if an alarm begins or ends, "soon" if it may be sent or batched, "later" if it is rate-limited.
 * `apartUs` is the minimum interval between reports. With alarm limits, the first reading is always "now".
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { AlarmLimits } from "../../../../sim/protocol/framework/protocol-model.ts";
import { ReportRateLimiter } from "../../../../sim/protocol/semantic-filter/report-rate-limit.ts";

const HOST = { name: "n", clockUs: () => 0, setTimer: () => {}, cancelTimer: () => {} };
const change = (value: number, timeUs: number) => ({ value, timeUs, ordinal: 0 });

const S = 1e6;
const LIMITS: AlarmLimits = { low: 40, high: 60 };
const RATE: AlarmLimits = { change: 10, withinUs: 60 * S };

/** The urgency of each reading, one per second, if every permitted report is sent. */
function urgencies(values: readonly number[], { apartUs = 0, limits = undefined as AlarmLimits | undefined } = {}) {
  const limiter = new ReportRateLimiter({ apartUs, alarmOf: () => limits }, HOST);
  let lastMs = Number.NEGATIVE_INFINITY;
  return values.map((value, i) => {
    const urgency = limiter.offer(change(value, i * S), lastMs);
    if (urgency === "later") return urgency;
    limiter.markReported();
    lastMs = i * 1000;
    return urgency;
  });
}

describe("the report rate limiter", () => {
  it("delays nothing without a minimum interval", () => {
    expect(urgencies([50, 70, 50])).toEqual(["soon", "soon", "soon"]);
    // The last time stamp may be ahead of the clock.
    expect(new ReportRateLimiter({ apartUs: 0 }, HOST).offer(change(50, 0), 1)).toBe("soon");
  });

  it("enforces the minimum interval, except when an alarm begins or ends", () => {
    const apartUs = 3 * S;
    expect(urgencies([50, 51, 52, 53, 54], { apartUs })).toEqual(["soon", "later", "later", "soon", "later"]);
    const limits = LIMITS;
    expect(urgencies([50, 61, 62, 59, 39, 38], { apartUs, limits })).toEqual([
      "now",
      "now",
      "later",
      "now",
      "now",
      "later",
    ]);
  });

  it("detects a rate-of-change alarm", () => {
    // 61 is more than 10 above the 50 of two seconds before.
    expect(urgencies([50, 52, 61, 62], { limits: RATE })).toEqual(["now", "soon", "now", "soon"]);
  });

  it("treats the next reading as urgent after a dropped report", () => {
    const limiter = new ReportRateLimiter({ apartUs: 0, alarmOf: () => LIMITS }, HOST);
    const classifyNext = () => limiter.offer(change(50, 0), 0);
    classifyNext();
    limiter.markReported();
    expect(classifyNext()).toBe("soon");
    limiter.dropped();
    expect(classifyNext()).toBe("now");
  });

  it("behaves identically when restored from a snapshot at any step", () => {
    const steps = fc.array(fc.record({ value: fc.integer({ min: 30, max: 70 }), isReported: fc.boolean() }));
    fc.assert(
      fc.property(steps, fc.constantFrom(LIMITS, RATE), (list, limits) => {
        const settings = { apartUs: 2 * S, alarmOf: () => limits };
        const whole = new ReportRateLimiter(settings, HOST);
        let restored = new ReportRateLimiter(settings, HOST);
        for (const [i, { value, isReported }] of list.entries()) {
          restored = new ReportRateLimiter(settings, HOST, JSON.parse(JSON.stringify(restored.snapshot())));
          expect(restored.offer(change(value, i * S), 0)).toBe(whole.offer(change(value, i * S), 0));
          if (!isReported) continue;
          whole.markReported();
          restored.markReported();
        }
      }),
    );
  });
});
