/** Reads and summarises log and mesh files for commands. */
import * as Effect from "effect/Effect";
import { SettingError } from "../../sim/base/setting-error.ts";
import type { Wishes } from "../files/log/wishes.ts";
import type { KnownMesh } from "../files/mesh/mesh-in.ts";
import { baseName } from "../files/recording/windows-file.ts";
import { inspectionOf } from "../library/draft/inspection.ts";
import type { LogSummary } from "../library/draft/log-summary.ts";
import type { InspectedTexts } from "../library/draft/texts-summary.ts";
import { meshInFile } from "../library/mesh/mesh-in-file.ts";
import { type MeshSummary, meshSummary } from "../library/mesh/mesh-summary.ts";
import { openLog } from "../library/open-log.ts";
import { blocking } from "./blocking.ts";
import { type Failure, fault, tried, wrongInput } from "./failure.ts";

/** Summarises a log. A failure names the cause and the remedy. */
export function inspected(file: string, wishes: Wishes): Effect.Effect<LogSummary | InspectedTexts, Failure> {
  return tried(() => blocking(() => inspectionOf(openLog(file), baseName(file), wishes)), logFailure);
}

/** Reads a mesh; `undefined` if the file is not one. Fails like {@link inspected}. */
export function meshFrom(file: string): Effect.Effect<KnownMesh | undefined, Failure> {
  return tried(() => blocking(() => meshInFile(file)), logFailure);
}

/** Summarises a mesh; `undefined` if the file is not one. Fails like {@link inspected}. */
export function inspectedMesh(file: string): Effect.Effect<MeshSummary | undefined, Failure> {
  return Effect.map(meshFrom(file), (mesh) => mesh && meshSummary(mesh, baseName(file)));
}

/** Converts a log-reading error to a failure with cause and remedy. */
export function logFailure(error: unknown): Failure {
  if (!(error instanceof SettingError)) return fault(error);
  if ("sentences" in error) return wrongInput(...(error.sentences as readonly string[]));
  const { found, expected, hint } = error;
  return wrongInput(`Found ${found}.`, hint ?? `Expected ${expected}.`);
}
