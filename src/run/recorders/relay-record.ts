/** Records which battery-powered nodes relay for others. */

import type { Fact } from "../../../sim/host.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Recorder } from "./recorder.ts";

/** Finds out whether any node depends on a battery-powered relay. */
export class RelayRecord implements Recorder {
  /** The battery-powered nodes that forwarded a message, and those on a route, which a flood does not use. */
  readonly forwarders = new Set<number>();
  readonly parents = new Set<number>();
  private readonly nodes: WorldSpec["nodes"];
  private readonly mayRelay: boolean;

  /** @param mayRelay false for a protocol that reaches gateways only directly, whatever routes exist */
  constructor(nodes: WorldSpec["nodes"], mayRelay: boolean) {
    this.nodes = nodes;
    this.mayRelay = mayRelay;
  }

  noted(node: number, fact: Fact): void {
    if (fact === "forwarded" && this.nodes[node].battery !== undefined) this.forwarders.add(node);
  }

  begin(world: World): void {
    this.readRoutes(world);
  }

  end(world: World): void {
    this.readRoutes(world);
  }

  /** The routes are read before the run and after it: a dead relay is on no route, and moving nodes find theirs later. */
  private readRoutes({ network }: World): void {
    if (!this.mayRelay) return;
    for (const node of this.nodes.keys()) {
      const parent = network.nextHopToGateway(node);
      if (parent !== undefined && this.nodes[parent].battery !== undefined) this.parents.add(parent);
    }
  }
}
