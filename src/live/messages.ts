/**
 * Messages between a page and the engine in its workers: plain data, all that drawing, asking and simulating know of each other.
 *
 * A page sends a {@link Request} with a number of its own choice; each {@link Answer} carries that number. The last answer to a request
 * is `done` or `refused`. What comes from a page is data, never code.
 */
import type { LogTime } from "../experiment/explain/times.ts";
import type { RunResult } from "../experiment/result.ts";
import type { Said } from "../library/advise/said.ts";
import type { SweepAnswer, SweepJob } from "../library/sweep/port.ts";
import type { FaultsShown } from "./faults.ts";
import type { GivenLog, GivenMesh, GivenPacked, LogShown, Unpacked } from "./given.ts";
import type { Reel } from "./reel.ts";

export * from "./faults.ts";
export * from "./given.ts";
export * from "./reel.ts";

export type { LogTime };

/** What is to be simulated: as `resonance run FILE --set … --seed …`. */
export interface Asked {
  /** The text of the scenario file. */
  readonly scenario: string;
  /** Each as after `--set`: "radio.leaves.pollInterval=5s". */
  readonly set?: readonly string[];
  /** So many of these, the last ones, somebody has moved who asked "what if?"; left out: none. */
  readonly moved?: number;
  /** Left out: the scenario's. */
  readonly seed?: string;
  /** The texts of files that the scenario names, by the names that it has for them. */
  readonly files?: { readonly [path: string]: string };
  /** With which protocols its film begins; left out: with those that the film chooses. */
  readonly protocols?: readonly string[];
  /** What is different from the advice that led here, for people; left out: nothing is, or there was no advice. */
  readonly unlike?: string;
}

export interface AdviceWanted {
  readonly log: GivenLog;
  readonly said: Said;
  /** Of the readings. */
  readonly unit?: string | undefined;
  /** The engine's script, for workers that help; left out: one worker does it all. */
  readonly script?: string;
}

export type Request = { readonly id: number } & (
  | { readonly kind: "open"; readonly asked: Asked }
  /** What of the scenario decides, and can be moved. */
  | { readonly kind: "settings"; readonly asked: Asked }
  /** One world, every protocol. */
  | { readonly kind: "run"; readonly asked: Asked }
  /** One world and one protocol, with all that a film shows. */
  | { readonly kind: "film"; readonly asked: Asked; readonly protocol: string }
  /** One world after another, until the verdict is certain or there have been so many. */
  | { readonly kind: "judge"; readonly asked: Asked; readonly worlds: number }
  /** Which files a scenario names. */
  | { readonly kind: "files"; readonly scenario: string }
  /** What is in a packed file. */
  | { readonly kind: "unpack"; readonly file: GivenPacked }
  /** How a log is understood, as `resonance inspect LOG`. */
  | { readonly kind: "inspect"; readonly log: GivenLog }
  /** What a mesh is, and what its graph alone tells, as `resonance advise MESH-FILE`; `done` alone where no file describes one. */
  | { readonly kind: "mesh"; readonly mesh: GivenMesh }
  /** What suits the nodes of a log, as `resonance advise LOG`. */
  | ({ readonly kind: "advise" } & AdviceWanted)
  /** Simulations of a sweep, which one worker hands to others. */
  | { readonly kind: "simulate"; readonly job: SweepJob; readonly files: NonNullable<Asked["files"]> }
  /** Ends the request of this number. */
  | { readonly kind: "stop" }
);

/** Requests about files that somebody gave: they are answered while others work for them. */
export type OnLog = Extract<
  Request,
  { readonly kind: "files" | "unpack" | "inspect" | "mesh" | "advise" | "simulate" }
>;

export type WithoutId<One> = One extends unknown ? Omit<One, "id"> : never;
/** A request before it has its number. */
export type Wanted = Exclude<WithoutId<Request>, { readonly kind: "stop" }>;

/** The engine as parts of a page know it. */
export interface Engine {
  /** Sends a request. `done` or `refused` is the last that `onAnswer` is given. @returns what ends the request */
  readonly ask: (wanted: Wanted, onAnswer: (answer: Answer) => void) => () => void;
}

export type Answer = { readonly id: number } & (
  | ({ readonly kind: "site" } & SiteShown)
  | ({ readonly kind: "settings" } & SettingsShown)
  /** Share done, 0 … 1. */
  | { readonly kind: "progress"; readonly done: number }
  | ({ readonly kind: "reel" } & Reel)
  | { readonly kind: "ran"; readonly result: RunResult }
  | ({ readonly kind: "judged" } & Judged)
  /** The scenario with bare names of files, which are these. */
  | { readonly kind: "files"; readonly scenario: string; readonly names: readonly string[] }
  | ({ readonly kind: "unpacked" } & Unpacked)
  | ({ readonly kind: "inspected" } & LogShown)
  | ({ readonly kind: "mesh" } & MeshShown)
  /** What is being done, in a few words. */
  | { readonly kind: "doing"; readonly words: string }
  /** What was found on the way, a sentence. */
  | { readonly kind: "found"; readonly words: string }
  /** Several times: each answer is surer than the one before it. */
  | ({ readonly kind: "advised" } & AdviceShown)
  | { readonly kind: "simulated"; readonly answers: readonly SweepAnswer[] }
  | { readonly kind: "done" }
  /** What is wrong, as the command line says it, with the cure. */
  | { readonly kind: "refused"; readonly problems: readonly string[] }
);

/** A mesh that somebody has, in the words of the command line. */
export interface MeshShown {
  /** What it was taken for, in sentences. */
  readonly taken: string;
  /** What its owner asks, and what the graph tells. */
  readonly answers: readonly { readonly question: string; readonly answer: string }[];
  /** Those that can be the gateway. */
  readonly nodes: readonly string[];
  readonly gateways: readonly string[];
  /** Names of the files that it is from: the one with the links, and one with places if there is any. */
  readonly files: readonly string[];
  /** Whether nodes have places that no file tells. */
  readonly lacksPlaces: boolean;
  /** A scenario for it, or why none can be simulated. */
  readonly asked: Asked | string;
}

/** Where nodes stand and who they are: the first answer to `open` and `film`. */
export interface SiteShown {
  readonly title: string;
  readonly durationUs: number;
  readonly nodes: readonly ShownNode[];
  /** Pairs of neighbours, where links decide and not places: [from, to, from, to …]. */
  readonly links?: readonly number[];
  /** How often a sensor is read, as a rule; left out: not known. */
  readonly samplePeriodUs?: number;
  /** When the first alarm begins, whatever protocols make of it; left out: there is none. */
  readonly firstAlarmUs?: number;
  /** The node that has to hear of alarms; left out: the gateways. */
  readonly listener?: number;
  /** Left out: times are told from the run's begin on. */
  readonly log?: LogTime;
  /** Whether nodes look for another way where theirs fails. */
  readonly seeksRoutes?: boolean;
  /** What goes wrong; left out: nothing. */
  readonly faults?: FaultsShown | undefined;
  /** Whether all protocols run a language model: then tokens matter, and alarms do not. */
  readonly writes?: true;
  /** The scenario's protocols, with the names that people read. */
  readonly protocols: readonly { readonly name: string; readonly label: string }[];
}

export interface ShownNode {
  readonly name: string;
  /** What people call it, where it is a computer that runs a language model: "Mac mini M4". */
  readonly machine?: string;
  readonly role: "gateway" | "relay" | "leaf" | "node";
  readonly isOnMains: boolean;
  /** Its radio while there is nothing to send; left out: always. One that is asleep hears only what it asks for. */
  readonly listens?: "always" | "now and then" | "asleep";
  /** m; of a network of links the layout is drawn, and without a unit. */
  readonly x: number;
  readonly y: number;
}

/** The settings that decide an answer, as sliders and switches. */
export interface SettingsShown {
  /** The scenario's. */
  readonly title: string;
  /** The most deciding first. Changes of one that others depend on come before theirs. */
  readonly settings: readonly MovableSetting[];
  /**
   * What gives the same digests in a terminal, with the scenario's text in `scenario.yaml`. What is moved is appended:
   * {@link SettingStep.typed}.
   */
  readonly command: string;
  /** Sensing nodes; `null` where files say who they are. */
  readonly nodes: number | null;
  /** `null` where it is as long as a log. */
  readonly durationUs: number | null;
}

export interface MovableSetting {
  /** "listening interval" */
  readonly name: string;
  /** Before a step's label, what is done then: "Listening". Left out: `name` says it. */
  readonly doing?: string;
  /** What it means, a sentence; left out: that is plain. */
  readonly about?: string;
  /** Whether steps go from small to large; else they are a choice. */
  readonly isOrdered: boolean;
  /** Two at least. */
  readonly steps: readonly SettingStep[];
  /** Which step the scenario has. */
  readonly own: number;
  /** Left out: always there. Else only while the setting in this place of the list has this step. */
  readonly onlyWith?: { readonly setting: number; readonly step: number };
}

export interface SettingStep {
  /** "every 5 s" */
  readonly label: string;
  /** To follow {@link Asked.set}; empty for what the scenario has. */
  readonly set: readonly string[];
  /** The same for the command: " --set radio.leaves.pollInterval=5s", quoted for shells. */
  readonly typed: string;
}

/** A world worth watching: what a table says of a protocol happened there. */
export interface Scene {
  /** With the seed of that world, and the settings that the table speaks of. */
  readonly asked: Asked;
  /** To be shown side by side: the first one missed an alarm there, the others did better. */
  readonly protocols: readonly string[];
}

/** A recommendation in the words of the command line. */
export interface AdviceShown {
  /** Of the last answer: whether it is final, or was ended before. Left out: others follow. */
  readonly isFinal?: boolean;
  readonly headline: string;
  /** A column for each protocol, the best first; the first cell of each row says what the row is about. */
  readonly table: readonly (readonly string[])[];
  /** For each column after the first: where that protocol missed an alarm; `null` where it missed none. */
  readonly scenes: readonly (Scene | null)[];
  readonly sentences: readonly string[];
  /** What more silence would miss, a sentence, with a world that shows it; `null` where nothing tells. */
  readonly silence: { readonly words: string; readonly scene: Scene } | null;
  /** The scenario that it rests on, with the settings that it names; its files are the log. */
  readonly asked: Asked;
}

/** The answer after so many worlds, in the words of the command line. */
export interface Judged {
  /** 0: only the beginning of the first world, for a rough answer. */
  readonly worlds: number;
  /** Of each of them after its warm-up, or of that beginning. */
  readonly durationS: number;
  /** The same for people: "72 h". */
  readonly lasts: string;
  readonly isSettled: boolean;
  readonly headline: string;
  readonly sentences: readonly string[];
  /** What {@link JudgedRow.amount} tells: "battery life", or "bytes sent" where links cost no energy. */
  readonly compared: string;
  /** The same for programs. */
  readonly metric: "life" | "energy" | "power" | "bytes" | "speed";
  /** The best first. */
  readonly rows: readonly JudgedRow[];
  /** The digests of the first world, by protocol. */
  readonly digests: { readonly [protocol: string]: string };
}

export interface JudgedRow {
  readonly protocol: string;
  readonly label: string;
  readonly missed: string;
  /** Distinct alarms that were missed at least once, and the share of all cases; `null` where that is not known. */
  readonly alarms: { readonly missed: number; readonly of: number; readonly share: number } | null;
  /** What is compared, as answers have it: from the worst case on, by what the scenario leaves open: "2.4 to 3.9 years". */
  readonly amount: string;
  /** The worst case of `firstBatteryDays`. */
  readonly leastDays: number | null;
  /** Between which shares that lies which it misses; `null` where that is not known. */
  readonly missedRange: readonly [low: number, high: number] | null;
  /** Alarms missed in each world; `null` where that is not known. Worlds are those of other answers in the same place. */
  readonly missedIn: readonly (number | null)[];
  /** What all nodes drew in all of these worlds together. */
  readonly energyJ: number;
  /** Nodes that were not heard again after the last fault, in the worst world; 0 also where that is not known. */
  readonly unheard: number;
  /** Where it missed an alarm; `null` where it missed none. */
  readonly scene: Scene | null;
  /** For drawings; `null` where that is not known. */
  readonly firstBatteryDays: number | null;
}
