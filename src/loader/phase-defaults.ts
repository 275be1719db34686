/** The defaults of phase locking that follow a protocol's check interval. */

import { ROUND_INTERVALS } from "../../sim/protocol/resonance/phase-locking/settings.ts";
import type { FreeSettings, MutableSettings } from "../scenario/description.ts";
import { phaseLockPath } from "../scenario/protocol-profile.ts";
import { printQuantity } from "../scenario/quantity.ts";
import type { Scenario } from "../scenario/resolved.ts";
import { isSettings, valueAt } from "../scenario/shape.ts";

type Entries = { [protocol: string]: MutableSettings };

/** The longest check interval of a resolved radio, µs; 0 without low-power listening. */
function checkIntervalUs({ listening, leaves }: FreeSettings): number {
  return Math.max(
    ...[listening, leaves].map((mode) => (isSettings(mode) && mode.kind === "lpl" ? Number(mode.interval) : 0)),
  );
}

/**
 * Lengthens each `search` and `beacon` that is left out, in place, where the check interval needs it.
 * @param written the scenario with its short forms expanded
 */
export function lengthenPhaseDefaults(
  written: FreeSettings,
  { settings, readable }: Pick<Scenario, "settings" | "readable">,
): void {
  for (const [name, entry] of Object.entries(settings.protocols as Entries)) {
    const path = ["protocols", name, ...phaseLockPath(entry.kind)];
    const [own, resolved, printed] = [written, settings, readable].map(
      (form) => valueAt(form, path) as MutableSettings | undefined,
    );
    if (!isSettings(resolved)) continue;
    const intervalUs = checkIntervalUs((entry.radio ?? settings.radio) as FreeSettings);
    for (const [key, { usual }] of Object.entries(ROUND_INTERVALS)) {
      const neededUs = Math.ceil(usual * intervalUs);
      if (own?.[key] !== undefined || !(Number(resolved[key]) < neededUs)) continue;
      (resolved as MutableSettings)[key] = neededUs;
      printed![key] = printQuantity("time", neededUs);
    }
  }
}
