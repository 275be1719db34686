/** How the paper's experiments are declared. A question is tuned, confirmed and varied; a study is one sweep. */
import type { TrainedFile } from "../../features/train/index.ts";
import type { Study } from "../../study/study.ts";

/** One `resonance sweep`, and what is stored of it. */
export interface StudyDefinition {
  readonly file: string;
  /** As `--set`, `--only` and `--seeds`. Paths are relative to the project's root. */
  readonly set?: readonly string[] | undefined;
  readonly only?: readonly string[];
  readonly seeds?: number;
  /** A public recording under `RESONANCE_DATA`, which replaces `sensor.file`. */
  readonly recording?: string;
  /** Overrides that put every encoder's model under `out/findings/models/`. They are trained first, without `set`, so that studies can share them. */
  readonly training?: readonly string[] | undefined;
  readonly measure: (study: Study, models: readonly TrainedFile[]) => object;
}

/** What a result was measured with. */
export interface Provenance {
  /** The hash of the scenario's content, its shipped input files and the flags of the sweep. */
  readonly scenario: string;
  readonly version: string;
  /** The length of the list of result changes, which only grows at its end. It can grow within a version. */
  readonly changeCount: number;
}

/** The scenario's `sweep` is the tuning grid, its `repeat` the seeds that choose, and its `verdict` has absolute limits. */
export interface QuestionDefinition {
  readonly file: string;
  readonly rows: { readonly [name: string]: Row };
  /** Names the fresh seeds, in place of the scenario's `seed`. Change it if their results have influenced the grid. */
  readonly freshSeed?: string;
  /** Overrides on fresh seeds, such as a warm-up that is too long for the whole grid. */
  readonly freshSet?: readonly string[];
  /** Paths of metrics to store beside the usual ones. */
  readonly metrics?: readonly string[];
}

/** One condition under which the protocols are compared. */
export interface Row {
  /** As `sweep --set`: one value fixes a setting, and several replace its grid. */
  readonly set?: readonly string[];
  /** Default: all protocols. */
  readonly only?: readonly string[];
  /** The number of fresh seeds. */
  readonly seeds: number;
  /** An earlier row whose chosen settings are carried over, instead of tuning this one. */
  readonly settingsOf?: string;
  /** By a name that completes "with …". */
  readonly variations?: { readonly [name: string]: Variation };
}

/** A changed assumption. Protocols and seeds default to the row's. */
export interface Variation extends Partial<Pick<Row, "only" | "seeds">> {
  /** Applied after the chosen settings, which are not tuned again. */
  readonly set?: readonly string[];
  /** Replaces the limit on the same metric. The settings are chosen again, from the runs of the tuning. */
  readonly limit?: string;
}

/** `tune` also confirms what it chose. */
export type Mode = "tune" | "confirm" | "vary";

export type Questions = { readonly [name: string]: QuestionDefinition };
export type Studies = { readonly [name: string]: StudyDefinition };

/** A tighter and a looser limit than the usual 3 s. Tuning always stores the choices for them. */
export const TIGHT_LATENCY = "p90 latency <= 1 s";
export const LOOSE_LATENCY = "p90 latency <= 10 s";
