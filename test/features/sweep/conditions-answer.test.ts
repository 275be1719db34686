/** What the answer under required conditions names, counts and shows. */
import { beforeAll, expect, it } from "vitest";
import { toShortForm } from "../../../reports/answer/short-form.ts";
import { sweep } from "../../../src/index.ts";
import { concludeStudy, findFailedConditions, TARGET_TEXT } from "../../../src/study/conclusion/index.ts";
import { conditionTables } from "../../../src/views/conclusion/condition-text.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const PROTOCOLS = { bare: { kind: "send-all", route: "tree" }, acknowledged: { kind: "mqtt-sn", qos: 1 } };
const siteWith = (losses, protocols = PROTOCOLS) => ({
  duration: "2 h",
  warmup: "10 min",
  nodes: { count: 4 },
  topology: { kind: "line", link: { loss: "0 %" } },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "125 ms" }, retries: 0 },
  traffic: { kind: "periodic", every: "1 min", size: "20 B" },
  routing: "known",
  protocols,
  verdict: {
    by: "lifetime",
    require: ["pdr >= 95 %"],
    also: Object.fromEntries(losses.map((loss) => [`loss ${loss}`, { "topology.link.loss": `${loss} %` }])),
  },
  repeat: { seeds: 3 },
});
const swept = (site) => sweep(site, { workers: 1 });
const conditionsOnScreen = ({ report }) => toShortForm(report).tables.find(({ id }) => id === "conditions");
const missingUnder = ({ study: { conditions } }, condition) =>
  conditions.find(({ name }) => name === condition).diagnostics.find(({ protocol }) => protocol === "bare").values;

let barred: Awaited<ReturnType<typeof swept>>;
beforeAll(async () => {
  barred = await swept(siteWith([13, 25, 80]));
}, 120_000);

it("the nearest protocol fails the fewest conditions, although the other lasts longer", () => {
  const [{ outcome, entries }] = concludeStudy(barred.study).groups;
  expect(outcome).toBe("none");
  expect(entries.map((entry) => [entry.arm.protocol, findFailedConditions(entry).size])).toEqual([
    ["acknowledged", 1],
    ["bare", 3],
  ]);
  expect(entries[1].value.mean).toBeGreaterThan(entries[0].value.mean);
});

it("a condition's warning has the figures that it has without the other conditions", async () => {
  const alone = await swept(siteWith([25]));
  const { swept: _, arms: __, ...figures } = missingUnder(alone, "loss 25");
  expect(missingUnder(barred, "loss 25")).toMatchObject(figures);
  expect(missingUnder(barred, "loss 13")).not.toMatchObject(figures);
});

it("the table of conditions is on the screen only where they bar a row, and counts the seeds that miss", async () => {
  const { cells } = conditionsOnScreen(barred).groups[0].rows.find(({ id }) => id === "bare");
  expect(cells.map((cell) => cell.match(/^\w+ \(\d of \d\)/u)[0])).toEqual([
    "met (3 of 3)",
    ...Array(3).fill("missed (3 of 3)"),
  ]);
  expect(conditionsOnScreen(await swept(siteWith([0.1])))).toBeUndefined();
});

it("a figure that misses both a limit and the reliability target is printed once", () => {
  const study = structuredClone(barred.study);
  const { missed } = study.conditions[0].outcomes.find(({ protocol }) => protocol === "bare");
  missed.push({ ...missed[0], text: TARGET_TEXT });
  const { cells } = conditionTables(concludeStudy(study))[0].groups[0].rows.find(({ id }) => id === "bare");
  expect(cells[1].match(/PDR/gu)).toHaveLength(1);
});

it("the library's estimates have the error of the tables, also where that is the share", async () => {
  const { comparison } = await swept({
    duration: "10 min",
    nodes: { count: 1 },
    topology: "line",
    sensor: {
      kind: "quantities",
      quantities: ["a", "b"].map((name) => ({ name, range: [0, 50] })),
      machine: { every: "10 s", fault: { every: "4 min", lasts: "1 min" } },
    },
    protocols: { all: { kind: "send-all" } },
  });
  const [{ estimates }] = comparison.groups[0].arms;
  expect(estimates.error.mean).toBe(estimates.nrmse.mean);
});

it("the side-by-side table has every limited metric, with the figures of the summary", async () => {
  const { report } = await sweep(
    {
      duration: "1 h",
      warmup: "5 min",
      nodes: { count: 2, placement: { kind: "grid", spacing: "10 m" } },
      channel: { environment: "ideal" },
      radio: { kind: "ieee802154", listening: "sleepy-leaf" },
      battery: "cr2032",
      sensor: {
        kind: "episodes",
        every: "30 s",
        baseline: 5,
        noise: 0.1,
        episode: { every: "20 min", lasts: "3 min", magnitude: [4, 8] },
      },
      audience: { alarm: { above: 8 } },
      compare: { deadband: 1, only: ["mqtt-sn", "resonance"] },
      verdict: { require: ["alarm delay <= 2 min", "current <= 1 mA", "radioDutyCycle <= 1 %"] },
      repeat: { seeds: 2 },
    },
    { workers: 1 },
  );
  const { rows } = report.versus.tables[0].groups[0];
  const summary = report.tables.find(({ id }) => id === "best");
  for (const metric of ["alarmDelayS", "meanCurrentA", "radioDutyCycle"]) {
    const [shown, ...repeated] = rows.filter(({ id }) => id === metric);
    const at = summary.columns.findIndex(({ id }) => id === metric);
    const { value } = summary.groups[0].rows.find(({ id }) => id === "resonance").cells[at];
    expect([Number.parseFloat(shown.cells[1]), repeated]).toEqual([Number(value.toPrecision(3)), []]);
  }
});
