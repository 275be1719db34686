/** Creates the energy ledger from the currents of a world's boards and radios. */
import type { Processor } from "../../models/accelerator/processor.ts";
import type { Medium } from "../net/medium.ts";
import type { WorldSpec } from "../world-spec.ts";
import { nodeCurrents, EnergyLedger } from "./ledger.ts";

export function createEnergyLedger({ nodes, medium }: WorldSpec, radios: Medium, processors: readonly Processor[]): EnergyLedger {
  return new EnergyLedger(
    nodes.map(({ board }) => nodeCurrents(board, medium.kind)),
    processors,
    medium.transmitPowerDbm,
    (node) => radios.checksA(node, nodes[node].board),
    (node) => radios.wakeC(node, nodes[node].board),
  );
}
