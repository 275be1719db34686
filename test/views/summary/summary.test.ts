/** The summary shows what was measured, and judges only what was asked. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { toShortForm } from "../../../reports/answer/short-form.ts";
import { comparisonAnswer, runAnswer } from "../../../src/features/answer/index.ts";
import { sweepCurves } from "../../../src/features/plot/sweep-curves.ts";
import { EXAMPLE_FILE } from "../../../src/features/sweep/example-file.ts";
import { loadExampleRun } from "../../../src/features/sweep/example-run.ts";
import { sweep } from "../../../src/index.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { findReason } from "../../../src/views/conclusion/reason.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { runText } from "../../support/scenarios.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const SITE = {
  duration: "10 min",
  warmup: "1 min",
  nodes: { count: 2, placement: { kind: "line", spacing: "10 m" } },
  channel: { environment: "ideal" },
  radio: { kind: "ieee802154", listening: { kind: "sleepy-leaf", pollInterval: "30 s" } },
  battery: "cr2032",
};
const READINGS = {
  ...SITE,
  sensor: {
    kind: "episodes",
    every: "5 s",
    baseline: "50 Hz",
    noise: "2 Hz",
    episode: { every: "3 min", lasts: "1 min", magnitude: ["15 Hz", "20 Hz"] },
  },
  encoder: { kind: "level-hdc", range: ["20 Hz", "80 Hz"] },
  protocols: { mqtt: {}, "mqtt-deadband": { delta: "3 Hz" }, resonance: { threshold: 0.1 } },
};
const TRAFFIC = { ...SITE, traffic: { kind: "periodic", every: "10 s", size: "10 B" }, protocols: ["send-all"] };

const run = (scenario) => runText(JSON.stringify(scenario));
const tablesOf = (answer) => toShortForm(answer).tables;
const rowsOf = ({ groups }) => groups.flatMap(({ rows }) => rows);
const idsOf = ({ columns }) => columns.map(({ id }) => id);
const cellsOf = (table, id) => rowsOf(table).map(({ cells }) => cells[idsOf(table).indexOf(id)]);

async function sweepInto(scenario) {
  const { folder, remove } = temporaryFolder();
  onTestFinished(remove);
  const out = join(folder, "out");
  return { out, ...(await sweep(scenario, { out, workers: 1 })) };
}

describe("a run", () => {
  const USUAL = [
    "lifeDays.firstDead",
    "meanCurrentA",
    "updates",
    "bytesOnAir",
    "deliveryRatio",
    "rmse",
    "latencyS.p90",
  ];

  it("without a question keeps the scenario's order, states each filter, and has two ratios as details", () => {
    const result = run(READINGS);
    const answer = runAnswer(result);
    const [table] = tablesOf(answer);
    expect(answer).toMatchObject({ headline: [], reason: [], limits: undefined });
    expect(idsOf(table)).toEqual(USUAL);
    expect(rowsOf(table).map(({ keys }) => keys[1])).toEqual(["none", "3 Hz", "0.1 (6.09 Hz)"]);
    const [plain, filtered, own] = Object.values(result.protocols).map(({ metrics }) => metrics.updates);
    const whole = answer.tables.find(({ isSummary }) => isSummary);
    expect(cellsOf(whole, "updates").map(({ value }) => value)).toEqual(
      [plain, filtered, own, own / plain, own / filtered].map((value) => expect.closeTo(value, 9)),
    );
  });

  it("with a question sorts its rows, and marks the figure that misses a limit in the column that it replaces", () => {
    const answer = runAnswer(
      run({ ...READINGS, verdict: { by: "lifetime", require: ["overallNrmse <= 0.05", "p99 latency <= 1 s"] } }),
    );
    const [table] = tablesOf(answer);
    expect(idsOf(table)).toEqual([...USUAL.slice(0, 5), "overallNrmse", "latencyS.p99"]);
    expect(
      rowsOf(table)
        .slice(0, 3)
        .map(({ id }) => id),
    ).toEqual(["mqtt-deadband", "mqtt", "resonance"]);
    expect(
      cellsOf(table, "overallNrmse")
        .slice(0, 3)
        .map(({ mark }) => mark),
    ).toEqual([undefined, undefined, "†"]);
    expect(answer.headline).toHaveLength(1);
  });

  it("lists the modes of both relays and leaves where protocols listen differently", () => {
    const protocols = { plain: { kind: "send-all" }, mixed: { kind: "send-all", radio: { leaves: "sleepy-leaf" } } };
    const line = { nodes: { count: 3 }, topology: "line", radio: { kind: "ieee802154", listening: "lpl" } };
    const [table] = tablesOf(runAnswer(run({ ...TRAFFIC, ...line, protocols })));
    expect(cellsOf(table, "listening")).toEqual(["lpl", "lpl, sleepy-leaf"]);
  });

  it("has a table of parts for the protocols that lock their phases", () => {
    const radio = { kind: "ieee802154", listening: { kind: "lpl", interval: "500 ms", phase: "steered" } };
    const result = run({ ...READINGS, radio, protocols: { mqtt: {}, "resonance-por": { threshold: 0.1 } } });
    const [, parts] = tablesOf(runAnswer(result));
    expect(cellsOf(parts, "lockTimeS")).toEqual([{ value: result.protocols["resonance-por"].metrics.lockTimeS }]);
    expect(tablesOf(runAnswer(run(READINGS)))).toHaveLength(1);
  });

  it.each([
    ["ieee802154", "nrf52840", true],
    ["ble", "nrf52840", false],
    ["wifi", "esp32", false],
  ])("on %s names send-all after UDP only if it uses that", (radio, board, isUdp) => {
    const [table] = tablesOf(
      runAnswer(run({ ...TRAFFIC, radio, battery: "li-ion-18650", nodes: { ...SITE.nodes, board } })),
    );
    expect(rowsOf(table)[0].keys[0].includes("UDP")).toBe(isUdp);
  });
});

describe("a sweep without a question", () => {
  const gridOf = (thresholds, batteries) => ({
    ...READINGS,
    protocols: ["resonance"],
    sweep: { "protocols.resonance.threshold": thresholds, battery: batteries },
  });
  const GRID = gridOf([0.05, 0.1], ["cr2032", "cr2450"]);

  it("prints its grid and draws its curves, to which `show` adds without changing a run", async () => {
    const plain = await sweep(GRID, { workers: 1 });
    const { study, conclusion } = await sweep({ ...GRID, show: ["radio duty cycle"] }, { workers: 1 });
    const answer = comparisonAnswer(study);
    const [table] = tablesOf(answer);
    expect(answer.headline).toEqual([]);
    expect(rowsOf(table).map(({ keys }) => keys.join())).toEqual([
      "cr2032,0.05 (2.97 Hz)",
      "cr2032,0.1 (6.09 Hz)",
      "cr2450,0.05 (2.97 Hz)",
      "cr2450,0.1 (6.09 Hz)",
    ]);
    expect(cellsOf(table, "radioDutyCycle")[0].value).toBeCloseTo(100 * study.arms[0].worlds[0].radioDutyCycle, 9);
    expect(study.arms).toMatchObject(plain.study.arms);
    expect(conclusion).toEqual(plain.conclusion);
    expect(sweepCurves(study)).toMatchObject({ x: { values: [0.05, 0.1] }, lines: ["cr2032", "cr2450"] });
    expect([plain.study, study].map((one) => sweepCurves(one).panels.length)).toEqual([3, 4]);
  });

  it("refuses an unknown metric under `show`", async () => {
    await expect(sweep({ ...GRID, show: ["pdr", "latancy"] })).rejects.toThrow(/show\[1\]/u);
  });

  it("crosses over 30 rows into cost and quality, and marks the cells that miss alarms", async () => {
    const thresholds = [0.01, 0.02, 0.03, 0.04, 0.05, 0.06, 0.07, 0.08, 0.09, 0.1, 0.9];
    const { report } = await sweep(gridOf(thresholds, ["cr2032", "cr2450", "cr2477"]), { workers: 1 });
    const [cost, quality, ...others] = tablesOf(report);
    expect([cost.id, quality.id, others]).toEqual(["grid-lifeDays.firstDead", "grid-rmse", []]);
    const whole = cellsOf(
      report.tables.find(({ id }) => id === "best"),
      "rmse",
    );
    expect(rowsOf(quality).map(({ cells }) => cells[1].value)).toEqual(whole.slice(11, 22).map(({ value }) => value));
    expect(rowsOf(quality).map(({ cells }) => cells[0].mark === "!")).toEqual(thresholds.map((one) => one === 0.9));
  });

  it("has an example run of a site with a node that `run` would refuse", async () => {
    const site = {
      ...TRAFFIC,
      nodes: { count: 4, placement: { kind: "line", spacing: "400 m" } },
      channel: { environment: "ideal" },
      sweep: { "radio.txPower": ["0 dBm", "4 dBm"] },
    };
    expect(existsSync(join((await sweepInto(site)).out, EXAMPLE_FILE))).toBe(true);
  });
});

describe("the reason of `find`", () => {
  async function reasonOf(verdict) {
    const { out, study, report } = await sweepInto({
      ...TRAFFIC,
      verdict,
      find: { "traffic.every": ["2 s", "1 min"] },
      repeat: { seeds: 2 },
    });
    const decision = concludeStudy(study);
    const { run } = await loadExampleRun(out, decision);
    return { ...findReason(decision, run), value: run.group.factors["traffic.every"], table: tablesOf(report)[0] };
  }

  it("describes the nearest value where none holds", async () => {
    expect(await reasonOf({ require: ["lifetime >= 9 years"] })).toMatchObject({
      value: "1 min",
      drain: { load: "sleep" },
    });
  });

  it("names the condition that decides, whose figures have a column", async () => {
    const { underCondition, drain, table } = await reasonOf({
      require: ["lifetime >= 4 years"],
      also: { lossy: { "channel.loss": "20 %" } },
    });
    expect([underCondition.condition, drain]).toEqual(["lossy", undefined]);
    expect(cellsOf(table, "lossy: lifeDays.firstDead").map(({ value }) => value)).toContainEqual(
      expect.closeTo(underCondition.estimate.mean / 365, 9),
    );
  });

  it("names no condition where the written site has the same boundary", async () => {
    const { underCondition, drain } = await reasonOf({
      require: ["lifetime >= 4 years"],
      also: { leaky: { "nodes.draws": ["0.001 µA"] } },
    });
    expect(underCondition).toBeUndefined();
    expect(drain).toBeDefined();
  });

  it("is left out where a single limit on something else decides", async () => {
    expect(Object.keys(await reasonOf({ by: "lifetime", require: ["messages <= 100"] }))).toEqual(["value", "table"]);
  });
});
