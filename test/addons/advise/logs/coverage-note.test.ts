import { expect, it } from "vitest";
import { coverageNotes } from "../../../../src/addons/advise/logs/coverage-note.ts";
import { figuresIn } from "../../../views/versus/made-pairs.ts";
import { DAY_US } from "./fixtures.ts";

const readings = {
  series: [],
  alarms: [1, 12, 30].map((day) => ({ series: 0, startUs: day * DAY_US, endUs: (day + 0.1) * DAY_US })),
  durationUs: 40 * DAY_US,
};
const figuresOf = (days, holdoutFromUs) =>
  coverageNotes({
    parts: days?.map((part) => part.map((day) => day * DAY_US)),
    question: { readings, holdoutFromUs, signal: {} },
  }).map(figuresIn);

it("gives the simulated days and their alarms, each of the log's, unless all of it was simulated", () => {
  const twoParts = [0, 11].map((day) => [day, day + 2]);
  expect(figuresOf(twoParts)).toEqual([[4, 40, 2, 3]]);
  expect(figuresOf([[20, 40]], 20 * DAY_US)).toEqual([[20, 40, 1, 3]]);
  expect(figuresOf(undefined)).toEqual([]);
});
