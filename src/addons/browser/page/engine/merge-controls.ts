/** Joins a typed text with the changes that the page's controls have made since the typing began. */
import { ScenarioLoader } from "../../../../loader/load.ts";
import { respellText } from "../../../../loader/respell.ts";
import { isEqual, rewriteYaml } from "../../../../loader/rewrite-yaml.ts";
import { isSettings } from "../../../../scenario/shape.ts";
import { DEFAULT_SCENARIO_NAME, type MergedText, type RunSpec } from "../messages.ts";

/**
 * Where both changed one setting, the text's value stays. A text that cannot be parsed stays as it is.
 * @param base the scenario that the text started from
 * @param moved the same, with the controls as they are now
 */
export function mergeControls(text: string, base: RunSpec, moved: RunSpec): MergedText {
  const taken: string[] = [];
  const dropped: string[] = [];
  const merge = (before: unknown, typed: unknown, controlled: unknown, path: readonly string[]): unknown => {
    if (isEqual(before, controlled) || isEqual(typed, controlled)) return typed;
    const old = before ?? {};
    const own = typed ?? {};
    if (isSettings(old) && isSettings(own) && isSettings(controlled)) {
      const keys = Object.keys({ ...own, ...controlled });
      const members = keys.map((key) => [key, merge(old[key], own[key], controlled[key], [...path, key])]);
      const present = members.filter(([, value]) => value !== undefined);
      return present.length === 0 && typed === undefined ? undefined : Object.fromEntries(present);
    }
    const isTyped = !isEqual(before, typed);
    (isTyped ? dropped : taken).push(path.join("."));
    return isTyped ? typed : controlled;
  };
  const [before, typed, controlled] = [base, { scenario: text, set: [] }, moved].map(({ scenario, set = [] }) =>
    new ScenarioLoader(scenario, { file: DEFAULT_SCENARIO_NAME, set }).raw(),
  );
  const merged = Object.keys(typed).length === 0 ? undefined : merge(before, typed, controlled, []);
  return {
    scenario: isSettings(merged) && taken.length > 0 ? rewriteYaml(respellText(text), merged) : text,
    taken,
    dropped,
  };
}
