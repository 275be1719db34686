/** Opens a run from a scenario file, a result folder or a checkpoint. */
import { existsSync, readFileSync, realpathSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { EncodeTexts, TextNetwork } from "../../../models/encoder/text-network.ts";
import type { OpenedFile } from "../../loader/input-files.ts";
import type { Request } from "../../platform/node/command.ts";
import { openOrRefuse } from "../../platform/node/load-scenario.ts";
import { readRunOrigin } from "../../platform/node/run-origin.ts";
import {
  type OpenedScenario,
  openScenario,
  openScenarioText,
  problemLines,
  sweepOnlyKeys,
} from "../../platform/node/scenario-file.ts";
import { systemReason } from "../../platform/node/system-reason.ts";
import { type Checkpoint, CheckpointError, parseCheckpoint } from "../../run/checkpoint/checkpoint.ts";
import type { Fork } from "../../run/checkpoint/fork.ts";
import { InputError } from "../../run/input-error.ts";
import type { FileTexts } from "../../run/site/file-texts.ts";
import type { Manifest } from "../../run/store/manifest.ts";
import { readManifest, readVerifiedFile } from "../../run/store/open-results.ts";
import { CHECKPOINT_FILE, INCOMPLETE_FILE, RESOLVED_FILE } from "../../run/store/result-folder.ts";
import { requireComplete } from "../../run/store/store-error.ts";
import { upgradeScenario } from "../../run/store/upgrade-scenario.ts";

/** The settings that apply from one instant until the next part. */
export interface RunPart {
  /** Simulated time; 0 for the first part. */
  readonly fromUs: number;
  readonly opened: OpenedScenario;
  /** Its file name for messages, and its overrides. */
  readonly request: Request;
}

/** How a run was requested. */
export interface Invocation {
  readonly request: Request;
  /** `resume`: the file is a checkpoint to continue from, or a folder with one. */
  readonly verb: "run" | "resume";
  /** When resuming: restart from the beginning without verifying the checkpoint. */
  readonly isFresh: boolean;
}

/** A run that is ready to execute. */
export interface OpenedRun {
  readonly invocation: Invocation;
  /** At least one. */
  readonly parts: readonly RunPart[];
  readonly checkpoint: Checkpoint | undefined;
  /** Present if the run comes from a result folder. */
  readonly manifest: Manifest | undefined;
  /** Notes on its settings to show with the result. */
  readonly notes?: readonly string[];
}

/** The part of a run that is read from a folder or checkpoint. */
type StoredParts = Omit<OpenedRun, "invocation">;

/**
 * Opens a run by its path.
 * @param set overrides ("path=value") for its last part
 * @throws {InputError | CheckpointError | StoreError}
 */
export function openRun(path: string, set: readonly string[] = []): OpenedRun {
  const entry = statSync(path, { throwIfNoEntry: false });
  if (entry === undefined) {
    const expected = "a scenario file, a result folder or a checkpoint.json";
    throw new InputError(`${path}: not found, expected ${expected}. Looked for ${resolve(path)}.`);
  }
  const request = { file: path, set, seed: undefined };
  if (entry.isDirectory()) return { invocation: plainInvocation(request), ...openFolder(path, set) };
  if (!path.endsWith(".json")) return scenarioRun(request);
  requireComplete(dirname(path));
  return { invocation: plainInvocation(request), ...openCheckpoint(path, set) };
}

/**
 * Opens a run from the checkpoint of the incomplete folder that it is to complete. That is safe, since a checkpoint verifies its inputs.
 * @param path the folder, or its checkpoint
 * @returns `undefined` if `out` is another folder, or a complete one
 */
export function openToComplete(path: string, out: string): OpenedRun | undefined {
  const file = path.endsWith(".json") ? path : join(path, CHECKPOINT_FILE);
  if (![file, join(out, INCOMPLETE_FILE)].every(existsSync) || realpathSync(dirname(file)) !== realpathSync(out))
    return undefined;
  return { invocation: plainInvocation({ file: path, set: [], seed: undefined }), ...openCheckpoint(file, []) };
}

/** The version that stored a run; `undefined` for a scenario file. */
export function storedVersion({ manifest, checkpoint }: OpenedRun): string | undefined {
  return manifest?.version ?? checkpoint?.version;
}

/** The scenario of a run, and those of its forks. */
export function scenariosOf({ parts }: OpenedRun): readonly OpenedScenario["scenario"][] {
  return parts.map(({ opened }) => opened.scenario);
}

/** A note on the sections of a scenario that a single run ignores, if there are any. */
export function ignoredSectionNotes(scenario: OpenedScenario["scenario"]): readonly string[] {
  const keys = sweepOnlyKeys(scenario);
  const [sought] = Object.keys(scenario.find ?? {});
  return keys.length === 0
    ? []
    : [
        `A single run ignores ${new Intl.ListFormat("en-GB").format(keys)} in the scenario${sought ? `, and keeps ${sought} as it is set` : ""}.`,
      ];
}

/** The forks of a run: its parts after the first. */
export function runForks({ parts }: OpenedRun): readonly Fork[] {
  return parts.slice(1).map(({ fromUs, opened }) => ({ atUs: fromUs, scenario: opened.scenario }));
}

/** The texts of the input files of all parts. The parts share a folder, so relative paths are unambiguous. */
export function runFileTexts({ parts }: OpenedRun): FileTexts {
  const owners = new Map(parts.flatMap(({ opened }) => opened.files.map((file) => [file.written, opened] as const)));
  const ownerOf = (written: string) => (owners.get(written) ?? parts[0].opened).text;
  return Object.assign((written: string) => ownerOf(written)(written), {
    long: (written: string) => ownerOf(written).long?.(written),
    encodingWarnings: parts[0].opened.text.encodingWarnings,
    encoded: (...job: Parameters<EncodeTexts>) => ownerOf(job[0].path ?? "").encoded!(...job),
    words: (network: TextNetwork) => ownerOf(network.path ?? "").words!(network),
  });
}

/** The input files of all parts of a run. */
export function runInputFiles({ parts }: OpenedRun): readonly OpenedFile[] {
  return parts.flatMap(({ opened }) => opened.files);
}

function openFolder(folder: string, set: readonly string[]): StoredParts {
  const manifest = readManifest(folder);
  if (Object.hasOwn(manifest.contents, CHECKPOINT_FILE)) {
    const file = join(folder, CHECKPOINT_FILE);
    const text = readVerifiedFile(folder, CHECKPOINT_FILE, manifest).toString("utf8");
    return { ...parseHistory(text, file, set), manifest };
  }
  const stored = readVerifiedFile(folder, RESOLVED_FILE, manifest).toString("utf8");
  const text = upgradeScenario(stored, readRunOrigin(folder, manifest.version));
  const part = openPart(0, { file: join(folder, RESOLVED_FILE), set, seed: undefined }, text);
  for (const { copy } of manifest.files) if (copy !== null) readVerifiedFile(folder, copy, manifest);
  return { parts: [part], checkpoint: undefined, manifest };
}

function openCheckpoint(file: string, set: readonly string[]): StoredParts {
  let text: string;
  try {
    text = readFileSync(file, "utf8");
  } catch (error) {
    throw new CheckpointError(`${file} cannot be read: ${systemReason(error)}.`, false);
  }
  return { ...parseHistory(text, file, set), manifest: undefined };
}

function parseHistory(text: string, file: string, set: readonly string[]): Omit<StoredParts, "manifest"> {
  const stored = parseCheckpoint(text, file);
  const origin = readRunOrigin(dirname(file), stored.version);
  const history = stored.history.map((part) => ({ ...part, scenario: upgradeScenario(part.scenario, origin) }));
  const checkpoint = { ...stored, history };
  const parts = history.map(({ fromUs, scenario }, i, { length }) =>
    openPart(fromUs, { file, set: i === length - 1 ? set : [], seed: undefined }, scenario),
  );
  const expected = new Map(
    Object.entries(checkpoint.files).map(([path, sha256]) => [resolve(dirname(file), path), sha256]),
  );
  for (const { absolute, sha256, lfSha256 = sha256 } of set.length > 0
    ? []
    : parts.flatMap(({ opened }) => opened.files)) {
    if ([sha256, lfSha256].includes(expected.get(absolute)!)) continue;
    throw new CheckpointError(
      `${absolute} is not the file that the run read: its content has changed, perhaps only in its line ends.`,
      false,
    );
  }
  return { parts, checkpoint };
}

/**
 * Opens a run from a scenario file with overrides.
 * @throws {InputError}
 */
export function scenarioRun(request: Request): OpenedRun {
  return toOpenedRun(request, openOrRefuse(request));
}

/** Wraps an opened scenario as a run. */
export function toOpenedRun(request: Request, opened: OpenedScenario): OpenedRun {
  const parts = [{ fromUs: 0, opened, request }];
  return { invocation: plainInvocation(request), parts, checkpoint: undefined, manifest: undefined };
}

function plainInvocation(request: Request): Invocation {
  return { request, verb: "run", isFresh: false };
}

/**
 * Opens one part of a run from its scenario file, or from the upgraded `text` of a stored one.
 * @throws {InputError}
 */
export function openPart(fromUs: number, request: Request, text?: string): RunPart {
  const opened = text === undefined ? openScenario(request) : openScenarioText(text, request);
  if (!opened.ok) throw new InputError(...problemLines(opened.problems));
  return { fromUs, opened, request };
}
