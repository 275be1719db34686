/** What of a scenario file can affect its results. */
import { isDeepStrictEqual } from "node:util";
import { parse } from "yaml";
import { IDEAL_ENVIRONMENT } from "../../../models/channel/environments.ts";

export interface ScenarioContent {
  readonly protocols: { readonly [name: string]: object | null };
  readonly [setting: string]: unknown;
}

/** Drops comments, layout, title and description, so that rewording them needs no rerun. The ideal channel sets nothing either. */
export function parseContent(text: string): ScenarioContent {
  const { title: _title, description: _description, ...content } = parse(text);
  if (isDeepStrictEqual(content.channel, { environment: IDEAL_ENVIRONMENT })) delete content.channel;
  // Unshares YAML aliases, so that an override changes one place only.
  return JSON.parse(JSON.stringify(content));
}
