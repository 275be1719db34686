/** The question about the groups of a set of files, whose paths can answer it as well as their columns. */

import type { SensorColumnQuestion } from "../../addon.ts";
import {
  canSplitStates,
  describeGroups,
  findGroupColumns,
  type GroupRoles,
  toGroupQuestion,
} from "../log/group-question.ts";
import type { Table } from "../log/table-layout.ts";
import { NO_STATE } from "./edge-impulse.ts";
import { listGroupParts } from "./infer-labels.ts";
import { LABEL, type Member } from "./members.ts";
import { isPathPart, pathPart } from "./path-parts.ts";

/** Our choice: a set may have 100,000 files, and each sample takes milliseconds. */
const MAX_SAMPLED_FILES = 24;

/** @returns `undefined` for a single recording */
export function askSetGroup(
  members: readonly Member[],
  setName: string,
  roles: GroupRoles,
): SensorColumnQuestion | undefined {
  const step = Math.ceil(members.length / MAX_SAMPLED_FILES);
  const samples = members.map(({ sample }, at) => (at % step === 0 ? sample?.() : undefined));
  const { named, others } = findGroupColumns(
    samples.filter((table) => table !== undefined),
    roles,
  );
  if (members.length < 2 && named.length === 0) return undefined;
  const files = members.map((member, at) => ({
    name: member.name,
    states: statesOf(member, step === 1 ? samples[at] : undefined, roles.state),
  }));
  const suits = (groups: readonly string[]): boolean =>
    canSplitStates(files.flatMap(({ states }, at) => states.map((state) => [state, groups[at]] as const)));
  const parts = listGroupParts(files)
    .filter(([, values]) => suits(values))
    .map(([part, values]) => describeGroups(part, values));
  const hasFiles = members.length > 1 && suits(files.map(({ name }) => name));
  const file = { name: "file", about: "no two files share one" };
  return toGroupQuestion(setName, [...named, ...parts, ...others], hasFiles ? [file] : []);
}

/** A file's states, as far as they are known before it is read. */
function statesOf({ name, columns, labels }: Member, sample: Table | undefined, state: string | undefined): string[] {
  if (state === undefined) return [];
  const found = columns.includes(state)
    ? sample?.columns.find((column) => column.name === state)?.cells
    : state === LABEL
      ? labels?.map(({ label }) => label).filter((label) => label !== NO_STATE)
      : [(isPathPart(state) && pathPart(name, state)) || ""];
  return [...new Set(found)].filter(Boolean).sort();
}
