import { stringify } from "yaml";
import { checkpointDocument } from "../experiment/checkpoint/checkpoint.ts";
import { CHECKPOINT_FILE, RESOLVED_FILE } from "../experiment/store/layout.ts";
import type { Manifest } from "../experiment/store/manifest.ts";
import { VERSION } from "../experiment/version.ts";
import { withFilesAt } from "../scenario/files.ts";
import { commandOf, type Request } from "./command.ts";
import type { Inputs } from "./inputs.ts";
import { filesOfRun, type OpenedRun } from "./opened-run.ts";
import { shownPath, withShownPaths } from "./shown-path.ts";
import type { Saved } from "./simulation.ts";

/**
 * The checkpoint document for the requested instant, or else for the one resumed from, since a fork is repeated from there. `undefined` if
 * there is neither.
 */
export function keptCheckpoint(run: OpenedRun, { copyOf }: Inputs, saved: Saved | undefined): string | undefined {
  const at = saved ?? run.checkpoint;
  if (at === undefined) return undefined;
  const places = run.parts.map(({ opened }) =>
    opened.files.map((file) => ({ path: file.path, place: copyOf(file) ?? file.absolute, sha256: file.sha256 })),
  );
  return checkpointDocument({
    version: VERSION,
    atUs: at.atUs,
    history: run.parts.flatMap(({ fromUs, opened }, i) =>
      fromUs > at.atUs ? [] : [{ fromUs, scenario: stringify(withFilesAt(opened.scenario.readable, places[i])) }],
    ),
    files: Object.fromEntries(places.flat().map(({ place, sha256 }) => [place, sha256])),
    digests: at.digests,
  });
}

/** The run's request without machine-specific paths. */
export function shownRequest(run: OpenedRun): Request {
  const { file, seed, set } = run.asked.request;
  const absolute = filesOfRun(run).map((one) => one.absolute);
  return { file: shownPath(file), seed, set: set.map((one) => withShownPaths(one, absolute)) };
}

/** The command that made a run, and the one that repeats it from its folder. */
export function repeatOf(run: OpenedRun): Pick<Manifest, "command" | "repeat"> {
  const { asked, parts } = run;
  const { verb, isFresh } = asked;
  const plain = { seed: undefined, set: [] };
  return {
    command: `${commandOf(shownRequest(run), verb)}${isFresh ? " --fresh" : ""}`,
    repeat:
      parts.length === 1
        ? commandOf({ ...plain, file: RESOLVED_FILE })
        : commandOf({ ...plain, file: CHECKPOINT_FILE }, "resume"),
  };
}
