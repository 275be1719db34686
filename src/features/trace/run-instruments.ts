/** `--trace` and `--profile`: the instruments of a run, and the notes on what they recorded. */

import { count } from "../../../models/base/number-format.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { TraceFile } from "../../run/phases/protocol-run.ts";
import { RunInstruments } from "./instruments.ts";
import { profileText } from "./profile-text.ts";
import { encodeParquetTrace } from "./write-trace.ts";

export interface InstrumentRequest {
  /** The row limit of each protocol's trace, and the simulation time at which it starts. */
  readonly trace?: { readonly rows: number; readonly fromUs: number | undefined } | undefined;
  readonly isProfiled?: boolean;
}

const NS_PER_MS = 1e6;

/** After the run, `finish` returns the notes on truncated traces, and the profile. */
export function createInstruments({ trace, isProfiled }: InstrumentRequest) {
  const clockNs = isProfiled ? () => performance.now() * NS_PER_MS : undefined;
  const instruments = new RunInstruments({ clockNs, trace: trace && { ...trace, write: encodeParquetTrace } });
  const finish = () => [...traceNotes(instruments.traces), ...(isProfiled ? [profileText(instruments.profiles)] : [])];
  return { instruments, finish };
}

/** A note for each truncated trace. */
function traceNotes(traces: readonly TraceFile[]): readonly string[] {
  return traces.flatMap(({ protocol, rows, stoppedUs }) => {
    if (stoppedUs === undefined) return [];
    const at = (stoppedUs / US_PER_S).toFixed(0);
    return [
      `The trace of ${protocol} ends after ${count(rows)} rows, at ${at} s of the run; --trace-limit keeps more.`,
    ];
  });
}
