/** What `init` and `inspect` learn about labelled recordings. */
import { LogError } from "../../../input/log/log-error.ts";

/** The flags that settle what the files leave open. */
export interface RecordingHints {
  /** A column, or a part of the path: `folder`, `folder:1`, `name`, `name:2`. */
  readonly state?: string | undefined;
  /** Like `state`, or `file`. */
  readonly group?: string | undefined;
  readonly channels?: readonly string[] | undefined;
  readonly rateHz?: number | undefined;
  /** The path of a table of labelled intervals. */
  readonly labels?: string | undefined;
}

/** Settings of the sensor `windows`, without `file` and `window`. Those left out keep their defaults. */
export interface InferredSettings {
  readonly channels: readonly string[];
  readonly rateHz: number;
  readonly resample?: boolean | undefined;
  readonly state?: string | undefined;
  /** As given in the hints. */
  readonly labels?: string | undefined;
  readonly node?: string | undefined;
  readonly group?: string | undefined;
  readonly heldOut?: readonly string[] | undefined;
}

export interface RecordingSummary {
  readonly name: string;
  readonly group: string;
  /** Empty if it is unlabelled, or labelled by a table of intervals. */
  readonly states: readonly string[];
  /** Its own rate, before any resampling. */
  readonly rateHz: number;
  readonly samples: number;
  readonly durationS: number;
}

export interface RecordingsDescription {
  readonly sensor: InferredSettings;
  readonly recordings: readonly RecordingSummary[];
  /** What was inferred, in whole sentences. Skipped files are among the diagnostics of the sensor. */
  readonly notes: readonly string[];
}

/** All that a readable set leaves open, with its files, which `inspect` can still list. */
export class AmbiguousSetError extends LogError {
  readonly questions: readonly LogError[];
  readonly files: readonly { readonly name: string; readonly columns: readonly string[] }[];

  constructor(questions: readonly LogError[], files: AmbiguousSetError["files"]) {
    const cause = questions.map(({ found }) => found).join(". ");
    super({ path: questions[0].path, cause, cure: questions.map(({ expected }) => expected).join(". ") });
    this.questions = questions;
    this.files = files.map(({ name, columns }) => ({ name, columns }));
  }
}
