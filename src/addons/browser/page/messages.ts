/**
 * Message protocol between a page and the simulation engine in its workers. Messages are plain data, never code.
 * Each {@link EngineRequest} has an id chosen by the page, which every {@link EngineResponse} repeats. The last response to a request is
 * `done` or `refused`.
 */

import type { Table } from "../../../../reports/answer/answer.ts";
import type { RunResult } from "../../../run/result/result.ts";
import type { LogTime } from "../../../run/text/time-format.ts";
import type { JobResult, SweepJob } from "../../../study/job.ts";
import type { ResultCache } from "../../../study/store/memory-store.ts";
import type { AdviceInput } from "../../advise/page-api.ts";
import type { ColumnQuestion, LogHints } from "../../importers/api.ts";
import type { TraceChunk } from "./trace-chunk.ts";

export * from "./trace-chunk.ts";

export type { LogTime };

export const DEFAULT_SCENARIO_NAME = "scenario.yaml";
/** The part of the standalone page that holds the file of `resonance new scenario`. */
export const STARTER_PART = "new-scenario";

/** What to simulate, like `resonance run FILE --set … --seed …`. */
export interface RunSpec {
  /** Scenario text. */
  readonly scenario: string;
  /** The name of its file, for messages and commands. Default: {@link DEFAULT_SCENARIO_NAME}. */
  readonly name?: string;
  /** `--set` overrides: "radio.leaves.pollInterval=5s". */
  readonly set?: readonly string[];
  /** Number of trailing overrides that come from the what-if controls. Default: 0. */
  readonly moved?: number;
  /** Default: the scenario's. */
  readonly seed?: string;
  /** The number of seeds of the report that it came from. The what-if panel uses those of a sweep too. */
  readonly seeds?: number;
  /** Contents of the scenario's input files, by their names in it. */
  readonly files?: { readonly [path: string]: string };
  /** Protocols that the animation shows first. Default: chosen automatically. */
  readonly protocols?: readonly string[];
  /** How this differs from the advice or the sweep that it came from, as text, if it does. */
  readonly unlike?: string;
}

/** The name under which a scenario is saved. With changes it is another, so that their command cannot run the original by mistake. */
export function savedName({ name = DEFAULT_SCENARIO_NAME, moved = 0 }: RunSpec): string {
  return moved === 0 ? name : name.replace(/(?:-changed)?(\.\w+)$/, "-changed$1");
}

/** A change of the controls, as a scenario's overrides before and after it. */
export type ControlChange = { readonly [when in "before" | "after"]: Pick<RunSpec, "scenario" | "set"> };

/** A typed text with the changes of the controls. */
export interface MergedText {
  readonly scenario: string;
  /** The paths of the settings that it has from the controls. */
  readonly taken: readonly string[];
  /** The paths of those that the controls changed, but that conflict with the text. */
  readonly dropped: readonly string[];
  /** If not, nothing was merged. */
  readonly isParsed: boolean;
}

export interface AdviceRequest {
  readonly log: UploadedLog;
  readonly input: AdviceInput;
  /** Unit of the readings. */
  readonly unit?: string | undefined;
}

export type EngineRequest = { readonly id: number } & (
  | { readonly kind: "open"; readonly asked: RunSpec }
  /** Lists the adjustable settings. */
  | { readonly kind: "settings"; readonly asked: RunSpec }
  /** Writes the overrides into the scenario's text. */
  | { readonly kind: "text"; readonly asked: RunSpec }
  /** Writes changes of the controls into a typed text. */
  | { readonly kind: "merge"; readonly asked: RunSpec; readonly changes: readonly ControlChange[] }
  /** Runs every protocol on one seed. */
  | { readonly kind: "run"; readonly asked: RunSpec }
  /** Runs one protocol on one seed, with animation data. */
  | { readonly kind: "film"; readonly asked: RunSpec; readonly protocol: string }
  /** Runs every protocol on `worlds` seeds, like `resonance sweep`. */
  | {
      readonly kind: "judge";
      readonly asked: RunSpec;
      readonly worlds: number;
      /** The scenario before the changes, which runs on the same seeds. */
      readonly baseline?: RunSpec | undefined;
      /** Those of an earlier response, which are not simulated again. */
      readonly baselineRuns?: ResultCache | undefined;
    }
  /** Lists a scenario's input files. */
  | { readonly kind: "files"; readonly scenario: string }
  | { readonly kind: "unpack"; readonly file: UploadedArchive }
  /** Like `resonance inspect LOG`. */
  | { readonly kind: "inspect"; readonly log: UploadedLog }
  /** Like `resonance advise MESH-FILE`, without simulation. Only `done` is sent if no file is a mesh. */
  | { readonly kind: "mesh"; readonly mesh: UploadedMesh }
  /** Like `resonance advise LOG`. */
  | ({ readonly kind: "advise" } & AdviceRequest)
  /** A study's job, delegated to a nested worker. */
  | { readonly kind: "simulate"; readonly job: SweepJob; readonly files: RunSpec["files"] }
  /** Cancels the request with this id. */
  | { readonly kind: "stop" }
);

/** Requests about uploaded files, which are handled asynchronously. */
export type UploadRequest = Extract<
  EngineRequest,
  { readonly kind: "files" | "unpack" | "inspect" | "mesh" | "advise" }
>;

export type WithoutId<One> = One extends unknown ? Omit<One, "id"> : never;
/** A request before it gets its id. */
export type RequestBody = Exclude<WithoutId<EngineRequest>, { readonly kind: "stop" }>;

/** The page's interface to the engine. */
export interface Engine {
  /**
   * Sends a request. The last response is `done` or `refused`.
   * @returns a function that cancels the request, after which only `done` follows
   */
  readonly ask: (request: RequestBody, onAnswer: (answer: EngineResponse) => void) => () => void;
}

export type EngineResponse = { readonly id: number } & (
  | ({ readonly kind: "site" } & SiteLayout)
  | ({ readonly kind: "settings" } & AdjustableSettings)
  | { readonly kind: "text"; readonly scenario: string }
  | ({ readonly kind: "merged" } & MergedText)
  /** Fraction done. */
  | { readonly kind: "progress"; readonly done: number }
  | ({ readonly kind: "reel" } & TraceChunk)
  | { readonly kind: "ran"; readonly result: RunResult }
  | ({ readonly kind: "judged" } & ComparisonUpdate)
  /** The scenario with its file paths reduced to base names, and those names. */
  | { readonly kind: "files"; readonly scenario: string; readonly names: readonly string[] }
  | ({ readonly kind: "unpacked" } & UnpackResult)
  | ({ readonly kind: "inspected" } & LogDescription)
  | ({ readonly kind: "mesh" } & MeshDescription)
  /** Status text. */
  | { readonly kind: "doing"; readonly words: string }
  /** An intermediate finding. */
  | { readonly kind: "found"; readonly words: string }
  /** Sent repeatedly, with increasing confidence. */
  | ({ readonly kind: "advised" } & AdviceView)
  | { readonly kind: "simulated"; readonly result: JobResult }
  | { readonly kind: "done" }
  /** Error messages with remedies, as on the command line. For a log that leaves questions open, also these as data. */
  | { readonly kind: "refused"; readonly problems: readonly string[]; readonly questions?: readonly ColumnQuestion[] }
);

/** Analysis of an uploaded mesh. */
export interface MeshDescription {
  /** The assumptions made. */
  readonly assumptions: string;
  /** Answers derived from the graph. */
  readonly answers: readonly { readonly question: string; readonly answer: string }[];
  /** Candidate gateways. */
  readonly nodes: readonly string[];
  readonly gateways: readonly string[];
  /** Source files: the links, then the positions if separate. */
  readonly files: readonly string[];
  /** Whether positions are missing. */
  readonly lacksPositions: boolean;
  /** A scenario for the mesh, or the reason why there is none. */
  readonly asked: RunSpec | string;
}

/** Node positions and roles: the first response to `open` and `film`. */
export interface SiteLayout {
  readonly title: string;
  readonly durationUs: number;
  /** The start of the measured time. Default: 0. */
  readonly warmupUs?: number | undefined;
  readonly nodes: readonly SiteNode[];
  /** For topologies defined by links: [from, to, from, to …]. */
  readonly links?: readonly number[];
  /** If nodes move; only in response to `open`. `nodes` then has the positions at time 0. */
  readonly movement?: SiteMovement;
  /** Typical sampling period, if known. */
  readonly samplePeriodUs?: number;
  /** Onset of the first alarm after the warm-up, if any. */
  readonly firstAlarmUs?: number;
  /** The node that must receive alarms. Default: the gateways. */
  readonly listener?: number;
  /** Absent: times are shown relative to the start of the run. */
  readonly log?: LogTime;
  /** Whether nodes repair failed routes. */
  readonly seeksRoutes?: boolean;
  /** Injected faults, if any. */
  readonly faults?: FaultTimeline | undefined;
  /** All protocols run a language model, so tokens matter instead of alarms. */
  readonly writes?: true;
  readonly protocols: readonly { readonly name: string; readonly label: string }[];
}

/** Positions at equal intervals, from time 0 to the end of the run. */
export interface SiteMovement {
  readonly stepUs: number;
  /** Whether the steps are longer than the channel's, to bound memory. */
  readonly isCoarse: boolean;
  /** By node, unless it stands: [x, y, x, y …] relative to time 0, since float32 is too coarse for map coordinates. */
  readonly offsetsM: readonly (Float32Array | undefined)[];
  /** Of the rectangle around the tracks. */
  readonly corners: readonly Point[];
}

export type Point = Pick<SiteNode, "x" | "y">;

export interface SiteNode {
  readonly name: string;
  /** Display name of a computer that runs a language model: "Mac mini M4". */
  readonly machine?: string;
  readonly role: "gateway" | "relay" | "leaf" | "node";
  readonly isOnMains: boolean;
  /** Radio duty cycling; default `always`. An `asleep` node receives only by polling. */
  readonly listens?: "always" | "now and then" | "asleep";
  /** Metres; unitless layout coordinates for topologies defined by links. */
  readonly x: number;
  readonly y: number;
  /** The height in metres, which the plan view does not show. */
  readonly z?: number | undefined;
  readonly floor?: number | undefined;
  /** The height of a storey, if the site has floors. */
  readonly floorHeightM?: number | undefined;
}

/** The most influential settings, for sliders and switches. */
export interface AdjustableSettings {
  /** The scenario's title. */
  readonly title: string;
  /** Most influential first. A setting's overrides precede those of settings that depend on it. */
  readonly settings: readonly AdjustableSetting[];
  /** The scenario's sections that a page does not run, such as `sweep`. */
  readonly omitted: readonly string[];
  /** Overrides that keep the scenario's warm-up and routing where other faults or gateways would change them, or have them asked for. */
  readonly inherited: readonly string[];
  /** Number of sensing nodes; `null` if files determine it. */
  readonly nodes: number | null;
  /** `null` if a log determines it. */
  readonly durationUs: number | null;
}

export interface AdjustableSetting {
  /** "listening interval" */
  readonly name: string;
  /** Prefix for a step's label: "Listening". Default: `name`. */
  readonly doing?: string;
  /** One-sentence explanation. */
  readonly about?: string;
  /** Whether the steps are ascending rather than categorical. */
  readonly isOrdered: boolean;
  /** At least two. */
  readonly steps: readonly SettingStep[];
  /** Index of the scenario's own step. */
  readonly own: number;
  /** Shown only while the setting at this index is at this step. */
  readonly onlyWith?: { readonly setting: number; readonly step: number };
}

export interface SettingStep {
  /** "every 5 s" */
  readonly label: string;
  /** Appended to {@link RunSpec.set}; empty for the scenario's own value. */
  readonly set: readonly string[];
}

/** A run that illustrates a table entry. */
export interface Scene {
  /** With the run's seed and the table's settings. */
  readonly asked: RunSpec;
  /** Shown side by side: the first missed an alarm, the others did better. */
  readonly protocols: readonly string[];
}

/** A recommendation, worded as on the command line. */
export interface AdviceView {
  /** Set on the last response only; `false` if the search ended early. */
  readonly isFinal?: boolean;
  /** A sentence that names the log, its column and the alarm. */
  readonly subject: string;
  readonly headline: string;
  /** One column per protocol, best first. */
  readonly table: Table;
  /** Its figures and the conclusion, for saving. */
  readonly csv: string;
  /** Per protocol: a run with a missed alarm, or `null`. */
  readonly scenes: readonly (Scene | null)[];
  readonly sentences: readonly string[];
  /** What more suppression would miss, with a run that shows it; `null` if unknown. */
  readonly silence: { readonly words: string; readonly scene: Scene } | null;
  /** The underlying scenario with the recommended settings and the log. */
  readonly asked: RunSpec;
}

/** What repeats a comparison in a terminal. */
export interface RepeatRecipe {
  /** The scenario's text, with all changes written into it. */
  readonly scenario: string;
  /** Prints the finished table, once that text is saved under its {@link savedName}. */
  readonly command: string;
}

/** What `resonance sweep` prints first, with the changes against a baseline. */
export interface ComparisonSummary extends RepeatRecipe {
  /** The site, the seeds and the limits. */
  readonly site: string;
  readonly table: Table;
  /** Its figures and the conclusion, for saving. */
  readonly csv: string;
  readonly footnote: string;
  /** The conclusion, as a terminal words it. */
  readonly sentences: readonly string[];
  /** A line for each of the table's columns, on what it means. */
  readonly meanings: readonly string[];
  readonly warnings: readonly string[];
  /** The derived settings, each with its reason. */
  readonly derived: readonly string[];
  /** A run for each protocol that missed an alarm. */
  readonly scenes: readonly { readonly label: string; readonly scene: Scene }[];
}

/** The comparison of protocols after some seeds. */
export interface ComparisonUpdate extends ComparisonSummary {
  /** Number of seeds; 0 for a preview from the start of the first run. */
  readonly worlds: number;
  /** Digests of the first seed, by protocol. */
  readonly digests: { readonly [protocol: string]: string };
  /** The baseline's runs so far. Without a baseline, they are the scenario's own. */
  readonly baselineRuns: ResultCache;
}

/** An entry of a scenario's `faults`, as written. */
export interface FaultEntry {
  readonly [setting: string]: unknown;
}

export interface TimedFaultEntry {
  readonly entry: FaultEntry;
  /** Start time; absent for random faults. */
  readonly atUs?: number | undefined;
}

/** An interval in which a node is down, or is jammed or cut off. */
export interface FaultInterval {
  readonly what: "down" | "jammed";
  readonly node: number;
  readonly fromUs: number;
  /** `Infinity`: until the end. */
  readonly untilUs: number;
}

export interface FaultTimeline {
  readonly entries: readonly TimedFaultEntry[];
  /** The intervals drawn on the map. */
  readonly intervals: readonly FaultInterval[];
}

export interface UploadedLog extends UploadedText {
  /** Parsing options, as for `resonance inspect`. */
  readonly hints: LogHints;
}

/** A text file that the user gave to the page. */
export interface UploadedText {
  readonly name: string;
  readonly text: string;
}

/** Files that together describe a mesh: links in one; positions, names and hardware in another. */
export interface UploadedMesh {
  readonly files: readonly UploadedText[];
  /** Default: from the files, or else the central node. */
  readonly gateway?: string | undefined;
}

/** How a log was parsed. */
export interface LogDescription {
  /** As printed by the command line. */
  readonly text: string;
  /** Warnings. */
  readonly notes: readonly string[];
  /** One-line summary; absent for text logs. */
  readonly gist?: string;
  /** The column or quantity that is read; absent for text logs. */
  readonly quantity?: string;
  /** Number of sensors, if the log distinguishes them. */
  readonly sensors?: number;
}

/** A packed file: gzip, zip, a workbook or Parquet. */
export interface UploadedArchive {
  readonly name: string;
  readonly content: Blob;
  /** The archive member or sheet, if there are several. */
  readonly part?: string | undefined;
}

/** The unpacked text in its original encoding, or the parts to choose from. */
export type UnpackResult = { readonly content: Blob } | { readonly parts: readonly string[] };
