/** A sweep's example run, on three nodes in a line. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { afterAll, beforeEach, expect, it, vi } from "vitest";
import { parse } from "yaml";
import { loadStoredStudy } from "../../../src/features/stored-sweep/index.ts";
import { EXAMPLE_FILE } from "../../../src/features/sweep/example-file.ts";
import { loadExampleRun, planExampleRun } from "../../../src/features/sweep/example-run.ts";
import { type FolderSweepOptions, merge, sweep, sweepInFolder } from "../../../src/features/sweep/index.ts";
import { ensureExampleRun } from "../../../src/features/sweep/simulate-example.ts";
import { buildStudyReport } from "../../../src/features/sweep/study-report.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { openResults } from "../../../src/run/store/open-results.ts";
import { compareStudy } from "../../../src/study/comparison.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { failedJob } from "../../../src/study/job.ts";
import { compareSides } from "../../../src/study/versus/versus.ts";
import { whyCharts } from "../../../src/views/charts/run-charts.ts";
import { called } from "../../cli/call.ts";
import { SCENARIO, temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";
import { STUDIES } from "../answer-studies.ts";

sweepHere();
const temporary = temporaryFolder();
const file = relative(".", temporary.write("three.yaml", SCENARIO));
const request = { file, seed: undefined, set: [], seeds: 2 };
const calls = vi.spyOn(ThreadPool.prototype, "call");
beforeEach(() => void calls.mockClear());
afterAll(() => {
  calls.mockRestore();
  temporary.remove();
});

/** The arms of a store are numbered from 1, and those of a job outside it from 0. */
const isExampleJob = (job) => job.arms?.some(({ id }) => id === 0);
const countExampleRuns = () => calls.mock.calls.filter(([job]) => job.kind === "run" && isExampleJob(job)).length;

/** Of the run, this keeps what an answer reads: its group has closures, and a job gives it another title. */
async function load(folder: string) {
  const example = await loadExampleRun(folder, concludeStudy(await loadStoredStudy(folder)));
  if (example === undefined) return undefined;
  const { group, result } = example.run;
  return { ...example, run: { factors: group.factors, protocols: result.protocols, happened: result.happened } };
}

async function swept(name: string, set: string[] = [], options: FolderSweepOptions = {}) {
  const folder = join(temporary.folder, name);
  return { folder, ...(await sweepInFolder({ ...request, set }, folder, { workers: 1, ...options })) };
}

it("names the simulated setting in place of an interpolated one", () => {
  const { settings, arms } = planExampleRun(concludeStudy(STUDIES.matched, { at: { metric: "nrmse", value: 0.05 } }))!;
  const simulated = arms.find(({ protocol }) => protocol === "resonance")!.choices["protocols.resonance.threshold"];
  expect(settings).toContain(`threshold ${simulated}`);
  expect(planExampleRun(concludeStudy(STUDIES.bars))!.settings).not.toContain("interpolated");
});

it.each([
  ["factors", ["nodes.count=2,3", "duration=5 min"]],
  ["one-protocol", ["protocols={deadband: {delta: 1 Hz}}"]],
  ["limits", ['verdict.require=["nrmse <= 0.5"]']],
])("its command gives the same charts: %s", async (name, set) => {
  const { folder } = await swept(name, set);
  const { options, charts, factors } = (await load(folder))!;
  const words = execFileSync("sh", ["-c", `printf '%s\\n' ${options}`], { encoding: "utf8" })
    .trim()
    .split("\n");
  expect(
    await called("run", join(folder, "scenario.yaml"), ...words, "--workers", "1", "--out", `${folder}-run`),
  ).toMatchObject({ code: 0 });
  const { result, tables } = await openResults(`${folder}-run`);
  expect(charts.length).toBeGreaterThan(2);
  // Only the latency CDF's caption goes on, to name its source.
  const latency = charts.find(({ id }) => id === "latency")!;
  const expected = whyCharts(result, tables).map((chart) =>
    chart.id === "latency" ? { ...chart, description: expect.stringContaining(chart.description) } : chart,
  );
  expect(charts).toEqual(expected);
  expect(latency.description).toContain(factors);
  const curves: { share: number[] }[] = Reflect.get(latency.spec.data!, "values");
  expect(curves).toHaveLength(Object.keys(result.protocols).length);
  for (const { share } of curves) {
    expect([share[0], share.at(-1)]).toEqual([0, 1]);
    expect(Math.max(...share.slice(1).map((one, i) => one - share[i]))).toBeLessThan(0.02);
  }
  expect(factors !== "").toBe(name === "factors");
});

const ONE_CELL = ["sweep=null"];
const PLACED = [
  "topology=null",
  "nodes.placement={kind: grid, spacing: 10 m}",
  "channel.environment=ideal",
  "radio={ kind: ieee802154, listening: lpl }",
  "battery=cr2032",
];
const countJobsWithTables = () =>
  calls.mock.calls.filter(([job]) => "collectsTables" in job && !isExampleJob(job)).length;

it.each([
  ["plain", 1, []],
  ["faulty", 1, ["faults=[{who: gateways, at: 1 min}]", 'verdict.require=["nrmse <= 0.5"]']],
  ["shared", 4, [...PLACED, "protocols.deadband.radio.txPower=-8 dBm"]],
])("a sweep of one cell keeps its first seed, with the same charts and results: %s", async (name, workers, own) => {
  const set = [...ONE_CELL, ...own];
  const kept = await swept(`kept-${name}`, set, { workers });
  expect([countExampleRuns(), countJobsWithTables()]).toEqual([0, workers === 1 ? 1 : 3]);
  const repeated = await swept(`repeated-${name}`, set, { workers, hasPage: false });
  await swept(`repeated-${name}`, set);
  expect(countExampleRuns()).toBe(1);
  const example = await load(kept.folder);
  expect(example!.charts.length).toBeGreaterThan(2);
  expect(example).toEqual(await load(repeated.folder));
  expect(kept.study.arms).toEqual(repeated.study.arms);
});

it("is divided among the workers, with the same charts", async () => {
  const divided = await swept("divided", [], { workers: 4 });
  const jobs = calls.mock.calls.flatMap(([job]) => (job.collectsTables ? job.kind : []));
  expect(jobs).toEqual(["prepare", "prepare", "run"]);
  expect(await load(divided.folder)).toEqual(await load((await swept("undivided")).folder));
});

it("is simulated again if the first seed's job lacks a protocol", async () => {
  await swept("partial", [...ONE_CELL, "protocols.deadband.delta=3 Hz"]);
  const { folder } = await swept("partial", ONE_CELL);
  expect([countExampleRuns(), countJobsWithTables()]).toEqual([1, 1]);
  expect(await load(folder)).toBeDefined();
});

it("a thread that dies with the tables costs no result", async () => {
  const run = vi.spyOn(ThreadPool.prototype, "run");
  run.mockImplementationOnce(async (job) => failedJob(job, 0, "out of memory"));
  const { folder, failed } = await swept("dying", ONE_CELL).finally(() => run.mockRestore());
  expect(failed).toBe(0);
  expect(await load(folder)).toBeDefined();
});

it("gives each protocol the radio settings that it chose", async () => {
  const path = "radio.listening.interval";
  const set = [
    "topology=null",
    "nodes.placement={kind: grid, spacing: 10 m}",
    "channel.environment=ideal",
    "radio={kind: ieee802154, listening: {kind: lpl}}",
    `${path}=50 ms,100 ms`,
  ];
  const { folder, study } = await swept("radios", set, { hasPage: false });
  const arms = study.arms.filter(({ protocol, choices }) => (protocol === "deadband") === (choices[path] === "50 ms"));
  await ensureExampleRun(folder, { ...study, arms }, { request: { ...request, set }, onNote: expect.unreachable });
  expect((await loadExampleRun(folder, concludeStudy({ ...study, arms })))!.options).toContain(`.${path}=`);
});

it("gives each protocol its own best step of settings that are varied together", async () => {
  const tied = {
    ...parse(SCENARIO),
    protocols: { a: { kind: "deadband", delta: "1 Hz" }, b: { kind: "deadband", delta: "1 Hz" } },
    verdict: { require: ["pdr >= 50 %"] },
    sweep: { together: { "protocols.a.delta": ["0.01 Hz", "4 Hz"], "protocols.b.delta": ["5 Hz", "0.02 Hz"] } },
  };
  const out = join(temporary.folder, "tied");
  await sweepInFolder({ ...request, file: temporary.write("tied.yaml", JSON.stringify(tied)) }, out, { workers: 1 });
  const example = await load(out);
  expect(example?.options.match(/\w\.delta=[\d.]+/g).sort()).toEqual(["a.delta=4", "b.delta=5"]);
});

it("is reused until the settings change, and never simulated by report", async () => {
  const { folder } = await swept("again");
  await swept("again");
  await swept("again", ["duration=5 min"], { hasPage: false });
  expect(await called("report", folder)).toMatchObject({ code: 0 });
  expect(await load(folder)).toBeUndefined();
  expect(countExampleRuns()).toBe(1);
  await swept("again", ["duration=5 min"]);
  expect(await load(folder)).toBeDefined();
});

it("is omitted if damaged, until the file is removed", async () => {
  const { folder } = await swept("damaged");
  const path = join(folder, EXAMPLE_FILE);
  writeFileSync(path, readFileSync(path).fill(0, 500, 504));
  const onNote = vi.fn();
  expect(await swept("damaged", [], { onNote })).toMatchObject({ failed: 0 });
  expect(onNote).toHaveBeenCalledWith(expect.stringContaining(path));
  await expect(load(folder)).rejects.toThrow();
  rmSync(path);
  await swept("damaged");
  expect(await load(folder)).toBeDefined();
});

it("is simulated by a complete merge, but not by shards or without a page", async () => {
  await sweep(file, { workers: 1 });
  const first = await swept("shard-1", [], { shard: { part: 1, of: 2 } });
  const second = await swept("shard-2", [], { shard: { part: 2, of: 2 } });
  expect(countExampleRuns()).toBe(0);
  const out = join(temporary.folder, "merged");
  await merge(out, [first.folder, second.folder]);
  expect(await load(out)).toBeDefined();
  expect(await load(out)).toEqual(await load((await swept("whole")).folder));
});

it("merge runs no module that a shard names", async () => {
  const { folder } = await swept("foreign", [], { hasPage: false });
  const module = temporary.write("own.mjs", "export default {};");
  writeFileSync(join(folder, "scenario.yaml"), SCENARIO.replace("send-all:", `send-all: { kind: ${module} }`));
  await merge(`${folder}-merged`, [folder]);
  expect(countExampleRuns()).toBe(0);
});

it.each(["duration=5 min", "duration=never"])("a run that differs or fails is only noted: %s", async (change) => {
  const { folder, study } = await swept("failing", [], { hasPage: false });
  const onNote = vi.fn();
  await ensureExampleRun(folder, study, { request: { ...request, set: [change] }, onNote });
  expect(onNote).toHaveBeenCalledOnce();
  expect(existsSync(join(folder, EXAMPLE_FILE))).toBe(false);
});

it("an abort ends it and leaves no file", async () => {
  const { folder, study } = await swept("aborted", [], { hasPage: false });
  const controller = new AbortController();
  calls.mockImplementationOnce(function (this: ThreadPool, job, signal) {
    queueMicrotask(() => controller.abort("stop"));
    return this.call(job, signal);
  });
  await expect(ensureExampleRun(folder, study, { request, signal: controller.signal })).rejects.toBe("stop");
  expect(existsSync(join(folder, EXAMPLE_FILE))).toBe(false);
});

it("shows the combination with faults, with its deliveries and losses first", async () => {
  const { folder } = await swept("faults", ["sweep={faults: [[], [{who: gateways, at: 1 min}]]}", "duration=5 min"]);
  const [deliveries, losses] = (await load(folder))!.charts;
  expect([deliveries.id, losses.id]).toEqual(["deliveries", "losses"]);
  for (const { t, value } of Reflect.get(deliveries.spec.data!, "values")) {
    expect(value.at(-1)).toBeGreaterThan(0);
    expect(value.at(-1)).toBe(value[t.findIndex((minutes: number) => minutes > 1)]);
  }
});

it("skips a control in which only the clocks wander", async () => {
  const wander = "{kind: clock, who: all, at: 0 s, drift: 0.4 ppm, recovery: ignored}";
  const sweep = `sweep={faults: [[${wander}], [${wander}, {who: gateways, at: 1 min}]]}`;
  const { folder } = await swept("wander", [sweep, "duration=5 min"]);
  expect((await load(folder))!.charts[0].id).toBe("deliveries");
});

it("its command names the folder's copy of a scenario from elsewhere, and no absolute path", async () => {
  const folder = join(temporary.folder, "absolute");
  await sweepInFolder({ ...request, file: join(temporary.folder, "three.yaml") }, folder, { workers: 1 });
  await called("report", folder);
  const page = readFileSync(join(folder, "report.html"), "utf8");
  expect(/<code id="example">.*?<\/code>/.exec(page)![0]).toContain('data-file="scenario.yaml"');
  expect(page.includes(temporary.folder)).toBe(false);
});

it("names the swept value of a single protocol", async () => {
  const { folder } = await swept("single", ["protocols={ mqtt: {} }", "battery=cr2032,cr2450"]);
  expect((await load(folder))!.factors).toMatch(/cr2\d+/iu);
});

it.each([
  ["one cell", []],
  ["a search", ["tune={ seeds: 2, budget: 12 }", "verdict={ by: transmissions, require: [nrmse <= 0.15] }"]],
  [
    "a grid",
    [
      "sweep={ protocols.a.delta: [0.1, 5], protocols.b.delta: [5, 0.1] }",
      "verdict={ by: transmissions, require: [pdr >= 50 %] }",
    ],
  ],
  [
    "a refined grid",
    ["sweep={ protocols.a.delta: [0.1, 50] }", "verdict={ by: transmissions, require: [nrmse <= 0.15] }"],
  ],
])("the page's commands repeat the example of %s from the folder alone", async (name, set) => {
  const links = temporary.write("links.txt", "gateway pump\npump tank\n");
  const site = temporary.write(
    "linked.yaml",
    `duration: 10 min
topology: { kind: file, path: links.txt }
sensor: { kind: vibration, every: 10 s }
protocols: { a: { kind: deadband, delta: 1 }, b: { kind: deadband, delta: 2 } }
`,
  );
  const [written, sent] = ["written", name].map((one) => join(temporary.folder, one));
  await sweepInFolder({ ...request, file: site, set }, written, { workers: 1 });
  await called("report", written);
  renameSync(written, sent);
  for (const path of [links, site]) rmSync(path);

  const page = readFileSync(join(sent, "report.html"), "utf8");
  const digestsOf = ({ protocols }) => Object.keys(protocols).map((one) => [one, protocols[one].digest]);
  const repeated = [];
  for (const [, options] of page.matchAll(/<code id="example[^<]*run <span data-file="">\w+<\/span> (.*?)</g)) {
    const { code, stdout, stderr } = await called("run", sent, ...options.split(" "), "--json");
    expect(code, stderr).toBe(0);
    repeated.push(...digestsOf(JSON.parse(stdout)));
  }
  const { run, cells } = await load(sent);
  expect(repeated.sort()).toEqual(digestsOf(run).sort());
  rmSync(join(sent, "inputs"), { recursive: true });
  expect([cells.hasCopies, (await load(sent)).cells.hasCopies]).toEqual([true, false]);
});

it("the charts and the animation have the settings that the headline compares", async () => {
  const { folder, study } = await swept("compared", [
    "protocols={ mqtt-sn: { delta: 1 Hz }, resonance: { threshold: 0.1 } }",
    "encoder={ kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }",
    "sweep={ protocols.mqtt-sn.delta: [1 Hz, 3 Hz, 12 Hz], protocols.resonance.threshold: [0.02, 0.05, 0.2] }",
    // At the round share, the conclusion chooses other settings than the headline compares.
    "show=[nrmse]",
  ]);
  const { decision, view } = await buildStudyReport(folder, study);
  const [{ sides }] = compareSides(decision, compareStudy(study)).pairs;
  const compared = sides.flatMap(({ settings }) => Object.entries(settings).map((one) => one.join("=")));
  expect(planExampleRun(decision).set).not.toEqual(expect.arrayContaining(compared));
  expect(view.animation.set).toEqual(expect.arrayContaining(compared));
  for (const setting of compared) expect(view.example.options).toContain(setting);
  // These links have no radio.
  for (const { description } of view.example.charts) expect(description).not.toMatch(/batter|lifetime|to die/u);
});
