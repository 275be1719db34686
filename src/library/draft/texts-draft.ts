import { count, duration } from "../../../reports/number.ts";
import type { SettledTexts } from "../../files/log/settle-texts.ts";
import { formatText, plantLines, printable, secondsText, yamlText } from "./scenario-text.ts";
import { askedOf, inspectedTexts, messageSentence } from "./texts-summary.ts";

/** Number of nodes that replay a log without a node column. */
export const SHARED_BY = 8;
/** The largest threshold that missed only one fault in the shipped scenario of forty machines. */
const THRESHOLD = 0.7;

/**
 * Renders the scenario for a text log, with notes on how the log was parsed.
 * @param path the log's path relative to the scenario's folder
 */
export function draftOfTexts(settled: SettledTexts, path: string) {
  const { fileName, columns, format, rows, recordings, notes, priority, eventValues } = settled;
  const { nodes, periodUs } = recordings;
  const isShared = nodes.length === 1;
  const spanS = nodes.reduce((latest, { timesUs }) => Math.max(latest, timesUs.at(-1)!), 0) / 1e6;
  const text = `# A first scenario for ${printable(fileName)}: ${count(rows.values.length)} messages over ${duration(spanS)}, one every ${duration(periodUs / 1e6)}.
# Comments say why a value was chosen. Adjust the values to your deployment; "resonance list" shows all settings.
title: ${yamlText(`Is MQTT or Resonance better for ${printable(fileName)}?`)}
seed: "1"

# Board, distances and battery are not in the log: replace these examples with yours ("resonance list boards").
${isShared ? `# The log has no node column: ${SHARED_BY} nodes read it, each from a different offset.\n` : ""}${plantLines(isShared ? SHARED_BY : undefined)}

sensor:
  kind: text
  file: ${yamlText(path)}
  timestamp: ${yamlText(columns.timestamp)}
  text: ${yamlText(columns.text)}
${eventLine(settled)}
${isShared || columns.node === undefined ? "" : `  node: ${yamlText(columns.node)}\n`}  format: ${formatText(format)} # how the log is written: "resonance list text"

audience: { who: sink, grace: ${secondsText(periodUs / 1e6)} } # a message still counts when it arrives so long after its event

# Letters need no package. For meanings, of English texts only: { kind: use-lite }, with a threshold of 0.45
encoder: { kind: letter-grams }

# What is compared: to send every message; to leave out those that are the same letter by letter; and Resonance, which leaves out
# those that are similar. The higher its threshold, the more it leaves out, real changes too: "resonance encoders" measures how much.
protocols:
  mqtt: { payload: compact }
  mqtt-deadband: { delta: 0, payload: compact }
${eventValues === undefined ? "" : "  mqtt-urgent: { kind: mqtt, only: urgent, payload: compact } # by priority: those of eventValues alone\n"}  mqtt-sn: { delta: 0, payload: compact }
  resonance: { threshold: ${THRESHOLD}, route: flood }
  resonance-tree: { kind: resonance, threshold: ${THRESHOLD}, route: tree }
`;
  return {
    text,
    sentences: [
      messageSentence(inspectedTexts(settled)),
      ...(priority === undefined ? [] : [`${askedOf(priority)}.`]),
      ...notes.map((note) => `Note: ${note}.`),
    ],
    priority,
  };
}

function eventLine({ columns: { event }, eventValues, priority }: SettledTexts): string {
  if (event !== undefined) {
    const values =
      eventValues && `\n  eventValues: [${eventValues.map(yamlText).join(", ")}] # the values of it that count`;
    return `  event: ${yamlText(event)} # the topic of a message: these are the events that must not be missed${values ?? ""}`;
  }
  if (priority !== undefined) {
    const values = priority.values.map(yamlText).join(", ");
    return `  # event: ${yamlText(priority.column)} # with those of its values that must not be missed; without them missed events are not known\n  # eventValues: [${values}]`;
  }
  return "  # event: COLUMN # if a column holds the topic of a message; without it missed events are not known";
}
