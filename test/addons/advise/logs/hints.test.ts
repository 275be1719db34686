import { expect, it } from "vitest";
import { delayNotes } from "../../../../src/addons/advise/logs/hints.ts";
import { logOf } from "./made-question.ts";

it("says how much earlier than its first reading an alarm may have begun, where readings are seldom", () => {
  const log = logOf([20, 25, 20]);
  expect(delayNotes({ ...log, periodUs: 900e6 })).toEqual([expect.stringContaining("one every 15 min")]);
  expect(delayNotes({ ...log, periodUs: 10e6 })).toEqual([]);
  expect(delayNotes({ ...logOf([20, 20]), periodUs: 900e6 })).toEqual([]);
});
