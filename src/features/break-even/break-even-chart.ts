/** Chart of the break-even message energy by encoder and processor, against the radios' message energies. */

import type { Chart } from "../../../reports/charts/chart.ts";
import { siWithUnit, vegaLiteSpec, wrappingLegend } from "../../../reports/charts/spec-helpers.ts";
import { COLOUR_RANGE, SOFT_INK } from "../../../reports/charts/theme.ts";
import { breakEvenMessageJ } from "./break-even-answer.ts";
import type { BreakEven, DecisionCost } from "./break-even-result.ts";

const ROW_PX = 30;

/** Plot width on phones; processor names take the rest. */
const PHONE_PX = 215;

/** Returns the narrow variant of the chart, legible on phones. */
export function phoneChart(study: BreakEven): Chart {
  return { ...breakEvenChart(study, LABEL_GAP_PHONE), width: PHONE_PX };
}

/** Builds the break-even chart. A bar spans from 99 % suppression at the best sampling interval to 50 % at the worst. */
export function breakEvenChart(study: BreakEven, labelGap = LABEL_GAP): Chart {
  const { encoders, messages } = study;
  const bars = encoders.flatMap(({ name, decisions }) =>
    decisions.flatMap((decision) => {
      const energies = decision.energyJ.flatMap((decisionJ) =>
        decisionJ === null ? [] : breakEvenMessageJ(decisionJ),
      );
      if (decision.isUnfit || energies.length === 0) return [];
      const processor = processorLabel(decision, study);
      return [{ encoder: name, processor, from: Math.min(...energies), to: Math.max(...energies) }];
    }),
  );
  const energies = placeLabels(messages, bars, labelGap);
  const x = {
    field: "from",
    type: "quantitative",
    scale: { type: "log", nice: false },
    title: "break-even energy per message",
    axis: { labelExpr: siWithUnit("datum.value", "", "J"), grid: false, tickCount: 8 },
  };
  return {
    id: "break-even" as Chart["id"],
    title: "Break-even message energy of semantic filtering",
    description: `For ${encoders.length} encoders on ${encoders[0].decisions.length} processors, against the energy per message of ${messages.length} radios; see the tables for values.`,
    signals: {},
    isWide: true,
    spec: vegaLiteSpec({
      height: { step: ROW_PX, for: "position" },
      layer: [
        {
          data: { values: energies },
          layer: [
            { mark: { type: "rect", color: SOFT_INK, opacity: 0.25 }, encoding: { x, x2: { field: "to" } } },
            { mark: { type: "rule", color: SOFT_INK, strokeDash: [2, 3] }, encoding: { x: { ...x, field: "middle" } } },
            {
              mark: { type: "text", angle: 315, align: "left", baseline: "middle", dx: 4, color: SOFT_INK },
              encoding: { x: { ...x, field: "label" }, y: { value: -4 }, text: { field: "name" } },
            },
          ],
        },
        {
          data: { values: bars },
          mark: { type: "bar", cornerRadius: 2, minBandSize: 3 },
          encoding: {
            x,
            x2: { field: "to" },
            y: { field: "processor", type: "nominal", sort: null, title: null, axis: { grid: true, ticks: false } },
            yOffset: { field: "encoder", sort: null },
            color: {
              field: "encoder",
              type: "nominal",
              sort: null,
              scale: { range: COLOUR_RANGE.protocols },
              legend: wrappingLegend(
                encoders.map(({ name }) => name),
                { orient: "bottom" },
              ),
            },
          },
        },
      ],
    }),
  };
}

/** Minimum spacing of the slanted labels, as a fraction of the width. */
const LABEL_GAP = 1 / 42;
const LABEL_GAP_PHONE = 1 / 12;

interface EnergyRange {
  readonly from: number;
  readonly to: number;
}

/** Centres each radio's label on its band, shifted right if too close to the previous one. */
function placeLabels(messages: BreakEven["messages"], bars: readonly EnergyRange[], labelGap: number) {
  const energies = messages.map(({ name, energyJ: [from, to] }) => ({ name, from, to, middle: Math.sqrt(from * to) }));
  const all = [...bars, ...energies];
  const gap = (Math.max(...all.map(({ to }) => to)) / Math.min(...all.map(({ from }) => from))) ** labelGap;
  let nextFree = 0;
  return energies
    .toSorted((a, b) => a.middle - b.middle)
    .map((band) => {
      const label = Math.max(band.middle, nextFree);
      nextFree = label * gap;
      return { ...band, label };
    });
}

/** Flags figures that are not comparable, such as core-only power. */
function processorLabel({ processor, power, isHypothetical }: DecisionCost, study: BreakEven): string {
  const name = processor === "cpu" ? study.board : processor;
  const notes = [
    ...(processor === study.processor ? ["in use"] : []),
    ...(isHypothetical ? ["hypothetical"] : power === "core" ? ["core only"] : []),
  ];
  return notes.length === 0 ? name : `${name} (${notes.join(", ")})`;
}
