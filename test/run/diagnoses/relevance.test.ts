import { expect, it } from "vitest";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { withLevelsForQuestion } from "../../../src/run/diagnoses/relevance.ts";
import { inFlightWarnings } from "../../../src/run/metrics/run-warnings.ts";

it.each([
  [1, "lifetime", "note"],
  [1, "pdr", "warning"],
  [2, "lifetime", "warning"],
])("reports %d of 66 messages under way, in a study of %s, as a %s", (expected, by, level) => {
  const found = inFlightWarnings({ inFlight: { expected, delivered: 0, settlingUs: 2e6 }, expectedDeliveries: 66 });
  expect(withLevelsForQuestion(found, { verdict: { by } })).toMatchObject([{ level }]);
});

it.each([
  [{ by: "recovery time" }, "note"],
  [{ by: "recovery time", require: ["lifetime >= 1 year"] }, "warning"],
  [{ by: "current" }, "warning"],
  [undefined, "warning"],
])("reports a lifetime from a brief uptime, under the verdict %j, as a %s", (verdict, level) => {
  expect(withLevelsForQuestion([diagnose("brief-uptime", "")], { verdict })).toMatchObject([{ level }]);
});
