/** Processors of the catalogue with their default settings. */
import type { Processor } from "../../../../../models/accelerator/processor.ts";
import { worldOf } from "../../simulated.ts";

/** Supply voltage of the default board. */
export const SUPPLY_V = 3;

export function processorNamed(kind: string): Processor {
  const world = worldOf(`
title: An accelerator
seed: validation
duration: 1 s
nodes: { count: 1, accelerator: ${kind} }
topology: line
sensor: { kind: vibration }
protocols: { send-all: }
`);
  return world.nodes.find(({ accelerator }) => accelerator !== undefined)!.accelerator!;
}
