import { stringify } from "yaml";
import { checkpointDocument } from "../experiment/checkpoint/checkpoint.ts";
import { CHECKPOINT_FILE, RESOLVED_FILE } from "../experiment/store/layout.ts";
import type { Manifest } from "../experiment/store/manifest.ts";
import { VERSION } from "../experiment/version.ts";
import { withFilePaths } from "../scenario/files.ts";
import { formatCommand, type Request } from "./command.ts";
import type { InputCopies } from "./inputs.ts";
import { runInputFiles, type OpenedRun } from "./opened-run.ts";
import { displayPath, withDisplayPaths } from "./shown-path.ts";
import type { SavedState } from "./simulation.ts";

/**
 * The checkpoint document for the requested instant, or else for the one resumed from, since a fork is repeated from there. `undefined` if
 * there is neither.
 */
export function buildCheckpoint(run: OpenedRun, { copyOf }: InputCopies, saved: SavedState | undefined): string | undefined {
  const at = saved ?? run.checkpoint;
  if (at === undefined) return undefined;
  const places = run.parts.map(({ opened }) =>
    opened.files.map((file) => ({ path: file.path, place: copyOf(file) ?? file.absolute, sha256: file.sha256 })),
  );
  return checkpointDocument({
    version: VERSION,
    atUs: at.atUs,
    history: run.parts.flatMap(({ fromUs, opened }, i) =>
      fromUs > at.atUs ? [] : [{ fromUs, scenario: stringify(withFilePaths(opened.scenario.readable, places[i])) }],
    ),
    files: Object.fromEntries(places.flat().map(({ place, sha256 }) => [place, sha256])),
    digests: at.digests,
  });
}

/** The run's request without machine-specific paths. */
export function displayRequest(run: OpenedRun): Request {
  const { file, seed, set } = run.asked.request;
  const absolute = runInputFiles(run).map((one) => one.absolute);
  return { file: displayPath(file), seed, set: set.map((one) => withDisplayPaths(one, absolute)) };
}

/** The command that made a run, and the one that repeats it from its folder. */
export function rerunCommands(run: OpenedRun): Pick<Manifest, "command" | "repeat"> {
  const { asked, parts } = run;
  const { verb, isFresh } = asked;
  const plain = { seed: undefined, set: [] };
  return {
    command: `${formatCommand(displayRequest(run), verb)}${isFresh ? " --fresh" : ""}`,
    repeat:
      parts.length === 1
        ? formatCommand({ ...plain, file: RESOLVED_FILE })
        : formatCommand({ ...plain, file: CHECKPOINT_FILE }, "resume"),
  };
}
