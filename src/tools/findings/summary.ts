/** The stored summaries, from which the paper is written, and what each was measured with. */

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { firstCellOverrides } from "../../features/validate/index.ts";
import { singleValueOverrides } from "../../loader/sweep/set-options.ts";
import { renamePath } from "../../platform/node/fs-helpers.ts";
import { loadScenario } from "../../platform/node/load-scenario.ts";
import { type ResultChange, scopedChangesSince } from "../../run/result/result-changes.ts";
import { VERSION } from "../../run/version.ts";
import { hashData } from "../../study/store/canonical-json.ts";
import { has, read, root } from "../project.ts";
import type { Case, Trial } from "../validation/claims/claim.ts";
import type { Derivation, Provenance, Recording, StudyDefinition } from "./definition.ts";
import { findRecording } from "./recordings.ts";
import { parseContent } from "./scenario-content.ts";
import { STUDIES, type StudyName } from "./studies.ts";

export interface TrialResult extends Pick<Trial, "what" | "unit" | "claimed"> {
  /** Absent if nothing is claimed of this quantity. */
  readonly verdict?: string;
  readonly cases: readonly (Pick<Case, "when" | "isBeside"> & { readonly value: number })[];
}

export interface ClaimResult {
  readonly number: number;
  readonly says: string;
  /** What later versions of its document say instead. */
  readonly later?: string | undefined;
  readonly standIn?: string | undefined;
  readonly verdict: string;
  readonly whyUntested?: string | undefined;
  readonly trials: readonly TrialResult[];
}

export interface StudyFacts {
  readonly file: string;
  readonly nodes: number;
  readonly seeds: number;
}

type Derived<Definition> = Definition extends { readonly derivation: Derivation<infer Own> } ? Own : unknown;

type StudyResults = {
  readonly [N in StudyName]: StudyFacts & Derived<(typeof STUDIES)[N]> & ReturnType<(typeof STUDIES)[N]["measure"]>;
} & {
  readonly claims: readonly ClaimResult[];
};
export type SummaryName = keyof StudyResults;
export type Results = StudyResults & {
  /** The CPU time of each study, with the training that it was the first to need. */
  readonly cpuS: { readonly [name: string]: number | undefined };
  /** The version that measured each study. */
  readonly versions: { readonly [name: string]: string };
};
export const SUMMARY_NAMES = [...Object.keys(STUDIES), "claims"] as readonly SummaryName[];

export interface Summary {
  readonly provenance: Provenance;
  /** The scenario files that were simulated. */
  readonly files: readonly string[];
  readonly results: object;
  readonly cpuS?: number;
}

/** What staleness is judged by; tests substitute their own. */
export interface Sources {
  readonly read: (path: string) => string;
  readonly changes: readonly ResultChange[];
  readonly findRecording: typeof findRecording;
  readonly readSummary: typeof readSummary;
}

export const summaryPath = (name: SummaryName) => `docs/findings-data/${name}.json`;
export const readSummary = (name: SummaryName): Summary => JSON.parse(read(summaryPath(name)));
export const SOURCES: Sources = { read, changes: scopedChangesSince("0"), findRecording, readSummary };

/** Writes a summary with each list of numbers on one line. Results lose the digits that only add noise to a diff. */
function writeSummary(path: string, summary: object): void {
  const round = (key: string, value: unknown) =>
    typeof value === "number" && !key.startsWith("protocols.") ? Number(value.toPrecision(6)) : value;
  const text = JSON.stringify(summary, round, 2).replace(/\[\n[-+\d\s.,enul]+\]/g, (list) => list.replace(/\s/g, ""));
  const file = join(root, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.${process.pid}`, `${text}\n`);
  renamePath(`${file}.${process.pid}`, file);
}

/** The CPU time of this process and its threads so far. */
export function cpuTimeS(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

/** Stores the summary of a study. A resumed sweep takes almost no time, so the longest time seen for its scenario and version is kept. */
export function saveStudy(name: SummaryName, summary: Summary, cpuS: number): void {
  const earlier = has(summaryPath(name)) ? readSummary(name) : undefined;
  const earlierS = isDeepStrictEqual(earlier?.provenance, summary.provenance) ? (earlier!.cpuS ?? 0) : 0;
  writeSummary(summaryPath(name), { ...summary, cpuS: Math.max(Number(cpuS.toFixed(1)), earlierS) });
}

/** All stored results. */
export function readResults(): Results {
  const byStudy = <T>(pick: (summary: Summary) => T) =>
    Object.fromEntries(SUMMARY_NAMES.map((name) => [name, pick(readSummary(name))]));
  return {
    ...(byStudy(({ results }) => results) as StudyResults),
    cpuS: byStudy(({ cpuS }) => cpuS),
    versions: byStudy(({ provenance }) => provenance.version),
  };
}

/** The public recording that a study needs, if any. */
const recordingOf = (name: string): Recording | undefined =>
  (STUDIES[name as StudyName] as StudyDefinition | undefined)?.recording;

/** The public recording that a study needs, if it is absent. */
export function missingRecording(name: string, sources = SOURCES): Recording | undefined {
  const recording = recordingOf(name);
  return recording !== undefined && sources.findRecording(recording) === undefined ? recording : undefined;
}

/** The provenance of a result that this version measures. */
export const currentProvenance = (scenario: string): Provenance => ({
  scenario,
  version: VERSION,
  changeCount: SOURCES.changes.length,
});

/** It loads the first cell, since a sweep may answer a question that the rest of the file leaves open. */
function hashInputs(file: string, set: readonly string[]): readonly string[] {
  const path = join(root, file);
  const cell = [...singleValueOverrides(set), ...firstCellOverrides(path, set)];
  return loadScenario(path, { set: cell }).files.map(({ sha256 }) => sha256);
}

/** The hash of what a study simulates. */
export function hashStudy(name: SummaryName, files: readonly string[], sources = SOURCES): string {
  const study: Partial<StudyDefinition> = name === "claims" ? {} : STUDIES[name];
  const { recording, derivation, training, set = [], only, seeds } = study;
  const contents = files.map((file) => [parseContent(sources.read(file)), recording?.file ?? hashInputs(file, set)]);
  return hashData([
    contents,
    training ?? null,
    set,
    only ?? null,
    seeds ?? null,
    ...(derivation ? [derivation.design] : []),
  ]);
}
