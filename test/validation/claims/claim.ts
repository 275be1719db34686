/** What others published about such systems, and how each claim is tried here. */
import type { Interval } from "../../../src/run/statistics/confidence-sequence.ts";

/** What a case gave. */
export interface Found extends Interval {
  readonly value: number;
  /** What it is the mean of: nodes, time and seeds of a simulation, number of measurements; left out where it was reckoned. */
  readonly over?: string;
}

/** The circumstances in which a claim is tried. */
export interface Case {
  /** A clause that follows "if": "receivers are always on". */
  readonly when: string;
  readonly by: "arithmetic" | "simulation" | "measurement";
  /** By which a reader repeats it, where there is such a command. */
  readonly command?: string;
  /** Set where the document states other circumstances: such a case shows where the verdict turns, and decides nothing. */
  readonly isBeside?: boolean;
  readonly find: () => Found | Promise<Found>;
}

/** The published figure, and on which side of it the claim holds. */
export interface Figure {
  readonly is: "at least" | "at most" | "about";
  /** As printed in the source: the last digit says how exact it is. */
  readonly printed: string;
  /** Set where the document gives no number, and this is how we read its words. */
  readonly isReading?: boolean;
}

/** One quantity of a claim, in several circumstances. */
export interface Trial {
  readonly what: string;
  readonly unit: string;
  /** The least and the greatest value that there can be: intervals end there. */
  readonly within?: readonly [least: number, greatest: number];
  /** Left out for what is shown beside the claim. */
  readonly claimed?: Figure;
  /** In the order of what differs between them. */
  readonly cases: readonly Case[];
  /** At which value of a condition the figure is just met, where that can be reckoned. */
  readonly turn?: { readonly at: string; readonly unit: string; readonly find: () => number };
}

/** Why nothing was computed. */
export interface Untried {
  readonly because: "cannot be tested here" | "not known" | "open";
  readonly reason: string;
}

export interface Claim {
  readonly number: number;
  /** What the document says, in a sentence. */
  readonly says: string;
  /** Repository, file and version. */
  readonly source: string;
  /** What the document says about the circumstances. */
  readonly conditions: string;
  /** What later versions of the document say instead. */
  readonly later?: string;
  /** What was tried in place of the claim's subject, as a noun phrase. The verdict is about that alone. */
  readonly standIn?: string;
  /** Set where its trials are separate statements, so that it can hold in part. */
  readonly hasParts?: boolean;
  /** All of them must hold. */
  readonly trials?: readonly Trial[];
  readonly untried?: Untried;
  /** What a reader must know to understand our value; figures belong in trials. */
  readonly remark?: string;
}

/** Claims of one subject. */
export interface Chapter {
  readonly title: string;
  readonly claims: readonly Claim[];
}
