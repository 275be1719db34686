/**
 * A sweep gives the same study whether it keeps its results in memory or in a folder. `set` holds `--set` arguments, in which
 * comma-separated values are swept. An arm is one protocol at one setting.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { codeIdentity } from "../../../../src/bundle/code-identity.ts";
import { sweep } from "../../../../src/features/sweep/run-sweep.ts";
import { planStudy } from "../../../../src/features/sweep/study-plan.ts";
import { simulateJob } from "../../../../src/platform/node/simulate-job.ts";
import { runStudy } from "../../../../src/study/runner.ts";
import { MemoryStore } from "../../../../src/study/store/memory-store.ts";
import { textsOf } from "../../../support/diagnostics.ts";
import { sweepHere } from "../../../support/threads-here.ts";

// Simulates in this thread instead of in workers.
sweepHere();
const folder = mkdtempSync(join(tmpdir(), "resonance-results-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function inMemory(request) {
  const plan = planStudy(request);
  const executor = { workers: 1, run: async (job) => simulateJob(job) };
  return (await runStudy(plan, { store: new MemoryStore(plan), executor })).study;
}

it.each([
  ["swept protocol and network settings", "line-of-ten", ["protocols.resonance.threshold=0.2,0.35", "nodes.count=5,6"]],
  ["metrics that only an expectation reads", "line-of-ten", ["duration=1 min", "expect=[duplicates < 1000]"]],
  ["a log with alarms", "machine-temperature", ["duration=2 h"]],
])("the memory store gives the same study as a folder: %s", async (name, scenario, set) => {
  const request = { file: `scenarios/${scenario}.yaml`, set, seed: undefined, seeds: 2 };
  const { study } = await sweep(request, join(folder, name), await codeIdentity(), { workers: 1 });
  expect(study.failures).toEqual([]);
  expect(study.arms.length).toBeGreaterThan(1);
  // Only a folder records `code`, the hash of the simulator's sources.
  expect(await inMemory(request)).toEqual({ ...study, code: "" });
});

it("both stores warn once of nodes that are silent only with later swept values", async () => {
  const file = join(folder, "chain.yaml");
  writeFileSync(
    file,
    `
title: A chain
duration: 1 min
nodes: { count: 3 }
topology: { kind: line, gateway: first }
sensor: { kind: vibration, every: 10 s }
audience: sink
protocols: { send-all: { route: flood, ttl: 3 } }
`,
  );
  const request = { file, set: ["nodes.count=3,4,5"], seed: undefined, seeds: 1 };
  const { study } = await sweep(request, join(folder, "chain"), await codeIdentity(), { workers: 1 });
  // With a TTL of 3, node-4 is the first that cannot reach the gateway.
  expect(textsOf(study).filter((one) => one.includes("node-4"))).toEqual([expect.stringContaining("nodes.count=4")]);
  expect(textsOf(await inMemory(request))).toEqual(textsOf(study));
});
