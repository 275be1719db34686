import { expect, it } from "vitest";
import { crossValidate, type FilterRun } from "../../src/tools/findings/held-out.ts";

const run = (setting: string, delivered: number, missed: number): FilterRun => ({
  setting,
  texts: 100,
  sent: delivered,
  delivered,
  alarms: 10,
  missed,
  energyJ: 1,
});

it("judges each half of a log with the setting that is best on the other", () => {
  const first = [run("low", 90, 0), run("middle", 60, 0), run("high", 20, 5)];
  const second = [run("low", 80, 0), run("middle", 41, 3), run("high", 10, 7)];
  expect(crossValidate(first, second)).toMatchObject({ setting: "low, middle", delivered: 90 + 41, missed: 3 });
});
