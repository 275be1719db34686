/** The kinds of job. A study's jobs pass through JSON here, as if they went to another machine. An arm is one protocol with its settings. */
import { afterAll, expect, it } from "vitest";
import { planStudy, toJobBase } from "../../../src/features/sweep/study-plan.ts";
import { simulateProtocol } from "../../../src/platform/node/protocol-job.ts";
import { simulateJob } from "../../../src/platform/node/simulate-job.ts";
import { temporaryFolder } from "../../cli/temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

temporary.write("positions.csv", "name,x,y\ngateway,0,0\nleft,-5,0\nright,5,0\n");
const file = temporary.write(
  "site.yaml",
  `title: Three nodes
duration: 5 min
nodes: { placement: { kind: file, path: positions.csv } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
traffic: { kind: periodic, every: 10 s, size: 8 B }
protocols: [send-all]
`,
);
const plan = planStudy({ file, set: [] });
const base = toJobBase(plan, plan.addedCell({ protocol: "send-all", parameters: {} }), "1", "");
const [arm] = base.arms;
const simulate = (fields) => simulateJob(JSON.parse(JSON.stringify({ ...base, ...fields })));

it("a run, a prepare job and a trial give the same digest, and only the trial counts events", () => {
  const [run] = simulate({ kind: "run" })[0].outcomes;
  const [prepared] = simulate({ kind: "prepare", runArms: base.arms });
  const trial = simulate({ kind: "trial" }).outcome;
  expect(run.metrics.deliveries).toBeGreaterThan(0);
  expect([prepared.outcome.result.digest, trial.digest]).toEqual([run.digest, run.digest]);
  expect(run.metrics.kernelEvents).toBeUndefined();
  expect(trial.metrics.kernelEvents).toBeGreaterThan(0);
});

const failure = expect.stringContaining("positions.csv");
const failedOutcome = { arm: arm.id, seed: "1", tookS: expect.any(Number), failure };

it.each([
  [{ kind: "run" }, [{ outcomes: [failedOutcome] }]],
  [{ kind: "prepare", runArms: base.arms }, []],
  [{ kind: "probe", limits: { enoughS: 0, maxS: 1 } }, { failure }],
  [{ kind: "trial" }, { outcome: failedOutcome }],
])("a changed input file fails a job in the form of its own result: %#", (fields, result) => {
  expect(simulate({ ...fields, hashes: { "positions.csv": "an earlier hash" } })).toEqual(result);
});

it("a run job fails only the arm that cannot be set up", () => {
  const unfit = { ...arm, id: 1, protocol: "unfit", entry: JSON.stringify({ kind: "lorawan" }) };
  const results = simulate({ kind: "run", arms: [arm, unfit] });
  expect(results.map(({ outcomes }) => outcomes.map((outcome) => [outcome.arm, "failure" in outcome]))).toEqual([
    [[0, false]],
    [[1, true]],
  ]);
});

it("a protocol job checks its input files by the same hashes", () => {
  const simulateWith = (hashes) => {
    const source = { kind: "written", request: { file, seed: "1", set: [] }, hashes };
    return simulateProtocol({ kind: "protocol", source, protocol: "send-all", slices: new Int32Array(1) });
  };
  expect(simulateWith(base.hashes).result.digest).toBe(simulate({ kind: "trial" }).outcome.digest);
  expect(() => simulateWith({ "positions.csv": "an earlier hash" })).toThrow("positions.csv");
});
