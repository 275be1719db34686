/** Describes node outages and their cause: an empty battery, a fault or a crash. */

import { formatShare } from "../../../models/base/number-format.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { faultsOfKind } from "../../../sim/faults/fault.ts";
import type { Outage, Span } from "../../../sim/node/outages.ts";
import type { World } from "../../../sim/world.ts";
import { nodeEnergyByState } from "../../run/energy/node-energy.ts";
import type { TimePhrases } from "../../run/text/run-dates.ts";

const ENERGY_USE_LABELS = {
  sleep: "sleep",
  cpu: "the processor",
  transmit: "sending",
  receive: "receiving",
  idleListening: "idle listening",
  parts: "sensors and other parts",
} as const;

/** "node-3 was down after 4 h, for 20 min: a fault." Its end is omitted if the world has not reached it. */
export function describeOutage(
  world: World,
  node: number,
  { fromUs, toUs, reason }: Outage,
  when: TimePhrases,
): string {
  const then = when.from(fromUs, toUs > world.kernel.nowUs ? undefined : toUs);
  const cause = reason === "empty" ? `its battery was empty${describeMainEnergyUse(world, node)}` : `a ${reason}`;
  return `${world.spec.nodes[node].name} was down ${then}: ${cause}.`;
}

/** Describes the outages of these nodes that overlap an interval. */
export function describeOutagesIn(
  world: World,
  nodes: readonly number[],
  span: readonly [number, number],
  when: TimePhrases,
): readonly string[] {
  return nodes.flatMap((node) =>
    world.power
      .outagesOf(node)
      .flatMap((down) => (overlaps(down, ...span) ? describeOutage(world, node, down, when) : [])),
  );
}

/** Returns the time of the node's last restart with loss of memory up to `atUs`, if any. */
export function lastColdRestartUs({ power, spec }: World, node: number, atUs: number): number | undefined {
  const keepsMemory = (upUs: number) =>
    faultsOfKind(spec.faults, "up").some((fault) => fault.node === node && fault.atUs === upUs && fault.keepsMemory);
  const spans = power.downSpansOf(node);
  // An outage that only delays the first boot loses nothing.
  const isColdRestart = ({ fromUs, toUs }: Span) => fromUs > spec.nodes[node].bootUs && !keepsMemory(toUs);
  return spans.findLast((span) => span.toUs <= atUs && isColdRestart(span))?.toUs;
}

export function overlaps({ fromUs, toUs }: Outage, beginUs: number, endUs: number): boolean {
  return fromUs < endUs && toUs > beginUs;
}

/** "; 61 % of its energy went into sending" */
function describeMainEnergyUse(world: World, node: number): string {
  const uses = Object.entries(nodeEnergyByState(world, node)) as [keyof typeof ENERGY_USE_LABELS, number][];
  const total = sumBy(uses, ([, joules]) => joules);
  const [use, joules] = uses.reduce((most, use) => (use[1] > most[1] ? use : most));
  return total > 0 ? `; ${formatShare(joules / total)} of its energy went into ${ENERGY_USE_LABELS[use]}` : "";
}
