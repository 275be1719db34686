/** One of the example files embedded in a page. */

import { readEmbeddedPart } from "../embedded-parts.ts";
import type { FormValues } from "./log-form.ts";

export interface PageExample {
  /** Its button's label. */
  readonly title: string;
  /** Preset form values, such as the alarm, by field name. */
  readonly presets: FormValues;
}

/** Returns the example with this file's name and content, if any. */
export async function findExample(file: {
  readonly name: string;
  readonly text: string;
}): Promise<PageExample | undefined> {
  const buttons = [...document.querySelectorAll<HTMLElement>("[data-example]")];
  const button = buttons.find(({ dataset }) => dataset.name === file.name);
  if (button === undefined || (await readEmbeddedPart(button.dataset.example!)) !== file.text) return undefined;
  return { title: button.textContent, presets: JSON.parse(button.dataset.known ?? "null") ?? {} };
}
