// `understood` detects a log's format and returns its summary. In 2026, Berlin's clocks change on 29 March and 25 October.

import { describe, expect, it } from "vitest";
import { toLogText } from "../../../../models/data/table/sample.ts";
import { detectAnyLog } from "../../../../src/addons/importers/log/detect-log.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { understood } from "./support.ts";

/** Rows in Berlin local time, by default half-hourly: 12 hours give 24 rows, which span 11.5 h. */
function berlin(from: string, hours: number, periodMin = 30): string {
  const format = new Intl.DateTimeFormat("sv", { timeZone: "Europe/Berlin", dateStyle: "short", timeStyle: "medium" });
  const start = Date.parse(from);
  const length = (60 * hours) / periodMin;
  const rows = Array.from({ length }, (_, i) => `${format.format(start + i * periodMin * 60_000)},${i % 7}`);
  return `time,temp\n${rows.join("\n")}\n`;
}

/** The times of the readings, in minutes since the first. */
function minutesInBerlin(text: string): number[] {
  const log = detectAnyLog(toLogText(text), "my.csv", { timezone: "Europe/Berlin" });
  if ("texts" in log) throw new Error("The log was read as messages.");
  const [{ timesUs }] = log.recordings.nodes;
  return Array.from(timesUs, (us) => (us - timesUs[0]) / 60e6);
}

describe("local times", () => {
  it("are converted with --timezone across both daylight saving transitions", () => {
    for (const from of ["2026-03-28T20:00:00Z", "2026-10-24T20:00:00Z"]) {
      const log = understood(berlin(from, 12), { timezone: "Europe/Berlin" });
      expect([log.first.time, log.spanS, log.periodS]).toEqual([from.replace(".000", ""), 11.5 * 3600, 1800]);
      expect(textsOf(log)).toEqual([]);
    }
  });

  it.each([10, 20, 30, 60, 90, 120, 180])("every %i min stay evenly spaced when the clocks go back", (periodMin) => {
    for (const clock of ["20:00", "20:05", "21:00", "22:00", "22:30"]) {
      const timesMin = minutesInBerlin(berlin(`2026-10-24T${clock}:00Z`, 24, periodMin));
      expect(timesMin).toEqual(Array.from({ length: (24 * 60) / periodMin }, (_, i) => i * periodMin));
    }
  });

  it.each(["02:00", "02:20", "02:50"])("keep a duplicate at %s in the first of the repeated hours", (clock) => {
    const time = `2026-10-25 ${clock}:00`;
    const text = berlin("2026-10-24T20:00:00Z", 12, 10);
    const withDuplicate = minutesInBerlin(text.replace(time, `${time},3\n${time}`));
    expect(withDuplicate.filter((min) => min % 10 === 0)).toEqual(minutesInBerlin(text));
  });

  it("with a repeated hour in autumn are detected without --timezone", () => {
    const log = understood(berlin("2026-10-24T20:00:00Z", 12));
    expect([log.spanS, log.periodS]).toEqual([11.5 * 3600, 1800]);
    expect(textsOf(log).join()).toContain("--timezone");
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
