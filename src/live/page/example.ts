/** One of the example files embedded in a page. */
import type { Answers } from "./fields.ts";
import { unpacked } from "./unpacked.ts";

export interface ShownExample {
  /** Its button's label. */
  readonly title: string;
  /** Preset form values, such as the alarm, by field name. */
  readonly known: Answers;
}

/** Returns the example with this file's name and content, if any. */
export async function exampleOf(file: {
  readonly name: string;
  readonly text: string;
}): Promise<ShownExample | undefined> {
  const buttons = [...document.querySelectorAll<HTMLElement>("[data-example]")];
  const button = buttons.find(({ dataset }) => dataset.name === file.name);
  if (button === undefined || (await unpacked(button.dataset.example!)) !== file.text) return undefined;
  return { title: button.textContent!, known: JSON.parse(button.dataset.known ?? "null") ?? {} };
}
