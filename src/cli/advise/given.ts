/** Flags and progress display shared by both forms of `resonance advise`. */
import type * as Effect from "effect/Effect";
import { type Said, type Understood, understood } from "../../library/advise/said.ts";
import { quoted } from "../../library/command.ts";
import { type Failure, tried } from "../failure.ts";
import type { GivenLogOptions } from "../log-options.ts";

/** The flags as typed. */
export interface Typed extends Said, GivenLogOptions {
  readonly unit: string | undefined;
  readonly out: string | undefined;
  readonly withLog: boolean;
  readonly json: boolean;
}

/** Parses the flags; a failure names the invalid one. */
export function givenOf(typed: Typed): Effect.Effect<Understood, Failure> {
  return tried(() => understood(typed));
}

/** Factor by which the suggested command raises the time limit. Our choice. */
const LONGER = 4;

/** "mayMiss" → "--may-miss". */
export function optionOf(name: string): string {
  return `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

/**
 * The command that repeats the query with more time.
 * @param said all options, including prompted ones
 * @param timeS the previous time limit
 */
export function longerCommand(program: string, log: string, { withLog, json, ...said }: Typed, timeS: number): string {
  const options = Object.entries({ ...said, time: `${Math.ceil((LONGER * timeS) / 60)} min` });
  const words = options.flatMap(([name, value]) =>
    value === undefined ? [] : [optionOf(name), quoted(String(value))],
  );
  const switches = [...(withLog ? ["--with-log"] : []), ...(json ? ["--json"] : [])];
  return [program, "advise", quoted(log), ...words, ...switches].join(" ");
}
