/** Searches on a site with one sensor. */
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished, vi } from "vitest";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { planStudy } from "../../../src/features/sweep/study-plan.ts";
import { tuneStudy } from "../../../src/features/sweep/tune/index.ts";
import { TrialRunner } from "../../../src/features/sweep/tune/trial-runner.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const DELTA = "protocols.deadband.delta";
const SITE = `title: Rare alarms
duration: 20 d
warmup: 2 h
nodes: { count: 1, placement: { kind: line, spacing: 5 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, txPower: 0 dBm, ccaThreshold: 8 dB, retries: 7, listening: { kind: sleepy-leaf, pollInterval: 30 min } }
routing: known
sensor: { kind: episodes, every: 1 min, baseline: 50, noise: 2, episode: { every: 4 d, lasts: 3 min, magnitude: [50, 60] } }
audience: { tolerance: 6, alarm: { outside: [30, 70] } }
protocols: { deadband: {} }
verdict: { by: min messages, require: [overallNrmse <= 0.08] }
sweep: { ${DELTA}: [1, 6] }
tune: { seeds: 4 }
`;

/** @param change alters the outcomes of the candidates with the wider deadband */
async function search(set = [], change = (outcome) => outcome, changeOthers = (outcome) => outcome) {
  const threads = new ThreadPool();
  const { run } = TrialRunner.prototype;
  const spy = vi.spyOn(TrialRunner.prototype, "run").mockImplementation(async function (cell, seeds) {
    const outcome = await run.call(this, cell, seeds);
    return Number(cell.parameters[DELTA]) === 6 ? change(outcome) : changeOthers(outcome);
  });
  onTestFinished(() => {
    spy.mockRestore();
    return threads.end();
  });
  const plan = planStudy({ file: temporary.write("site.yaml", SITE), set, seed: undefined, seeds: undefined });
  const tuned = await tuneStudy(plan, join(temporary.folder, "out"), "code", { threads, workers: 1 });
  const header = tuned.amendHeader(plan.header(plan.seeds, "code", undefined));
  const diagnostics = header.settingDiagnostics;
  return { ...header.search.searches[0], diagnostics, codes: diagnostics.map(({ code }) => code) };
}

it("divides the error by the range of the confirmation, whose episodes its own runs lack", async () => {
  expect(await search()).toMatchObject({ settings: { delta: 6 }, codes: ["search-few-alarms"] });
});

it("warns of failed candidates, and of a choice without a margin", async () => {
  const { failed, codes } = await search(["verdict.require[0]=messages <= 1"], () => ({ failure: "broken" }));
  expect(failed).toMatchObject({ candidates: 1, settings: { [DELTA]: 6 }, failure: "broken" });
  expect(codes).toEqual(expect.arrayContaining(["simulations-failed", "search-without-margin"]));
});

it("keeps its budget when a slow start-up repeats a candidate's runs", async () => {
  const isLate = [diagnose("not-settled", "")];
  const { runs, isBudgetSpent } = await search(["tune.budget=8"], (trial) => ({
    ...trial,
    diagnostics: trial.diagnostics.map(() => isLate),
  }));
  expect(isBudgetSpent).toBe(true);
  expect(runs).toBeLessThanOrEqual(8);
});

it("names the reserve for choosing again, if that leaves a part of its budget unused", async () => {
  // The starting values take eight runs: four seeds on the site, and under the condition.
  const { runs, diagnostics } = await search(["tune.budget=12", "verdict.also={ loss: { channel.loss: 1 % } }"]);
  expect(runs).toBeLessThan(12);
  expect(diagnostics.find(({ code }) => code === "search-budget-spent").values).toEqual({
    budget: 12,
    hasReserve: true,
  });
});

it.each([
  ["takes a candidate that only further seeds prove", 0.06, 6, undefined],
  [
    "records a candidate that they leave in doubt",
    0.095,
    1,
    { settings: { delta: 6 }, gain: expect.closeTo(Math.log(1.25), 1) },
  ],
])("%s", async (_, loss, delta, doubtful) => {
  const withRuns = (transmissions, pdrOf) => (trial) => {
    const worlds = trial.arm.worlds.map((run, seed) => ({
      ...run,
      ...{ transmissions, updates: transmissions, deliveryRatio: pdrOf(seed), settledDeliveryRatio: pdrOf(seed) },
      ...{ deliveries: 1000 * pdrOf(seed), expectedDeliveries: 1000 },
    }));
    return { ...trial, arm: { ...trial.arm, worlds } };
  };
  const scattered = withRuns(80, (seed) => 1 - loss + (seed % 2 ? 0.04 : -0.04));
  const found = await search(
    ["verdict={ by: min messages, require: [pdr >= 90 %] }"],
    scattered,
    withRuns(100, () => 1),
  );
  expect([found.settings.delta, found.doubtful]).toEqual([delta, doubtful]);
});
