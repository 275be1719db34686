/** `FOLDER --cell N --seed S` of `run` and `explain`: selects a run of a sweep and verifies its digests. */
import { currentIdentities } from "../../bundle/code-identity.ts";
import type { Request } from "../../platform/node/command.ts";
import { VERSION } from "../../run/version.ts";
import type { CommandResult } from "../command-result.ts";
import { readStoredCell } from "../stored-sweep/index.ts";

interface CellOptions extends Request {
  readonly cell?: string | undefined;
  readonly backend?: string | undefined;
}

/** A repeated run's digests, by protocol. */
interface RepeatedRun {
  readonly protocols: { readonly [name: string]: { readonly digest: string } };
}

const REMEDY = "Repeat the run with that version (docs/upgrading.md lists the releases), or run the sweep again.";
const SAME_CODE =
  "The simulation code, settings and input files are the same, so the run is not deterministic. Check your own modules and the native back end; if you use neither, please report it.";

/**
 * Opens the selected run. Its request has the cell's settings, followed by the user's `--set`.
 * @throws {SweepStoreError | ScenarioError}
 */
export async function openCell({ file, cell, seed, set, backend }: CellOptions) {
  const { request, parameters, digests, code, version } = await readStoredCell(file, cell, seed);
  const isSameCode = (await currentIdentities()).has(code);
  const present = version === VERSION ? "another build of it" : VERSION;
  const otherCode = `The simulation code has changed since resonance-sim ${version} ran the sweep; this is ${present}.`;
  const flags = [...(set.length > 0 ? ["--set"] : []), ...(backend === undefined ? [] : ["--backend"])];
  /** Reports how the digests compare; fails if they differ although the settings are the sweep's. */
  const verify = ({ protocols }: RepeatedRun): Pick<CommandResult, "notes" | "failure"> => {
    const names = Object.keys(protocols);
    const unknown = names.filter((name) => !digests.has(name));
    const same = names.filter((name) => digests.get(name) === protocols[name].digest);
    const differing = names.filter((name) => !unknown.includes(name) && !same.includes(name));
    const notes = parameters.length > 0 ? [`Cell ${cell}: ${parameters.join(", ")}.`] : [];
    if (same.length > 0)
      notes.push(`Verified: same digest as in the sweep (protocol${same.length > 1 ? "s" : ""}: ${same.join(", ")}).`);
    if (unknown.length > 0) notes.push(`Not verified: the sweep has no valid result for ${unknown.join(", ")}.`);
    if (differing.length > 0 && flags.length === 0) {
      const lines = differing.map(
        (name) => `${name}: digest ${protocols[name].digest}, but ${digests.get(name)} in the sweep.`,
      );
      return { notes, failure: [...lines, isSameCode ? SAME_CODE : `${otherCode} ${REMEDY}`] };
    }
    if (differing.length > 0)
      notes.push(
        `Not verified: with ${flags.join(" and ")}, the run differs from the sweep's for ${differing.join(", ")}.`,
      );
    return { notes: isSameCode ? notes : [...notes, otherCode] };
  };
  return { request: { ...request, set: [...request.set, ...set] }, verify };
}
