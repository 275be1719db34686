/** The processors that a node can encode with, and their energy per decision. */
import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import type { PowerScope } from "../../../models/accelerator/machine.ts";
import { type Processor, boardProcessor } from "../../../models/accelerator/processor.ts";
import type { Board } from "../../../models/board/board.ts";
import { builtInScenario } from "../../scenario/load.ts";
import type { Settings } from "../../scenario/resolved.ts";

export interface NamedProcessor {
  readonly name: string;
  readonly power: PowerScope;
  readonly isHypothetical: boolean;
  readonly processor: Processor;
}

type AcceleratorSettings = Settings["nodes"]["accelerator"];

/** The board's CPU (`cpu`) and all accelerators: the scenario's as configured, others with defaults. */
export function availableProcessors(board: Board, own: AcceleratorSettings): readonly NamedProcessor[] {
  return Object.entries(acceleratorCatalogue).map(([name, { scope, source }]) => ({
    name,
    power: scope,
    isHypothetical: source.startsWith("hypothetical"),
    processor: processorWith(name === own.kind ? own : defaultsOf(name), board),
  }));
}

function processorWith(settings: AcceleratorSettings, board: Board): Processor {
  // The settings were decoded with this kind's description.
  return acceleratorCatalogue[settings.kind].build(settings as never, { board }) ?? boardProcessor(board);
}

/** An accelerator's default settings. */
function defaultsOf(kind: string): AcceleratorSettings {
  const text = `{ title: Defaults, seed: any, duration: 1 s, nodes: { count: 1, accelerator: ${kind} }, topology: line, sensor: { kind: vibration }, protocols: { send-all: } }`;
  return builtInScenario(text).settings.nodes.accelerator;
}
