/** Describes the nodes' processors to protocols. */
import { type Processor, processorOf } from "../../../models/accelerator/processor.ts";
import type { Machine, MachineSpeed } from "../../../sim/protocol/mesh/machine.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { boardLike } from "./board.ts";

/** The nodes as machines, in address order. */
export function machinesOf(nodes: readonly NodeSpec[]): readonly Machine[] {
  return nodes.map(({ name, board, accelerator }, address) => ({
    name,
    address,
    ...speedOf(processorOf(board)),
    ...(accelerator !== undefined && { accelerator: speedOf(accelerator) }),
  }));
}

/** Unspecified memory is unlimited. */
function speedOf({ models, bytesPerS, operationsPerS, layerUs = 0 }: Processor): MachineSpeed {
  return { memoryBytes: models?.keptBytes ?? Number.POSITIVE_INFINITY, bytesPerS, operationsPerS, layerUs };
}

/** Assumptions for user-defined machines that name no board. */
export function machineAssumptions({ board: common, groups = [] }: Settings["nodes"]): readonly string[] {
  return groups.flatMap(({ board, machine }, group) => {
    if (machine === undefined || board !== undefined) return [];
    const like = boardLike(machine);
    const which =
      like === undefined ? `${common}, the board of all nodes` : `${like}, whose memory is about as fast (board: …)`;
    return [`What nodes.groups[${group}].machine leaves out, such as the speed of arithmetic, is as with ${which}.`];
  });
}
