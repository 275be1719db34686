/** What differs between two arms besides their kinds. A ratio has one cause only if nothing else does. */

import { type Arm, ownSettings, parametersOf, type Study } from "../study.ts";

/** A respect in which two protocols can differ. */
export type SavingCause = "filtering" | "transport" | "payload" | "routing" | "radio settings" | "other settings";

const KEYS: readonly (readonly [SavingCause, readonly string[]])[] = [
  ["filtering", ["delta", "numbers", "within", "threshold", "margin", "filter", "heartbeat", "only"]],
  ["transport", ["qos", "keepAlive", "connection", "cleanSession"]],
  ["payload", ["payload", "topic", "unit", "decimals", "of", "vector", "encoder", "framing"]],
  ["routing", ["route", "forward", "ttl", "jitter", "routing", "rpl"]],
  ["radio settings", ["radio"]],
];

const causeOf = (key: string): SavingCause => KEYS.find(([, keys]) => keys.includes(key))?.[0] ?? "other settings";

/** An arm's swept values, by their paths within its protocol. */
function sweptValues(arm: Arm): ReadonlyMap<string, unknown> {
  const own = Object.entries(ownSettings({ ...arm, choices: parametersOf(arm) }));
  return new Map(own.map(([path, value]) => [path.replace(`protocols.${arm.protocol}.`, ""), value]));
}

/** The respects in which the written and swept settings of two arms differ, or may differ. */
export function findDifferences({ unequalSettings = {} }: Study, a: Arm, b: Arm): readonly SavingCause[] {
  const [first, second] = [a, b].map(sweptValues);
  const isSweptInBoth = (path: string) => first.has(path) && second.has(path);
  const written = Object.entries(unequalSettings).flatMap(([key, sets]) => {
    const [own, other] = [a, b].map(({ protocol }) => sets.find((set) => set.includes(protocol)));
    return own && other && own !== other && !isSweptInBoth(key) ? causeOf(key) : [];
  });
  const swept = [...first.keys(), ...second.keys()].flatMap((path) => {
    const cause = causeOf(path.split(".")[0]);
    // A delta cannot be held against a threshold, so callers compare such filters by their messages.
    const isComparable = cause !== "filtering" || isSweptInBoth(path);
    return isComparable && first.get(path) !== second.get(path) ? cause : [];
  });
  return [...new Set([...written, ...swept])].sort();
}
