/** Flags and progress display shared by both forms of `resonance advise`. */
import type * as Effect from "effect/Effect";
import type { AdviceInput, ParsedOptions } from "../../features/advise/advice-options.ts";
import { parseAdviceInput } from "../../features/advise/advice-options.ts";
import type { Stage } from "../../features/advise/stages.ts";
import type { SweepProgress } from "../../features/sweep/run-sweep.ts";
import { shellQuote } from "../../platform/node/command.ts";
import type { Failure } from "../failure.ts";
import { attemptSync } from "../failure.ts";
import type { LogFlagValues } from "../log-options.ts";
import { progressLine } from "../progress.ts";

/** The flags as typed. */
export interface AdviseFlags extends AdviceInput, LogFlagValues {
  readonly unit: string | undefined;
  readonly out: string | undefined;
  readonly withLog: boolean;
  readonly json: boolean;
}

/** Parses the flags; a failure names the invalid one. */
export function parseAdviseFlags(typed: AdviseFlags): Effect.Effect<ParsedOptions, Failure> {
  return attemptSync(() => parseAdviceInput(typed));
}

/** Factor by which the suggested command raises the time limit. Our choice. */
const TIME_FACTOR = 4;

/** "mayMiss" → "--may-miss". */
export function flagName(name: string): string {
  return `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

/**
 * The command that repeats the query with more time.
 * @param said all options, including prompted ones
 * @param timeS the previous time limit
 */
export function longerCommand(
  program: string,
  log: string,
  { withLog, json, ...said }: AdviseFlags,
  timeS: number,
): string {
  const options = Object.entries({ ...said, time: `${Math.ceil((TIME_FACTOR * timeS) / 60)} min` });
  const words = options.flatMap(([name, value]) =>
    value === undefined ? [] : [flagName(name), shellQuote(String(value))],
  );
  const switches = [...(withLog ? ["--with-log"] : []), ...(json ? ["--json"] : [])];
  return [program, "advise", shellQuote(log), ...words, ...switches].join(" ");
}

const STAGE_TEXTS: { readonly [stage in Stage]: (progress: SweepProgress) => string } = {
  look: ({ simulationsDone, simulations }) => `Trying settings: ${simulationsDone} of ${simulations} simulations`,
  judge: ({ seedsDone }) => `Confirming: ${seedsDone} simulated with fresh seeds (Ctrl-C to stop early)`,
  vary: () => "Running the sensitivity analysis (Ctrl-C to stop early)",
  break: () => "Injecting faults (Ctrl-C to stop early)",
};

/** A self-replacing progress line on a terminal; elsewhere only permanent lines. */
export function adviseProgress() {
  const line = progressLine();
  return { ...line, show: (stage: Stage, progress: SweepProgress) => line.replace(STAGE_TEXTS[stage](progress)) };
}
