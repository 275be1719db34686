/** Public recordings, and the encoders that the studies train. Their licences keep the recordings and their encoders out of the project. */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { type TrainedFile, train } from "../../features/train/index.ts";
import { writeAtomically } from "../../platform/node/atomic-file.ts";
import { scopedChangesSince } from "../../run/result-changes.ts";
import { hashData } from "../../study/store/canonical-json.ts";
import { read, root } from "../project.ts";
import { changesAffecting } from "./affected.ts";
import type { Recording, StudyDefinition } from "./definition.ts";
import { parseContent } from "./scenario-content.ts";
import { inputOverrides } from "./study-command.ts";

/** The path of a recording, if it is there. */
export function findRecording({ variable, file }: Recording): string | undefined {
  const folder = process.env[variable];
  return folder !== undefined && existsSync(resolve(folder, file)) ? resolve(folder, file) : undefined;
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
  const data =
    recording &&
    createHash("sha256")
      .update(readFileSync(findRecording(recording)!))
      .digest("hex");
  // Training uses no part of the network.
  const changes = changesAffecting(scopedChangesSince("0"), new Set(["windows"]));
  const key = hashData([data ?? null, sensor, encoder, changes]);

  const record = join(root, `out/findings/models/training-${hashData([file, training])}.json`);
  const earlier = existsSync(record) ? JSON.parse(readFileSync(record, "utf8")) : undefined;
  if (earlier?.key === key) return { set, models: earlier.models };
  mkdirSync(dirname(record), { recursive: true });
  rmSync(record, { force: true });
  const { models } = await train(join(root, file), { set, workers });
  await writeAtomically(record, [JSON.stringify({ key, models })]);
  return { set, models };
}
