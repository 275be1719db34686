/**
 * Kills sweeps at random times and checks that no result is lost or duplicated, and that the final results equal an uninterrupted sweep's.
 * Usage: npm run bench -- sweep-soak [--what sweep|store] [--kills 1000] [--minutes M] [--at-once 2] [--seed N]
 * With `store`, results are synthetic: its processes start ten times as fast, and are killed while they write.
 * On failure it exits with code 1 and keeps the folder.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import seedrandom from "seedrandom";
import { bundle } from "../../bundle/bundle.ts";
import { codeHashes } from "../../bundle/code-identity.ts";
import { temporaryFolder } from "../../bundle/folders.ts";
import { exitOnSignals } from "../../bundle/signals.ts";
import { openResults } from "../../features/stored-sweep/stored-study.ts";
import { exportCsv } from "../../features/sweep/export/formats.ts";
import { listResults } from "../../study/store/result-list.ts";
import { root } from "../project.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";

const values = optionsOf({
  what: { type: "string", default: "sweep" },
  kills: { type: "string", default: "1000" },
  minutes: { type: "string", default: "1000000" },
  "at-once": { type: "string", default: "2" },
  seed: { type: "string", default: String(Date.now()) },
});
const what = choiceOf("what", values.what, ["sweep", "store"]);
const killsWanted = numberOf("kills", values.kills, { least: 1, isWhole: true });
const untilMs = performance.now() + numberOf("minutes", values.minutes, { least: 0 }) * 60_000;
const atOnce = numberOf("at-once", values["at-once"], { least: 1, most: 64, isWhole: true });

/** Four combinations and six simulations per seed, of a few milliseconds each; the `store` process makes as many. */
const SCENARIO = `title: tiny
duration: 10 s
nodes: { count: 2 }
topology: line
sensor: { kind: vibration, every: 5 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { deadband: { delta: 10 Hz }, resonance: { threshold: 0.15 } }
sweep: { nodes.count: [2, 3], protocols.resonance.threshold: [0.1, 0.2] }
`;
const SEEDS = what === "sweep" ? 100 : 1000;
/** The share of kills that happen before a process has stored anything, while it starts, reads and plans. */
const EARLY = 0.3;
/** The other kills happen within this time after its first result, ms. A sweep must have time for further commits. */
const WRITING_MS = what === "sweep" ? 600 : 150;

const folder = mkdtempSync(join(tmpdir(), "resonance-soak-"));
const scenario = join(folder, "tiny.yaml");
writeFileSync(scenario, SCENARIO);
const programs = temporaryFolder(join(root, "dist/bench-"));
await bundle(
  [join(import.meta.dirname, `${what}-soak-process.ts`), join(root, "src/platform/node/sweep-worker.ts")],
  programs,
  {
    BUNDLED_CODE_HASHES: JSON.stringify(await codeHashes()),
  },
);
const environment = { ...process.env, NODE_COMPILE_CACHE: join(programs, "cache") };

const atWork = new Set<ChildProcess>();
process.on("exit", () => {
  for (const child of atWork) child.kill("SIGKILL");
});
exitOnSignals();

/** A running sweep process, which reports its number of stored results. */
class Sweeping {
  /** The last reported count. */
  kept = 0;
  readonly process: ChildProcess;
  readonly startMs = performance.now();
  private readonly first: Promise<unknown>;
  private said = "";

  constructor(out: string, workers: number) {
    const program = join(programs, `${what}-soak-process.js`);
    this.process = spawn(process.execPath, [program, scenario, out, `${SEEDS}`, `${workers}`], { env: environment });
    atWork.add(this.process);
    this.process.once("close", () => atWork.delete(this.process));
    this.process.stderr!.on("data", (text) => {
      this.said += text;
    });
    // The first line is the count from before this process started.
    let lines = 0;
    this.first = new Promise<void>((resolve) => {
      this.process.stdout!.on("data", (text) => {
        const told = String(text).trim().split("\n");
        this.kept = Number(told.at(-1));
        lines += told.length;
        if (lines > 1) resolve();
      });
      this.process.once("close", () => resolve());
    });
  }

  /** @returns ms from the start to the first new result, or to the end */
  async begun(): Promise<number> {
    await this.first;
    return performance.now() - this.startMs;
  }

  /** @returns whether it was killed, rather than done. @throws Error where it failed */
  async ended(): Promise<boolean> {
    if (this.process.exitCode === null && this.process.signalCode === null) await once(this.process, "close");
    if (this.process.exitCode !== null && this.process.exitCode !== 0) throw new Error(`a sweep failed: ${this.said}`);
    return this.process.signalCode === "SIGKILL";
  }
}

/** Counts a folder's results, checking that the store is intact and has no duplicates. */
async function countIn(out: string): Promise<number> {
  using store = await openResults(out);
  const [check] = store.statement("PRAGMA integrity_check").all();
  if (check.integrity_check !== "ok") throw new Error(`the store is damaged: ${JSON.stringify(check)}`);
  const counts = store.statement(
    `SELECT count(*) n, count(DISTINCT code || ' ' || seed || ' ' || arm) keys FROM results`,
  );
  const { n, keys } = counts.get()!;
  if (n !== keys) throw new Error("a result is there twice");
  return Number(n);
}

async function listIn(out: string): Promise<string> {
  using store = await openResults(out);
  return [...exportCsv(listResults(store))].join("");
}

let kills = 0;
let early = 0;
let rounds = 0;
let startMs = 1000;

/** Kills and restarts one sweep until it completes. */
async function round(out: string, expected: string, random: () => number): Promise<void> {
  for (let kept = 0; ;) {
    const sweeping = new Sweeping(out, 1 + Math.floor(random() * 2));
    const isEnough = kills >= killsWanted || performance.now() > untilMs;
    const isEarly = random() < EARLY;
    if (!isEnough) {
      if (isEarly) await sleep(random() * startMs);
      else {
        startMs = 0.8 * startMs + 0.2 * (await sweeping.begun());
        await sleep(random() * WRITING_MS);
      }
      sweeping.process.kill("SIGKILL");
    }
    const wasKilled = await sweeping.ended();
    if (wasKilled) {
      kills++;
      if (isEarly) early++;
    }
    kept = Math.max(kept, sweeping.kept);
    // Skip the check after most kills, so that it is usually the next sweep that has to recover the store.
    if (wasKilled && random() < 0.8) continue;
    const found = await countIn(out).catch((error) => {
      if (wasKilled && kept === 0 && error.name === "SweepStoreError") return 0; // killed before it created the store
      throw error;
    });
    if (found < kept) throw new Error(`${kept} results were kept, ${found} are there`);
    if (wasKilled) continue;
    if ((await listIn(out)) !== expected) throw new Error("the results are not those of an undisturbed sweep");
    rounds++;
    return;
  }
}

async function lane(number: number, expected: string): Promise<void> {
  const random = seedrandom(`${values.seed}/${number}`);
  for (let i = 0; kills < killsWanted && performance.now() < untilMs; i++) {
    const out = join(folder, `lane-${number}-${i}`);
    await round(out, expected, random);
    rmSync(out, { recursive: true });
    console.error(`${kills} kills, ${rounds} sweeps whole in the end`);
  }
}

const beganMs = performance.now();
let fault: string | undefined;
try {
  const undisturbed = join(folder, "undisturbed");
  await new Sweeping(undisturbed, 1).ended();
  const kept = await countIn(undisturbed);
  if (kept !== 6 * SEEDS) throw new Error(`an undisturbed sweep kept ${kept} results`);
  const text = await listIn(undisturbed);
  await Promise.all(Array.from({ length: atOnce }, (_, i) => lane(i, text)));
  rmSync(folder, { recursive: true });
} catch (error) {
  fault = `${(error as Error).message} (${folder})`;
}
const seconds = Math.round((performance.now() - beganMs) / 1000);
console.log(JSON.stringify({ soak: what, kills, early, sweeps: rounds, seconds, seed: values.seed, fault }));
process.exit(fault === undefined ? 0 : 1);
