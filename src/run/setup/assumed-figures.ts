/** Finds the unpublished figures that account for much of an accelerator's time or energy. Results list them, and `--flip` varies them. */

import { type Processor, workCost } from "../../../models/accelerator/processor.ts";
import type { Parameter } from "../../../models/base/parameters.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { Work } from "../../../models/base/work.ts";
import { sampleWorkOn, workAt } from "../../../sim/node/processor.ts";
import { withAccelerator } from "../../../sim/protocol-world-spec.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { SettingsDecoder, settingDefault } from "../../scenario/decode.ts";
import { encodeSetting } from "../../scenario/encode.ts";
import { findAcceleratorChoices } from "../site/accelerator-choices.ts";
import type { BuiltScenario } from "./build.ts";

/** The settings that can account for a share, with their display names. */
const FIGURE_NAMES = {
  wakeUp: "wake-up",
  load: "loading rate",
  operationsPerSecond: "throughput",
  memory: "memory bandwidth",
  sleepCurrent: "sleep current",
} as const;
type FigureName = keyof typeof FIGURE_NAMES;

/** Our choice. */
const LARGE_SHARE = 0.1;

export interface AssumedFigure {
  /** Dotted, from the scenario root. */
  readonly path: string;
  readonly figure: FigureName;
  /** With the accelerator's kind: "slim-llama wake-up". */
  readonly name: string;
  readonly parameter: Parameter;
  /** In file form. */
  readonly value: string | number;
  readonly isDefault: boolean;
  /** The largest among the nodes and protocols: of a call's time, or for the sleep current, of the accelerator's energy. */
  readonly share: number;
}

/** Lists the assumed figures of one network's accelerators that matter with its protocols' work per sample. */
export function findAssumedFigures({ scenario, world, protocols }: BuiltScenario): AssumedFigure[] {
  return findAcceleratorChoices(scenario.settings).flatMap(({ path, values, parameters }) => {
    const assumed = (Object.keys(FIGURE_NAMES) as FigureName[]).filter((figure) => parameters[figure]?.plausible);
    if (assumed.length === 0) return [];
    const largest = new Map<FigureName, number>();
    for (const { protocol } of protocols) {
      const nodes = withAccelerator(world.nodes, protocol.acceleratorOn);
      const sampleWork = sampleWorkOn(nodes, protocol);
      nodes.forEach((node, index) => {
        if (node.accelerator?.settings !== values) return;
        const shares = computeShares(workAt(sampleWork, index), node, node.accelerator, world.durationUs);
        for (const figure of assumed) largest.set(figure, Math.max(largest.get(figure) ?? 0, shares[figure] ?? 0));
      });
    }
    return [...largest].flatMap(([figure, share]) => {
      if (share < LARGE_SHARE) return [];
      const parameter = parameters[figure];
      const usual = settingDefault(parameter);
      const isDefault = values[figure] === new SettingsDecoder().decode(parameter, usual);
      const value = (isDefault ? usual : encodeSetting(parameter, values[figure], undefined)) as string | number;
      const name = `${values.kind} ${FIGURE_NAMES[figure]}`;
      return [{ path: `${path}.${figure}`, figure, name, parameter, value, isDefault, share }];
    });
  });
}

function computeShares(
  work: Work,
  node: NodeSpec,
  accelerator: Processor,
  runUs: number,
): { [F in FigureName]?: number } {
  const { durationUs, wakeUs, loadUs, activeA, isAccelerated } = workCost(work, node);
  const asleep = accelerator.sleepA * runUs;
  const active = isAccelerated ? (node.sensor?.countBefore(runUs) ?? 0) * durationUs * activeA : 0;
  const sleepCurrent = asleep === 0 ? 0 : asleep / (asleep + active);
  if (!isAccelerated || durationUs === 0) return { sleepCurrent };
  // Of the roofline's two limits, only the slower one takes time. A measured time depends on neither.
  const workingUs = durationUs - wakeUs - loadUs;
  const measuredUs = work.measured?.timeUs ?? 0;
  const isMemoryBound =
    work.bytes / accelerator.bytesPerS > work.operations / accelerator.operationsPerS + measuredUs / US_PER_S;
  return {
    sleepCurrent,
    wakeUp: wakeUs / durationUs,
    load: loadUs / durationUs,
    ...(isMemoryBound
      ? { memory: workingUs / durationUs }
      : { operationsPerSecond: (workingUs - measuredUs) / durationUs }),
  };
}
