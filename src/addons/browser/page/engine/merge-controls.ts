/** Joins a typed text with the changes that the page's controls have made since the typing began. */
import { ScenarioLoader } from "../../../../loader/load.ts";
import { respellText } from "../../../../loader/respell.ts";
import { isEqual, rewriteYaml } from "../../../../loader/rewrite-yaml.ts";
import { isSettings } from "../../../../scenario/shape.ts";
import { type ControlChange, DEFAULT_SCENARIO_NAME, type MergedText, type RunSpec } from "../messages.ts";
import { listFaultySettings } from "./open-spec.ts";

/**
 * The text wins where both changed one setting, and in a section whose changes would add an error to it. One that cannot be parsed stays.
 * @param typed the text, with the page's input files
 */
export function mergeControls(typed: RunSpec, changes: readonly ControlChange[]): MergedText {
  const isParsed = Object.keys(readSettings(typed)).length > 0;
  let merged: MergedText = { scenario: typed.scenario, taken: [], dropped: [], isParsed };
  if (!isParsed) return merged;
  const known = listFaultySettings(typed);
  const addsNoError = ({ scenario }: MergedText): boolean =>
    listFaultySettings({ ...typed, scenario }).isSubsetOf(known);
  for (const change of changes) {
    const whole = mergeChange(merged, change);
    if (addsNoError(whole)) {
      merged = whole;
      continue;
    }
    const sections = Object.keys({ ...readSettings(change.before), ...readSettings(change.after) });
    for (const section of sections) {
      const part = mergeChange(merged, change, section);
      const isSound = part.scenario === merged.scenario || addsNoError(part);
      merged = isSound ? part : { ...merged, dropped: [...merged.dropped, section] };
    }
  }
  return merged;
}

/** @param section the only top-level one to merge */
function mergeChange(into: MergedText, change: ControlChange, section?: string): MergedText {
  const taken: string[] = [];
  const dropped: string[] = [];
  const merge = (before: unknown, typed: unknown, controlled: unknown, path: readonly string[]): unknown => {
    if (section !== undefined && path.length > 0 && path[0] !== section) return typed;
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
  const merged = merge(readSettings(change.before), readSettings(into), readSettings(change.after), []);
  return {
    ...into,
    scenario: isSettings(merged) && taken.length > 0 ? rewriteYaml(respellText(into.scenario), merged) : into.scenario,
    taken: [...new Set([...into.taken, ...taken])],
    dropped: [...new Set([...into.dropped, ...dropped])],
  };
}

function readSettings({ scenario, set = [] }: Pick<RunSpec, "scenario" | "set">): { readonly [key: string]: unknown } {
  return new ScenarioLoader(scenario, { file: DEFAULT_SCENARIO_NAME, set }).raw();
}
