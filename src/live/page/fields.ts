/** A form field for a command-line option. */
import { make } from "../dom.ts";

export interface FormField {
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
      const why = about === undefined ? [] : [make("small", {}, about)];
      return make("label", {}, make("span", {}, label), this.#inputs.get(name)!, ...why);
    });
    this.element = make("div", { class: "log-fields" }, ...labels);
  }

  set(name: string, value: string): void {
    this.#inputs.get(name)!.value = value;
  }

  /** Sets a field's placeholder. */
  hint(name: string, text: string): void {
    (this.#inputs.get(name) as HTMLInputElement).placeholder = text;
  }

  get answers(): FormValues {
    const entries = Array.from(this.#inputs, ([name, { value }]) => [name, value.trim()] as const);
    return Object.fromEntries(entries.filter(([, text]) => text !== ""));
  }
}

function createInput({ name, example, width, options }: FormField, value: string): HTMLInputElement | HTMLSelectElement {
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
