/** Public recordings and the encoders trained on them. Their licences keep both out of the project. */
import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { parse } from "yaml";
import { type TrainedFile, train } from "../../features/train/index.ts";
import { writeAtomically } from "../../platform/node/atomic-file.ts";
import { scopedChangesSince } from "../../run/result-changes.ts";
import { hashData } from "../../study/store/canonical-json.ts";
import { root } from "../project.ts";
import { changesAffecting } from "./affected.ts";
import type { Experiment } from "./definition.ts";

/** The path of a recording under `RESONANCE_DATA`, if it is there. */
export function findRecording(recording: string): string | undefined {
  const folder = process.env.RESONANCE_DATA;
  return folder !== undefined && existsSync(resolve(folder, recording)) ? resolve(folder, recording) : undefined;
}

/** The path of an experiment's scenario beside its inputs, and the encoders that were trained for it. */
export async function prepareInputs(name: string, { file, recording }: Experiment): ReturnType<typeof trainInFolder> {
  if (recording === undefined) return { file: join(root, file), models: [] };
  return await trainInFolder(join(root, file), findRecording(recording)!, join(root, `out/findings/${name}-inputs`));
}

/** Copies a scenario and its recording to a folder, and trains its encoders there, unless an earlier call has. */
async function trainInFolder(
  scenario: string,
  recording: string,
  folder: string,
): Promise<{ readonly file: string; readonly models: readonly TrainedFile[] }> {
  mkdirSync(folder, { recursive: true });
  for (const path of [scenario, recording]) {
    // The copy of a read-only file cannot be overwritten.
    rmSync(join(folder, basename(path)), { force: true });
    copyFileSync(path, join(folder, basename(path)));
  }
  const file = join(folder, basename(scenario));
  const { sensor, encoder, protocols } = parse(readFileSync(file, "utf8"));
  const encoders = Object.values<{ encoder?: object } | null>(protocols).flatMap((one) => one?.encoder ?? []);
  const data = createHash("sha256").update(readFileSync(recording)).digest("hex");
  // Training uses no part of the network.
  const changes = changesAffecting(scopedChangesSince("0"), new Set(["windows"]));
  const key = hashData([data, sensor, encoder, encoders, changes]);

  const record = join(folder, "training.json");
  const earlier = existsSync(record) ? JSON.parse(readFileSync(record, "utf8")) : undefined;
  if (earlier?.key === key) return { file, models: earlier.models };
  rmSync(record, { force: true });
  const { models } = await train(file);
  await writeAtomically(record, [JSON.stringify({ key, models })]);
  return { file, models };
}
