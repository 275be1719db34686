/** What of a scenario file can affect its results. */
import { parse } from "yaml";

export interface ScenarioContent {
  readonly protocols: { readonly [name: string]: object | null };
  readonly [setting: string]: unknown;
}

/** Drops comments, layout, title and description, so that rewording them needs no rerun. */
export function parseContent(text: string): ScenarioContent {
  const { title: _title, description: _description, ...content } = parse(text);
  // Unshares YAML aliases, so that an override changes one place only.
  return JSON.parse(JSON.stringify(content));
}
