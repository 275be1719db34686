/** Form fields about an uploaded log and its deployment, one per command-line option. */
import { make } from "../dom.ts";

interface FormField {
  /** The option's name without dashes. */
  readonly name: string;
  readonly label: string;
  /** Placeholder value. */
  readonly example?: string;
  readonly width?: string;
  /** One-sentence help. */
  readonly about?: string;
  /** Labels by value, for a drop-down list. */
  readonly options?: { readonly [value: string]: string };
}

/** Values by field name; empty fields are omitted. */
export type FormValues = { readonly [name: string]: string | undefined };

export class FieldSet {
  readonly element: HTMLElement;
  readonly #inputs: ReadonlyMap<string, HTMLInputElement | HTMLSelectElement>;

  constructor(fields: readonly FormField[], initial: FormValues) {
    this.#inputs = new Map(fields.map((field) => [field.name, createInput(field, initial[field.name] ?? "")]));
    const labels = fields.map(({ name, label, about }) => {
      const help = about === undefined ? [] : [make("small", {}, about)];
      return make("label", {}, make("span", {}, label), this.#inputs.get(name)!, ...help);
    });
    this.element = make("div", { class: "log-fields" }, ...labels);
  }

  set(name: string, value: string): void {
    this.#inputs.get(name)!.value = (name === "date-order" && VALUE_ALIASES[value]) || value;
  }

  setPlaceholder(name: string, text: string): void {
    (this.#inputs.get(name) as HTMLInputElement).placeholder = text;
  }

  get values(): FormValues {
    const entries = Array.from(this.#inputs, ([name, { value }]) => [name, value.trim()] as const);
    return Object.fromEntries(entries.filter(([, text]) => text !== ""));
  }
}

function createInput(
  { name, example, width, options }: FormField,
  value: string,
): HTMLInputElement | HTMLSelectElement {
  if (options === undefined) {
    const input = make("input", { name, placeholder: example === undefined ? "" : `such as ${example}` });
    if (width !== undefined) input.style.width = width;
    input.value = value;
    return input;
  }
  const choices = Object.entries(options).map(([key, text]) => make("option", { value: key }, text));
  const select = make("select", { name }, ...choices);
  select.value = value;
  return select;
}

/** Options of `resonance advise`. */
export const DEPLOYMENT_FIELDS: readonly FormField[] = [
  { name: "alarm", label: "Which readings are alarms?", example: ">62 °C", width: "12rem" },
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
  { name: "event", label: "Marker for messages that must not be missed", example: "priority=high", width: "10rem" },
  { name: "end-time", label: "Column of the all-clears’ own times", width: "9rem" },
  { name: "metric", label: "Quantity, where one column has several", width: "9rem" },
  {
    name: "date-order",
    label: "03/04 is",
    options: {
      "": "detect",
      "day-month-year": "in April",
      "month-day-year": "in March",
      "year-month-day": "year and month",
    },
  },
  { name: "timezone", label: "Time zone", example: "Europe/Berlin", width: "10rem" },
  { name: "decimal", label: "1.234 is", options: { "": "detect", point: "between 1 and 2", comma: "above 1000" } },
  {
    name: "far-readings",
    label: "Readings far from the rest are",
    options: { "": "ask", faults: "faults", events: "real events" },
  },
  {
    name: "between-rows",
    label: "Between rows, values are",
    options: { "": "ask", held: "held", missing: "missing" },
  },
];

const FIELDS_BY_NAME = new Map(
  [...DEPLOYMENT_FIELDS, ...ADVANCED_FIELDS, ...LOG_FORMAT_FIELDS].map((field) => [field.name, field]),
);

/** Field values for command-line abbreviations. */
const VALUE_ALIASES: { readonly [match: string]: string } = {
  dmy: "day-month-year",
  mdy: "month-day-year",
  ymd: "year-month-day",
};
/** An option with its value, if any: "all" is a value, but "changes" in "--timezone changes nothing" is not. */
const OPTION_PATTERN =
  /--([a-z]+(?:-[a-z]+)*)(?: ("[^"]+"|(?:'[^']*'|\\')+|all|dmy|mdy|point|comma|[A-Z]+\b(?!\/)|[A-Z]\w+\/\w+))?/g;

/** Replaces command-line options in a message with the labels of their fields. */
export function optionsToFieldNames(sentence: string): string {
  return sentence.replace(OPTION_PATTERN, (match, name: string, value?: string) => {
    const field = FIELDS_BY_NAME.get(name);
    if (field === undefined) return match;
    // A word such as COLUMN is a placeholder.
    if (value === undefined || /^[A-Z]+$/.test(value)) return `“${field.label}”`;
    const choice = field.options?.[VALUE_ALIASES[value] ?? value];
    return choice === undefined
      ? `“${value.replace(/"([^"]*)"|'([^']*)'|\\(')/g, "$1$2$3")}” in “${field.label}”`
      : `“${field.label} ${choice}”`;
  });
}
