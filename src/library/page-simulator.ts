/** The simulator for a page that is written here. */
import type { PageScenario, PageScene, PageSimulator } from "../../reports/page/simulator.ts";
import { pageParts } from "../bundle/page-parts.ts";

/** Stands in the place of the film. */
export const NO_FILM_OF_OWN_CODE = "This page has no animation: its scenario uses custom code, which pages do not run.";

/** The simulator with its scenario; where there is none, why. @param scenario or why there is none; `undefined`: no word of it */
export async function pageSimulator(
  scenario: PageScenario | string | undefined,
  scenes: readonly PageScene[] = [],
): Promise<PageSimulator | string | undefined> {
  if (typeof scenario !== "object") return scenario;
  const parts = await pageParts();
  if (typeof parts === "string") return parts;
  const { starter, results } = parts;
  return { starter, hashes: [results.hash], packed: results.packed, data: scenario, scenes };
}
