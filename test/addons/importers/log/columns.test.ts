/** Duplicate column names, and tables with one column per sensor. */

import { describe, expect, it } from "vitest";
import { textsOf } from "../../../support/diagnostics.ts";
import { choicesOf, lines, understood } from "./support.ts";

// `understood` detects a log's format and summarises it. `lines` writes 12 rows: `value` peaks at 23.1, `other` at 44.
describe("columns with the same name", () => {
  const text = `time,Temp,Temp\n${lines((r) => `${r.iso},${r.value},${r.other}`)}`;

  it("are distinguished by column number", () => {
    expect(choicesOf(text).value).toEqual(["Temp (column 2)", "Temp (column 3)", "all"]);
    expect(understood(text, { value: "Temp (column 2)", node: "none" }).max).toBe(23.1);
    expect(understood(text, { value: "Temp (column 3)" }).max).toBe(44);
    expect(() => understood(text, { value: "Temp" })).toThrow("Temp (column 2), Temp (column 3)");
  });
});

describe("a table with a column for each sensor", () => {
  const rows = "14.03.2026 13:00;21,4;4,2;;3\n14.03.2026 13:10;21,6;4,4;18,25;3\n";
  const text = `Zeit;Loft;Cellar;Hall;Battery\n${rows}`;

  it("is read as one node per column on request", () => {
    expect(choicesOf(text).value).toContain("all");
    for (const value of ["all", "Loft + Cellar + Hall"]) {
      const log = understood(text.replace(/;(?:3|Battery)$/gm, ""), { value });
      // Two rows of three sensors give 5 readings and 1 empty cell.
      expect([log.value, log.nodes, log.rows, log.leftOut]).toEqual([
        "Loft + Cellar + Hall",
        ["Loft", "Cellar", "Hall"],
        5,
        1,
      ]);
      expect([log.first.value, log.last.node, log.min]).toEqual([21.4, "Loft", 4.2]);
      expect(textsOf(log)).toEqual([]);
    }
    expect(() => understood(text, { value: "Loft + Attic" })).toThrow(/no column "Attic".*Cellar/);
    expect(() => understood(text, { value: "all", node: "Battery" })).toThrow(/^value: .*several columns.*"Battery"/);
  });

  it("is not a table whose headings have different units", () => {
    const mixed = text.replace("Loft;Cellar;Hall", "A (°C);B (°C);C (%)");
    expect(choicesOf(mixed).value).not.toContain("all");
    expect(() => understood(mixed, { value: "all" })).toThrow('--value "A (°C) + B (°C)"');
    expect(understood(mixed, { value: "A (°C) + B (°C)" }).nodes).toHaveLength(2);
  });
});
