/**
 * Measures the time and memory to plan, resume, list and merge a sweep of any size with synthetic results.
 * Usage: npm run bench -- sweep-results [--cells 10000] [--seeds 100]. Each measurement has a process of its own.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { EXPORT_FORMATS, type ExportFormat } from "../../features/sweep/export/formats.ts";
import { readPlanIdentity } from "../../study/store/plan-identity.ts";
import { listResults } from "../../study/store/result-list.ts";
import { SweepStore } from "../../study/store/sweep-store.ts";
import { madeCells, madeSeeds, madeStore, PLANNED } from "./made-sweep.ts";
import { numberOf, optionsOf } from "./options.ts";

const values = optionsOf({
  cells: { type: "string", default: "10000" },
  seeds: { type: "string", default: "100" },
  part: { type: "string", default: "" },
  file: { type: "string", default: "" },
});
const cells = numberOf("cells", values.cells, { least: 1, isWhole: true });
const seeds = madeSeeds(numberOf("seeds", values.seeds, { least: 1, isWhole: true }));
const SECOND_MS = 1000;

/** The measured operations; each returns the number of results (or cells) that it processed. */
const PARTS: { readonly [name: string]: () => Promise<number> } = {
  make: async () => {
    (await madeStore(values.file, madeCells(cells, ["resonance"]), seeds, await realMetrics())).close();
    return cells * seeds.length;
  },
  plan: async () => {
    const store = await SweepStore.open(values.file);
    store.plan(madeCells(cells, ["resonance"]), readPlanIdentity(store)!);
    store.close();
    return cells;
  },
  resume: async () => {
    const store = await SweepStore.open(values.file);
    const { done } = store.counts(PLANNED.code, seeds);
    const [job] = store.missing(PLANNED.code, [...seeds, "another"], 16);
    store.close();
    return job?.seed === "another" ? done : 0;
  },
  csv: () => listed("csv"),
  json: () => listed("json"),
  parquet: () => listed("parquet"),
};

/** The metrics of a short run, so that results have their real size. Imported here, to keep the engine out of the other parts' memory. */
async function realMetrics(): Promise<object> {
  const [{ run }, { scenarioOf }] = await Promise.all([import("../../run/run.ts"), import("../scenarios.ts")]);
  const text =
    "{ title: Pair, duration: 10 min, nodes: { count: 2 }, topology: line, sensor: { kind: vibration }, protocols: { mqtt: } }";
  return run(scenarioOf(text), () => "").result.protocols.mqtt.metrics;
}

async function listed(form: ExportFormat): Promise<number> {
  const store = await SweepStore.open(values.file, "read");
  let bytes = 0;
  for (const piece of EXPORT_FORMATS[form](listResults(store))) bytes += piece.length;
  store.close();
  return bytes > 0 ? cells * seeds.length : 0;
}

if (values.part === "") {
  const folder = mkdtempSync(join(tmpdir(), "resonance-bench-"));
  const size = ["--cells", values.cells, "--seeds", values.seeds];
  for (const part of Object.keys(PARTS)) {
    const words = [process.argv[1]!, "--part", part, "--file", join(folder, "results.sqlite"), ...size];
    if (spawnSync(process.execPath, words, { stdio: "inherit" }).status !== 0) process.exitCode = 1;
  }
  rmSync(folder, { recursive: true });
} else {
  const startMs = performance.now();
  const startCpu = process.cpuUsage();
  const count = await PARTS[values.part]!();
  const { user, system } = process.cpuUsage(startCpu);
  const seconds = (performance.now() - startMs) / SECOND_MS;
  const cpuSeconds = (user + system) / 1e6;
  const peakRssMb = Math.round(process.resourceUsage().maxRSS / 1024);
  console.log(JSON.stringify({ part: values.part, count, seconds, cpuSeconds, peakRssMb }));
}
