import type { PageScenario, PageScene, PageSimulator } from "../../../../reports/page/embedded-simulator.ts";
import { pageParts } from "../../../bundle/page-parts.ts";

/** Shown instead of the animation. */
export const USER_CODE_NOTICE = "This page has no animation: its scenario uses custom code, which pages do not run.";

/**
 * The embedded simulator with its scenario, or the reason why there is none.
 * @param scenario a string is such a reason; `undefined` omits the simulator silently
 */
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
