import { count, duration } from "../../../reports/number.ts";
import type { DetectedTextLog } from "../../files/log/settle-texts.ts";
import { formatTableSettings, deploymentLines, printable, formatPeriodSetting, formatYamlString } from "./scenario-text.ts";
import { formatPriorityPrompt, inspectTextLog, formatMessageSummary } from "./texts-summary.ts";

/** Number of nodes that replay a log without a node column. */
export const SHARED_LOG_NODES = 8;
/** The largest threshold that missed only one fault in the shipped scenario of forty machines. */
const LETTER_GRAM_THRESHOLD = 0.7;

/**
 * Renders the scenario for a text log, with notes on how the log was parsed.
 * @param path the log's path relative to the scenario's folder
 */
export function draftTextScenario(settled: DetectedTextLog, path: string) {
  const { fileName, columns, format, rows, recordings, notes, priority, eventValues } = settled;
  const { nodes, periodUs } = recordings;
  const isShared = nodes.length === 1;
  const spanS = nodes.reduce((latest, { timesUs }) => Math.max(latest, timesUs.at(-1)!), 0) / 1e6;
  const text = `# A first scenario for ${printable(fileName)}: ${count(rows.values.length)} messages over ${duration(spanS)}, one every ${duration(periodUs / 1e6)}.
# Comments say why a value was chosen. Adjust the values to your deployment; "resonance list" shows all settings.
title: ${formatYamlString(`Is MQTT or Resonance better for ${printable(fileName)}?`)}
seed: "1"

# Board, distances and battery are not in the log: replace these examples with yours ("resonance list boards").
${isShared ? `# The log has no node column: ${SHARED_LOG_NODES} nodes read it, each from a different offset.\n` : ""}${deploymentLines(isShared ? SHARED_LOG_NODES : undefined)}

sensor:
  kind: text
  file: ${formatYamlString(path)}
  timestamp: ${formatYamlString(columns.timestamp)}
  text: ${formatYamlString(columns.text)}
${eventLine(settled)}
${isShared || columns.node === undefined ? "" : `  node: ${formatYamlString(columns.node)}\n`}  format: ${formatTableSettings(format)} # how the log is written: "resonance list text"

audience: { who: sink, grace: ${formatPeriodSetting(periodUs / 1e6)} } # a message still counts when it arrives so long after its event

# Letters need no package. For meanings, of English texts only: { kind: use-lite }, with a threshold of 0.45
encoder: { kind: letter-grams }

# What is compared: to send every message; to leave out those that are the same letter by letter; and Resonance, which leaves out
# those that are similar. The higher its threshold, the more it leaves out, real changes too: "resonance encoders" measures how much.
protocols:
  mqtt: { payload: compact }
  mqtt-deadband: { delta: 0, payload: compact }
${eventValues === undefined ? "" : "  mqtt-urgent: { kind: mqtt, only: urgent, payload: compact } # by priority: those of eventValues alone\n"}  mqtt-sn: { delta: 0, payload: compact }
  resonance: { threshold: ${LETTER_GRAM_THRESHOLD}, route: flood }
  resonance-tree: { kind: resonance, threshold: ${LETTER_GRAM_THRESHOLD}, route: tree }
`;
  return {
    text,
    sentences: [
      formatMessageSummary(inspectTextLog(settled)),
      ...(priority === undefined ? [] : [`${formatPriorityPrompt(priority)}.`]),
      ...notes.map((note) => `Note: ${note}.`),
    ],
    priority,
  };
}

function eventLine({ columns: { event }, eventValues, priority }: DetectedTextLog): string {
  if (event !== undefined) {
    const values =
      eventValues && `\n  eventValues: [${eventValues.map(formatYamlString).join(", ")}] # the values of it that count`;
    return `  event: ${formatYamlString(event)} # the topic of a message: these are the events that must not be missed${values ?? ""}`;
  }
  if (priority !== undefined) {
    const values = priority.values.map(formatYamlString).join(", ");
    return `  # event: ${formatYamlString(priority.column)} # with those of its values that must not be missed; without them missed events are not known\n  # eventValues: [${values}]`;
  }
  return "  # event: COLUMN # if a column holds the topic of a message; without it missed events are not known";
}
