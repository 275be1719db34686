import { expect, it } from "vitest";
import { timeReader } from "../../../../models/data/table/time-format.ts";
import { offsetsBetween } from "../../../../src/addons/importers/log/time-zone.ts";

it("times that the fuzzer once found are handled correctly", () => {
  expect(timeReader({ time: "unix-ns", decimal: "point", order: "oldest-first" })("9".repeat(400))).toBeNaN();
  const offsetsAround = (year: number) => {
    const us = Date.UTC(year, 0) * 1000;
    return offsetsBetween("Europe/Berlin", us, us + 1e14);
  };
  expect(offsetsAround(9999)).toHaveLength(1);
  // Berlin's local mean time, before time zones.
  expect(offsetsAround(1800)).toEqual(["+00:53"]);
});

it("a zone's clock changes are listed to the second, and an ambiguous abbreviation is no zone", () => {
  const offsetsOf = (zone: string) => offsetsBetween(zone, Date.UTC(2024, 0) * 1000, Date.UTC(2025, 0) * 1000);
  expect(offsetsOf("Europe/London")).toEqual([
    "+00:00",
    "+01:00 from 2024-03-31T01:00:00Z",
    "+00:00 from 2024-10-27T01:00:00Z",
  ]);
  expect(() => offsetsOf("BST")).toThrow(/BST/);
});
