/** Opens the files of a set, whatever their format, as tables of samples. */

import { posix } from "node:path";
import { BoundedCache } from "../../../../models/base/bounded-cache.ts";
import type { Diagnostic } from "../../../../models/base/diagnostics/diagnostic.ts";
import { sumBy } from "../../../../models/base/sums.ts";
import { encodingWarnings } from "../../../../models/data/table/invalid-bytes.ts";
import { type LogText, toLogText } from "../../../../models/data/table/sample.ts";
import { LogError, wrapAsLogError } from "../../../input/log/log-error.ts";
import { BINARY_RECORDING, binaryRecordingError } from "../../../input/log/unsupported-formats.ts";
import { packedKind } from "../../../input/packed-signatures.ts";
import { decodeText } from "../../../platform/node/file-text.ts";
import { LONGEST_TEXT } from "../../../platform/node/text-file.ts";
import { MAX_SIGNAL_ROWS } from "../../recordings/models/api.ts";
import { readPackedTextSync } from "../packed/unpack-sync.ts";
import {
  type Annotation,
  isEdgeImpulse,
  isLabelsFile,
  type LabelledSpan,
  labelsFiles,
  readEdgeImpulse,
  readLabelsFile,
  wholeSpan,
} from "./edge-impulse.ts";
import type { SampleTable } from "./sample-table.ts";
import { HEAD_BYTES, type SetFile, ZIP } from "./set-files.ts";
import { type Layouts, openTextTable } from "./text-table.ts";
import { isWav, readWav, waveformTable } from "./waveform.ts";

export interface Member extends SampleTable {
  /** The file's path in the set, or that of the trial to which it belongs. */
  readonly name: string;
  /** At least the number of its samples. */
  readonly maxRows: number;
  /** From Edge Impulse; they act as the column {@link LABEL}. */
  readonly labels: readonly LabelledSpan[] | undefined;
  /** Whether Edge Impulse's category puts it among the test data. */
  readonly isForTesting?: boolean;
  /** The warning of a table that is not UTF-8. */
  readonly ofEncoding?: readonly Diagnostic[];
}

export interface OpenedSet {
  readonly members: readonly Member[];
  /** Names of the files without samples, or in a format that is not read. */
  readonly unread: readonly string[];
  /** Names of the files of labels that name none of the set's files. */
  readonly strayLabels: readonly string[];
}

export const LABEL = "label";
/** Sensor Logger and phyphox put these beside the tables of one trial. */
const TRIAL_MARK = /(?:^|\/)(?:Metadata|meta\/(?:device|time))\.csv$/;
const CACHED_LAYOUTS = 16;

/**
 * Finds the columns and size of each file.
 * @throws SettingError for a damaged file, too many samples, or if no file can be read
 */
export function openMembers(files: readonly SetFile[], setName: string): OpenedSet {
  const annotations = new Map<string, Annotation>();
  const names = new Set(files.map(({ name }) => name));
  const strayLabels: string[] = [];
  for (const { name, read } of labelsFiles(files)) {
    const entries = orRefuse(name, () => readLabelsFile(name, read()));
    if (entries.length > 0 && !entries.some(([path]) => names.has(path))) strayLabels.push(name);
    for (const [path, annotation] of entries) annotations.set(path, { ...annotations.get(path), ...annotation });
  }
  const findTrial = trialFinder(files);
  const layouts: Layouts = new BoundedCache(CACHED_LAYOUTS);
  const rowsByColumns = new Map<string, number>();
  const members: Member[] = [];
  const unread: string[] = [];
  for (const file of files.filter((file) => !isLabelsFile(file.name) && !TRIAL_MARK.test(file.name))) {
    const member = BINARY_RECORDING.test(file.name) ? undefined : openMember(file, layouts);
    const trial = findTrial(file, member?.columns);
    if (member === undefined) {
      // Sensor Logger leaves the files of unused sensors empty.
      if (trial === undefined || file.size > 0) unread.push(file.name);
      continue;
    }
    members.push({
      ...member,
      name: trial ?? file.name,
      ...annotations.get(file.name),
    });
    const rows = (rowsByColumns.get(member.columns.join()) ?? 0) + member.maxRows;
    if (rows > MAX_SIGNAL_ROWS) {
      const readShare = totalBytes(files.slice(0, files.indexOf(file) + 1)) / totalBytes(files);
      throw largeSetError(rows / readShare, files.length, setName);
    }
    rowsByColumns.set(member.columns.join(), rows);
  }
  const binaries = unread.filter((name) => BINARY_RECORDING.test(name));
  if (binaries.length > members.length) throw binaryRecordingError(binaries[0]);
  if (members.length > 0) return { members, unread, strayLabels };
  const cause = `${setName} holds no recordings${unread.length > 0 ? `: no table of samples was found in ${unread[0]}` : ""}`;
  throw new LogError({
    path: "file",
    cause,
    cure: "Give CSV files with a row per sample, WAV files or Edge Impulse's JSON",
  });
}

const totalBytes = (files: readonly SetFile[]) => sumBy(files, ({ size }) => size);

/** The error for a set with too many samples per channel. */
export function largeSetError(samples: number, fileCount: number, setName: string): LogError {
  const fitting = Math.floor((fileCount * MAX_SIGNAL_ROWS) / samples);
  const select = `Select at most about ${fitting} of its ${fileCount} files with a list or a pattern, such as "FOLDER/*/[0-4]*"`;
  return new LogError({
    path: "file",
    cause: `${setName} has about ${Math.ceil(samples / 1e6)} million samples per channel, and the limit is ${MAX_SIGNAL_ROWS / 1e6} million`,
    cure: `${fitting > 1 ? select : "Shorten the recordings"}, or convert them to a lower rate`,
  });
}

/** Returns a function that finds the folder or archive which names a file's recording, if the file's own name only gives the sensor. */
function trialFinder(files: readonly SetFile[]) {
  const names = new Set(files.map(({ name }) => name));
  const byFolder = Map.groupBy(files, ({ name }) => posix.dirname(name));
  return ({ name }: SetFile, columns: readonly string[] | undefined): string | undefined => {
    const folder = posix.dirname(name);
    const isSensorLogger = names.has(`${folder}/Metadata.csv`) && (columns?.includes("seconds_elapsed") ?? true);
    const isAlone = ZIP.test(folder) && byFolder.get(folder)!.length === 1;
    return isSensorLogger || isAlone || names.has(`${folder}/meta/device.csv`) ? folder : undefined;
  };
}

function openMember(file: SetFile, layouts: Layouts): Omit<Member, "name"> | undefined {
  const { name, size } = file;
  if (size > LONGEST_TEXT)
    throw new LogError({
      path: "file",
      cause: `${name} is longer than ${LONGEST_TEXT / 2 ** 20} MiB`,
      cure: "Split or shorten it",
    });
  const bytes = orRefuse(name, file.read);
  const isJson = isEdgeImpulse(bytes.subarray(0, HEAD_BYTES));
  if (isJson || isWav(bytes) || /\.wav$/i.test(name)) {
    const waveform = orRefuse(name, () => (isJson ? readEdgeImpulse : readWav)(bytes));
    const maxRows = waveform.samples[0]?.length ?? 0;
    // Exports name their files LABEL.ID.json.
    const label = isJson ? /^([^.]+)\..+\./.exec(posix.basename(name))?.[1] : undefined;
    const labels = label === undefined ? undefined : wholeSpan(label);
    return maxRows === 0 ? undefined : { ...waveformTable(waveform, name), maxRows, labels };
  }
  const text = textOf(file, bytes);
  const table = openTextTable(name, text, reopener(file), layouts);
  return table && { ...table, maxRows: countLines(text), labels: undefined, ofEncoding: encodingWarnings(text, name) };
}

/** Outside `openMember`, so that the closure does not retain the file's content. */
function reopener(file: SetFile): () => LogText {
  return () => textOf(file, file.read());
}

function textOf({ disk }: SetFile, bytes: Buffer): LogText {
  const text = disk && packedKind(bytes) ? readPackedTextSync(disk.path)!.text : decodeText(bytes);
  return typeof text === "string" ? toLogText(text) : text;
}

function countLines(text: LogText): number {
  const lineEnd = /\r\n?|\n/g;
  let count = 1;
  for (const piece of text.pieces()) while (lineEnd.test(piece)) count++;
  return count;
}

function orRefuse<Result>(name: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    const remedy = /\.wav$/i.test(name) ? "Convert it to PCM (ffmpeg -i FILE out.wav)" : "Export it again";
    throw wrapAsLogError(error, `${name} cannot be read`, `${remedy}, or leave it out`);
  }
}
