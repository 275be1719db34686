import { expect, it } from "vitest";
import { delayNotes } from "../../../../src/addons/advise/logs/hints.ts";
import { logOf } from "./fixtures.ts";

it("notes that an alarm may start before its first reading if the sampling period is long", () => {
  const log = logOf([20, 25, 20]);
  expect(delayNotes({ ...log, periodUs: 900e6 })).toEqual([expect.stringContaining("one every 15 min")]);
  expect(delayNotes({ ...log, periodUs: 10e6 })).toEqual([]);
  expect(delayNotes({ ...logOf([20, 20]), periodUs: 900e6 })).toEqual([]);
});
