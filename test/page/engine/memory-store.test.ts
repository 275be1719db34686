import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { codeIdentity } from "../../../src/bundle/code-identity.ts";
import { sweep } from "../../../src/features/sweep/run-sweep.ts";
import { simulateJobStepwise } from "../../../src/features/sweep/simulate-job.ts";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { MemoryResultStore } from "../../../src/page/engine/memory-store.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const folder = mkdtempSync(join(tmpdir(), "resonance-results-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function inMemory(request) {
  const plan = planStudy(request);
  const results = new MemoryResultStore(plan, request);
  for (const seed of plan.seeds) {
    for (const job of results.jobs(seed)) {
      for (const _ of simulateJobStepwise(job, job.arms, (answer) => results.add(answer)));
    }
  }
  return results.study(plan.seeds);
}

it.each([
  ["swept settings, the world's too", "line-of-ten", ["protocols.resonance.threshold=0.2,0.35", "nodes.count=5,6"]],
  ["a log with alarms", "machine-temperature", ["duration=2 h"]],
])("results in memory make the study that a folder holds: %s", async (name, scenario, set) => {
  const request = { file: `scenarios/${scenario}.yaml`, set, seed: undefined, seeds: 2 };
  const { study } = await sweep(request, join(folder, name), await codeIdentity(), { workers: 1 });
  expect(study.failures).toEqual([]);
  expect(study.arms.length).toBeGreaterThan(1);
  expect(inMemory(request)).toEqual({ ...study, code: "" });
});
