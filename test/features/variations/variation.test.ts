/**
 * A variation changes one setting from its usual value. A one-at-a-time sweep is the full grid, less the exclusions in `except`.
 * Each combination of swept values gives one arm, which holds them as `circumstances`. `armsUnder` selects the arms of a variation,
 * or those of the baseline if it is given none.
 */
import { expect, it } from "vitest";
import { stringify } from "yaml";
import { planStudyFromText } from "../../../src/features/sweep/study-plan.ts";
import { armsUnder, doubleSpacing, oneAtATime } from "../../../src/features/variations/variation.ts";

const SCENARIO = {
  title: "Two nodes",
  encoder: { kind: "level-hdc", range: ["20 Hz", "80 Hz"] },
  duration: "1 h",
  nodes: { count: 2, board: "nrf52840", placement: { kind: "line", spacing: "5 m" } },
  radio: { kind: "ieee802154" },
  sensor: { kind: "vibration", every: "1 min" },
  protocols: { mqtt: {} },
};
const VARIATIONS = [
  ...doubleSpacing(SCENARIO),
  { path: "nodes.board", usual: "nrf52840", value: "telosb" },
  { path: "sensor.every", usual: "1 min", value: "2 min" },
  { path: "sensor.every", usual: "1 min", value: "3 min" },
];

/** A study with one arm per cell of the sweep. */
function studyOf({ varied, except }) {
  const sweep = { ...Object.fromEntries(varied.map(({ path, values }) => [path, values])), except };
  const plan = planStudyFromText(stringify({ ...SCENARIO, sweep }), { file: "varied.yaml", set: [] });
  return { axes: plan.varied.axes, arms: [...plan.cells()].map(({ parameters }) => ({ circumstances: parameters })) };
}

it.each([true, false])("a one-at-a-time sweep has exactly one arm per variation (baseline: %s)", (needsBaseline) => {
  const study = studyOf(oneAtATime(VARIATIONS, needsBaseline));
  const usual = Object.fromEntries(VARIATIONS.map(({ path, usual }) => [path, usual]));
  expect(study.arms).toHaveLength(VARIATIONS.length + Number(needsBaseline));
  expect(armsUnder(study, VARIATIONS)).toEqual(needsBaseline ? [{ circumstances: usual }] : []);
  for (const variation of VARIATIONS)
    expect(armsUnder(study, VARIATIONS, variation)).toEqual([
      { circumstances: { ...usual, [variation.path]: variation.value } },
    ]);
});

it("the sweep would contain all combinations without its exclusions", () => {
  const sweep = oneAtATime(VARIATIONS);
  // 2 spacings × 2 boards × 3 periods, less the baseline, which the first exclusion removes.
  expect(studyOf({ ...sweep, except: sweep.except.slice(0, 1) }).arms).toHaveLength(11);
});
