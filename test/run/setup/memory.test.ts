// A run's memory is estimated beforehand. The machine's is injected through the container limit, which is below any real machine's here.
import { afterEach, describe, expect, it, vi } from "vitest";
import { run } from "../../../src/features/run/run.ts";
import { scenarioRun, simulateWithProgress } from "../../../src/features/simulation/index.ts";
import { checkCells } from "../../../src/platform/node/check-cells.ts";
import { loadScenario, ScenarioError } from "../../../src/platform/node/load-scenario.ts";
import { checkScenario } from "../../../src/platform/node/scenario-file.ts";
import { SetupError } from "../../../src/run/base/setup-error.ts";
import { build } from "../../../src/run/setup/build.ts";
import { checkMemory, estimateMemory, memoryWarnings } from "../../../src/run/setup/memory.ts";

const GB = 1e9;
const text = `title: A year in which every sample is sent
duration: 365 d
nodes: { count: 50, gateways: 1, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } }
battery: cr2032
sensor: { kind: episodes, every: 60 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 4 h, lasts: 2 min } }
protocols: { mqtt-sn: { qos: -1, payload: binary } }
`;
const SAMPLES = 50 * 365 * 1440;
const FILTER = "protocols.mqtt-sn.delta=9 Hz";
const LASTING = "battery={ kind: linear, capacity: 1000000 mAh }";

const load = (...set: string[]) => loadScenario({ text }, { set });
const needsOf = (...set: string[]) => estimateMemory(build(load(...set).scenario, () => ""));
const onMachineWith = (bytes: number) => vi.spyOn(process, "constrainedMemory").mockReturnValue(bytes);
afterEach(() => void vi.restoreAllMocks());

describe("the estimate", () => {
  it.each([
    { set: [], messages: SAMPLES },
    { set: ["protocols.mqtt-sn.batch=10 min"], messages: SAMPLES },
    { set: [FILTER, "reporting.silence=2 h"], messages: SAMPLES / 120 },
  ])("counts the messages that are due with $set", ({ set, messages }) => {
    expect(needsOf(...set)[0].messages / messages).toBeCloseTo(1, 3);
  });

  it.each([[[]], [["protocols.mqtt-sn.batch=10 min"]]])("agrees with the messages of a run with %j", (set) => {
    const short = ["duration=6 h", "warmup=0 s", "nodes.count=4", ...set];
    const { transmissions } = run(load(...short)).result.protocols["mqtt-sn"].metrics;
    expect(transmissions / needsOf(...short)[0].messages).toBeCloseTo(1, 1);
  });

  it("grows with the subscribers", () => {
    const flood = "protocols={ send-all: { route: flood } }";
    expect(needsOf(flood, "audience=all")[0].bytes).toBeGreaterThan(5 * needsOf(flood)[0].bytes);
  });
});

describe("a warning", () => {
  const warnings = (set: string[], machineBytes: number, workers?: number) =>
    memoryWarnings(needsOf(...set), machineBytes, workers);

  it("gives the memory of a year of samples, also on a large machine", () => {
    const [{ code, values }] = warnings([], 256 * GB);
    expect(code).toBe("heavy-workload");
    expect(values.memoryBytes).toBeGreaterThan(5 * GB);
    expect(values.memoryBytes).toBeLessThan(11 * GB);
  });

  it("is about a filter only if its upper bound exceeds the machine's memory", () => {
    expect(warnings([FILTER], 16 * GB)).toEqual([]);
    const [{ values }] = warnings([FILTER], 4 * GB);
    expect(values.memoryBytes).toBeLessThan(GB);
    expect(values.mostMemoryBytes).toBeGreaterThan(4 * GB);
  });

  it("counts a sweep's workers, unless the runs are small", () => {
    expect(warnings(["duration=40 d"], 8 * GB, 1)).toEqual([]);
    expect(warnings(["duration=40 d"], 8 * GB, 8)).toHaveLength(1);
    expect(warnings(["duration=1 d"], 8 * GB, 64)).toEqual([]);
  });

  it("precedes the simulation, in the command and the library", () => {
    onMachineWith(GB);
    const stop = new Error("stopped");
    const shown: string[] = [];
    expect(() =>
      simulateWithProgress(scenarioRun(load().request), {}, (stage) => {
        if (stage.name !== "building") throw stop;
        shown.push(...(stage.warnings ?? []));
      }),
    ).toThrow(stop);
    expect(shown).toHaveLength(1);
    vi.spyOn(process, "emitWarning").mockImplementation(() => {
      throw stop;
    });
    expect(() => run(load())).toThrow(stop);
  });

  it("is part of validation", () => {
    const checked = checkScenario(load().request);
    expect(checked.ok && checked.diagnostics.filter(({ values }) => "memoryBytes" in values)).toHaveLength(1);
  });
});

describe("a refusal", () => {
  it("needs a record that is certain to exceed the machine's memory", () => {
    expect(() => checkMemory(needsOf(LASTING), GB)).toThrow(SetupError);
    expect(() => checkMemory(needsOf(LASTING), 4 * GB)).not.toThrow();
    expect(() => checkMemory(needsOf(LASTING, FILTER), GB)).not.toThrow();
    // Coin cells may be empty long before the end.
    expect(() => checkMemory(needsOf(), GB)).not.toThrow();
  });

  it("comes before more episodes are drawn than the heap holds", () => {
    const { request } = load("duration=10 y", "nodes.count=200", "sensor.episode.every=10 min");
    expect(checkScenario(request)).toMatchObject({ ok: false, problems: [{ path: "sensor.episode.every" }] });
  });

  it("counts a group's frequent episodes on its own nodes only", () => {
    const group =
      "{ who: [node-200], sensor: { kind: episodes, every: 60 s, episode: { every: 1 min, lasts: 1 min } } }";
    const { request } = load("nodes.count=200", "sensor.episode.every=30 d", `nodes.groups=[${group}]`);
    expect(checkScenario(request).ok).toBe(true);
  });

  it("stops validation, a run and a sweep", () => {
    onMachineWith(GB);
    expect(checkScenario(load(LASTING).request)).toMatchObject({ ok: false, problems: [{ path: "duration" }] });
    expect(() => run(load(LASTING))).toThrow(ScenarioError);
    const sweep = checkCells({ file: "a.yaml", text, set: [LASTING, "duration=1 d,365 d"] });
    expect(sweep).toMatchObject({ problems: [{ path: "duration" }], needs: [{ protocol: "mqtt-sn" }] });
  });
});
