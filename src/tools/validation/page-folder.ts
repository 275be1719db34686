/** The output folder of a page. */

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import { wrongInput } from "../../cli/failure.ts";
import { printToStderr } from "../../cli/terminal.ts";
import { systemReason } from "../../platform/node/system-reason.ts";

const PAGE = "report.html";

/** `--out` and `--json`. @param usual the default folder @param line what one JSON line describes */
export function pageFlags(usual: string, line: string) {
  const folder = `Write the page into this folder (${usual}; with --json none is written unless this is given)`;
  return {
    out: Flag.String("out").pipe(Flag.withMetavar("folder"), Flag.withDescription(folder), Flag.optional),
    json: Flag.Boolean("json").pipe(Flag.withDescription(`Print one line of JSON a ${line}`), Flag.withDefault(false)),
  };
}

/** The folder that the flags select, if any. It is created first, so that an error is reported before half a minute of work. */
export const prepared = Effect.fnUntraced(function* (usual: string, out: Option.Option<string>, json: boolean) {
  const folder = Option.getOrElse(out, () => (json ? undefined : usual));
  if (folder !== undefined) yield* attempt(folder, () => mkdirSync(folder, { recursive: true }));
  return folder;
});

/** Writes the page and prints its path. */
export const written = Effect.fnUntraced(function* (folder: string, page: string) {
  const path = join(folder, PAGE);
  yield* attempt(path, () => writeFileSync(path, page));
  yield* printToStderr(`The page is ${path}.`);
});

function attempt(path: string, act: () => void) {
  return Effect.try({
    try: act,
    catch: (error) => wrongInput(`${path} cannot be written: ${systemReason(error)}.`),
  });
}
