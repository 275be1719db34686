/**
 * Measures `--watch` on the starter scenario. Each edit moves the nodes, and so changes every run. After each round, a cold command runs on
 * the same file, and must print the same.
 * Usage: npm run bench -- watch [--command sweep|run] [--rounds 8] [--pairs 8] [--workers 1]
 * Only the first `--pairs` rounds get a cold command. Prints one line of JSON per round to stderr, and the totals to stdout.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { medianOf } from "../../../models/base/median.ts";
import { BUNDLE, isToRun } from "../../bundle/bundled.mjs";
import { temporaryFolder } from "../../bundle/folders.ts";
import { CommandProcess } from "../watched-command.ts";
import { choiceOf, numberOf, optionsOf, refuse } from "./options.ts";

/** The earlier rounds still compile much of the code. */
const FIRST_WARM_ROUND = 3;

const values = optionsOf({
  command: { type: "string", default: "sweep" },
  rounds: { type: "string", default: "8" },
  pairs: { type: "string", default: "8" },
  workers: { type: "string", default: "1" },
});
const command = choiceOf("command", values.command, ["sweep", "run"]);
const rounds = numberOf("rounds", values.rounds, { least: FIRST_WARM_ROUND, isWhole: true });
const pairs = numberOf("pairs", values.pairs, { least: FIRST_WARM_ROUND, isWhole: true });
const workers = numberOf("workers", values.workers, { least: 1, isWhole: true });
if (!isToRun(BUNDLE))
  refuse("A cold command would load the sources, which flatters the ratio. Run npm run build first.");

const folder = temporaryFolder(join(tmpdir(), "resonance-watch-"));
await new CommandProcess(["new", "scenario", "warehouse"], folder).ended();
const file = join(folder, "warehouse.yaml");
const starter = readFileSync(file, "utf8");
const wordsFor = (out: string) => [command, "warehouse.yaml", "--workers", String(workers), "--out", out];

const ratios: number[] = [];
const residentMb: number[] = [];
await using watched = new CommandProcess([...wordsFor("warm"), "--watch"], folder);
for (let round = 1, spentS = 0; round <= rounds; round++) {
  if (round > 1) writeFileSync(file, starter.replace("spacing: 25 m", `spacing: ${25 - round / rounds} m`));
  const { stdout, stderr } = await watched.until();
  if (stdout === "" || /results still apply/.test(stderr)) throw new Error(`Not every run was simulated:\n${stderr}`);
  const usage = await watched.usage();
  const warmS = usage.cpuS - spentS;
  const cold = round <= pairs ? await new CommandProcess(wordsFor("cold"), folder).ended() : undefined;
  if (cold && cold.stdout !== stdout) throw new Error(`A cold command prints another text:\n${cold.stdout}\n${stdout}`);
  if (cold && round >= FIRST_WARM_ROUND) ratios.push(warmS / cold.usage!.cpuS);
  residentMb.push(Math.round(usage.residentMb));
  console.error(JSON.stringify({ round, warmS, coldS: cold?.usage?.cpuS, residentMb: residentMb.at(-1) }));
  spentS = (await watched.usage()).cpuS;
}
const quarter = Math.ceil(rounds / 4);
console.log(
  JSON.stringify({
    bench: "watch",
    command,
    workers,
    ratio: { median: medianOf(ratios), least: Math.min(...ratios), most: Math.max(...ratios) },
    residentMb: {
      secondQuarter: medianOf(residentMb.slice(quarter, 2 * quarter)),
      lastQuarter: medianOf(residentMb.slice(-quarter)),
    },
  }),
);
