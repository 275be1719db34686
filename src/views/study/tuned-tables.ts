/** Tabulates the settings of a tuned study for a firmware team. */

import { count } from "../../../models/base/number-format.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { type Column, type Table, textColumn } from "../../../reports/answer/answer.ts";
import { type Decision, findAnswerPoints, findSizingSeries, isEligible } from "../../study/conclusion/index.ts";
import type { ProtocolSearch } from "../../study/search/summary.ts";
import { TUNED_FILE } from "../../study/store/study-files.ts";
import { hasFind, type Parameters, parametersKey, type Study } from "../../study/study.ts";
import { ArmNames } from "../protocols/arm-names.ts";

/** The chosen settings, with a column for each protocol. */
export function searchTables(study: Study): readonly Table[] {
  const { search } = study;
  if (search === undefined || study.arms.length === 0) return [];
  const names = new ArmNames(study);
  const protocols = [...new Set(search.searches.map(({ protocol }) => protocol))];
  const sites = Map.groupBy(search.searches, ({ factors }) => names.factors(factors));
  const groups = Array.from(sites, ([heading, own]) => {
    const chosen = protocols.map((name) => own.find(({ protocol }) => protocol === name));
    return { heading, rows: settingRows(chosen) };
  }).filter(({ rows }) => rows.length > 0);
  if (groups.length === 0) return [];
  const columns = protocols.map((protocol): Column => ({ title: names.protocol(protocol), unit: "", isText: true }));
  const notes = [UNTUNED_NOTE, ...stackNotes(search.searches, names)];
  return [{ id: "tuned", caption: "Tuned settings of all protocols", columns, groups, notes, isDetail: true }];
}

const UNTUNED_NOTE = "– marks a setting that is written, keeps its default, or does not apply.";

/** By the listening modes of the battery nodes, a stack that has them all. docs/models/radios.md names the sources. */
const STACKS: { readonly [modes: string]: string } = {
  "always-on": "Contiki-NG",
  tsch: "Contiki-NG",
  lpl: "Contiki 3.0",
  "sleepy-leaf": "OpenThread",
  csl: "OpenThread",
};

/** Says which real stack has each choice's listening modes; nothing for other radios. */
function stackNotes(searches: readonly ProtocolSearch[], names: ArmNames): readonly string[] {
  const byStack = Map.groupBy(
    searches.filter(({ listening }) => listening),
    (search) => STACKS[usedModes(search).join()] ?? "none that we know",
  );
  const clauses = Array.from(byStack, ([stack, own]) => {
    const protocols = new Set(own.map(({ protocol }) => names.protocol(protocol)));
    const usesRpl = own.some(({ settings }) => Object.keys(settings).some((path) => path.startsWith("rpl.")));
    const routing = stack === "OpenThread" && usesRpl ? ", but no RPL" : "";
    return `${stack} has the listening modes of ${joinList([...protocols])}${routing}`;
  });
  return clauses.length === 0 ? [] : [`Of real stacks, ${clauses.join("; ")}.`];
}

/** The modes of a few surveyed sites, and any that only some of the search's seeds needed. */
function usedModes(search: ProtocolSearch): readonly unknown[] {
  const settings = usedSettings(search);
  const chosen = ["radio.listening.kind", "radio.leaves.kind"].flatMap((path) => settings[path] ?? []);
  return [...new Set([...search.listening!.modes, ...(search.given ? chosen : [])])];
}

/** The given and the chosen values, without those of a MAC mode that no node has. */
function usedSettings({ given, settings, unusedModes = [] }: Partial<ProtocolSearch> = {}): Parameters {
  const isUsed = (path: string): boolean => !unusedModes.some((mode) => path.startsWith(`${mode}.`));
  return Object.fromEntries(Object.entries({ ...given, ...settings }).filter(([path]) => isUsed(path)));
}

/** A row for each path, with a cell for each choice. A protocol's own settings come first. */
function settingRows(searches: readonly (ProtocolSearch | undefined)[]) {
  const chosen = searches.map(usedSettings);
  const isShared = (path: string) => Number(/^(battery|radio|reporting|rpl|sensor)\./u.test(path));
  const paths = [...new Set(chosen.flatMap(Object.keys))].sort().sort((a, b) => isShared(a) - isShared(b));
  return paths.map((label) => ({ label, cells: chosen.map((parameters) => String(parameters[label] ?? "–")) }));
}

/** Most columns of settings that follow the headline. Our choice. */
const MAX_LEADERS = 3;

/** The settings of each winner, of those that tie, or of the leader of an undecided result. A value of `find` holds only with its own, so they follow the summary. */
export function leaderSettingTables(decision: Decision): readonly Table[] {
  const { study } = decision;
  const found = hasFind(study) ? findSizingSeries(decision).flatMap(findAnswerPoints) : [];
  const groups = found.length > 0 ? found.map(({ group }) => group) : decision.groups;
  const names = new ArmNames(study);
  const all = groups.flatMap(({ leaders, entries, factors }) =>
    (leaders.length > 0 ? leaders : entries.slice(0, 1).filter(isEligible)).flatMap(
      ({ arm }) =>
        study.search?.searches.find(
          (search) => search.protocol === arm.protocol && parametersKey(search.factors) === parametersKey(factors),
        ) ?? [],
    ),
  );
  const shown = all.slice(0, MAX_LEADERS);
  if (shown.every(({ settings }) => Object.keys(settings).length === 0)) return [];
  const rows = settingRows(shown);
  const columns = shown.map(({ protocol, factors }) =>
    textColumn([names.protocol(protocol), names.values(factors)].filter(Boolean).join(", ")),
  );
  const notes = [
    ...(rows.some(({ cells }) => cells.includes("–")) ? [UNTUNED_NOTE] : []),
    ...stackNotes(shown, names),
    ...(shown.length < all.length ? [`These are ${shown.length} of ${count(all.length)}; ${TUNED_FILE} has all.`] : []),
  ];
  const table = { columns, groups: [{ heading: "", rows }], notes };
  return [
    {
      id: "leader-settings",
      caption: "",
      labelTitle: "Tuned settings",
      ...table,
      ...(found.length > 0 ? { followsSummary: "always" } : { followsHeadline: true }),
    },
  ];
}
