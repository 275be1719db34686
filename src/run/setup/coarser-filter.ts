/** Warns where the board's RAM keeps the last row of `compare` from having the others' filter. */
import { aboutProtocol, type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Scenario } from "../../scenario/resolved.ts";

/** The warning, if the scenario has that row. */
export function coarserFilterWarnings({ compared, settings }: Scenario): Diagnostic[] {
  if (compared?.coarser === undefined || !Object.hasOwn(settings.protocols, compared.coarser.protocol)) return [];
  const { protocol, dimensions, neededDimensions } = compared.coarser;
  const text = `its filter is coarser than the others', since the board's RAM can align only ${dimensions} dimensions. An equal filter needs ${neededDimensions} for this deadband and encoder.range.`;
  const values = { dimensions, neededDimensions };
  return aboutProtocol(protocol, [diagnose("coarser-filter", text, { path: "encoder.range", values })]);
}
