/** Each episode counts as an alarm, so one that moved away from a single limit would be missed by every protocol. */

import type { SettingPath } from "../../scenario/value-error.ts";
import type { Site } from "../site.ts";

export function deriveEpisodeDirection(site: Site): void {
  const { alarm, perNode = [] } = site.settings.audience;
  const derive = (path: SettingPath, kind: string, rule: typeof alarm): void => {
    const direction = rule?.above !== undefined ? "up" : rule?.below !== undefined ? "down" : undefined;
    if (kind === "episodes" && direction !== undefined)
      site.derive([...path, "episode", "direction"], direction, "episodes move towards the alarm's only limit");
  };
  if (perNode.every((own) => own.alarm === undefined))
    for (const { path, settings } of site.sensors) derive(path, settings.kind, alarm);
  for (const { path, settings } of site.otherSensors)
    if (settings.episode !== undefined) derive(path, settings.kind, settings.alarm);
}
