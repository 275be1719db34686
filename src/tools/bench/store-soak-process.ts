/**
 * A sweep with synthetic results, for the soak test to kill: it starts ten times as fast as a real one and only writes. Usage and
 * output are as for sweep-soak-process.ts.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { readPlanIdentity } from "../../study/store/plan-identity.ts";
import { SweepStore } from "../../study/store/sweep-store.ts";
import { madeCells, madeResult, madeSeeds, PLANNED } from "./made-sweep.ts";

const [, folder = "", seedCount, armsMax] = process.argv.slice(2);
const seeds = madeSeeds(Number(seedCount));
mkdirSync(folder, { recursive: true });
const store = await SweepStore.open(join(folder, "results.sqlite"));
if (readPlanIdentity(store) === undefined) store.plan(madeCells(5), PLANNED);
let { done } = store.counts(PLANNED.code, seeds);
process.stdout.write(`${done}\n`);
for (const { seed, arms } of store.missing(PLANNED.code, seeds, Number(armsMax))) {
  const results = arms.map((arm) => madeResult(arm, seed, { deliveries: 1 }));
  store.saveResults(PLANNED.code, "1", results, { nodes: 1 });
  done += results.length;
  process.stdout.write(`${done}\n`);
}
store.close();
