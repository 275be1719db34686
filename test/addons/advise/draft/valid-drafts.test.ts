import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseAlarm } from "../../../../src/addons/advise/draft/alarm-option.ts";
import { draftScenario } from "../../../../src/addons/advise/draft/draft-scenario.ts";
import { OpenQuestionsError } from "../../../../src/addons/importers/api.ts";
import { openScenarioText } from "../../../../src/platform/node/scenario-file.ts";
import { assertProperty, reach } from "../../../support/properties.ts";
import { logOf } from "../../../support/reading-logs.ts";

/** Readings in steps, with a peak. */
const logs = fc.record({
  step: fc.constantFrom(0.01, 0.0625, 0.1, 1, 10),
  level: fc.integer({ min: -2000, max: 30_000 }),
  swing: fc.constantFrom(0, 5, 200, 250, 500),
  peak: fc.oneof(fc.integer({ min: -9000, max: 9000 }), fc.integer({ min: 450, max: 1000 })),
  peakLength: fc.constantFrom(0, 2, 2, 5, 20),
  /** The height of a gradual peak, in swings. It widens the range without being far. */
  rise: fc.constantFrom(0, 4),
  unit: fc.constantFrom(undefined, "W", "%"),
  alarm: fc.constantFrom(undefined, ">=", "<"),
  farReadings: fc.constantFrom("faults", "events"),
});

function textOf({ step, level, swing, peak, peakLength, rise = 0 }) {
  const steps = Array.from(
    { length: 200 },
    (_, i) =>
      level +
      Math.round(swing * Math.abs(i / 200 - 0.1)) +
      (i >= 90 && i < 90 + peakLength ? peak : 0) +
      Math.round(rise * swing * Math.max(0, 1 - Math.abs(i - 150) / 4)),
  );
  return logOf(steps.map((count) => Number((count * step).toFixed(4))));
}

function draft(log) {
  const alarm = log.alarm && parseAlarm(`${log.alarm}${Number((log.level * log.step).toFixed(4))}`);
  const write = (hints) =>
    draftScenario("/log.csv", textOf(log), { hints, unit: log.unit, alarm, folder: "/", comparesFilters: true });
  try {
    return write({});
  } catch (error) {
    if (!(error instanceof OpenQuestionsError)) throw error;
    reach(log.farReadings);
    return write({ farReadings: log.farReadings });
  }
}

function problemsOf(log, scenario, set = []) {
  const text = textOf(log);
  const opened = openScenarioText(scenario, { file: "/draft.yaml", set, seed: undefined }, () => ({
    text,
    sha256: JSON.stringify(log),
  }));
  return opened.problems ?? [];
}

it("drafts only scenarios that load", async () => {
  const property = fc.property(logs, (log) => {
    const { text, sentences } = draft(log);
    reach(
      "a widened deadband",
      sentences.some((sentence) => sentence.includes("drafted deadband")),
    );
    expect(problemsOf(log, text)).toEqual([]);
  });
  await assertProperty(["faults", "events", "a widened deadband"], property, { numRuns: 150 });
});

it("refuses a deadband that moves below the finest one, and names one that loads", () => {
  const log = { step: 10, level: 15, swing: 10, peak: 847, peakLength: 20 };
  const { text } = draft(log);
  const [{ expected }] = problemsOf(log, text, ["compare.deadband=27.9"]);
  const least = Number(/at least ([\d.]+)/.exec(expected)[1]);
  expect([least, problemsOf(log, text, [`compare.deadband=${least}`])]).toEqual([30, []]);
});
