/** The arguments and flags of `init` and `inspect` for labelled recordings. */

import { statSync } from "node:fs";
import * as Argument from "effect/cli/Argument";
import { argument, type FlagValues, textFlag } from "../../../cli/flags.ts";
import { InputError } from "../../../run/input-error.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import type { RecordingHints } from "../../importers/api.ts";
import { flagName } from "./log-options.ts";

export const moreFiles = argument("more", "Further files or folders of recordings").pipe(Argument.variadic());

export const recordingOptions = {
  state: textFlag(
    "state",
    "source",
    "Recordings: the column of states, or a part of the path: folder, folder:N, name, name:N",
  ),
  group: textFlag("group", "source", "Recordings: what separates training from held-out data; as --state, or file"),
  channels: textFlag("channels", "columns", "Recordings: the columns of the signal, e.g. x,y,z"),
  rate: textFlag("rate", "frequency", 'Recordings: the sampling rate, e.g. "200 Hz"'),
  labels: textFlag("labels", "file", "Recordings: a table of labelled intervals"),
};

const givenFlags = (flags: object): readonly string[] =>
  Object.entries(flags).flatMap(([name, value]) => (value === undefined ? [] : flagName(name)));

/**
 * Converts the flags to hints; `undefined` if `logFlags` ask for a log of single readings.
 * @throws InputError if flags of both kinds are given
 */
export function toRecordingHints(
  sources: readonly string[],
  flags: FlagValues<typeof recordingOptions>,
  logFlags: object,
): RecordingHints | undefined {
  const [logFlag] = givenFlags(logFlags);
  if (logFlag !== undefined) {
    const isSet = sources.length > 1 || statSync(sources[0], { throwIfNoEntry: false })?.isDirectory();
    if (!isSet && givenFlags(flags).length === 0) return undefined;
    throw new InputError(
      `${logFlag} applies to one log of single readings, not to recordings of a signal.`,
      `Omit it. Recordings take ${givenFlags(recordingOptions).join(", ")}.`,
    );
  }
  const { rate, channels, ...others } = flags;
  const names = channels?.split(",").map((name) => name.trim());
  return { ...others, channels: names, rateHz: rate === undefined ? undefined : parseRate(rate) };
}

function parseRate(text: string): number {
  const parsed = parseQuantity("frequency", Number.isNaN(Number(text)) ? text : `${text} Hz`);
  if (parsed.ok && parsed.value > 0) return parsed.value;
  throw new InputError(`--rate ${JSON.stringify(text)} is not a positive frequency.`, 'Write it as --rate "200 Hz".');
}
