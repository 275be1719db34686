/** A better setting that the first seeds leave in doubt gets more seeds, and never decides. */
import { expect, it } from "vitest";
import {
  concludeStudy,
  findRangeEnds,
  findSettingSeries,
  isEligible,
  toConclusion,
} from "../../../src/study/conclusion/index.ts";
import { axisOf } from "../../support/studies.ts";
import { measuredRows, summaryOf } from "../../support/summary.ts";
import { studyOf } from "./made-study.ts";
import { pathOf, resultOf, sweepOf } from "./made-sweep.ts";

/** At a delta of 3, MQTT uses 3.3 J, and its error scatters by ±0.004 around this mean. At 2 it uses 5 J. The limit is 0.04. */
function contest(meanError, rivalJ = 4) {
  const change = (delta, seed) => (delta === 3 ? { nrmse: meanError + ((Number(seed.at(-1)) % 5) - 2) / 500 } : {});
  const protocols = [
    { name: "mqtt", kind: "mqtt-deadband", cost: 10, deltas: [2, 3], change },
    { name: "rival", kind: "resonance", cost: 2 * rivalJ, deltas: [1, 2] },
  ];
  return sweepOf(protocols, { refines: false });
}
const groupOf = (study) => toConclusion(concludeStudy(study)).groups[0];

it.each([
  [0.03, [], "mqtt"],
  [0.037, [5], "mqtt"],
  [0.0383, [5, 10], "mqtt"],
  [0.0399, [5, 10], null],
  [0.0401, [5, 10], null],
  [0.043, [5], "rival"],
  [0.05, [], "rival"],
])("a mean error of %d gets %j further seeds, and the winner is %s", async (error, counts, winner) => {
  const study = await contest(error);
  const further = study.added.retried.map(({ seeds }) => seeds);
  expect(further.map(({ length }) => length)).toEqual(counts);
  expect(groupOf(study).winner).toBe(winner);
  const all = [study.seeds, ...further, study.added.seeds].flat();
  expect(new Set(all).size).toBe(all.length);
});

it("a value that further seeds prove is no longer in doubt along its setting", async () => {
  const change = (delta, seed) =>
    delta === 3 ? { nrmse: 0.037 + (seed.includes("fresh") ? 0 : ((Number(seed.at(-1)) % 5) - 2) / 500) } : {};
  const protocol = { name: "mqtt", kind: "mqtt-deadband", cost: 10, deltas: [2, 3], change };
  const study = await sweepOf([protocol], { refines: false });
  expect(study.added.retried).toHaveLength(1);
  const [{ points }] = findSettingSeries(concludeStudy(study));
  expect(points.map(({ status }) => status)).toEqual(["met", "met"]);
});

it.each([
  [1, false],
  [0.8, true],
])("at a PDR of %d for one value, the limits name the default target: %s", async (pdr, isNamed) => {
  const change = (delta) => ({ settledDeliveries: 1000, settledDeliveryRatio: delta === 3 ? pdr : 1 });
  const study = await sweepOf([{ name: "mqtt", kind: "mqtt-deadband", cost: 10, deltas: [2, 3], change }], {
    refines: false,
  });
  expect(resultOf(study).report.limits.includes("PDR")).toBe(isNamed);
});

it.each([
  [0.001, 0],
  [0.1, 1],
])("a range whose end gains %d has %i ends to extend", async (gain, ends) => {
  const change = (delta) => ({ energyJ: delta === 3 ? 1 - gain : 1 });
  const study = await sweepOf([{ name: "mqtt", kind: "mqtt-deadband", cost: 10, deltas: [2, 3], change }], {
    refines: false,
  });
  const [group] = concludeStudy(study).groups;
  expect(findRangeEnds(group.entries[0], group, study)).toHaveLength(ends);
});

it("the proven setting is quoted, and only its row is marked", async () => {
  const { conclusion, report } = resultOf(await contest(0.0399));
  const [rival, mqtt] = conclusion.groups[0].protocols;
  expect(mqtt).toMatchObject({ settings: { [pathOf("mqtt")]: 2 }, doubtfulSettings: { [pathOf("mqtt")]: 3 } });
  expect(rival.doubtfulSettings).toBeUndefined();
  expect(measuredRows(summaryOf(report)).map(({ label }) => label.endsWith("?"))).toEqual([false, true]);
});

it.each([
  [2, "winner"],
  [5, "undecided"],
  [8, "winner"],
])("beside a doubtful setting, a rival at %d J leaves the outcome %s", async (rivalJ, outcome) => {
  expect(groupOf(await contest(0.0399, rivalJ)).outcome).toBe(outcome);
});

it("in a folder without further seeds, doubt only bars a win", async () => {
  const study = await contest(0.043);
  const { retried, ...added } = study.added;
  expect([groupOf(study).outcome, groupOf({ ...study, added }).outcome]).toEqual(["winner", "undecided"]);
});

it.each([4, 9])("a condition that fails with %d nodes bars nothing at the other size", (failing) => {
  const sizes = [4, 9];
  const grid = studyOf(
    sizes.map((size) => ({ protocol: "mqtt", circumstances: { "nodes.count": size }, energyJ: 1 })),
    3,
  );
  const { id, circumstances: factors } = grid.arms[sizes.indexOf(failing)];
  const outcome = {
    id,
    protocol: "mqtt",
    status: "missed",
    missed: [{ text: "nrmse < 1", metric: "nrmse", value: 2 }],
  };
  const { groups } = concludeStudy({
    ...grid,
    axes: [axisOf("nodes.count", sizes, false)],
    verdict: { by: "energy", require: ["nrmse < 1"] },
    conditions: [{ name: "walls", isRequired: true, changes: {}, factors, outcomes: [outcome] }],
  });
  expect(groups.map(({ entries }) => isEligible(entries[0]))).toEqual(sizes.map((size) => size !== failing));
});

it.each([
  [1, "mqtt"],
  [20, "rival"],
])("a setting that misses %i of 30 alarms on each of the first seeds leaves the win to %s", async (misses, winner) => {
  const change = (delta, seed) => ({
    events: 30,
    trueEvents: 30,
    missedEvents: delta === 3 && /^s\/\d$/.test(seed) ? misses : 0,
  });
  const protocols = [
    { name: "mqtt", kind: "mqtt-deadband", cost: 10, deltas: [2, 3], change },
    { name: "rival", kind: "resonance", cost: 8, deltas: [1, 2], change },
  ];
  expect(groupOf(await sweepOf(protocols, { refines: false })).winner).toBe(winner);
});

it("a winner must beat the candidate that its rival's search left in doubt, at the same factors", () => {
  const gains = { 4: 1.2, 9: 1.9 };
  const factorsOf = (size) => ({ "nodes.count": Number(size) });
  const arms = Object.keys(gains).flatMap((size) =>
    ["mqtt", "coap"].map((protocol, i) => ({ protocol, circumstances: factorsOf(size), energyJ: 1 + i })),
  );
  const searches = Object.entries(gains).map(([size, gain]) => ({
    ...{ protocol: "coap", factors: factorsOf(size), settings: { delta: 1 } },
    doubtful: { settings: { delta: 2 }, gain: Math.log(gain) },
  }));
  const { groups } = concludeStudy({
    ...studyOf(arms, 5),
    axes: [axisOf("nodes.count", [4, 9], false)],
    search: { searches },
  });
  expect(groups.map(({ outcome }) => outcome)).toEqual(["winner", "undecided"]);
});
