/** Resumes a run from a checkpoint, or restarts it if another version wrote the checkpoint. */

import { readFileSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { stringify } from "yaml";
import type { Request } from "../../platform/node/command.ts";
import { type OpenResult, openScenarioText } from "../../platform/node/scenario-file.ts";
import { tryRead } from "../../platform/node/try-read.ts";
import type { Checkpoint } from "../../run/checkpoint/checkpoint.ts";
import { InputError } from "../../run/input-error.ts";
import { changesSince, isNewer, versionSentence } from "../../run/result/result-changes.ts";
import type { Manifest } from "../../run/store/manifest.ts";
import { readManifest, readVerifiedFile } from "../../run/store/open-results.ts";
import { CHECKPOINT_FILE, SCENARIO_FILE } from "../../run/store/result-folder.ts";
import { sha256Hex } from "../../run/store/sha256.ts";
import { StoreError } from "../../run/store/store-error.ts";
import { VERSION } from "../../run/version.ts";
import { type CodeSource, type OpenedRun, openPart, openRun, openToComplete } from "../simulation/index.ts";

type ResumedRun = OpenedRun & { readonly checkpoint: Checkpoint };

/**
 * Opens a run to resume from its checkpoint. Changed settings fork the run there.
 * @param request its file is a checkpoint, or a result folder with one
 * @param isFresh accept any version's checkpoint: the part before it need not be reproduced
 * @param out the folder for the results
 * @throws {InputError | CheckpointError | StoreError}
 */
export function resumeRun(request: Request, isFresh = false, out?: string): ResumedRun {
  const { file, ...changes } = request;
  const opened = (out && openToComplete(file, out)) || openRun(file);
  if (opened.checkpoint === undefined) {
    const hint = "`resonance run FILE --save-at TIME --out FOLDER` makes one";
    throw new InputError(`${file} holds no checkpoint: ${hint}.`);
  }
  if (!isFresh) checkVersion(file, opened.checkpoint.version);
  const invocation = { request, verb: "resume", isFresh } as const;
  const stored = { ...opened, invocation, checkpoint: opened.checkpoint };
  const run = isFresh ? restartRun(file, stored) : stored;
  if (changes.set.length === 0 && changes.seed === undefined) return run;
  const { checkpoint } = run;
  const last = run.parts.at(-1)!;
  const text = checkpoint.history.at(-1)!.scenario;
  const forked = openPart(checkpoint.atUs, { ...changes, file: last.request.file }, text);
  // The new settings replace an earlier fork at the same instant.
  const earlierParts = run.parts.filter(({ fromUs }) => fromUs < checkpoint.atUs);
  return { ...run, parts: [...earlierParts, forked] };
}

/** @throws {InputError} if the checkpoint's version is newer or gives different results */
function checkVersion(file: string, version: string): void {
  if (!isNewer(version) && changesSince(version).length === 0) return;
  throw new InputError(
    versionSentence(file, version)!,
    `Only resonance-sim ${version} can resume its checkpoint. Add --fresh to start from the beginning with ${VERSION}, using the same scenario, seed, changes and inputs.`,
  );
}

/**
 * Uses the original scenario if available, so that this version's defaults replace older ones. If this version refuses it, as for an
 * open question, the stored settings hold: nobody can edit the folder's copy.
 */
function restartRun(file: string, run: ResumedRun): ResumedRun {
  const { checkpoint, parts } = run;
  const original = originalScenario(file, checkpoint);
  if (!original?.ok) {
    if (checkpoint.version === VERSION) return run;
    const reason =
      original === undefined
        ? `${file} does not distinguish them from explicit settings`
        : `version ${VERSION} does not accept the scenario as it was written`;
    const note = `Settings omitted from the scenario keep the defaults of resonance-sim ${checkpoint.version}: ${reason}.`;
    return { ...run, notes: [note] };
  }
  const scenario = stringify(original.scenario.readable);
  const request = { ...parts[0].request, set: [] };
  return {
    ...run,
    parts: [openPart(0, request, scenario)],
    checkpoint: { ...checkpoint, history: [{ fromUs: 0, scenario }] },
  };
}

/**
 * A checkpoint's original scenario with its seed, overrides and inputs, completed by this version's defaults. `undefined` if only the
 * resolved settings are known: for forked or resumed runs, and checkpoints without their result folder.
 * @param path the checkpoint, or its result folder
 * @throws {StoreError} if the folder's copy of the scenario was modified
 */
function originalScenario(path: string, { history }: Checkpoint): OpenResult | undefined {
  const original = history.length > 1 ? undefined : readOriginal(path);
  return original && openScenarioText(original.text, original.request);
}

/** The settings that `--fresh` loads in addition to the checkpoint's. Opening the run reports any error. */
export function restartSources(path: string): readonly CodeSource[] {
  const original = tryRead(() => readOriginal(path));
  return original === undefined ? [] : [{ ...original.request, text: original.text }];
}

function readOriginal(path: string): { readonly text: Uint8Array; readonly request: Request } | undefined {
  const folder = statSync(path).isDirectory() ? path : dirname(path);
  const manifest = findManifest(path, folder);
  if (manifest === undefined || !manifest.command.startsWith("resonance run ")) return undefined;
  const text = readVerifiedFile(folder, SCENARIO_FILE, manifest);
  const inputs = manifest.files.map(({ setting, path, copy }) => {
    return `${setting}=${JSON.stringify(resolve(folder, copy ?? path))}`;
  });
  const set = [...manifest.overrides, ...inputs];
  return { text, request: { file: join(folder, SCENARIO_FILE), seed: manifest.seed, set } };
}

/** The manifest that lists this checkpoint's hash, if any. */
function findManifest(path: string, folder: string): Manifest | undefined {
  try {
    const manifest = readManifest(folder);
    const checkpoint = path === folder ? join(folder, CHECKPOINT_FILE) : path;
    return manifest.contents[CHECKPOINT_FILE] === sha256Hex(readFileSync(checkpoint)) ? manifest : undefined;
  } catch (error) {
    if (error instanceof StoreError) return undefined;
    throw error;
  }
}
