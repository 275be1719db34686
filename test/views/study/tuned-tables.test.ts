import { expect, it } from "vitest";
import { searchTables } from "../../../src/views/study/tuned-tables.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

const search = {
  ...{ protocol: "a", factors: {}, listening: { modes: ["sleepy-leaf"] } },
  given: { "sensor.every": "1 min", "radio.listening.kind": "lpl" },
  settings: { "radio.listening.interval": "2 s", "radio.leaves.kind": "sleepy-leaf" },
};

function tableOf(more) {
  const [{ groups, notes }] = searchTables({
    ...studyOf([{ protocol: "a", energyJ: 1 }], 2),
    search: { searches: [{ ...search, ...more }] },
  });
  return { paths: groups[0].rows.map(({ label }) => label), namesStack: notes.join().includes("OpenThread") };
}

it("the table of tuned settings adds the given ones, and omits a mode that no node has", () => {
  expect(tableOf({ unusedModes: ["radio.listening"] })).toEqual({
    paths: ["radio.leaves.kind", "sensor.every"],
    namesStack: true,
  });
});

it("names no stack if some seeds need relays with low-power listening beside the sleeping leaves", () => {
  const { paths, namesStack } = tableOf({});
  expect([paths.includes("radio.listening.interval"), namesStack]).toEqual([true, false]);
});
