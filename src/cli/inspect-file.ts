/** Reads and summarises log and mesh files for commands. */
import * as Effect from "effect/Effect";
import { SettingError } from "../../models/base/setting-error.ts";
import { baseName } from "../../models/data/recording/windows-file.ts";
import { inspectLogText } from "../features/draft/inspect-log.ts";
import type { LogSummary } from "../features/draft/log-summary.ts";
import type { TextLogInspection } from "../features/draft/text-log-summary.ts";
import { type MeshSummary, readMeshFile as meshInFile, summarizeMesh } from "../features/mesh/mesh-summary.ts";
import type { LogHints } from "../input/log/log-hints.ts";
import type { ParsedMesh } from "../input/mesh/parse-mesh.ts";
import { openLog } from "../platform/node/open-log.ts";
import { attemptSync, type Failure, toFailure, wrongInput } from "./failure.ts";
import { runBlocking } from "./interruption.ts";

/** Summarises a log. A failure names the cause and the remedy. */
export function inspectLogFile(file: string, wishes: LogHints): Effect.Effect<LogSummary | TextLogInspection, Failure> {
  return attemptSync(() => runBlocking(() => inspectLogText(openLog(file), baseName(file), wishes)), logFailure);
}

/** Reads a mesh; `undefined` if the file is not one. Fails like {@link inspectLogFile}. */
export function readMeshFile(file: string): Effect.Effect<ParsedMesh | undefined, Failure> {
  return attemptSync(() => runBlocking(() => meshInFile(file)), logFailure);
}

/** Summarises a mesh; `undefined` if the file is not one. Fails like {@link inspectLogFile}. */
export function inspectMeshFile(file: string): Effect.Effect<MeshSummary | undefined, Failure> {
  return Effect.map(readMeshFile(file), (mesh) => mesh && summarizeMesh(mesh, baseName(file)));
}

/** Converts a log-reading error to a failure with cause and remedy. */
export function logFailure(error: unknown): Failure {
  if (!(error instanceof SettingError)) return toFailure(error);
  if ("sentences" in error) return wrongInput(...(error.sentences as readonly string[]));
  const { found, expected, hint } = error;
  return wrongInput(`Found ${found}.`, hint ?? `Expected ${expected}.`);
}
