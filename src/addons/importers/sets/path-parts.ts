/** The parts of a recording's path that can stand in for a column of states or groups. */
import { READABLE } from "./set-files.ts";

const PATH_PART = /^(?:file|none|(?:folder|name)(?::-?[1-9]\d*)?)$/;

/** Whether a setting names a part of the path. */
export function isPathPart(setting: string): boolean {
  return PATH_PART.test(setting);
}

/**
 * Returns a part of a path, if it has it. In `lab/ann/walk_fast_2.csv`, `folder` is "ann", `folder:1` "lab", `name` "walk_fast", `name:1`
 * "walk" and `name:-1` "2". `file` is the whole path, and `none` the same for all.
 */
export function pathPart(path: string, part: string): string | undefined {
  if (part === "file") return path;
  if (part === "none") return "all";
  const folders = path.split("/").map((part) => part.replace(READABLE, ""));
  const stem = folders.pop()!;
  if (part === "name") return /^.*\p{L}/u.exec(stem)?.[0] ?? stem;
  const [kind, position = "-1"] = part.split(":");
  const words = kind === "folder" ? folders : stem.split(/[\s_.-]+/).filter((word) => word !== "");
  return words.at(Number(position) > 0 ? Number(position) - 1 : Number(position));
}

/** The parts that all paths have and in which they differ, with their values. */
export function varyingPathParts(paths: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const numbered = (kind: string) => {
    const parts: string[] = [];
    for (let at = 1; pathPart(paths[0], `${kind}:${at}`) !== undefined; at++) parts.push(`${kind}:${at}`);
    return parts;
  };
  const found = new Map<string, readonly string[]>();
  for (const part of ["folder", ...numbered("folder"), ...numbered("name"), "name"]) {
    const values = paths.flatMap((path) => pathPart(path, part) ?? []);
    if (values.length === paths.length && new Set(values).size > 1) found.set(part, values);
  }
  return found;
}
