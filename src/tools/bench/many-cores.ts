/**
 * Simulates how much faster a sweep is on many cores. It records each simulation's processor time on one core, and then replays those times
 * through the whole command: once with a free coordinator, and once with the processor time that the command's own thread takes.
 * Usage: npm run bench -- many-cores [--only STUDY] [--cores 32,128] [--out FOLDER]
 * `--out` keeps the recordings, and reuses them. Prints one line of JSON per study and number of cores.
 */

import { deepStrictEqual } from "node:assert";
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { deserialize, serialize } from "node:v8";
import { temporaryFolder } from "../../bundle/folders.ts";
import { runStages } from "../../features/sweep/sweep-stages.ts";
import { poolThreads } from "../../platform/node/thread-pool.ts";
import { root } from "../project.ts";
import type { CommandTimes } from "./many-cores/command.ts";
import { type Recording, recordInto } from "./many-cores/recording.ts";
import { VirtualCores } from "./many-cores/virtual-cores.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";

const STUDIES: { readonly [name: string]: string } = {
  filters: join(root, "scenarios/studies/filters.yaml"),
  tuned: join(import.meta.dirname, "many-cores/tuned.yaml"),
  "large-tuned": join(import.meta.dirname, "many-cores/large-tuned.yaml"),
  long: join(import.meta.dirname, "many-cores/long.yaml"),
};

const options = optionsOf({
  only: { type: "string" },
  cores: { type: "string", default: "32,128" },
  out: { type: "string" },
});
const names =
  options.only === undefined ? Object.keys(STUDIES) : [choiceOf("only", options.only, Object.keys(STUDIES))];
const coreCounts = options.cores.split(",").map((text) => numberOf("cores", text, { least: 1, isWhole: true }));
const scratch = temporaryFolder(join(tmpdir(), "resonance-many-cores-"));
const out = options.out ?? scratch;
mkdirSync(out, { recursive: true });

/** Sweeps a study on one core, and records its simulations. */
async function record(name: string): Promise<Recording> {
  const recording: Recording = { simulations: new Map(), trialTimesS: new Map(), repeatsFirstSeed: name === "long" };
  const cores = new VirtualCores(recordInto(recording));
  poolThreads.begin = () => cores.begin();
  const request = { file: STUDIES[name], set: [], seed: undefined, seeds: undefined };
  await runStages(request, mkdtempSync(join(scratch, name)), { workers: 1 });
  return recording;
}

/** Replays `resonance sweep` in a new process and folder. Returns its answer, and what it took. */
function replayCommand(name: string, recording: string, cores: number, coordinator: "free" | "charged") {
  const cwd = mkdtempSync(join(scratch, name));
  const words = ["sweep", STUDIES[name], "--workers", `${cores}`, "--out", "out"];
  const env = { ...process.env, NODE_COMPILE_CACHE: join(scratch, "compile-cache"), RESONANCE_QUEUE_URL: "" };
  const program = [join(import.meta.dirname, "many-cores/command.ts"), recording, "times.json", coordinator];
  const answer = execFileSync(process.execPath, [...program, ...words], { cwd, env, encoding: "utf8", stdio: "pipe" });
  const times: CommandTimes = JSON.parse(readFileSync(join(cwd, "times.json"), "utf8"));
  return { answer, ...times };
}

const rounded = (_: string, value: unknown) =>
  typeof value === "number" && !Number.isInteger(value) ? Number(value.toPrecision(3)) : value;

for (const name of names) {
  const file = resolve(out, `${name}.recording`);
  if (!existsSync(file)) writeFileSync(file, serialize(await record(name)));
  // The first replay fills the compile cache, as a user's first command does.
  const free = coreCounts.map((cores) => replayCommand(name, file, cores, "free"));
  const serial = replayCommand(name, file, 1, "charged");
  const simulations = (deserialize(readFileSync(file)) as Recording).simulations.size;
  const oneCoreS = serial.workS + serial.coordinatorS;
  for (const [at, cores] of coreCounts.entries()) {
    const charged = replayCommand(name, file, cores, "charged");
    for (const { answer } of [free[at], charged]) deepStrictEqual(answer, serial.answer);
    const figures = ({ nowS, jobs, workS }: CommandTimes, serialS: number) => ({
      simulatedSpeedUp: serialS / nowS,
      workRatio: workS / serial.workS,
      jobs,
    });
    const line = {
      ...{ study: name, cores, simulations, recordedS: serial.workS, oneCoreS, coordinatorS: charged.coordinatorS },
      withoutCoordinator: figures(free[at], serial.workS),
      withCoordinator: figures(charged, oneCoreS),
    };
    console.log(JSON.stringify(line, rounded));
  }
}
