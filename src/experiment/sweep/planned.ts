/** Identifies the scenario and code from which a store's plan was made. */
import type { Statements } from "./statements.ts";

export interface Planned {
  /** Hash of the scenario and sweep axes; equal hashes mean equal plans. */
  readonly fingerprint: string;
  /** Hash of the simulation's code. */
  readonly code: string;
}

/** Metadata key of the plan identity. */
export const PLANNED = "planned";

/** Metadata key of the study's descriptive texts and seeds. */
export const STUDY = "study";

export function plannedText({ fingerprint, code }: Planned): string {
  return `${fingerprint} ${code}`;
}

/** Reads a store's plan identity; `undefined` if it has no plan yet. */
export function plannedIn(store: Statements): Planned | undefined {
  const [fingerprint, code] = store.about(PLANNED)?.split(" ") ?? [];
  return fingerprint === undefined || code === undefined ? undefined : { fingerprint, code };
}
