/** Finds the conditions whose runs would not test what they state. */

import type { DiagnosticCode } from "../../../models/base/diagnostics/diagnostic.ts";
import { SetupError } from "../../run/base/setup-error.ts";
import { findUnusedSettings } from "../../run/checks/unused-settings.ts";
import { build } from "../../run/setup/build.ts";
import type { FileTexts } from "../../run/site/file-texts.ts";
import { isWithin } from "../../scenario/network-overrides.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import type { Condition } from "./conditions.ts";
import { faultsOf } from "./run-variations.ts";

type Untested = Required<Pick<Condition, "leftOut" | "remedy">>;

/** By a fault's warning, why its condition is not tested. */
const UNSTRUCK: { readonly [code in DiagnosticCode]?: Untested } = {
  "fault-not-drawn": {
    leftOut: "its fault struck in no run",
    remedy: "Give the fault a time with `at`, or give the condition a longer duration.",
  },
  "fault-after-run": {
    leftOut: "its fault begins after the run",
    remedy: "Move the fault, or give the condition a longer duration.",
  },
  "fault-without-target": { leftOut: "its fault affects no node", remedy: "Change the fault's `who`." },
};

const UNREAD_REMEDY = "Let it change a setting that the site uses.";

/**
 * Says why a condition would not be tested, if it would not.
 * @param open loads the scenario under the condition, with all protocols
 */
export function findUntested(
  { changes, faults = [] }: Condition,
  seeds: readonly string[],
  open: (seed: string) => { readonly scenario: Scenario; readonly text: FileTexts },
): Untested | undefined {
  const paths = Object.keys(changes);
  const { scenario } = open(seeds[0]);
  const unused = findUnusedSettings([scenario]).find(({ path }) => paths.some((own) => isWithin(own, path)));
  if (unused !== undefined) return unread(unused.path, unused.reason);
  const pathLoss = paths.find((path) => isWithin(path, "channel.pathLoss"));
  if (faults.length === 0 && pathLoss === undefined) return undefined;
  const first = faultsOf(scenario).length - faults.length;
  const unstruck = new Map<number, Untested | undefined>(faults.map((_, at) => [first + at, undefined]));
  try {
    for (const seed of seeds) {
      const opened = open(seed);
      const built = build(opened.scenario, opened.text);
      if (pathLoss !== undefined && built.isFullyMeasured) return unread(pathLoss, "all links are measured");
      const idle = built.diagnostics.find(({ code, path }) => code === "no-effect" && paths.includes(path ?? ""));
      if (idle !== undefined) return { leftOut: idle.text.replace(/\.$/u, ""), remedy: UNREAD_REMEDY };
      for (const entry of unstruck.keys()) {
        // A warning with a protocol holds only in that protocol's network.
        const warning = built.diagnostics.find(
          ({ code, path, protocol }) => code in UNSTRUCK && path === `faults.${entry}` && protocol === null,
        );
        if (warning === undefined) unstruck.delete(entry);
        else unstruck.set(entry, UNSTRUCK[warning.code]);
      }
      if (unstruck.size === 0) return undefined;
    }
  } catch (error) {
    // The runs then fail, and report the cause.
    if (error instanceof SetupError) return undefined;
    throw error;
  }
  return unstruck.values().next().value;
}

function unread(path: string, reason: string): Untested {
  return { leftOut: `${path} has no effect (${reason})`, remedy: UNREAD_REMEDY };
}
