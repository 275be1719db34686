/** Elapsed time that resets when the logger restarts. */

import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../../models/data/table/sample.ts";
import { detectAnyLog } from "../../../../../src/addons/importers/log/detect-log.ts";
import { diagnoseRows } from "../../../../../src/addons/importers/log/log-summary.ts";
import { joinRestarts } from "../../../../../src/addons/recordings/models/recording/recording.ts";
import { understood } from "../../../importers/log/support.ts";

// Uptimes in seconds, 60 s apart: each argument is the number of rows between two restarts.
const times = (...runs) => runs.flatMap((length) => Array.from({ length }, (_, i) => i * 60));
const tableOf = (seconds, name = "uptime_s") =>
  [`${name},temp`, ...seconds.map((s, i) => `${s},${20 + (i % 5)}`)].join("\n");
const logged = (seconds, name?: string) => understood(tableOf(seconds, name));
const resetLines = (text: string, hints = {}) =>
  diagnoseRows(detectAnyLog(toLogText(text), "my.csv", hints)).find(({ code }) => code === "time-resets").values.lines;

describe("a restart of the logger", () => {
  it("continues elapsed time one period later, with a warning", () => {
    const log = logged(times(8, 5, 9));
    expect([log.rows, log.spanS, log.periodS]).toEqual([22, 21 * 60, 60]);
    expect(resetLines(tableOf(times(8, 5, 9)))).toBe("lines 10 and 15");
  });

  it("is handled separately for each node", () => {
    const rows = times(8, 5).flatMap((s, i) => [`a,${s},${i % 5}`, `b,${s * 2},${i % 3}`]);
    const text = ["node,uptime_s,temp", ...rows].join("\n");
    const log = understood(text, { node: "node" });
    // Node b has 13 rows, 120 s apart.
    expect([log.nodes, log.spanS]).toEqual([["a", "b"], 12 * 120]);
    expect(resetLines(text, { node: "node" })).toBe("lines 18–19");
  });

  it("is not inferred from a single late row or from absolute timestamps", () => {
    expect(logged([0, 60, 120, 240, 180, 300, 360, 420]).spanS).toBe(420);
    const from = Date.UTC(2026, 2, 14) / 1000;
    expect(
      logged(
        times(8, 2).map((s) => from + s),
        "time",
      ).spanS,
    ).toBeLessThan(421);
  });

  it("is not inferred from interleaved times of several nodes", () => {
    const mixed = Float64Array.from({ length: 30 }, (_, i) => [9000, 500, 20][i % 3] + i);
    // The result lists the restarts that were found.
    expect(joinRestarts(mixed)).toEqual([]);
  });
});

describe("a dated table", () => {
  const hourly = (year: number, hours: number[]) =>
    hours.map((hour) => new Date(Date.UTC(year, 2, 14, hour)).toISOString());
  const spanOf = (stamps: string[], hints = {}) => understood(tableOf(stamps, "time"), hints).spanS / 3600;

  it("keeps the rows of a clock that fell back by years in their places", () => {
    expect(spanOf([...hourly(2026, [0, 1, 2]), ...hourly(2013, [0]), ...hourly(2026, [4, 5, 6, 7])])).toBe(7);
  });

  it("keeps a true gap of years", () => {
    expect(
      spanOf([...hourly(2013, [0, 1]), ...hourly(2026, [0, 1, 2, 3, 4])], { betweenRows: "missing" }),
    ).toBeGreaterThan(13 * 365 * 24);
  });

  it("may have its times before its dates", () => {
    expect(spanOf([10, 11, 12, 13, 14, 15].map((day) => `04:06:03 ${day}/6/2026`))).toBe(5 * 24);
  });
});
