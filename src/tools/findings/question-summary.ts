/** The stored results of a question: by row and protocol, the chosen settings and their runs on fresh seeds. */
import type { LimitStatus } from "../../study/conclusion/index.ts";
import type { Parameters } from "../../study/study.ts";
import { has, read } from "../project.ts";
import type { Provenance, QuestionDefinition, Variation } from "./definition.ts";
import { parseContent } from "./scenario-content.ts";

export interface Choice {
  readonly settings: Parameters;
  /** Whether its means met the limits while tuning. If not, it is the setting that came nearest. */
  readonly qualifies: boolean;
}

export interface Tuning {
  /** Of the scenario and the grid. A change of the models calls for a new confirmation, but keeps the choice. */
  readonly hash: string;
  readonly cpuS: number;
  readonly seeds: number;
  /** The number of simulated settings. */
  readonly tried: number;
  readonly chosen: Choice;
  /** The choices under other limits. */
  readonly byLimit: { readonly [limit: string]: Choice };
}

/** The stored choice that a variation runs with. */
export const choiceFor = (tuning: Tuning | undefined, { limit }: Variation): Choice | undefined =>
  limit === undefined ? tuning?.chosen : tuning?.byLimit[limit];

export interface LimitResult {
  readonly text: string;
  readonly metric: string;
  readonly mean: number | null;
  readonly status: LimitStatus;
  readonly isMetByMean: boolean;
}

/** One protocol at one setting, on the fresh seeds. */
export interface Measurement {
  readonly provenance: Provenance;
  readonly cpuS: number;
  readonly nodes: number;
  readonly warmupS: number;
  readonly durationS: number;
  readonly limits: readonly LimitResult[];
  /** The codes of its warnings. */
  readonly warnings: readonly string[];
  readonly bySeed: { readonly [metric: string]: readonly (number | null)[] };
}

export interface ProtocolSummary {
  tuning?: Tuning;
  confirmed?: Measurement;
  varied?: { [variation: string]: Measurement };
}

export interface QuestionSummary {
  rows: { [row: string]: { [protocol: string]: ProtocolSummary } };
}

export const questionPath = (name: string) => `src/tools/findings/summaries/questions/${name}.json`;

/** A question's summary, without the rows, protocols and variations that it no longer has; empty if it has never run. */
export function readQuestion(name: string, question: QuestionDefinition): QuestionSummary {
  const summary: QuestionSummary = has(questionPath(name)) ? JSON.parse(read(questionPath(name))) : { rows: {} };
  const protocols = Object.keys(parseContent(read(question.file)).protocols);
  keepOnly(summary.rows, (row) => row in question.rows);
  for (const [rowName, row] of Object.entries(summary.rows)) {
    const { only = protocols, variations = {}, settingsOf } = question.rows[rowName];
    keepOnly(row, (protocol) => only.includes(protocol));
    for (const [protocol, stored] of Object.entries(row)) {
      if (settingsOf !== undefined) delete stored.tuning;
      keepOnly(
        stored.varied ?? {},
        (label) => label in variations && (variations[label].only ?? only).includes(protocol),
      );
    }
  }
  return summary;
}

function keepOnly(record: { [key: string]: unknown }, isKept: (key: string) => boolean): void {
  for (const key of Object.keys(record)) if (!isKept(key)) delete record[key];
}
