/** What each kind of fault does to the nodes that it strikes. */

import { isSymbolic } from "../../../sim/base/symbols.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import type { FaultSettings } from "../drawn-fault.ts";
import { SetupError } from "./setup-error.ts";
import { nodesNamed, type FaultTargetWorld } from "./struck.ts";

/** One occurrence of a fault. */
export interface FaultOccurrence {
  /** Its index in the scenario's list. */
  readonly entry: number;
  readonly nodes: readonly number[];
  readonly atUs: number;
  readonly world: FaultTargetWorld;
}

const HEALTHY_SENSOR = { isStuck: false, gain: 1, offset: 0, withinUs: 0, noise: 0 } as const;

type FaultOfKind<K extends FaultSettings["kind"]> = Extract<FaultSettings, { readonly kind: K }>;

export function toWorldFaults(settings: FaultSettings, strike: FaultOccurrence): readonly WorldFault[] {
  const { nodes, atUs, world } = strike;
  if (settings.kind === "added") return [{ kind: "join", nodes, atUs, untilUs: atUs }];
  const lasting = { nodes, atUs, untilUs: atUs + (settings.for ?? Number.POSITIVE_INFINITY) };
  switch (settings.kind) {
    case "down":
      return nodes.flatMap((node) => downFaults(settings, node, strike));
    case "jammed": {
      const { share } = settings;
      return [{ kind: "loss", ...lasting, others: "all", isInwards: true, isOutwards: false, share }];
    }
    case "partition": {
      const { from, way, share } = settings;
      const others = typeof from === "string" ? "rest" : nodesNamed(from, world);
      return [{ kind: "loss", ...lasting, others, isInwards: way !== "out", isOutwards: way !== "in", share }];
    }
    case "duplicated":
      return [{ kind: "arrivals", ...lasting, lateUs: 0, share: settings.share }];
    case "delayed":
      return [{ kind: "arrivals", ...lasting, lateUs: settings.by, share: settings.share }];
    case "sensor-stuck":
      return [{ kind: "sensor", ...lasting, ...HEALTHY_SENSOR, isStuck: true }];
    case "sensor-noise":
      requireReadings(strike);
      return [{ kind: "sensor", ...lasting, ...HEALTHY_SENSOR, noise: settings.noise }];
    case "sensor-drift": {
      requireReadings(strike);
      const { offset, gain, within } = settings;
      return [{ kind: "sensor", ...lasting, ...HEALTHY_SENSOR, offset, gain, withinUs: within }];
    }
    case "babbling":
      return [{ kind: "babble", ...lasting, everyUs: settings.interval }];
    case "replaying":
      return [{ kind: "replay", ...lasting, everyUs: settings.interval, ageUs: settings.age }];
    case "corrupted":
      return [{ kind: "corrupt", ...lasting, share: settings.share }];
    case "clock": {
      const { ahead, behind, drift } = settings;
      if (ahead === behind && drift === 0) return [];
      return [{ kind: "clock", ...lasting, aheadUs: ahead - behind, driftPpm: drift }];
    }
  }
}

/** @throws SetupError for texts or multi-quantity samples, to which nothing can be added */
function requireReadings({ entry, world }: FaultOccurrence): void {
  if (!world.nodes.some(({ sensor }) => sensor !== undefined && isSymbolic(sensor))) return;
  const hint = "sensor-stuck works with any sensor";
  throw new SetupError(["faults", entry, "kind"], "a fault of single readings", "one that fits the sensor", hint);
}

function downFaults({ for: lastsUs, memory }: FaultOfKind<"down">, node: number, { atUs, world }: FaultOccurrence): readonly WorldFault[] {
  const isForGood = lastsUs === undefined;
  const down = { kind: "down", atUs, node, isForGood } as const;
  const untilUs = atUs + (lastsUs ?? Number.POSITIVE_INFINITY);
  if (untilUs >= world.durationUs) return [down];
  return [
    { ...down, untilUs },
    { kind: "up", atUs: untilUs, node, keepsMemory: memory === "kept" },
  ];
}
