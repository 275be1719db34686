import { type Objective, objectiveCatalogue } from "../../../sim/net/rpl/objective.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { findCustomKind } from "../../scenario/custom-kinds.ts";
import type { Settings } from "../../scenario/resolved.ts";

/** Converts a scenario's `routing` and `rpl` to the engine's settings. */
export function resolveRouting({ routing, rpl }: Settings): Pick<WorldSpec, "routing" | "rpl"> {
  if (routing === "known") return {};
  if (routing === "repaired" || rpl === undefined) return { routing };
  const trickle = { minIntervalUs: rpl.minInterval, doublings: rpl.doublings, redundancy: rpl.redundancy };
  return {
    routing,
    rpl: {
      objective: buildObjective(typeof rpl.objective === "string" ? { kind: rpl.objective } : rpl.objective),
      isColdStart: rpl.start === "cold",
      trickle,
      probeIntervalUs: rpl.probeInterval === "off" ? undefined : rpl.probeInterval,
      leaveDelayUs: rpl.leaveDelay,
      disIntervalUs: rpl.disInterval,
      disDoublings: rpl.disDoublings,
      routeLifetimeUs: rpl.routeLifetime === "off" ? undefined : rpl.routeLifetime,
    },
  };
}

function buildObjective(settings: { readonly kind: keyof typeof objectiveCatalogue }): Objective {
  const model: { build(settings: object): Objective } = objectiveCatalogue[settings.kind];
  const moduleName = findCustomKind("objective", settings.kind)?.name;
  return moduleName === undefined ? model.build(settings) : { ...model.build(settings), moduleName };
}
