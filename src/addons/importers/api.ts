/** What the adviser and the page use of the importers. */

export { type ColumnQuestion, toAnswer } from "../../input/log/column-question.ts";
export { DATE_ORDERS, type LogHints } from "../../input/log/log-hints.ts";
export { detectLines } from "./log/detect-lines.ts";
export { detectAnyLog } from "./log/detect-log.ts";
export {
  describeSilentNodes,
  diagnoseRows,
  formatLogSummary,
  formatLogTime,
  formatValueColumns,
  type LogSummary,
  summarizeLog,
  timeKind,
} from "./log/log-summary.ts";
export { formatQuestions, OpenQuestionsError } from "./log/open-questions.ts";
export type { DetectedTextLog } from "./log/read-messages.ts";
export type { DetectedLog } from "./log/read-readings.ts";
export {
  formatAlarmPrompt,
  inspectTextLog,
  type TextLogInspection,
  textLogNotes,
} from "./log/text-log-summary.ts";
export { cooja } from "./mesh/kinds/cooja.ts";
export { k7 } from "./mesh/kinds/k7.ts";
export { meshcore } from "./mesh/kinds/meshcore.ts";
export { threadNeighbours, threadTopology } from "./mesh/kinds/openthread.ts";
export { zha, zigbee2mqtt } from "./mesh/kinds/zigbee.ts";
export { applyNodeNames, type ParsedMesh, parseMesh } from "./mesh/parse-mesh.ts";
export { PartError } from "./packed/select-part.ts";
export { unpackFile } from "./packed/unpack.ts";
export { describeRecordings } from "./sets/describe-recordings.ts";
export {
  AmbiguousSetError,
  type RecordingHints,
  type RecordingSummary,
  type RecordingsDescription,
} from "./sets/description.ts";
export { importTracks } from "./tracks/import-tracks.ts";
