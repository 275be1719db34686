/** Derives what a phase lock needs of low-power listening: rounds that span its checks, and checks that follow the lock. */

import { US_PER_S } from "../../../models/base/units.ts";
import { ROUND_INTERVALS } from "../../../sim/protocol/resonance/phase-locking/settings.ts";
import { phaseLockPath } from "../../scenario/protocol-profile.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import { valueAt } from "../../scenario/shape.ts";
import { ROLES, type Row } from "../row.ts";
import type { Site } from "../site.ts";

/** Our choices: quick searches would crowd out the anchors, and clocks of ±20 ppm with a learnt rate hold the lock for this long. */
const FULL_STACK_ROUNDS_US = { search: 30 * US_PER_S, beacon: 300 * US_PER_S };

/** The roles whose channel checks a row's phase lock can steer. Steered leaves must check when their relays do. */
export function steerableRoles(row: Row): readonly (typeof ROLES)[number][] {
  const { listening, leaves } = row.radio;
  const roles = ROLES.filter((role) => row.radio[role]?.kind === "lpl");
  const isSteerable = (role: string, phase: unknown): boolean =>
    phase === "steered" || row.leavesRadioOpen(role, "phase");
  const hasOtherInterval =
    leaves?.kind === "lpl" && !row.leavesRadioOpen("leaves", "interval") && leaves.interval !== listening?.interval;
  const canSteer = listening?.kind === "lpl" && roles.every((role) => isSteerable(role, row.radio[role]!.phase));
  return canSteer && !hasOtherInterval ? roles : [];
}

export function derivePhaseRounds(site: Site): void {
  for (const row of site.rows.filter((each) => each.has("phase"))) {
    const modes = ROLES.map((role) => row.radio[role]);
    const intervalUs = Math.max(...modes.map((mode) => (mode?.kind === "lpl" ? mode.interval! : 0)));
    const isFullStack = row.profile.takesAllParts && steerableRoles(row).length > 0;
    for (const key of ["search", "beacon"] as const) {
      const path = [...phaseLockPath(row.kind), key];
      const neededUs = Math.ceil(ROUND_INTERVALS[key].usual * intervalUs);
      const [roundUs, reason] = isFullStack
        ? [Math.max(FULL_STACK_ROUNDS_US[key], neededUs), "the phase lock leaves the channel to the anchors"]
        : [neededUs, "a round must span several channel checks"];
      if (isFullStack || neededUs > Number(valueAt(row.settings, path)))
        site.derive(row.path(...path), printQuantity("time", roundUs), reason);
    }
  }
}

/** A phase lock shortens strobes only if the radio checks the channel at the locked phase. */
export function deriveSteering(site: Site): void {
  for (const row of site.rows.filter((each) => each.has("phase")))
    for (const role of steerableRoles(row).filter((each) => row.leavesRadioOpen(each, "phase"))) {
      site.set(row.path("radio", role, "kind"), "lpl");
      site.derive(row.path("radio", role, "phase"), "steered", "the channel checks follow the phase lock");
    }
}
