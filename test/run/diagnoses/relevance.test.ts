import { expect, it } from "vitest";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { withLevelsForQuestion } from "../../../src/run/diagnoses/relevance.ts";
import { inFlightWarnings } from "../../../src/run/diagnoses/run-warnings.ts";

it.each([
  [{ verdict: { by: "pdr" } }, "note"],
  [{ requested: ["settledDeliveryRatio"] }, "note"],
  [{ requested: ["deliveryRatio"] }, "note"],
  [{ requested: ["raw.deliveryRatio"] }, "warning"],
])("reports messages under way, for the question %j, as a %s", (question, level) => {
  const found = inFlightWarnings({ inFlight: { expected: 2, delivered: 0, settlingUs: 2e6 }, expectedDeliveries: 66 });
  expect(withLevelsForQuestion(found, question)).toMatchObject([{ level }]);
});

it.each([
  [{ by: "recovery time" }, "note"],
  [{ by: "recovery time", require: ["lifetime >= 1 year"] }, "warning"],
  [{ by: "current" }, "warning"],
  [undefined, "warning"],
])("reports a lifetime from a brief uptime, under the verdict %j, as a %s", (verdict, level) => {
  expect(withLevelsForQuestion([diagnose("brief-uptime", "")], { verdict })).toMatchObject([{ level }]);
});

it.each([
  [{ curves: [{ metric: "throughputBps" }] }, "note"],
  [{ curves: [{ metric: "throughputBps" }, { metric: "latencyS.p90" }] }, "warning"],
  [{ curves: [{ metric: "throughputBps" }], verdict: { by: "lifetime" } }, "warning"],
  [{}, "warning"],
])("reports a low PDR, for the question %j, as a %s", (question, level) => {
  expect(withLevelsForQuestion([diagnose("low-pdr", "")], question)).toMatchObject([{ level }]);
});
