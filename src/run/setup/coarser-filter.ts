/** Warns where the board's RAM keeps the last row of `compare` from having the others' filter. */
import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Scenario } from "../../scenario/resolved.ts";

/** The warning, if the scenario has that row. */
export function coarserFilterWarnings({ compared, settings }: Scenario): Diagnostic[] {
  if (compared?.coarser === undefined || !Object.hasOwn(settings.protocols, compared.coarser.protocol)) return [];
  const { protocol, dimensions, neededDimensions, deadband } = compared.coarser;
  const text = `its encoder is too coarse for an equal filter at a deadband of ${deadband}. That needs ${neededDimensions} dimensions, and the board's RAM can align ${dimensions}. A narrower encoder.range needs fewer.`;
  const values = { dimensions, neededDimensions };
  return aboutProtocol(protocol, [diagnose("coarser-filter", text, { path: "encoder.range", values })]);
}
