import { type Fault, inWords } from "../fault.ts";
import { isSettings } from "../shape.ts";
import type { PlaceOf, Report } from "./report.ts";
import { type Group, pathFault, readValues, type Varied } from "./varied.ts";

const EXPECTED = "settings to vary, such as { protocols.resonance.threshold: [0.1, 0.2] }";
const TOGETHER = "settings that move together, such as { nodes.count: [20, 50], duration: [6 h, 3 h] }";

/** An unparsed condition and its path in the file. */
export interface WrittenCondition {
  readonly input: unknown;
  readonly path: readonly (string | number)[];
}

export interface FilePart {
  readonly groups: readonly Group[];
  readonly conditions: readonly WrittenCondition[];
}

/** Reads a scenario's `sweep` section: paths, `together` and `except`. */
export function readFilePart(sweep: unknown, placeOf: PlaceOf, report: Report): FilePart {
  if (!isSettings(sweep ?? {})) {
    report.add(placeOf(["sweep"], "value"), "sweep", { found: inWords(sweep), expected: EXPECTED });
    return { groups: [], conditions: [] };
  }
  const entries = Object.entries((sweep ?? {}) as object);
  const groups = entries.flatMap(([key, input]): readonly Group[] => {
    if (key === "except") return [];
    const surroundings = { placeOf, report };
    if (key !== "together") return [readVaried(key, input, { ...surroundings, outer: ["sweep"] })];
    return entriesOf(input, ["sweep", key]).map(([settings, outer]) =>
      readTogether(settings, { ...surroundings, outer }),
    );
  });
  const conditions = entries
    .filter(([key]) => key === "except")
    .flatMap(([key, input]) => entriesOf(input, ["sweep", key]).map(([input, path]) => ({ input, path })));
  return { groups: groups.filter(({ length }) => length > 0), conditions };
}

type Path = readonly (string | number)[];

/** Accepts one entry or a list. */
function entriesOf(input: unknown, path: Path): readonly (readonly [input: unknown, path: Path])[] {
  if (input === undefined || input === null) return [];
  return Array.isArray(input) ? input.map((entry, index) => [entry, [...path, index]]) : [[input, path]];
}

interface Surroundings {
  readonly outer: Path;
  readonly placeOf: PlaceOf;
  readonly report: Report;
}

function readTogether(settings: unknown, surroundings: Surroundings): Group {
  const { outer, placeOf, report } = surroundings;
  if (isSettings(settings)) {
    return Object.entries(settings).flatMap(([path, input]) => readVaried(path, input, surroundings));
  }
  report.add(placeOf(outer, "value"), "sweep.together", { found: inWords(settings), expected: TOGETHER });
  return [];
}

function readVaried(path: string, input: unknown, { outer, placeOf, report }: Surroundings): readonly Varied[] {
  const refuse = (about: "key" | "value", fault: Fault): Varied[] => {
    report.add(placeOf([...outer, path], about), `sweep.${path}`, { found: inWords(input), ...fault });
    return [];
  };
  const fault = pathFault(path);
  if (fault !== undefined) return refuse("key", fault);
  const values = readValues(input);
  return "expected" in values ? refuse("value", values) : [{ path, values, place: placeOf([...outer, path], "value") }];
}
