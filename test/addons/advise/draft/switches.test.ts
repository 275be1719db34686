// Drafts for switches and logs of changes.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { exceedsDeadband } from "../../../../models/base/encoder.ts";
import { summariseRecordings } from "../../../../models/sensor/reading-summary.ts";
import { draftScenario } from "../../../../src/addons/advise/draft/draft-scenario.ts";
import { formatQuestions } from "../../../../src/addons/importers/api.ts";
import { assertProperty, checkProperty, reach } from "../../../support/properties.ts";
import { choicesOf, questionsOf } from "../../importers/log/support.ts";

const timeOf = (minute) => new Date(Date.UTC(2026, 2, 2, 0, minute)).toISOString();
const draftOf = (log, hints) =>
  parse(draftScenario("log.csv", log, { hints, unit: undefined, folder: ".", comparesFilters: true }).text);

describe("a draft's deadband", () => {
  const signals = fc
    .uniqueArray(fc.integer({ min: 0, max: 100 }), { minLength: 2, maxLength: 10 })
    .chain((levels) =>
      fc.array(fc.constantFrom(...levels), { minLength: 20, maxLength: 60 }).map((rest) => [...levels, ...rest]),
    );
  const passesAll = (deadbandsOf) =>
    fc.property(signals, fc.constantFrom(1, 10), (levels, divisor) => {
      const values = levels.map((level) => level / divisor);
      const steps = values.slice(1).map((value, at) => Math.abs(value - values[at]));
      reach("two levels", new Set(values).size === 2);
      reach("uneven levels", Math.max(...steps) > 10 * Math.min(...steps.filter(Boolean)));
      for (const deadband of deadbandsOf(values))
        expect(steps.filter((step) => step > 0 && !exceedsDeadband(step, deadband))).toEqual([]);
    });

  it("passes every change of a signal with few levels, in each column", () => {
    const drafted = (values) => {
      const log = `time,a,b\n${values.map((value, row) => `${timeOf(row)},${value},${-value}`).join("\n")}`;
      const { compare, otherSensors } = draftOf(log, {
        value: "a,b",
        node: "none",
        metric: "none",
        farReadings: "events",
      });
      return [compare.deadband, otherSensors[0].deadband];
    };
    return assertProperty(["two levels", "uneven levels"], passesAll(drafted), { numRuns: 60 });
  });

  it("would not if it took the steps for noise", async () => {
    const ofSteps = (values) => [1.5 * Math.abs(values[1] - values[0])];
    expect((await checkProperty(passesAll(ofSteps), { endOnFailure: true })).failed).toBe(true);
  });

  it("passes the switching of a load whose readings vary", () => {
    const watts = Float64Array.from({ length: 100 }, (_, row) => (row % 2) * 2000 + (row % 7));
    expect(summariseRecordings([watts]).noiseBand).toBeLessThan(1990);
  });
});

describe("the question about the time between rows", () => {
  const MINUTES = [0, 30, 31, 32, 33, 90, 91, 92, 93, 200, 201, 202];
  const door = `time,value\n${MINUTES.map((minute, row) => `${timeOf(minute)},${row % 2}`).join("\n")}`;
  const ofTwoNodes = (minutes) =>
    `time,room,value\n${minutes.flatMap((minute, row) => ["hall", "shed"].map((room) => `${timeOf(minute)},${room},${row % 2}`)).join("\n")}`;

  it.each(["held", "missing"])("is answered by %s in the draft", (betweenRows) => {
    expect(choicesOf(door)).toEqual({ "between-rows": ["held", "missing"] });
    expect(draftOf(door, { betweenRows }).sensor.betweenRows).toBe(betweenRows);
  });

  it("comes in one round with those about the columns, and only without a period", () => {
    const flagsOf = (minutes) =>
      questionsOf(ofTwoNodes(minutes))
        .filter(({ onlyWith }) => (onlyWith?.node ?? "room") === "room")
        .map(({ flag }) => flag);
    expect(flagsOf(MINUTES)).toEqual([...flagsOf([...MINUTES.keys()]), "between-rows"]);
    expect(flagsOf(MINUTES)).toContain("node");
  });

  it("is printed once, however many columns raise it", () => {
    const rows = Array.from({ length: MINUTES.at(-1) + 1 }, (_, minute) => {
      const cell = MINUTES.includes(minute) ? minute + 0.5 : "";
      return `${timeOf(minute)},${20 + (minute % 7) / 10},${cell},${cell && cell + 3}`;
    });
    const questions = questionsOf(`time,temp,power,flow\n${rows.join("\n")}`);
    expect(questions.filter(({ flag }) => flag === "between-rows").length).toBeGreaterThan(1);
    expect(formatQuestions(questions).filter((text) => text.includes("--between-rows"))).toHaveLength(1);
  });
});
