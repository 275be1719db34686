/** The README's four uses, shortened, through the real launcher. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "csv-parse/sync";
import { afterAll, expect, it } from "vitest";
import { root } from "../../src/tools/project.ts";
import { resonance } from "./launch.ts";
import { temporaryFolder } from "./temporary.ts";

const { folder, remove } = temporaryFolder();
afterAll(remove);

const SHORT = ["--set", "duration=20 min", "--set", "warmup=5 min", "--set", "nodes.count=4"];
const TWO_SEEDS = ["--seeds", "2", "--workers", "1"];
const SITE = join(root, "scenarios/threshold-by-topology.yaml");

function outputOf(...words: string[]) {
  const { code, stdout, stderr } = resonance(words, { cwd: folder });
  expect(code, stderr).toBe(0);
  return stdout;
}

it("a scenario runs, and delivers messages", () => {
  const { protocols } = JSON.parse(outputOf("run", SITE, ...SHORT, "--json"));
  expect(protocols.resonance.metrics.deliveries).toBeGreaterThan(0);
});

it("a sweep covers thresholds and topologies, and one of its seeds is reproduced", () => {
  outputOf("sweep", SITE, ...SHORT, ...TWO_SEEDS, "--out", "sweep");
  const rows = parse(outputOf("results", "sweep"), { columns: true });
  expect(rows).toHaveLength(4 * 4 * 2);
  expect(existsSync(join(folder, "sweep/report.html"))).toBe(true);
  const { cell, seed, digest } = rows[5];
  const { protocols } = JSON.parse(outputOf("run", "sweep", "--cell", cell, "--seed", seed, "--json"));
  expect(protocols.resonance.digest).toBe(digest);
});

it("the report compares MQTT with Resonance", () => {
  outputOf("sweep", join(root, "scenarios/mqtt-vs-resonance.yaml"), ...SHORT, ...TWO_SEEDS, "--out", "versus");
  const page = readFileSync(join(folder, "versus/report.html"), "utf8").replace(/<script.*?<\/script>/gs, "");
  const tables = page.match(/<table.*?<\/table>/gs)!;
  expect(tables.some((table) => table.includes("MQTT") && table.includes("Resonance"))).toBe(true);
});
