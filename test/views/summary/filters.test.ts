/** A threshold is stated as the filter that the encoder's levels make of it. */
import { expect, it } from "vitest";
import { loadStudy } from "../../../src/features/plot/index.ts";
import { sweep } from "../../../src/index.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { deadbandOf } from "../../../src/study/threshold.ts";
import { unequalFilterWarnings } from "../../../src/views/summary/filters.ts";
import { RUNS, SWEEPS } from "../../releases/fixtures.ts";
import { runText } from "../../support/scenarios.ts";

/** By default, the encoder's step is 10 Hz. */
const scenarioOf = (deltaHz: number, threshold?: number, dimensions = 96, widthHz = 480) => ({
  duration: "1 h",
  nodes: { count: 1, gateways: 1 },
  topology: { kind: "line" },
  sensor: {
    kind: "episodes",
    every: "5 s",
    baseline: "50 Hz",
    noise: "2 Hz",
    episode: { every: "1 h", lasts: "1 min" },
  },
  encoder: { kind: "level-hdc", dimensions, range: [`${50 - widthHz / 2} Hz`, `${50 + widthHz / 2} Hz`] },
  protocols: { deadband: { delta: `${deltaHz} Hz` }, resonance: { threshold } },
});
const studyOf = (...settings: Parameters<typeof scenarioOf>) =>
  runAsStudy(runText(JSON.stringify(scenarioOf(...settings))));

it("thresholds within one step have one deadband", async () => {
  const grid = { "protocols.resonance.threshold": [0, 0.01, 0.02, 0.021] };
  const { study } = await sweep({ ...scenarioOf(3), sweep: grid }, { workers: 1 });
  expect(study.arms.map(deadbandOf)).toEqual([3, 5, 5, 5, 15]);
  expect(unequalFilterWarnings(study)).toMatchObject([{ values: { deadband: 5, step: 10 } }]);
});

it.each([0, 3 / 480])("with the threshold %s, either remedy for a coarse encoder equals the updates", (threshold) => {
  const ratioOf = ({ arms: [rival, own] }) => own.worlds[0].updates / rival.worlds[0].updates;
  const coarse = studyOf(3, threshold);
  expect(ratioOf(coarse)).toBeLessThan(0.3);
  const { finerBy } = unequalFilterWarnings(coarse)[0].values;
  for (const [dimensions, widthHz] of [
    [96 * finerBy, 480],
    [96, 480 / finerBy],
  ]) {
    const fine = studyOf(3, 3 / widthHz, dimensions, widthHz);
    expect(unequalFilterWarnings(fine)).toEqual([]);
    expect(Math.abs(ratioOf(fine) - 1)).toBeLessThan(0.25);
  }
});

it.each([
  ["nearly equal", 26, 0.05],
  ["meant to differ", 3, 0.2],
])("filters that are %s get no warning", (_, deltaHz, threshold) => {
  expect(unequalFilterWarnings(studyOf(deltaHz, threshold))).toEqual([]);
});

it.each([
  ["runs/readings", [3.75, 3.75]],
  ["sweeps/axes", [3.75, 18.75]],
])("%s of 0.11.0, which stored no step, has its effective deadbands", async (name, expected) => {
  const folder = [...RUNS, ...SWEEPS].find((one) => one.name === name && one.version === "0.11.0")!.unpack();
  const arms = (await loadStudy(folder)).arms.filter(({ filter }) => filter?.path === "threshold");
  expect(arms.map(deadbandOf)).toEqual(expected.map((one) => expect.closeTo(one, 9)));
});
