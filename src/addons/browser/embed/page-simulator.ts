/** The simulator that report pages embed. */
import type { PageSimulator } from "../../../../reports/page/embedded-simulator.ts";
import type { ReportScenario } from "../../addon.ts";
import { pagePartFiles, pageParts } from "../bundle/page-parts.ts";
import { hasUserCode, pageScenario } from "./page-scenario.ts";

/** Shown instead of the animation. */
export const USER_CODE_NOTICE = "This page has no animation: its scenario uses custom code, which pages do not run.";

/** The simulator with its scenario, or the reason why there is none; `undefined` if this version cannot read the scenario. */
export async function simulator(source: ReportScenario): Promise<PageSimulator | string | undefined> {
  const { text, request, textOf, protocols = [], scenes } = source;
  if (hasUserCode(text, request.set)) return USER_CODE_NOTICE;
  const scenario = pageScenario(text, request, textOf);
  if (scenario === undefined) return undefined;
  const parts = await pageParts();
  if (typeof parts === "string") return parts;
  const { starter, results } = parts;
  const data = { ...scenario, ...(protocols.length > 0 && { protocols }) };
  return { starter, hashes: [results.hash], packed: results.packed, data, scenes };
}

/** Loads the scripts that pages embed. */
export const preload = pageParts;

/** Builds those scripts for the bundle. */
export const bundleFiles = pagePartFiles;
