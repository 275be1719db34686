/** Reports how a log or mesh file is parsed, for `resonance inspect`. */

import { diagnosticText } from "../../../../models/base/diagnostics/diagnostic.ts";
import { count, formatCountOf } from "../../../../models/base/number-format.ts";
import { withEncodingRemedy } from "../../../../models/data/table/invalid-bytes.ts";
import { baseName } from "../../../../models/data/table/name-text.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { type Answer, createAnswer, listing } from "../../../../reports/answer/answer.ts";
import { printable } from "../../../../reports/terminal-text.ts";
import { formatMessageSummary } from "../../../features/log-summary/index.ts";
import { openLog } from "../../../platform/node/open-log.ts";
import { inputErrorLines } from "../../../run/input-error.ts";
import { formatFigure } from "../../../run/text/text-format.ts";
import {
  type ColumnQuestion,
  detectAnyLog,
  diagnoseRows,
  formatAlarmPrompt,
  formatLogSummary,
  formatLogTime,
  formatQuestions,
  formatValueColumns,
  inspectTextLog,
  type LogHints,
  type LogSummary,
  OpenQuestionsError,
  summarizeLog,
  type TextLogInspection,
  timeKind,
} from "../../importers/api.ts";
import { findGaps, traceWarnings } from "../../recordings/models/api.ts";
import { type MeshSummary, readMeshFile, summarizeMesh } from "../mesh/mesh-file.ts";
import { parseEdgeList, parseMeshFile } from "../mesh/parse-mesh.ts";
import { inspectTracks } from "./inspect-tracks.ts";
import { checkLogEncoding } from "./log-encoding.ts";

export interface Inspection<Summary = LogSummary | TextLogInspection> {
  /** What `--json` prints. */
  readonly data: Summary;
  readonly answer: Answer;
  /** The lines that the command prints beside the answer. */
  readonly warnings: readonly string[];
}

/**
 * Summarises a numeric or text log.
 * @throws {SettingError} if the log is unreadable or ambiguous
 */
export function inspectLogText(log: LogText, fileName: string, hints: LogHints): Inspection {
  const ofEncoding = checkLogEncoding(log, fileName);
  const detected = withEncodingRemedy(ofEncoding, () => detectAnyLog(log, fileName, hints));
  if ("texts" in detected) {
    const gaps = findGaps(detected.recordings, Number.POSITIVE_INFINITY);
    const warnings = traceWarnings({ ...detected, gaps, traces: [], noun: "message" });
    const data = { ...inspectTextLog(detected), diagnostics: [...ofEncoding, ...warnings] };
    return {
      data,
      answer: textLogAnswer(data, formatAlarmPrompt(detected)),
      warnings: data.diagnostics.map(diagnosticText),
    };
  }
  const data = summarizeLog(detected, [...ofEncoding, ...diagnoseRows(detected)]);
  return { data, answer: numericLogAnswer(data), warnings: data.diagnostics.map(diagnosticText) };
}

/**
 * Summarises a log, mesh or track file. A log with positions gets both summaries.
 * @throws {SettingError} if it is unreadable or ambiguous
 */
export function inspectFile(file: string, hints: LogHints): Inspection<unknown> {
  // The flags ask for a log.
  if (Object.values(hints).some((hint) => hint !== undefined)) return inspectLogOrMesh(file, hints);
  let other: Inspection<object>;
  try {
    other = inspectLogOrMesh(file, hints);
  } catch (error) {
    // Columns of numbers are numbered nodes only if they are nothing else.
    const found =
      inputErrorLines(error) && (inspectTracks(file, false) ?? inspectMesh(file, (text) => parseEdgeList(text, file)));
    if (found === undefined) throw error;
    return found;
  }
  const tracks = inspectTracks(file, true);
  if (tracks === undefined) return other;
  const data = { ...other.data, tracks: tracks.data.tracks };
  const { format, diagnostics } = data.tracks;
  // Without further columns, the log's reading would be a coordinate.
  if (format === "table" && !diagnostics.some(({ code }) => code === "unused-columns")) return { ...tracks, data };
  // Nodes that move are no list of positions.
  if (format === "table" && "placed" in other.data) return { ...tracks, data };
  const headline = [...tracks.answer.headline, ...other.answer.headline];
  const warnings = [...new Set([...other.warnings, ...tracks.warnings])];
  return { ...other, data, answer: { ...other.answer, headline }, warnings };
}

function inspectLogOrMesh(file: string, hints: LogHints): Inspection<object> {
  try {
    return inspectMesh(file, parseMeshFile) ?? inspectLogText(openLog(file), baseName(file), hints);
  } catch (error) {
    if (error instanceof OpenQuestionsError) return inspectOpenLog(file, error.questions);
    throw error;
  }
}

/** Lists what is needed to read a log, in the form that recordings use. */
function inspectOpenLog(path: string, questions: readonly ColumnQuestion[]): Inspection<object> {
  const file = baseName(path);
  const diagnostics = checkLogEncoding(openLog(path), file);
  const undecided = questions.map(({ flag, text, choices }) => ({ flag: `--${flag}`, message: text, choices }));
  const lines = formatQuestions(questions).flatMap((text) => text.split("\n"));
  const headline = [`${printable(file)} can be read in several ways. Repeat the command with your answers.`];
  const answer = createAnswer({ headline, sections: [listing("undecided", "", lines)] });
  return { data: { file, undecided, diagnostics }, answer, warnings: diagnostics.map(diagnosticText) };
}

function inspectMesh(file: string, parse: typeof parseMeshFile): Inspection<object> | undefined {
  const mesh = readMeshFile(file, parse);
  if (mesh === undefined) return undefined;
  const data = summarizeMesh(mesh, baseName(file));
  return { data, answer: meshAnswer(data), warnings: data.diagnostics.map(diagnosticText).map(printable) };
}

/** A one-sentence summary, followed by a labelled line for each detail that is not empty. */
function inspectionAnswer(summary: string, details: { readonly [label: string]: string | readonly string[] }): Answer {
  const lines = Object.entries(details).flatMap(([label, texts]) =>
    [texts]
      .flat()
      .flatMap((text, at) => (text === "" ? [] : `  ${(at === 0 ? label : "").padEnd(8)} ${printable(text)}`)),
  );
  return createAnswer({ headline: [summary], sections: [listing("details", "", lines)] });
}

const MAX_LISTED_NAMES = 8;

function formatNames(names: readonly string[], suffix = ""): string {
  const rest = names.length - MAX_LISTED_NAMES;
  if (names.length === 0) return "";
  return `${names.slice(0, MAX_LISTED_NAMES).join(", ")}${rest > 0 ? ` and ${count(rest)} more` : ""}${suffix}`;
}

function numericLogAnswer(log: LogSummary): Answer {
  const { time, timeForm, zone, unit, metric, node, nodes, otherValues, first, last } = log;
  const kind = timeKind(log);
  const formatReading = (reading: typeof first) =>
    `${reading.value} at ${formatLogTime(reading.time, kind)}${reading.node === null ? "" : ` (${reading.node})`}`;
  return inspectionAnswer(formatLogSummary(log), {
    time: `${time} (${timeForm}${kind !== "instant" ? "" : `; ${zone === null ? "UTC" : zone.join(", ")}`})`,
    reading: `${formatValueColumns(log)}${unit === null ? "" : ` in ${unit}`}${metric === null ? "" : ` of ${metric}`}`,
    or: otherValues.length === 0 ? "" : `${otherValues.slice(0, 12).join(", ")} (--value)`,
    nodes:
      nodes.length === 0 ? "not distinguished" : `${count(nodes.length)} by ${node ?? "column"}: ${formatNames(nodes)}`,
    first: formatReading(first),
    last: formatReading(last),
  });
}

function textLogAnswer(log: TextLogInspection, alarmPrompt: string): Answer {
  const { columns, eventValues } = log;
  const values = eventValues === null ? "" : ` = ${eventValues.join(", ")}`;
  return inspectionAnswer(formatMessageSummary(log), {
    time: columns.timestamp,
    text: columns.text,
    nodes: columns.node ?? "not distinguished; name their column with --node COLUMN",
    events: columns.event !== undefined ? columns.event + values : alarmPrompt,
    notes: log.notes,
  });
}

const QUALITY_LABELS: { readonly [kind: string]: string } = {
  snr: "SNR",
  rssi: "RSSI",
  loss: "frame loss",
  pathLoss: "path loss",
};

function meshAnswer(mesh: MeshSummary): Answer {
  const { file, kind, nodes, links, linksOf, quality, placed, roles } = mesh;
  const boards = Object.entries(mesh.hardware).toSorted((a, b) => b[1] - a[1]);
  const scope = linksOf === null ? "" : `; only the neighbours of ${linksOf}`;
  return inspectionAnswer(`${file}: ${kind}, with ${formatCountOf(nodes.length, "node")}.`, {
    nodes: formatNames(nodes),
    position: placed === nodes.length ? "known for all" : placed === 0 ? "not known" : `known for ${count(placed)}`,
    extent: mesh.extentM?.map((spanM) => `${formatFigure(spanM)} m`).join(" × ") ?? "",
    floors: formatNames(mesh.floors?.map(String) ?? []),
    links:
      links === 0
        ? "not known"
        : `${count(links)}, ${quality ? `by ${QUALITY_LABELS[quality]}` : "without qualities"}${scope}`,
    gateway: formatNames(roles.gateway) || "not named (gatewayNodes names one)",
    relays: formatNames(roles.relay),
    leaves: formatNames(roles.leaf),
    "on mains": formatNames(mesh.onMains),
    boards: boards.map(([name, total]) => `${count(total)} ${name}`).join(", "),
    isolated: formatNames(mesh.alone, ": no link is known"),
    apart: formatNames(mesh.apart, ": disconnected from the largest component"),
  });
}
