// `understood` detects a log's format and returns its summary. In 2026, Berlin's clocks change on 29 March and 25 October.

import { describe, expect, it } from "vitest";
import { understood } from "./support.ts";

/** Half-hourly rows in Berlin local time: 12 hours give 24 rows, which span 11.5 h. */
function berlin(from: string, hours: number): string {
  const format = new Intl.DateTimeFormat("sv", { timeZone: "Europe/Berlin", dateStyle: "short", timeStyle: "medium" });
  const start = Date.parse(from);
  const rows = Array.from({ length: 2 * hours }, (_, i) => `${format.format(start + i * 1_800_000)},${i % 7}`);
  return `time,temp\n${rows.join("\n")}\n`;
}

describe("local times", () => {
  it("are converted with --timezone across both daylight saving transitions", () => {
    for (const from of ["2026-03-28T20:00:00Z", "2026-10-24T20:00:00Z"]) {
      const log = understood(berlin(from, 12), { timezone: "Europe/Berlin" });
      expect([log.first.time, log.spanS, log.periodS]).toEqual([from.replace(".000", ""), 11.5 * 3600, 1800]);
      expect(log.warnings).toEqual([]);
    }
  });

  it("with a repeated hour in autumn are detected without --timezone", () => {
    const log = understood(berlin("2026-10-24T20:00:00Z", 12));
    expect([log.spanS, log.periodS]).toEqual([11.5 * 3600, 1800]);
    expect(log.warnings.join()).toContain("--timezone");
    expect(log.zone).toEqual(["+00:00", "-01:00 from 2026-10-25T03:00:00Z"]);
  });

  it("are not treated as a daylight saving transition if the clock goes back on another day", () => {
    const log = understood(berlin("2026-10-24T20:00:00Z", 12).replaceAll("2026-10-2", "2026-10-1"));
    expect(log.zone).toBeNull();
  });

  it("accept a UTC offset, reject an unknown zone, and warn if timestamps have their own zone", () => {
    const text = "time,temp\n2026-03-14 13:00,1\n2026-03-14 13:10,2\n";
    expect(understood(text, { timezone: "-07:00" }).first.time).toBe("2026-03-14T20:00:00Z");
    expect(() => understood(text, { timezone: "Mars" })).toThrow(/"Mars".* time zone.*Europe\/Berlin/);
    const zoned = understood(text.replaceAll(/(13:.0)/g, "$1Z"), { timezone: "-07:00" });
    expect(zoned.first.time).toBe("2026-03-14T13:00:00Z");
    expect(zoned.diagnostics).toMatchObject([
      { code: "log-reading", text: expect.stringMatching(/--timezone.* no effect/) },
    ]);
  });
});
