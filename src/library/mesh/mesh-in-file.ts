import type { ParsedMesh } from "../../files/mesh/mesh-in.ts";
import { baseName } from "../../files/recording/windows-file.ts";
import { openLog } from "../open-log.ts";
import { parseMeshFile } from "./read-mesh.ts";

/** Longer files are treated as logs. Our choice: a map of a million nodes. */
const MAX_MESH_CHARS = 2 ** 28;

/**
 * Reads a mesh file; `undefined` if the file is not one.
 * @throws {SettingError} if it is unreadable or invalid
 */
export function readMeshFile(file: string): ParsedMesh | undefined {
  const text = openLog(file);
  return text.length > MAX_MESH_CHARS ? undefined : parseMeshFile(text.slice(0, text.length), baseName(file));
}
