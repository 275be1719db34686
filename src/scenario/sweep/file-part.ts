import { type InvalidValue, describeValue } from "../fault.ts";
import { isSettings } from "../shape.ts";
import type { LocateSetting, ProblemCollector } from "./report.ts";
import { type ZippedSettings, checkSweptPath, readSweptValues, type SweptSetting } from "./varied.ts";

const SWEEP_EXPECTED = "settings to vary, such as { protocols.resonance.threshold: [0.1, 0.2] }";
const TOGETHER_EXPECTED = "settings that move together, such as { nodes.count: [20, 50], duration: [6 h, 3 h] }";

/** An unparsed condition and its path in the file. */
export interface RawCondition {
  readonly input: unknown;
  readonly path: readonly (string | number)[];
}

export interface SweepSection {
  readonly groups: readonly ZippedSettings[];
  readonly conditions: readonly RawCondition[];
}

/** Reads a scenario's `sweep` section: paths, `together` and `except`. */
export function readSweepSection(sweep: unknown, placeOf: LocateSetting, report: ProblemCollector): SweepSection {
  if (!isSettings(sweep ?? {})) {
    report.add(placeOf(["sweep"], "value"), "sweep", { found: describeValue(sweep), expected: SWEEP_EXPECTED });
    return { groups: [], conditions: [] };
  }
  const entries = Object.entries((sweep ?? {}) as object);
  const groups = entries.flatMap(([key, input]): readonly ZippedSettings[] => {
    if (key === "except") return [];
    const context = { placeOf, report };
    if (key !== "together") return [readSweptSetting(key, input, { ...context, outer: ["sweep"] })];
    return asEntries(input, ["sweep", key]).map(([settings, outer]) =>
      readTogether(settings, { ...context, outer }),
    );
  });
  const conditions = entries
    .filter(([key]) => key === "except")
    .flatMap(([key, input]) => asEntries(input, ["sweep", key]).map(([input, path]) => ({ input, path })));
  return { groups: groups.filter(({ length }) => length > 0), conditions };
}

type Path = readonly (string | number)[];

/** Accepts one entry or a list. */
function asEntries(input: unknown, path: Path): readonly (readonly [input: unknown, path: Path])[] {
  if (input === undefined || input === null) return [];
  return Array.isArray(input) ? input.map((entry, index) => [entry, [...path, index]]) : [[input, path]];
}

interface SectionContext {
  readonly outer: Path;
  readonly placeOf: LocateSetting;
  readonly report: ProblemCollector;
}

function readTogether(settings: unknown, context: SectionContext): ZippedSettings {
  const { outer, placeOf, report } = context;
  if (isSettings(settings)) {
    return Object.entries(settings).flatMap(([path, input]) => readSweptSetting(path, input, context));
  }
  report.add(placeOf(outer, "value"), "sweep.together", { found: describeValue(settings), expected: TOGETHER_EXPECTED });
  return [];
}

function readSweptSetting(path: string, input: unknown, { outer, placeOf, report }: SectionContext): readonly SweptSetting[] {
  const refuse = (about: "key" | "value", fault: InvalidValue): SweptSetting[] => {
    report.add(placeOf([...outer, path], about), `sweep.${path}`, { found: describeValue(input), ...fault });
    return [];
  };
  const fault = checkSweptPath(path);
  if (fault !== undefined) return refuse("key", fault);
  const values = readSweptValues(input);
  return "expected" in values ? refuse("value", values) : [{ path, values, place: placeOf([...outer, path], "value") }];
}
