/** The snapshots show every form of answer whole: with its slots, and as made-up studies fill them for each kind of objective. */
import { describe, expect, it } from "vitest";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { FORMS } from "../../../src/views/conclusion/answer-forms.ts";
import { writeHeadline } from "../../../src/views/conclusion/headline.ts";
import { mqttMetrics } from "../../reports/sample.ts";
import { axisOf, madeStudy } from "../../support/studies.ts";

it("each form is whole sentences with slots", () => {
  const slots = new Proxy({}, { get: (_, name) => `<${String(name)}>` });
  expect(Object.entries(FORMS).map(([name, form]) => `${name}: ${form(slots)}`)).toMatchSnapshot();
});

/** A run in which every metric gets worse with its cost. */
const runOf = (cost, falseAlarms) => ({
  ...mqttMetrics,
  falseAlarms,
  missedEvents: 0,
  settledMissedEvents: 0,
  lifeDays: { firstDead: 1000 / cost, median: 2000, projected: true },
  transmissions: 23_000 * cost,
  updates: 23_000 * cost,
  expectedDeliveries: 23_000 * cost,
  deliveries: 23_000 * cost * (1 - cost / 200),
  deliveryRatio: 1 - cost / 200,
  bytesOnAir: 5e6 * cost,
  energyJ: 12 * cost,
  latencyS: { ...mqttMetrics.latencyS, p90: 0.012 * cost },
  nrmse: 0.02 * cost,
  lockTimeS: 30 * cost,
  recorded: { rounds: { mean: 4 * cost } },
});

const SEEDS = ["1", "2", "3", "4", "5"];
const armOf = (
  protocol,
  cost,
  { scatter = 0.001, alarms = 0, alarmScatter = 0, factors = {}, seeds = SEEDS } = {},
) => ({
  ...{ id: `${protocol} ${Object.values(factors)}`, protocol, kind: protocol, readsTruth: false },
  ...{ choices: {}, circumstances: factors },
  worlds: seeds.map((_, i) => runOf(cost * (1 + scatter * (i - 2)), alarms + alarmScatter * (i - 2))),
});
const rivals = (cost, options = {}, own = {}) => [
  armOf("mqtt-sn", 1, own),
  armOf("coap", cost, { scatter: 0.005, ...own, ...options }),
];
const along = (path, values, armsAt) => ({
  axes: [axisOf(path, values, false)],
  arms: values.flatMap((value, i) => armsAt(i, { [path]: value })),
});
const INTERVALS = ["10 s", "11 s", "12 s", "13 s"];
const sized = (alarms, alarmScatter = 0) => ({
  ...along("traffic.every", INTERVALS, (i, factors) => armOf("coap", 1, { alarms: alarms[i], alarmScatter, factors })),
  isLimited: true,
});
const TOPOLOGIES = ["line", "grid", "ring", "star", "tree"];
const byTopology = (count) =>
  along("topology", TOPOLOGIES.slice(0, count), (i, factors) => rivals([1.2, 1.01, 0.5, 2, 2][i], {}, { factors }));

const RANKINGS = {
  winner: { arms: rivals(1.2) },
  "clear winner": { arms: rivals(2.5) },
  "only one within the limits": { arms: rivals(0.5, { alarms: 20 }), isLimited: true },
  tie: { arms: rivals(1.01) },
  undecided: { arms: rivals(1.1, { scatter: 0.1 }) },
  "one seed": { arms: rivals(1.2, {}, { seeds: ["1"] }), seeds: ["1"] },
  "one protocol": { arms: [armOf("coap", 1)], isLimited: true },
  "several values": along("battery", ["cr2032", "cr2450"], (i, factors) => armOf("coap", [2.5, 1][i], { factors })),
  "break-even": along("traffic.every", INTERVALS, (i, factors) => rivals([2, 1.5, 1, 0.5][i], {}, { factors })),
};

const OTHERS = {
  none: { arms: rivals(1.2, { alarms: 30 }, { alarms: 20 }), isLimited: true },
  "a rival in doubt": { arms: rivals(0.5, { alarms: 11, alarmScatter: 2 }), isLimited: true },
  "one protocol that fails": { arms: [armOf("coap", 1, { alarms: 20 })], isLimited: true },
  "three combinations": byTopology(3),
  "five combinations": byTopology(5),
  "a value": sized([30, 20, 5, 0]),
  "a window": sized([30, 5, 5, 30]),
  "no value": sized([40, 30, 20, 25]),
  "every value": sized([0, 0, 0, 0]),
  doubt: sized([30, 9.5, 9, 3], 1),
};

function answers(studies, by) {
  return Object.entries(studies).flatMap(([name, { isLimited, ...study }]) => {
    const verdict = { by, ...(isLimited && { require: ["false alarms <= 10"] }) };
    return writeHeadline(concludeStudy(madeStudy({ seeds: SEEDS, axes: [], ...study, verdict }))).map(
      (line) => `${name} | ${line}`,
    );
  });
}

describe("a decision picks its form", () => {
  const objectives = [
    "lifetime",
    "messages",
    "bytes",
    "energy",
    "p90 latency",
    "pdr",
    "nrmse",
    "lockTimeS",
    "min recorded.rounds.mean",
  ];
  it.each(objectives)("by %s", (by) => expect(answers(RANKINGS, by)).toMatchSnapshot());
  it("by its limits and factors", () => expect(answers(OTHERS, "lifetime")).toMatchSnapshot());
});
