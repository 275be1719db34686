/** The texts that the user has typed into a page's editor, and into the form about a log. They last as long as the browser's tab. */
import type { ControlChange, UploadedText } from "./messages.ts";

/** What a text started from. */
export interface DraftSource {
  /** Of the scenario's file. */
  readonly name: string;
  readonly scenario: string;
  /** Its input files that the page carries. */
  readonly pageFiles?: readonly string[];
}

/** A typed text, and the changes of the controls that it has yet to get. */
export interface Edits {
  readonly typed: string;
  readonly unmerged: readonly ControlChange[];
}

export interface Draft {
  /** The text that was simulated last, unless that is the source's own. */
  readonly simulated?: string | undefined;
  /** What has been typed since. */
  readonly typed?: string | undefined;
  /** The changes of the controls that the later of these texts has yet to get. */
  readonly unmerged?: readonly ControlChange[];
  /** The latest comes last. */
  readonly discarded?: readonly Edits[];
}

type StoredDraft = DraftSource & Draft;

/** Local files share one storage. */
const KEY = `resonance drafts ${location.pathname}`;

/** A browser may refuse storage. The texts then last until a reload. */
function tryStorage<Result>(use: (storage: Storage) => Result): Result | undefined {
  try {
    return use(sessionStorage);
  } catch {
    return undefined;
  }
}

/** The latest comes last. */
let drafts: readonly StoredDraft[] = tryStorage((storage) => JSON.parse(storage.getItem(KEY) ?? "[]")) ?? [];

const isOf = (source: DraftSource, { name, scenario }: DraftSource): boolean =>
  name === source.name && scenario === source.scenario;

export function readDraft(source: DraftSource): Draft {
  return drafts.find((draft) => isOf(source, draft)) ?? {};
}

/** Changes those texts of a draft that are given. */
export function writeDraft(source: DraftSource, changes: Draft): void {
  const { simulated, typed, unmerged = [], discarded = [] } = { ...readDraft(source), ...changes };
  const isEmpty = (typed ?? simulated) === undefined && discarded.length === 0;
  const kept = isEmpty ? [] : [{ ...source, simulated, typed, unmerged, discarded }];
  drafts = [...drafts.filter((draft) => !isOf(source, draft)), ...kept];
  tryStorage((storage) => storage.setItem(KEY, JSON.stringify(drafts)));
  if (!isEmpty) writeOpenFiles([]);
}

/** The source of the text that was typed last, if any. */
export function latestDraftSource(): DraftSource | undefined {
  return drafts.at(-1);
}

const OPEN_FILES_KEY = `${KEY} open files`;

/** The names of the files that the page shows, unless a text has been edited since. A reload loses their contents. */
export function readOpenFiles(): readonly string[] {
  return tryStorage((storage) => JSON.parse(storage.getItem(OPEN_FILES_KEY) ?? "[]")) ?? [];
}

export function writeOpenFiles(names: readonly string[]): void {
  tryStorage((storage) => storage.setItem(OPEN_FILES_KEY, JSON.stringify(names)));
}

type Fields = { readonly [name: string]: string | undefined };

/** A log is too large to keep, so its name and length stand for it. */
const keyOfLog = ({ name, text }: UploadedText): string => `${KEY} ${name} ${text.length}`;

/** What was typed about a log, for when it is chosen again. */
export function readFields(log: UploadedText): Fields | undefined {
  return tryStorage((storage) => JSON.parse(storage.getItem(keyOfLog(log)) ?? "null")) ?? undefined;
}

export function writeFields(log: UploadedText, fields: Fields): void {
  tryStorage((storage) => storage.setItem(keyOfLog(log), JSON.stringify(fields)));
}
