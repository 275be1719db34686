/** Metrics of recovery from faults. */
import type { MetricDeclarations } from "../declaration.ts";
import type { Recovery } from "../recovery.ts";

const US_PER_S = 1e6;

export const RECOVERY_METRICS = {
  recoveryS: {
    type: "number",
    unit: "s",
    isOptional: true,
    doc: "from the end of a fault (`faults`) until the subscribers had heard from every node with a sensor that is up at the end of the run, at worst; `null` where some were never heard, and where no fault ended within the run. A permanent fault counts as ending when it starts; time during which a node or all gateways are down is excluded",
    of: ({ tookUs }) => (tookUs === undefined ? null : tookUs / US_PER_S),
    rows: [{ label: "all heard again after a fault", as: "time" }],
  },
  unheardAfterFaults: {
    type: "number",
    isOptional: true,
    doc: "of these nodes, those that were not heard again; `null` where no fault ended within the run",
    of: ({ unheard }) => unheard ?? null,
    rows: [{ label: "nodes not heard again", as: "events" }],
  },
} as const satisfies MetricDeclarations<Recovery>;
