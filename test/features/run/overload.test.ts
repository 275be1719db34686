// An overloaded channel shows while the run lasts, and explains the losses that nothing else does.
import { expect, it } from "vitest";
import { stageText } from "../../../src/cli/progress.ts";
import { run } from "../../../src/features/run/run.ts";
import { scenarioRun, simulateWithProgress } from "../../../src/features/simulation/index.ts";
import { planStudyFromText, toJobBase } from "../../../src/features/sweep/study-plan.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { readInputFile } from "../../../src/platform/node/scenario-file.ts";
import { simulateJobStepwise } from "../../../src/platform/node/simulate-job.ts";

const text = `nodes: { count: 30, placement: { kind: grid, spacing: 5 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
routing: known
battery: cr2032
sensor: { kind: vibration, every: 50 ms }
protocols: { busy: { kind: mqtt-sn, qos: -1 } }
duration: 30 s
warmup: 0 s
`;
const QUIET = ["sensor.every=2 s", "duration=20 min"];
const TSCH = ["radio.listening=tsch", "sensor.every=500 ms", "duration=10 min"];

function stagesOf(set) {
  const stages = [];
  const { kernelEvents } = simulateWithProgress(scenarioRun(loadScenario({ text }, { set }).request), {}, (stage) =>
    stages.push(stage),
  );
  // A shorter run is never looked at.
  expect(kernelEvents.get("busy")).toBeGreaterThan(100_000);
  return stages.filter(({ overloaded }) => overloaded !== undefined);
}

it.each([[[]], [["warmup=29 s"]], [TSCH]])("a run with %j reports its overload before it ends", (set) => {
  const [first] = stagesOf(set);
  expect(first.done).toBeLessThan(0.6);
  expect(stageText(first)).toContain("busy");
});

it("a run with as many events on a quiet channel reports none", () => {
  expect(stagesOf(QUIET)).toEqual([]);
});

it.each(["run", "prepare"])("a sweep's %s job names the overloading protocol", (kind) => {
  const plan = planStudyFromText(text, { file: "site.yaml", set: [] });
  const job = toJobBase(plan, plan.addedCell({ protocol: "busy", parameters: {} }), "1", "");
  const steps = [...simulateJobStepwise({ ...job, kind, runArms: job.arms }, readInputFile)];
  expect(new Set(steps.map(({ overloaded }) => overloaded))).toEqual(new Set([undefined, "busy"]));
});

it("losses among moving nodes are blamed on the channel only if it is overloaded", () => {
  const causesOf = (...set) => {
    const moving = [
      "nodes.mobility={ kind: gauss-markov, speed: 1 m/s }",
      "protocols={ send-all: { route: flood, ttl: 1 } }",
      "nodes.count=12",
      "duration=10 s",
      ...set,
    ];
    return run(loadScenario({ text }, { set: moving })).result.diagnostics.flatMap(({ values }) => values.cause ?? []);
  };
  expect(causesOf("sensor.every=10 ms")).toEqual(["congestion"]);
  expect(causesOf("sensor.every=1 s", "channel.loss=80 %")).toEqual(["unknown"]);
});
