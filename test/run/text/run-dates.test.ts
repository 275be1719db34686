import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { createTimePhrases } from "../../../src/run/text/run-dates.ts";
import { dateToInterval, parseTime } from "../../../src/run/text/time-parser.ts";

const H = 3600e6;
// The run replays two stretches of a log: from 06:00 on 14 December, and after two hours from 03:02:30 on the next day.
const dates = {
  zone: "UTC",
  stretches: [
    // The log's date at the start of each stretch.
    { fromUs: 0, logMs: Date.UTC(2026, 11, 14, 6) },
    { fromUs: 2 * H, logMs: Date.UTC(2026, 11, 15, 3, 2, 30) },
  ],
  periodMs: 600_000,
  speedup: 1,
} as const;
const dated = createTimePhrases(dates);
const undated = createTimePhrases(undefined);

describe("a time in a run is formatted", () => {
  it("as the log's date and time, omitting a day that was just mentioned", () => {
    expect(dated.at(2.5 * H)).toBe("at 2026-12-15 03:32 UTC");
    const near = dated.near(2 * H);
    // `near` formats times in a sentence that has already named the day of the given time.
    expect(near.at(2.5 * H)).toBe("at 03:32");
    expect(near.from(2.5 * H)).toBe("from 03:32 on");
    expect(near.at(0)).toBe("at 2026-12-14 06:00 UTC");
  });

  it("as a duration if there are no dates, never as a clock time", async () => {
    expect(undated.at(21 * H + 2428e6)).toBe("after 21 h 40 min 28 s");
    expect(undated.from(240e6, 300e6)).toBe("after 4 min, for 60 s");
    await fc.assert(
      fc.property(fc.nat(1e9), (seconds) => {
        expect(undated.near(0).at(seconds * 1e6)).not.toContain(":");
      }),
    );
  });
});

describe("time parsing", () => {
  it("inverts formatting", async () => {
    await fc.assert(
      fc.property(fc.nat(4 * 3600), (s) => {
        expect(parseTime(undated.text(s * 1e6))).toBe(s * 1e6);
        const parsed = parseTime(dated.text(s * 1e6));
        const { atUs, untilUs } = dateToInterval(dates, parsed as Exclude<typeof parsed, number | undefined>)!;
        expect(atUs <= s * 1e6 && s * 1e6 < untilUs).toBe(true);
      }),
    );
  });

  it("accepts clock notation, and rejects invalid text", () => {
    expect(parseTime("1:12:03")).toBe(H + (12 * 60 + 3) * 1e6);
    expect(parseTime("12:03")).toBe((12 * 60 + 3) * 1e6);
    expect(parseTime("after 2 h")).toBe(2 * H);
    expect(parseTime("1 d 01:00:00")).toBe(25 * H);
    for (const text of ["soon", "", "after", "5", "2026-13-45 03:40"]) expect(parseTime(text), text).toBeUndefined();
  });

  it("resolves a date between two readings, but not one outside the run", () => {
    const at = (text: string) => dateToInterval(dates, parseTime(text) as never);
    expect(at("2026-12-14 06:15 UTC")).toEqual({ atUs: 900e6, untilUs: 960e6 });
    expect(at("2026-12-14 05:00")).toBe(undefined);
    expect(at("2026-12-14 20:00")).toBe(undefined);
  });
});
