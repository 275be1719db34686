/** A form field for a command-line option. */
import { make } from "../dom.ts";

export interface Field {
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
export type Answers = { readonly [name: string]: string | undefined };

export class FieldSet {
  readonly element: HTMLElement;
  readonly #inputs: ReadonlyMap<string, HTMLInputElement | HTMLSelectElement>;

  constructor(fields: readonly Field[], known: Answers) {
    this.#inputs = new Map(fields.map((field) => [field.name, inputFor(field, known[field.name] ?? "")]));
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
  hint(name: string, words: string): void {
    (this.#inputs.get(name) as HTMLInputElement).placeholder = words;
  }

  get answers(): Answers {
    const said = Array.from(this.#inputs, ([name, { value }]) => [name, value.trim()] as const);
    return Object.fromEntries(said.filter(([, text]) => text !== ""));
  }
}

function inputFor({ name, example, width, options }: Field, value: string): HTMLInputElement | HTMLSelectElement {
  if (options === undefined) {
    const input = make("input", { name, placeholder: example === undefined ? "" : `such as ${example}` });
    if (width !== undefined) input.style.width = width;
    input.value = value;
    return input;
  }
  const choices = Object.entries(options).map(([key, words]) => make("option", { value: key }, words));
  const select = make("select", { name }, ...choices);
  select.value = value;
  return select;
}
