/** The files that the manual's commands expect a reader to have. */
import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { STARTER_SCENARIO } from "../../src/scenario/starter-scenario.ts";
import { read, root } from "../../src/tools/project.ts";
import type { Temporary } from "../cli/temporary.ts";
import { madeUpSensor, madeUpTable, STATES, sampleOf } from "../support/made-up-models.ts";
import { codeBlocks } from "./quotations.ts";

/** The file name that the prose before a block gives it: "Save this as `NAME`". */
export const savedName = (before: string) => /Save\sthis[^`]*\sas\s`([^`]+)`/.exec(before)?.[1];

/** The files of a fragment whose prose says: "a copy of `ORIGINAL` named `COPY`". */
export function copyNames(before: string) {
  const [, original, copy] = /a copy of \[?`([^`]+)`\S*\snamed\s`([^`]+)`/.exec(before) ?? [];
  return original === undefined ? undefined : { original, copy };
}

/** Writes the shipped scenarios, the blocks that the pages name, and the files that they only describe. */
export function writeReaderFiles(temporary: Temporary, pages: readonly string[]): void {
  const { folder, write } = temporary;
  symlinkSync(join(root, "scenarios"), join(folder, "scenarios"), "junction");
  const blocks = pages.flatMap((page) => codeBlocks(read(page)));
  const saved = new Map<string, string>();
  for (const { before, text } of blocks.filter(({ before }) => savedName(before) !== undefined)) {
    const name = savedName(before);
    if ((saved.get(name) ?? text) !== text) throw new Error(`Two pages give different texts for ${name}.`);
    saved.set(name, text);
    write(name, text);
  }
  // The pages' own commands write these.
  for (const [, name] of blocks.flatMap(({ text }) => [...text.matchAll(/ new scenario (\S+)/g)]))
    saved.set(`${name}.yaml`, STARTER_SCENARIO);
  for (const { before, text } of blocks) {
    const names = copyNames(before);
    if (names !== undefined) write(names.copy, stringify({ ...parse(saved.get(names.original)), ...parse(text) }));
  }
  for (const name of ["lease.ts", "lease.yaml"]) write(name, read(`scenarios/own/${name}`));
  writeTrials(temporary);
  writeOwnModel(temporary);
}

/** For the page on recordings: a folder for each state, with three recordings at 50 Hz. */
function writeTrials({ folder, write }: Temporary): void {
  for (const [state, durationS] of Object.entries({ jumping: 40, stairs: 20, walking: 60 })) {
    mkdirSync(join(folder, "trials", state), { recursive: true });
    for (const trial of [1, 2, 3]) {
      const rowAt = (i: number) => [i / 50, ...[0, 1, 2].map((axis) => sampleOf(durationS + trial, i, axis))];
      const rows = Array.from({ length: 50 * durationS }, (_, i) => rowAt(i));
      write(`trials/${state}/${trial}.csv`, ["time (s),x,y,z", ...rows].join("\n"));
    }
  }
}

/** For the same page: a signal, and the vectors of a "model" that maps each state to an axis, with some noise. */
function writeOwnModel({ write }: Temporary): void {
  const { signal, signalLabels } = madeUpSensor();
  const vectorOf = (window: number) =>
    STATES.map((_, axis) => Number(axis === signalLabels.stateOf(window)) + 1.2 * (sampleOf(window, axis, 1) - 5.5));
  const rows = signal.recordings.flatMap(({ group, name, first, count }) =>
    Array.from({ length: count }, (_, i) => [group, name, 2 * i, 2 * i + 2, ...vectorOf(first + i)]),
  );
  write("signal.csv", madeUpTable());
  write("vectors.csv", ["group,recording,start (s),end (s),u,v,w", ...rows].join("\n"));
  write(
    "gestures.yaml",
    `title: Three gestures
duration: 8 min
nodes: { count: 2 }
topology: complete
sensor: { kind: windows, file: signal.csv, channels: [x, y], rate: 16 Hz, window: 2 s, group: group, state: state }
protocols: { resonance: { threshold: 0.15, vector: i8 } }
encoder: { kind: table, file: vectors.csv, operations: 528384, steps: 200 }
`,
  );
}
