/** `resonance run FOLDER --cell N --seed S`: repeats a run of a sweep and verifies its digests. */
import * as Effect from "effect/Effect";
import { codeIdentity } from "../bundle/code-identity.ts";
import { readStoredCell } from "../features/sweep/stored-cell.ts";
import type { Request } from "../platform/node/command.ts";
import type { RunResult } from "../run/result.ts";
import { type Failure, wrongResult } from "./failure.ts";
import { printToStderr } from "./terminal.ts";

/** A run of a sweep, ready to be repeated. */
export interface RepeatedCell {
  /** The cell's settings, followed by the user's `--set`. */
  readonly request: Request;
  /** Reports on stderr how the digests compare; fails if they differ although the settings are the sweep's. */
  verify(result: RunResult): Effect.Effect<void, Failure>;
}

interface CellOptions extends Request {
  readonly cell?: string | undefined;
  readonly backend?: string | undefined;
}

const OTHER_CODE = "The simulation code has changed since the sweep was run.";
const REMEDY = "Repeat the run with the version that wrote the folder, or run the sweep again.";
const SAME_CODE =
  "The simulation code, settings and input files are the same, so the run is not deterministic. Check your own modules and the native back end; if you use neither, please report it.";

/**
 * Opens the selected run.
 * @throws {SweepStoreError | ScenarioError}
 */
export async function openCell({ file, cell, seed, set, backend }: CellOptions): Promise<RepeatedCell> {
  const { request, parameters, digests, code } = await readStoredCell(file, cell, seed);
  const isSameCode = code === (await codeIdentity());
  const flags = [...(set.length > 0 ? ["--set"] : []), ...(backend === undefined ? [] : ["--backend"])];
  const verify = Effect.fnUntraced(function* ({ protocols }: RunResult) {
    if (parameters.length > 0) yield* printToStderr(`Cell ${cell}: ${parameters.join(", ")}.`);
    const names = Object.keys(protocols);
    const unknown = names.filter((name) => !digests.has(name));
    const same = names.filter((name) => digests.get(name) === protocols[name].digest);
    const differing = names.filter((name) => !unknown.includes(name) && !same.includes(name));
    if (same.length > 0) yield* printToStderr(`Verified: same digest as in the sweep for ${same.join(", ")}.`);
    if (unknown.length > 0)
      yield* printToStderr(`Not verified: the sweep has no valid result for ${unknown.join(", ")}.`);
    if (differing.length > 0 && flags.length === 0) {
      return yield* wrongResult(
        ...differing.map((name) => `${name}: digest ${protocols[name].digest}, but ${digests.get(name)} in the sweep.`),
        isSameCode ? SAME_CODE : `${OTHER_CODE} ${REMEDY}`,
      );
    }
    if (differing.length > 0)
      yield* printToStderr(
        `Not verified: with ${flags.join(" and ")}, the run differs from the sweep's for ${differing.join(", ")}.`,
      );
    if (!isSameCode) yield* printToStderr(OTHER_CODE);
  });
  return { request: { ...request, set: [...request.set, ...set] }, verify };
}
