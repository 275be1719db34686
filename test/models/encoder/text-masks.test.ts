import { expect, it } from "vitest";
import { TextTable } from "../../../models/base/text-table.ts";
import { maskedTexts } from "../../../models/encoder/text-masks.ts";

const table = new TextTable(["error 7 at 0x1f", "error 8 at 0x1f", "error 7 at 0x2e", "reset 7 at 0x1f"]);
/** Maps each key to the index of its first occurrence. */
const groupsOf = (keys: readonly unknown[]) => keys.map((key) => keys.indexOf(key));

it.each([
  [{}, [0, 1, 2, 3]],
  [{ numbers: true, codes: true }, [0, 1, 2, 3]],
  [{ numbers: false, codes: true }, [0, 0, 2, 3]],
  [{ codes: false }, [0, 0, 0, 3]],
  [{ numbers: false, codes: false }, [0, 0, 0, 3]],
])("merges texts under %j", (settings, groups) => {
  expect(groupsOf(maskedTexts(table, settings))).toEqual(groups);
});

it("merges the same texts as MQTT's mask if codes is false, and keeps their states apart", () => {
  const states = new TextTable(["1: fan E1", "1: fan E2", "0: fan E1"], undefined, undefined, ["1: ", "1: ", "0: "]);
  expect(groupsOf(maskedTexts(states, { codes: false }))).toEqual([0, 0, 2]);
  expect(groupsOf(states.texts.map((_, index) => states.templateOf(index)))).toEqual([0, 0, 2]);
});

it("refuses to keep numbers while it masks codes", () => {
  expect(() => maskedTexts(table, { numbers: true, codes: false })).toThrow(
    expect.objectContaining({ path: "numbers" }),
  );
});

it("a deadband's mask covers a number's sign, but no hyphen within a name", () => {
  const table = new TextTable(["Temp 93", "Temp -93", "Temp +4", "pump-1", "pump 1"]);
  expect(groupsOf(table.texts.map((_, index) => table.templateOf(index)))).toEqual([0, 0, 0, 3, 4]);
});
