import type { KnownMesh } from "../../files/mesh/mesh-in.ts";
import { baseName } from "../../files/recording/windows-file.ts";
import { openLog } from "../open-log.ts";
import { meshOf } from "./read-mesh.ts";

/** Longer files are treated as logs. Our choice: a map of a million nodes. */
const LONGEST_MESH = 2 ** 28;

/**
 * Reads a mesh file; `undefined` if the file is not one.
 * @throws {SettingError} if it is unreadable or invalid
 */
export function meshInFile(file: string): KnownMesh | undefined {
  const text = openLog(file);
  return text.length > LONGEST_MESH ? undefined : meshOf(text.slice(0, text.length), baseName(file));
}
