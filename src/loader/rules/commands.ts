/** Gives commands their own metrics. A stored scenario without the setting pooled them with the readings. */

import { surveySources } from "../../scenario/describe-traffic.ts";
import type { Site } from "../site.ts";

export function deriveCommandMetrics(site: Site): void {
  if (surveySources(site.settings).hasCommands && site.isOpen(["commandMetrics"]))
    site.set(["commandMetrics"], "separate");
}
