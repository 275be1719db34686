/** Public recordings, and the encoders that the studies train. Their licences keep the recordings and their encoders out of the project. */
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { type TrainedFile, train } from "../../features/train/index.ts";
import { replaceFile } from "../../platform/node/fs-helpers.ts";
import { changesAffecting } from "../../run/result/affected-results.ts";
import { scopedChangesSince } from "../../run/result/result-changes.ts";
import { sha256Hex } from "../../run/store/sha256.ts";
import { hashData } from "../../study/store/canonical-json.ts";
import { read, root } from "../project.ts";
import type { Recording, StudyDefinition } from "./definition.ts";
import { parseContent } from "./scenario-content.ts";
import { inputOverrides, sweptFile } from "./study-command.ts";

/** The path of a recording, if it is there. */
export function findRecording({ variable, file, companion = file }: Recording): string | undefined {
  const folder = process.env[variable];
  if (folder === undefined) return undefined;
  return [file, companion].every((path) => existsSync(resolve(folder, path))) ? resolve(folder, file) : undefined;
}

/** Writes a study's derived inputs, if it has any, and returns what the derivation measured. */
export async function deriveInputs(study: StudyDefinition): Promise<object> {
  const { file, recording, derivation } = study;
  if (derivation === undefined) return {};
  const copy = join(root, sweptFile(study));
  // A model file of an earlier call may come from other texts or other code.
  rmSync(dirname(copy), { recursive: true, force: true });
  cpSync(join(root, file), copy);
  return derivation.write(copy, process.env[recording!.variable]!);
}

/** Trains a study's encoders unless an earlier call has, and returns them with the overrides that name its inputs. */
export async function prepareInputs(
  study: StudyDefinition,
  workers: number | undefined,
): Promise<{ readonly set: readonly string[]; readonly models: readonly TrainedFile[] }> {
  const { file, recording, training } = study;
  const set = inputOverrides(study, (variable) => process.env[variable]!);
  if (training === undefined) return { set, models: [] };

  const { sensor, encoder } = parseContent(read(file));
  const data = recording && sha256Hex(readFileSync(findRecording(recording)!));
  // Training uses no part of the network.
  const changes = changesAffecting(scopedChangesSince("0"), new Set(["windows"]));
  const key = hashData([data ?? null, sensor, encoder, changes]);

  const record = join(root, `out/findings/models/training-${hashData([file, training])}.json`);
  const earlier = existsSync(record) ? JSON.parse(readFileSync(record, "utf8")) : undefined;
  if (earlier?.key === key) return { set, models: earlier.models };
  mkdirSync(dirname(record), { recursive: true });
  rmSync(record, { force: true });
  const { models } = await train(join(root, file), { set, workers });
  replaceFile(record, JSON.stringify({ key, models }));
  return { set, models };
}
