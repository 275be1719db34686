/** Dual prediction: a node reports a value and a slope (`perSample`), and again only when its samples leave that line. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { LinearPredictionRule } from "../../../../../sim/protocol/baseline/prediction/prediction.ts";
import { ValueRule } from "../../../../../sim/protocol/baseline/report-rule.ts";
import { run } from "../../../../../src/run/run.ts";
import { hasKind } from "../../../../support/kinds.ts";
import { scenarioOf } from "../../../../support/scenarios.ts";

/** `patience`: deviations in a row before a report. The slope is fitted to `window` samples, averaging `edge` at each end. */
const settings = { tolerance: 1, patience: 1, window: 8, edge: 2 };

/** Feeds the values to a rule, and returns its reports with their sample index. */
function reports(rule, values) {
  return values.flatMap((value, sample) => {
    const report = rule.take(value) ? rule.report(value) : undefined;
    return report === undefined ? [] : [{ sample, ...report }];
  });
}

describe("the linear prediction rule", () => {
  it("learns a constant slope, and then suppresses all samples", () => {
    const climb = Array.from({ length: 200 }, (_, i) => 20 + i / 4);
    const sent = reports(new LinearPredictionRule(settings, undefined), climb);
    expect(sent.length).toBeLessThan(4);
    expect(sent.at(-1)).toMatchObject({ sample: 10, perSample: 0.25 });
    // A deadband of 1 keeps reporting on this ramp: every fifth of the 200 samples.
    expect(reports(new ValueRule(1), climb).length).toBe(40);
  });

  it("reports a step immediately, with zero slope", () => {
    const jump = [...new Array(20).fill(20), ...new Array(20).fill(50)];
    expect(reports(new LinearPredictionRule(settings, undefined), jump)).toEqual([
      { sample: 0, value: 20, perSample: 0 },
      { sample: 20, value: 50, perSample: 0 },
    ]);
  });

  it("exceeds the tolerance for fewer than `patience` samples in a row, also across a snapshot", async () => {
    const value = fc.integer({ min: -20, max: 20 });
    await fc.assert(
      fc.property(
        fc.array(value, { maxLength: 60 }),
        fc.nat(60),
        fc.integer({ min: 1, max: 3 }),
        (values, at, patience) => {
          let rule = new LinearPredictionRule({ ...settings, patience }, undefined);
          let estimate = { value: Number.NaN, perSample: 0 };
          let samplesOutside = 0;
          values.forEach((sample, i) => {
            if (i === at)
              rule = new LinearPredictionRule({ ...settings, patience }, JSON.parse(JSON.stringify(rule.snapshot())));
            estimate.value += estimate.perSample;
            const report = rule.take(sample) ? rule.report(sample) : undefined;
            if (report !== undefined) estimate = { ...report };
            samplesOutside = Math.abs(estimate.value - sample) > settings.tolerance + 1e-4 ? samplesOutside + 1 : 0;
            expect(samplesOutside).toBeLessThan(patience);
            expect(rule.current().value).toBeCloseTo(estimate.value, 3);
          });
        },
      ),
    );
  });
});

describe("prediction in a network", () => {
  it.runIf(hasKind("csv"))("sends fewer messages than a deadband for drifting readings, with a lower NRMSE", () => {
    const degrees = (minute) => 20 - 8 * Math.cos((2 * Math.PI * minute) / 1440);
    const rows = Array.from({ length: 1440 }, (_, i) => `${new Date(6e4 * i).toISOString()},${degrees(i).toFixed(2)}`);
    const log = ["time,value (°C)", ...rows].join("\n");
    const scenario = scenarioOf(`
title: drift
nodes: { count: 2 }
topology: { kind: line }
sensor: { kind: csv, file: day.csv, timestamp: time, value: value (°C) }
audience: { who: sink, tolerance: 0.5 °C }
protocols: { deadband: { delta: 0.5 °C }, prediction: { delta: 0.5 °C } }
`);
    const { deadband, prediction } = run(scenario, () => log).result.protocols;
    expect(prediction.metrics.transmissions).toBeLessThan(0.7 * deadband.metrics.transmissions);
    expect(prediction.metrics.nrmse).toBeLessThan(deadband.metrics.nrmse);
  });
});
