/** Infers states and possible groups from the paths of recordings, and a split that has each state on both sides. */
import { quoted, shortList } from "../../../../models/data/table/name-text.ts";
import { selectHeldOut } from "../../../../models/sensor/signal/signal-sensor.ts";
import { LogError } from "../../../input/log/log-error.ts";
import type { RecordingSummary } from "./description.ts";
import { STATE } from "./infer-columns.ts";
import { pathPart, varyingPathParts } from "./path-parts.ts";

/** Names of the sides of a split, and of repetitions. */
const NEITHER =
  /^(?:train(?:ing)?|test(?:ing)?|val(?:id|idation)?|(?:t|trial|rep|take|run|rec|recording|sample)[ _-]?\d+)$/i;
const NUMBERED_GROUP = /^(?:s|p|u|sub|subject|user|person|participant|machine|id|day|session)[ _-]?\d+$/i;
const hasLetter = (value: string) => /\p{L}/u.test(value);
const countDistinct = (values: readonly unknown[]) => new Set(values).size;
const countPairs = (a: readonly string[], b: readonly string[]) =>
  countDistinct(a.map((label, at) => `${label}/${b[at]}`));

/** A part of the paths, with its value in each. */
type PathValues = readonly [part: string, values: readonly string[]];

/** The parts of the paths that may be labels. Of those that divide the files alike, the first is kept. */
function labelParts(paths: readonly string[]): readonly PathValues[] {
  const parts: PathValues[] = [];
  for (const [part, values] of varyingPathParts(paths)) {
    // A number in a name counts trials, unless it comes first and more follows.
    const mayBeNumber = part.startsWith("folder") || (part === "name:1" && pathPart(paths[0], "name:2") !== undefined);
    if (values.every((value) => NEITHER.test(value)) || !(mayBeNumber || values.every(hasLetter))) continue;
    if (!parts.some(([, other]) => isSameDivision(values, other))) parts.push([part, values]);
  }
  return parts;
}

/**
 * Chooses the part of the paths that gives the states.
 * @param group the part that gives the groups, if known
 * @throws LogError unless exactly one is plausible
 */
export function inferStatePart(paths: readonly string[], group: string | undefined, setName: string): string {
  rejectPartitionedTable(paths, setName);
  const groups = paths.map((path) => (group !== undefined && group !== "file" && pathPart(path, group)) || "");
  // A state that occurs in one group only cannot be on both sides.
  const fixesGroup = (values: readonly string[]) =>
    countDistinct(groups) > 1 && countPairs(values, groups) === countDistinct(values);
  const parts = labelParts(paths).filter(
    ([, values]) => !values.every((value) => NUMBERED_GROUP.test(value)) && !fixesGroup(values),
  );
  const repeated = parts.filter(
    ([part, values]) => countDistinct(values) <= (part.startsWith("folder") ? paths.length - 1 : paths.length / 2),
  );
  // Otherwise each state may have one file.
  const candidates =
    repeated.length > 0 ? repeated : parts.filter(([, values]) => values.every((value) => /\p{L}$/u.test(value)));
  if (candidates.length === 1) return candidates[0][0];
  // Long numbers that never repeat are times or serial numbers.
  const varying = [...varyingPathParts(paths)].filter(
    ([, values]) => countDistinct(values) < paths.length || !values.every((value) => /^\d{6,}$/.test(value)),
  );
  if (varying.length === 0)
    throw new LogError({
      path: "state",
      cause: `The paths in ${setName} give only one state, as in ${quoted(paths[0])}`,
      cure: "Add recordings of another, or choose --state COLUMN or --labels FILE",
    });
  const options = (candidates.length > 0 ? candidates : varying).map(
    ([part, values]) => `--state ${part} (${shortList([...new Set(values)], 3)})`,
  );
  throw new LogError({
    path: "state",
    cause: `The paths in ${setName} give ${candidates.length > 0 ? "several possible sets of" : "no obvious"} states`,
    cure: `Choose ${[...options, "--state COLUMN"].join(", ")} or --labels FILE`,
  });
}

/** The folders COLUMN=VALUE of a partitioned table give states only if the column is named so. */
function rejectPartitionedTable(paths: readonly string[], setName: string): void {
  if (!paths.every((path) => /^(?:[^/=]+=[^/]*\/)+[^/]+\.parquet$/i.test(path))) return;
  const columns = paths[0]
    .split("/")
    .slice(0, -1)
    .map((folder) => folder.split("=")[0]);
  if (columns.some((column) => STATE.test(column))) return;
  throw new LogError({
    path: "file",
    cause: `${setName} is a Parquet table that is partitioned by ${shortList(columns)}, but a log must be one file`,
    cure: 'Join it with the library that wrote it: pandas.read_parquet(FOLDER).to_parquet("out.parquet") or polars.read_parquet(FOLDER).write_parquet("out.parquet"); if the folders are the states of a signal, give --state folder',
  });
}

function isSameDivision(a: readonly string[], b: readonly string[]): boolean {
  return countDistinct(a) === countDistinct(b) && countPairs(a, b) === countDistinct(a);
}

/**
 * The parts of the paths that join some files, each division once. Those come first that occur with most states, as a person or machine
 * does.
 */
export function listGroupParts(files: readonly Pick<RecordingSummary, "name" | "states">[]): readonly PathValues[] {
  const paths = files.map(({ name }) => name);
  const states = files.map((file) => file.states.join());
  const likely = labelParts(paths).filter(
    ([, values]) =>
      values.every((value) => NUMBERED_GROUP.test(value)) ||
      (countDistinct(states) > 1 &&
        4 * countPairs(values, states) >= 3 * countDistinct(values) * countDistinct(states)),
  );
  const parts: PathValues[] = [];
  for (const [part, values] of [...likely, ...varyingPathParts(paths)])
    if (countDistinct(values) < paths.length && !parts.some(([, other]) => isSameDivision(values, other)))
      parts.push([part, values]);
  return parts;
}

/** The folder of test data, if the set comes with a split. */
export function findTestFolder(paths: readonly string[]): string | undefined {
  const folders = paths.map((path) => /^(?:.*\/)?test(?:ing)?\//i.exec(path)?.[0]);
  return countDistinct(folders) === 2 && folders.includes(undefined)
    ? folders.find((folder) => folder !== undefined)
    : undefined;
}

/** The groups in which each state occurs. */
function groupsByState(recordings: readonly RecordingSummary[]): ReadonlyMap<string, ReadonlySet<string>> {
  const groups = new Map<string, Set<string>>();
  for (const { states, group } of recordings)
    for (const state of states) groups.set(state, (groups.get(state) ?? new Set()).add(group));
  return groups;
}

/** Returns the groups to hold out, or `undefined` if the sensor's default already trains on each state, and has as many on both sides. */
export function inferHeldOut(recordings: readonly RecordingSummary[]): readonly string[] | undefined {
  const names = [...new Set(recordings.map(({ group }) => group))];
  if (names.length < 2) return undefined;
  const states = Array.from(groupsByState(recordings).values(), (groups) => [...groups]);
  const isSplit = (groups: readonly string[], heldOut: ReadonlySet<string>) =>
    groups.some((group) => heldOut.has(group)) && groups.some((group) => !heldOut.has(group));
  const countSplit = (heldOut: ReadonlySet<string>) => states.filter((groups) => isSplit(groups, heldOut)).length;
  const usual = selectHeldOut(names, undefined);
  // A state's only group must be trained on.
  const needed = new Set(states.filter((groups) => groups.length === 1).flat());
  const spare = names.filter((name) => !needed.has(name));
  const canSpare = states.flat().some((name) => !needed.has(name));
  let best = usual;
  if (canSpare && [...usual].some((name) => needed.has(name)))
    best = spare.length > 1 ? selectHeldOut(spare, undefined) : new Set(spare);
  for (const groups of states)
    for (const group of groups) {
      if (isSplit(groups, best)) break;
      if (canSpare && needed.has(group)) continue;
      const moved = new Set(best);
      if (!moved.delete(group)) moved.add(group);
      if (countSplit(moved) > countSplit(best)) best = moved;
    }
  return best === usual ? undefined : names.filter((name) => best.has(name));
}
