/** Names what a page's advice is about, since the form above it can change. */
import type { FreeSettings } from "../../../../scenario/description.ts";
import { sectionOf } from "../../../../scenario/shape.ts";
import type { AdviceRequest } from "../messages.ts";

/**
 * "Advice for “level” in tank.csv, with the alarm >80."
 * @param drafted the log's scenario
 */
export function describeAdviceSubject({ log, input }: Omit<AdviceRequest, "unit">, drafted: FreeSettings): string {
  const { value, text } = sectionOf(drafted.sensor);
  const { metric, event } = log.hints;
  const quantity = metric === undefined ? "" : ` (${metric})`;
  const alarm = input.alarm ?? event;
  return `Advice for “${value ?? text}”${quantity} in ${log.name}, ${alarm === undefined ? "without a named alarm" : `with the alarm ${alarm}`}.`;
}
