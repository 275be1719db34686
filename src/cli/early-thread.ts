/**
 * Starts worker threads early, so that a second core loads their code while the command line is parsed. They receive their job as a
 * message.
 */
import type { Worker } from "node:worker_threads";
import { prestartThreads, SWEEP_WORKER, startThread } from "../platform/node/thread.ts";

/** Workers that do a command's whole job. */
export type Program = "run" | "rerun" | "page";

/** Workers are TypeScript in a clone and JavaScript in a bundle, like this file. */
const EXTENSION = import.meta.url.endsWith(".ts") ? "ts" : "js";
const workerUrl = (program: Program | "sweep"): URL =>
  program === "sweep" ? SWEEP_WORKER : new URL(`./${program}-worker.${EXTENSION}`, import.meta.url);
/** The worker that each command uses. `report` is not listed, since it needs one only for the page of a single run. */
const PROGRAMS: { readonly [command: string]: Program | "sweep" } = {
  run: "run",
  resume: "run",
  replay: "rerun",
  diff: "rerun",
  sweep: "sweep",
  advise: "sweep",
};

/** Starts the thread that a command line will need first. */
export function beginThreadFor([command = "", ...rest]: readonly string[]): void {
  const program = Object.hasOwn(PROGRAMS, command) ? PROGRAMS[command] : undefined;
  // A thread inherits the settings of a watch only if it starts after them.
  const mustWait = rest.some((word) => /^--(help|watch)\b/.test(word));
  if (program !== undefined && rest.length > 0 && !mustWait) prestartThreads(workerUrl(program), 1);
}

/** Starts a second sweep thread. */
export function beginSweepThread(): void {
  prestartThreads(SWEEP_WORKER, 2);
}

/** A worker ready for its job: one started early, or a new one. */
export function acquireThread(program: Program): Worker {
  return startThread(workerUrl(program));
}
