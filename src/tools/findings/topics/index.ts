/** The short pages beside the paper. */

import type { Results } from "../summary.ts";
import { ACCELERATORS } from "./accelerators.ts";
import { ALIGNMENT } from "./alignment.ts";
import { CLAIMS } from "./claims.ts";
import { MEANING } from "./meaning.ts";
import { PHASE_LOCK } from "./phase-lock.ts";
import type { Topic } from "./topic.ts";
import { TRAINED_ENCODERS } from "./trained-encoders.ts";
import { WHOLE_SYSTEM } from "./whole-system.ts";

export const TOPICS: readonly Topic[] = [
  WHOLE_SYSTEM,
  MEANING,
  ACCELERATORS,
  TRAINED_ENCODERS,
  ALIGNMENT,
  PHASE_LOCK,
  CLAIMS,
];

/** The page that reports a study, if one does. */
export const topicOf = (study: string): Topic | undefined =>
  TOPICS.find(({ studies }) => (studies as readonly string[]).includes(study));

/** The pages' sections of docs/findings-data.md. */
export function renderTopicData(results: Results): string {
  const sections = TOPICS.flatMap(({ name, title, write }) => {
    const { data } = write(results);
    return data === undefined
      ? []
      : `## ${title}\n\nThese are the data behind [the short page](findings/${name}.md). ${data}`;
  });
  return sections.join("\n\n");
}
