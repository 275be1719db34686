/** Warns where the board's RAM keeps a row that aligns from having the filter that was written. */
import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Scenario } from "../../scenario/resolved.ts";

export function coarserFilterWarnings({ vectors, settings }: Scenario): Diagnostic[] {
  return (vectors?.coarser ?? []).flatMap(({ protocol, dimensions, neededDimensions, deadband }) => {
    if (!Object.hasOwn(settings.protocols, protocol)) return [];
    const text = `its encoder is too coarse for an equal filter at a deadband of ${deadband}. That needs ${neededDimensions} dimensions, and the board's RAM can align ${dimensions}. A narrower encoder.range needs fewer.`;
    const values = { dimensions, neededDimensions };
    return aboutProtocol(protocol, [diagnose("coarser-filter", text, { path: "encoder.range", values })]);
  });
}
