/** Options of `run` that look at how it goes: tracing, profiling, and checks of what must hold in every run. */
import * as Flag from "effect/cli/Flag";
import { type Failure, wrongInput } from "./failure.ts";
import type { DiagnosticOptions } from "./port.ts";
import { optional, switchFlag, type FlagValues, textFlag } from "./scenario-options.ts";

/** Default trace limit: about 100 MB in memory and 5 MB on disk. */
const TRACE_ROWS = 1_000_000;
/** More would not fit into the memory of common machines. */
const TRACE_ROWS_MAX = 20_000_000;

export const diagnosticFlags = {
  trace: switchFlag("trace", "Also write every event and its cause to the folder, for `resonance trace`"),
  traceLimit: optional(
    Flag.Int("trace-limit").pipe(Flag.withMetavar("rows")),
    `Maximum trace rows per protocol (default: ${TRACE_ROWS})`,
  ),
  traceFrom: textFlag("trace-from", "time", 'Begin the trace at this simulated time, e.g. "12 d"'),
  check: switchFlag(
    "check",
    "Also check protocol-independent invariants: at-most-once delivery, energy conservation, bounded memory …",
  ),
  profile: switchFlag("profile", "Also print to stderr where simulated and wall-clock time were spent"),
};

type DiagnosticFlagValues = Omit<FlagValues<typeof diagnosticFlags>, "traceFrom"> & { readonly out: string | undefined };

/** Validates the flags for tracing, profiling and invariant checks. */
export function parseDiagnostics({ trace, traceLimit, check, profile, out }: DiagnosticFlagValues): DiagnosticOptions | Failure {
  const rows = traceLimit ?? TRACE_ROWS;
  if (traceLimit !== undefined && !trace) return wrongInput("--trace-limit needs --trace.");
  if (trace && out === undefined) return wrongInput("--trace needs --out FOLDER for the trace.");
  if (!(rows >= 1 && rows <= TRACE_ROWS_MAX)) {
    return wrongInput(`--trace-limit: found ${rows}, expected a whole number from 1 to ${TRACE_ROWS_MAX}.`);
  }
  return { traceRows: trace ? rows : undefined, isChecked: check, isProfiled: profile };
}
