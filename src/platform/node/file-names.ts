/** Keeps result folders usable on Windows and macOS, whose file names ignore case. */
import { InputError } from "../../run/input-error.ts";

/**
 * Checks that each protocol can have a capture or trace of its own.
 * @throws InputError if two names differ only in case, except on Linux
 */
export function requireDistinctFileNames(protocols: readonly string[], platform: string = process.platform): void {
  if (platform === "linux") return;
  for (const names of Map.groupBy(protocols, (name) => name.toLowerCase()).values())
    if (names.length > 1)
      throw new InputError(
        `The protocols ${names.join(" and ")} differ only in case, so they would share one capture or trace on Windows and macOS. Rename one.`,
      );
}
