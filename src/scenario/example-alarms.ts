/** Example alarms: placeholder limits that `init` derives from a log and marks with `example`. */
import type { FreeSettings } from "./description.ts";
import type { AudienceSettings } from "./resolved.ts";

/** Whether any alarm is marked as an example. */
export function hasExampleAlarms({ alarm, perNode = [] }: AudienceSettings): boolean {
  return [alarm, ...perNode.map((own) => own.alarm)].some((alarm) => alarm?.example === true);
}

/** Removes the marks, which do not affect results. */
export function withoutExampleMarks(settings: FreeSettings): FreeSettings {
  const { audience } = settings;
  if (typeof audience !== "object" || audience === null) return settings;
  const { perNode, ...common } = audience as FreeSettings;
  const own = Array.isArray(perNode) ? { perNode: perNode.map(withoutMark) } : {};
  return { ...settings, audience: { ...withoutMark(common), ...own } };
}

function withoutMark(limits: FreeSettings): FreeSettings {
  if (typeof limits.alarm !== "object" || limits.alarm === null) return limits;
  const { example, ...alarm } = limits.alarm as FreeSettings;
  return { ...limits, alarm };
}
