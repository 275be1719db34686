import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { quoteCsvCell } from "../../reports/csv.ts";
import { assertProperty, reach } from "../support/properties.ts";

it("quotes cells so that another reader, which trims, returns them unchanged", async () => {
  const cell = fc.string({ unit: fc.constantFrom("a", "ü", "=", " ", ",", '"', "\r", "\n"), maxLength: 3 });
  await assertProperty(
    ["a cell is quoted", "a cell is not quoted"],
    fc.property(cell, cell, (first, second) => {
      reach(quoteCsvCell(first) === first ? "a cell is not quoted" : "a cell is quoted", true);
      expect(parse(`${quoteCsvCell(first)},${quoteCsvCell(second, true)}`, { trim: true })).toEqual([[first, second]]);
    }),
  );
});
