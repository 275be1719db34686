/** Describes the nodes' processors to protocols. */
import { boardProcessor, type Processor } from "../../../models/accelerator/processor.ts";
import type { Machine, MachineSpeed } from "../../../sim/protocol/framework/machine.ts";
import type { MediumSpec } from "../../../sim/radio/medium-factory.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { similarComputer } from "../site/board.ts";

/** The nodes as machines, in address order. */
export function describeMachines(nodes: readonly NodeSpec[], medium?: MediumSpec): readonly Machine[] {
  return nodes.map(({ name, board, accelerator }, address) => ({
    name,
    address,
    ...(medium?.kind === "links" && { linkedTo: medium.graph.neighbours[address] }),
    ...processorSpeed(boardProcessor(board)),
    ...(accelerator !== undefined && { accelerator: processorSpeed(accelerator) }),
  }));
}

/** Unspecified memory is unlimited. */
function processorSpeed({ models, bytesPerS, operationsPerS, layerUs = 0 }: Processor): MachineSpeed {
  return { memoryBytes: models?.keptBytes ?? Number.POSITIVE_INFINITY, bytesPerS, operationsPerS, layerUs };
}

/** Assumptions for user-defined machines that name no board. */
export function machineAssumptions({ board: common, groups = [] }: Settings["nodes"]): readonly string[] {
  return groups.flatMap(({ board, machine }, group) => {
    if (machine === undefined || board !== undefined) return [];
    const similar = similarComputer(machine);
    const fallback =
      similar === undefined
        ? `${common}, the board of all nodes`
        : `${similar}, whose memory is about as fast (board: …)`;
    return [
      `Values omitted from nodes.groups[${group}].machine, such as arithmetic speed, are taken from ${fallback}.`,
    ];
  });
}
