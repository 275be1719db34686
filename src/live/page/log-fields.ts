/** Form fields about an uploaded log and its deployment, one per command-line option. */
import type { FormField } from "./fields.ts";

/** Options of `resonance advise`. */
export const DEPLOYMENT_FIELDS: readonly FormField[] = [
  { name: "alarm", label: "Which readings are an alarm?", example: ">62 °C", width: "12rem" },
  { name: "nodes", label: "How many sensors?", example: "8", width: "11rem" },
  { name: "area", label: "Over which area?", example: "120 m x 80 m", width: "14rem" },
  {
    name: "sockets",
    label: "Is there mains power?",
    options: { "": "not known", yes: "yes, some", no: "no" },
    about: "Mains-powered sensors can relay for distant ones, and need no battery.",
  },
];
export const ADVANCED_FIELDS: readonly FormField[] = [
  { name: "battery", label: "Battery", example: "2000 mAh", width: "8rem" },
  { name: "mains", label: "Gateways", example: "1", width: "6rem", about: "They receive what the sensors send." },
  { name: "may-miss", label: "Share of alarms that may be missed", example: "1 %", width: "6rem" },
  { name: "time", label: "Time limit, if any", example: "3 min", width: "6rem" },
];
/** Options of `resonance inspect`. */
export const LOG_FORMAT_FIELDS: readonly FormField[] = [
  { name: "unit", label: "Unit of the readings", example: "°C", width: "6rem" },
  { name: "timestamp", label: "Column of the time", width: "9rem" },
  { name: "value", label: "Column of the reading", width: "9rem" },
  { name: "node", label: "Column of the sensors’ names", width: "9rem" },
  { name: "event", label: "What marks messages that must not be missed", example: "priority=high", width: "10rem" },
  { name: "metric", label: "Quantity, where one column has several", width: "9rem" },
  {
    name: "date-order",
    label: "03/04 is",
    options: { "": "found out", "day-month-year": "in April", "month-day-year": "in March" },
  },
  { name: "timezone", label: "Time zone", example: "Europe/Berlin", width: "10rem" },
  { name: "decimal", label: "1.234 is", options: { "": "found out", point: "between 1 and 2", comma: "above 1000" } },
];

const FIELDS_BY_NAME = new Map([...DEPLOYMENT_FIELDS, ...ADVANCED_FIELDS, ...LOG_FORMAT_FIELDS].map((field) => [field.name, field]));

/** Occurs in a log's notes if each column may be a node. */
export const ALL_COLUMNS_OPTION = "--value all";

/** Field values for command-line abbreviations. */
const VALUE_ALIASES: { readonly [typed: string]: string } = { dmy: "day-month-year", mdy: "month-day-year" };
/** An option with its value, if any: "all" is a value, but "changes" in "--timezone changes nothing" is not. */
const OPTION_PATTERN = /--([a-z]+(?:-[a-z]+)*)(?: ("[^"]+"|all|dmy|mdy|point|comma|[A-Z]+\b(?!\/)|[A-Z]\w+\/\w+))?/g;

/** Replaces command-line options in a message with the labels of their fields. */
export function optionsToFieldNames(sentence: string): string {
  return sentence.replace(OPTION_PATTERN, (typed, name: string, value?: string) => {
    const field = FIELDS_BY_NAME.get(name);
    if (field === undefined) return typed;
    // A word such as COLUMN is a placeholder.
    if (value === undefined || /^[A-Z]+$/.test(value)) return `“${field.label}”`;
    const choice = field.options?.[VALUE_ALIASES[value] ?? value];
    return choice === undefined ? `“${value.replaceAll('"', "")}” in “${field.label}”` : `“${field.label} ${choice}”`;
  });
}
