/** Each episode counts as an alarm, so one that moved away from a single limit would be missed by every protocol. */

import type { Site } from "../site.ts";

export function deriveEpisodeDirection(site: Site): void {
  const { alarm, perNode = [] } = site.settings.audience;
  const direction = alarm?.above !== undefined ? "up" : alarm?.below !== undefined ? "down" : undefined;
  if (direction === undefined || perNode.some((own) => own.alarm !== undefined)) return;
  for (const { path, settings } of site.sensors)
    if (settings.kind === "episodes")
      site.derive([...path, "episode", "direction"], direction, "episodes move towards the alarm's only limit");
}
