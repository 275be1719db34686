/** The errors of followed lives against direct simulation. */
import type { Settings } from "../../scenario/resolved.ts";
import { findDirectSpan } from "../plan/life-plan.ts";
import { findMobility } from "../site/movement.ts";

/** The largest error that `npm run bench -- life` has shown in any version, rounded up; docs/models/validation.md has the table. */
export const SKIP_ERRORS = { steady: 0.02, rpl: 0.14, moving: 0.07, fading: 0.07, faults: 0.08 } as const;

/** Slow fading of this deviation makes links marginal: that of the built-in outdoor environments. Our choice. */
const STRONG_FADING_DB = 2.6;

/** The error for networks like this one; `undefined` if no time is skipped. */
export function findSkipError(settings: Settings): number | undefined {
  const { lifetime, nodes, channel, routing, faults = [] } = settings;
  if (lifetime?.kind !== "followed" || findDirectSpan(settings)?.path.startsWith("faults") === false) return undefined;
  return Math.max(
    SKIP_ERRORS.steady,
    routing === "rpl" ? SKIP_ERRORS.rpl : 0,
    findMobility(nodes) === undefined ? 0 : SKIP_ERRORS.moving,
    (channel?.slowFading?.deviation ?? 0) < STRONG_FADING_DB ? 0 : SKIP_ERRORS.fading,
    faults.length === 0 ? 0 : SKIP_ERRORS.faults,
  );
}
