/** Detects optional packages, so that tests can be skipped without them. */
import { createRequire } from "node:module";

/** Whether a package can be resolved. */
export function isInstalled(name: string): boolean {
  try {
    return createRequire(import.meta.url).resolve(name) !== "";
  } catch {
    return false;
  }
}
