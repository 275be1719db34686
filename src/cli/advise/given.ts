/** Flags and progress display shared by both forms of `resonance advise`. */
import type * as Effect from "effect/Effect";
import { type AdviceInput, type ParsedOptions, parseAdviceInput } from "../../library/advise/said.ts";
import { shellQuote } from "../../library/command.ts";
import { type Failure, attemptSync } from "../failure.ts";
import type { LogFlagValues } from "../log-options.ts";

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
export function longerCommand(program: string, log: string, { withLog, json, ...said }: AdviseFlags, timeS: number): string {
  const options = Object.entries({ ...said, time: `${Math.ceil((TIME_FACTOR * timeS) / 60)} min` });
  const words = options.flatMap(([name, value]) =>
    value === undefined ? [] : [flagName(name), shellQuote(String(value))],
  );
  const switches = [...(withLog ? ["--with-log"] : []), ...(json ? ["--json"] : [])];
  return [program, "advise", shellQuote(log), ...words, ...switches].join(" ");
}
