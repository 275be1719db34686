/**
 * The processor time of the whole command `resonance run` on a TSCH grid, which RPL forms from a cold start. Run `npm run build` first.
 * Usage: npm run bench -- tsch [--columns 10] [--rows 10] [--minutes 120] [--rounds 3] [--tsch-sim FOLDER]
 * With `--tsch-sim`, a copy of TSCH-Sim, each round alternates with it on the same Node.js.
 * Prints a line of JSON for each round, which is also the seed.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { sumBy } from "../../../models/base/sums.ts";
import { temporaryFolder } from "../../bundle/folders.ts";
import type { RunResult } from "../../run/result/result.ts";
import { root } from "../project.ts";
import { numberOf, optionsOf, refuse } from "./options.ts";
import { timeProgram } from "./time-program.ts";
import { EDGE_FILE, edgeListText, RESULTS_FOLDER, scenarioText, type TschGrid, tschSimConfig } from "./tsch-grid.ts";

const values = optionsOf({
  columns: { type: "string", default: "10" },
  rows: { type: "string", default: "10" },
  minutes: { type: "string", default: "120" },
  rounds: { type: "string", default: "3" },
  "tsch-sim": { type: "string" },
});
const columns = numberOf("columns", values.columns, { least: 2, isWhole: true });
const rows = numberOf("rows", values.rows, { least: 1, isWhole: true });
const minutes = numberOf("minutes", values.minutes, { least: 5 });
const rounds = numberOf("rounds", values.rounds, { least: 1, isWhole: true });
const rival = values["tsch-sim"] === undefined ? undefined : resolve(values["tsch-sim"], "source/main.mjs");
if (rival !== undefined && !existsSync(rival))
  refuse(`--tsch-sim: found no ${rival}, expected the folder of a copy of TSCH-Sim.`);

/** What a simulator did. Frames include acknowledgements. */
interface Work {
  readonly cpuS: number;
  readonly peakMb: number;
  readonly frames: number;
  readonly deliveryRatio: number | null;
}

const folder = temporaryFolder(join(tmpdir(), "resonance-tsch-"));

function runOurs(grid: TschGrid): Work {
  const scenario = join(folder, "grid.yaml");
  writeFileSync(join(folder, EDGE_FILE), edgeListText(grid));
  writeFileSync(scenario, scenarioText(grid));
  const { stdout, ...usage } = timeProgram(join(root, "src/cli/resonance.mjs"), "run", scenario, "--json");
  const { framesOnAir, deliveryRatio } = (JSON.parse(stdout) as RunResult).protocols.udp.metrics;
  return { ...usage, frames: framesOnAir, deliveryRatio };
}

function runTschSim(program: string, grid: TschGrid): Work {
  const config = join(folder, "config.json");
  writeFileSync(config, JSON.stringify(tschSimConfig(grid)));
  const { cpuS, peakMb } = timeProgram(program, config);
  const [stats] = Object.values<object>(JSON.parse(readFileSync(join(folder, RESULTS_FOLDER, "stats.json"), "utf8")));
  const total = (counter: string): number => sumBy(Object.values(stats), (node) => node[counter] ?? 0);
  const frames = total("mac_tx") + total("slots_rx_packet_tx_ack");
  return { cpuS, peakMb, frames, deliveryRatio: total("app_num_endpoint_rx") / total("app_num_tx") };
}

for (let seed = 1; seed <= rounds; seed++) {
  const grid = { columns, rows, minutes, seed };
  const ours = runOurs(grid);
  const tschSim = rival === undefined ? undefined : runTschSim(rival, grid);
  const ratio = tschSim && tschSim.cpuS / ours.cpuS;
  console.log(JSON.stringify({ bench: "tsch", nodes: columns * rows, minutes, seed, ours, tschSim, ratio }));
}
