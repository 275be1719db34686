/** Duplicate column names, and tables with one column per sensor. */

import { describe, expect, it } from "vitest";
import { lines, understood } from "./support.ts";

// `understood` detects a log's format and summarises it. `lines` writes 12 rows: `value` peaks at 23.1, `other` at 44.
describe("columns with the same name", () => {
  const text = `time,Temp,Temp\n${lines((r) => `${r.iso},${r.value},${r.other}`)}`;

  it("are distinguished by column number", () => {
    expect(understood(text)).toMatchObject({ value: "Temp (column 2)", max: 23.1 });
    expect(understood(text, { value: "Temp (column 3)" }).max).toBe(44);
    expect(() => understood(text, { value: "Temp" })).toThrow("Temp (column 2), Temp (column 3)");
  });
});

describe("a table with a column for each sensor", () => {
  const rows = "14.03.2026 13:00;21,4;4,2;;3\n14.03.2026 13:10;21,6;4,4;18,25;3\n";
  const text = `Zeit;Loft;Cellar;Hall;Battery\n${rows}`;

  it("excludes the battery column, but not a room whose name begins similarly", () => {
    const rows = Array.from({ length: 9 }, (_, k) => `2026-03-01 10:0${k},${20 + k / 10},${22 + k / 10},${80 - k}`);
    const log = understood(["time,Office,Bathroom,Battery level", ...rows].join("\n"), { value: "all" });
    expect(log.nodes).toEqual(["Office", "Bathroom"]);
  });

  it("is read as one node per column on request, and otherwise produces a hint", () => {
    expect(understood(text).diagnostics).toMatchObject([
      { code: "log-reading", text: expect.stringMatching(/Loft .* Loft, Cellar, Hall .*--value all/) },
    ]);
    for (const value of ["all", "Loft + Cellar + Hall"]) {
      const log = understood(text, { value });
      // Two rows of three sensors give 5 readings and 1 empty cell.
      expect([log.value, log.nodes, log.rows, log.leftOut]).toEqual([
        "Loft + Cellar + Hall",
        ["Loft", "Cellar", "Hall"],
        5,
        1,
      ]);
      expect([log.first.value, log.last.node, log.min]).toEqual([21.4, "Loft", 4.2]);
      expect(log.warnings).toEqual(value === "all" ? [expect.stringContaining("Battery")] : []);
    }
    expect(() => understood(text, { value: "Loft + Attic" })).toThrow(/no column "Attic".*Cellar/);
    expect(() => understood(text, { value: "all", node: "Battery" })).toThrow(/^value: .*several columns.*"Battery"/);
  });

  it("is distinguished from a table of different quantities", () => {
    // `alikeValues` lists the columns that appear to hold the same quantity as the value column.
    for (const names of ["Temperature;Humidity;CO2", "T (°C);p (hPa);RH (%)", "field1;field2;field3", "x;y;z"])
      expect(understood(text.replace("Loft;Cellar;Hall", names)).alikeValues).toEqual([]);
    for (const names of ["temp1;temp2;hum", "A (°C);B (°C);C (%)"])
      expect(understood(text.replace("Loft;Cellar;Hall", names), { value: "all" }).nodes).toHaveLength(2);
  });
});
