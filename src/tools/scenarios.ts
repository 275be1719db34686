/** The scenarios that ship with the project. */
import { resolve } from "node:path";
import { root } from "./project.ts";

/** The file of a scenario that ships with the project. */
export function fileOfShipped(name: string): string {
  return resolve(root, "scenarios", `${name}.yaml`);
}

/** Names of the scenarios that ship with the project. */
export const SHIPPED = [
  "line-of-ten",
  "published-benchmark",
  "machine-temperature",
  "factory-hall",
  "battery-hall",
  "por-locking",
  "burst-parity",
  "alignment",
  "machine-messages",
  "town-mesh",
  "lorawan-field",
  "bearing-faults",
] as const;
