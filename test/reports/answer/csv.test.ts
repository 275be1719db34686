import { expect, it } from "vitest";
import { simpleTable, textColumn } from "../../../reports/answer/answer.ts";
import { tableCsv } from "../../../reports/answer/csv.ts";

it("gives a table's figures as numbers, with columns for the parts that some row has", () => {
  const table = simpleTable(
    "t",
    ["", { title: "lifetime", unit: "years" }, "updates", textColumn("listening")],
    [
      ["=A1, MQTT", { value: 1234.5678, low: 0, high: Infinity, before: { value: 2 } }, { value: 0 }, "lpl"],
      ["unchanged", { value: 5 }, { value: 1 }, "lpl"],
      ["ratio", { value: 3, objection: "few events" }, null, ""],
    ],
  );
  expect(tableCsv(table).split("\r\n")).toEqual([
    "row,lifetime (years),lifetime (years) low,lifetime (years) high,lifetime (years) before,updates,listening",
    `"'=A1, MQTT",1234.6,0,inf,2,0,lpl`,
    "unchanged,5,,,5,1,lpl",
    "ratio,,,,,,",
    "",
  ]);
});
