/** Option parsing for benchmarks. An invalid option prints one line and exits with code 2, as `resonance` does. */
import { type ParseArgsOptionsConfig, parseArgs } from "node:util";

const WRONG_USAGE = 2;

/** The options given, or their defaults. */
export function optionsOf<const T extends ParseArgsOptionsConfig>(options: T) {
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    return refuse(`${(error as Error).message.split("\n")[0]} Known: --${Object.keys(options).join(", --")}.`);
  }
}

/** Constraints on a numeric option. */
export interface NumberRule {
  readonly least: number;
  /** Default: unbounded. */
  readonly most?: number;
  /** Whether fractions are refused. */
  readonly isWhole?: boolean;
}

/** Parses a numeric option. @param name the option's name */
export function numberOf(name: string, text: string, { least, most = Number.MAX_VALUE, isWhole }: NumberRule): number {
  const value = text.trim() === "" ? Number.NaN : Number(text);
  if (value >= least && value <= most && (!isWhole || Number.isSafeInteger(value))) return value;
  const kind = isWhole ? "a whole number" : "a number";
  const range = most === Number.MAX_VALUE ? `of at least ${least}` : `from ${least} to ${most}`;
  return refuse(`--${name}: found ${text}, expected ${kind} ${range}.`);
}

/** Parses an option with a fixed set of values. @param name the option's name */
export function choiceOf<const T extends string>(name: string, text: string, choices: readonly T[]): T {
  const chosen = choices.find((choice) => choice === text);
  return chosen ?? refuse(`--${name}: found ${text}, expected ${choices.join(" or ")}.`);
}

/** Runs a function that builds a scenario from options; if that fails, exits with its first problem. */
export function orRefused<T>(act: () => T): T {
  try {
    return act();
  } catch (error) {
    return refuse((error as Error).message.split("\n")[0]);
  }
}

/** Prints the sentence, and exits. */
export function refuse(sentence: string): never {
  console.error(sentence);
  process.exit(WRONG_USAGE);
}
