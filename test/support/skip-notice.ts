/** Ends a test run with one line on the tools and data sets that this machine lacks. */
import { findMissingTools } from "../../src/tools/system-tools.ts";

const DATA_VARIABLES = ["RESONANCE_DATA", "RESONANCE_LOGS", "RESONANCE_DEPLOYMENTS"];

/** Vitest calls this after its summary. */
export function teardown(): void {
  const { names, packages } = findMissingTools();
  const unset = DATA_VARIABLES.filter((name) => process.env[name] === undefined);
  const needs: string[] = [];
  if (names.length > 0) needs.push(`${names.join(", ")} (Debian: apt install ${packages.join(" ")})`);
  if (unset.length > 0) needs.push(`data sets (set ${unset.join(", ")}; see CONTRIBUTING.md)`);
  if (needs.length > 0) console.warn(`Skipped any tests that need ${needs.join(" or ")}.`);
}
