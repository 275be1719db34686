/** Resolves a scenario's input files before building, through the importers of the build. */
import { type LogText, toLogText } from "../../../models/data/table/sample.ts";
import { importers } from "../../addons/assembled.ts";
import { packedKind } from "../../input/packed-signatures.ts";
import type { Question } from "../../loader/rules/questions.ts";
import type { FileReference } from "../../scenario/file-references.ts";
import { deepFreeze, type Scenario, type Settings } from "../../scenario/resolved.ts";
import { sectionOf, valueAt } from "../../scenario/shape.ts";

/** Why this build cannot read a file that begins with these bytes; `undefined` if it can. */
export function missingImporterReason(bytes: Uint8Array): string | undefined {
  const kind = importers === undefined ? packedKind(bytes) : undefined;
  return kind && `it is a ${kind} file, which needs the add-on importers; convert it to plain text`;
}

type InputFile = FileReference & { readonly sha256: string; readonly isSet?: true };

function openLog(path: string, texts: ReadonlyMap<string, string | LogText>, files: readonly InputFile[]) {
  const content = texts.get(path)!;
  const sha256 = files.find(({ written }) => written === path)?.sha256;
  return { log: typeof content === "string" ? toLogText(content) : content, sha256 };
}

/** What a written scenario leaves open about its sensor's log or recordings. A stored one is asked nothing. */
export function askLogColumns(
  { written, settings }: Scenario,
  texts: ReadonlyMap<string, string | LogText>,
  files: readonly InputFile[],
): readonly Question[] {
  const paths = [valueAt(settings.sensor, ["file"])].flat() as string[];
  if (written.resolved === true || importers === undefined || !paths.every((path) => texts.has(path))) return [];
  const sensor = { ...sectionOf(written.sensor), file: paths[0] };
  const set = files.filter(({ isSet }) => isSet);
  const questions =
    set.length > 0
      ? importers.sets!.ask(set, sensor)
      : importers.askColumns(sensor, (path) => openLog(path, texts, files));
  return questions.map(({ setting, text, choices }) => {
    const path = ["sensor", setting];
    return { path, text, answers: choices.map(({ name, about }) => ({ values: [[path, name]], comment: about })) };
  });
}

/**
 * Fills in `sensor.format` from the log, and a signal's time column, if they are needed and missing.
 * @throws SettingError if the log is unreadable or its format ambiguous
 */
export function resolveLogFormat(
  scenario: Scenario,
  texts: ReadonlyMap<string, string | LogText>,
  files: readonly InputFile[],
): Scenario {
  // Each file of a set has its own format.
  if (files.some(({ isSet }) => isSet)) return scenario;
  const { settings, readable } = scenario;
  const detected = importers?.detectFormat(
    settings.sensor,
    (path) => openLog(path, texts, files),
    scenario.written.resolved === true,
  );
  if (detected === undefined) return scenario;
  const definedFields = Object.fromEntries(Object.entries(detected.format).filter(([, value]) => value !== undefined));
  return deepFreeze({
    ...scenario,
    settings: { ...settings, sensor: { ...settings.sensor, ...(detected as object) } },
    readable: { ...readable, sensor: { ...(readable.sensor as object), ...detected, format: definedFields } },
  });
}

/**
 * Returns plain tables, by path, for the mesh exports that a scenario names.
 * @throws SettingError if a known program's export is unusable
 */
export function convertMeshes(
  { nodes, topology, channel }: Settings,
  textOf: (path: string) => string | undefined,
): ReadonlyMap<string, string> {
  const [links = channel?.links?.file, positions] = [topology, nodes.placement].map((source) =>
    source?.kind === "file" ? source.path : undefined,
  );
  return importers?.convertMeshes({ links, positions }, textOf) ?? new Map();
}
