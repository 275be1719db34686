// --flip varies assumptions one at a time, to see whether the ranking changes. Each range of values has `steps`, and `own` is the index
// of the scenario's value. An arm is one protocol with one combination of settings; its `worlds` hold the metrics per seed.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { codeIdentity } from "../../../src/bundle/code-identity.ts";
import { loadStoredStudy } from "../../../src/features/stored-sweep/stored-study.ts";
import { sweepInFolder } from "../../../src/features/sweep/index.ts";
import { sweep } from "../../../src/features/sweep/run-sweep.ts";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { called } from "../../cli/call.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const folder = mkdtempSync(join(tmpdir(), "resonance-flip-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const code = await codeIdentity();
const file = join(folder, "small.yaml");
writeFileSync(
  file,
  `title: small
seed: first
duration: 2 min
nodes: { count: 3 }
topology: { kind: line, link: { kind: lossy, loss: 10 % } }
sensor: { kind: vibration, every: 5 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: sink
protocols:
  deadband: { delta: 10 Hz }
  resonance: { threshold: 0.15, route: flood }
`,
);
const request = (set = [], flip = true) => ({ file, seed: undefined, set, seeds: 1, flip });

describe("a sensitivity sweep (--flip)", () => {
  it("varies one setting at a time, reuses stored results, and keeps the baseline results separate", async () => {
    const out = join(folder, "out");
    const plain = await sweep(request([], false), out, code, { workers: 1 });
    const first = await sweep(request(), out, code, { workers: 1 });
    expect(first.simulated).toBe(first.counts.arms - plain.counts.arms);
    expect(first.study.arms).toEqual(plain.study.arms);
    expect(first.study.command).toContain("--flip");
    const { ranges, arms } = first.study.flip;
    const loss = ranges.find(({ name }) => name === "frame loss");
    expect([loss.steps.map(({ value }) => value), loss.own]).toEqual([["0 %", "10 %", "20 %", "30 %"], 1]);
    expect(loss.steps[1].arms).toEqual(first.study.arms.map(({ id }) => id));
    const bytes = loss.steps.map((step) => {
      const all = [...first.study.arms, ...arms];
      return all.find(({ id, protocol }) => protocol === "deadband" && step.arms.includes(id)).worlds[0].bytesOnAir;
    });
    expect(new Set(bytes).size).toBeGreaterThan(1);
    const encoder = ranges.find(({ name }) => name === "encoder range");
    // The deadband has no encoder, so all steps share its one arm.
    const rival = first.study.arms.find(({ protocol }) => protocol === "deadband").id;
    expect(encoder.steps.every((step) => step.arms.includes(rival))).toBe(true);
    expect((await loadStoredStudy(out)).flip).toEqual(first.study.flip);
    const { code: exit, stdout } = await called("sweep", file, "--flip", "--out", out, "--json");
    expect(exit).toBe(0);
    // Savings compare the scenario's own arms, never those of a varied assumption.
    const savings = [{ from: rival, to: first.study.arms.find(({ protocol }) => protocol === "resonance").id }];
    expect(JSON.parse(stdout)).toMatchObject({ flip: { comparisons: expect.any(Number) }, savings });
  });

  it("refuses swept factors, but accepts swept tuned parameters", () => {
    expect(() => planStudy(request(["nodes.count=3,4"]))).toThrow(/nodes\.count.*--set nodes\.count=3/su);
    const { flip, cellCount } = planStudy(request(["protocols.resonance.threshold=0.1,0.2"]));
    expect(cellCount).toBe(2 * flip.steps.length);
    expect(flip.planned.cells).toBe(2);
  });

  it("leaves tuned settings alone, and adds up with conditions and faults", async () => {
    const text = `title: tuned
duration: 30 min
routing: known
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration, every: 5 min }
protocols: [mqtt-sn]
verdict: { by: lifetime, require: [overallNrmse <= 0.5, p90 latency <= 2 s], also: { losses: { channel.loss: 5 % } } }
tune: { seeds: 2, budget: 8 }
`;
    const tuned = { ...request(), text, seeds: 2 };
    const options = { workers: 1, faults: true, hasPage: false };
    const { study, report } = await sweepInFolder(tuned, join(folder, "tuned"), options);
    const namesOf = (all) => all.map(({ name }) => name);
    expect(namesOf(planStudy(tuned).flip.planned.ranges)).toEqual(
      expect.arrayContaining(["listening interval", "payload"]),
    );
    const varied = namesOf(study.flip.ranges);
    expect(varied).toContain("frame loss");
    for (const name of ["listening interval", "poll interval", "payload"]) expect(varied).not.toContain(name);
    expect(namesOf(study.conditions)).toEqual(expect.arrayContaining(["losses", "weak links"]));
    expect(report.view.flip).toBeDefined();
    expect(Object.keys(report.view.broken.protocols[0].harms)).toEqual(["gateway", "jam"]);
  });

  it("leaves the plan unchanged without the flag", () => {
    expect(planStudy(request([], false)).fingerprint).toBe(planStudy({ ...request(), flip: undefined }).fingerprint);
    expect(planStudy(request([], false)).fingerprint).not.toBe(planStudy(request()).fingerprint);
  });
});
