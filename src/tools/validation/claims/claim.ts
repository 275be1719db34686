/** Types for published claims and the trials that test them. */
import type { Interval } from "../../../run/statistics/confidence-sequence.ts";

/** The result of a case, with its interval. */
export interface Found extends Interval {
  readonly value: number;
  /** What was averaged: a simulation's nodes, duration and seeds, or the number of measurements. Omitted for a calculation. */
  readonly over?: string;
}

/** One set of conditions under which a claim is tested. */
export interface Case {
  /** A clause that follows "if": "receivers are always on". */
  readonly when: string;
  readonly by: "arithmetic" | "simulation" | "measurement";
  /** The command that reproduces the case, if there is one. */
  readonly command?: string;
  /** Set if the document states other conditions. Such a case shows where the result changes, but does not decide it. */
  readonly isBeside?: boolean;
  readonly find: () => Found | Promise<Found>;
}

/** The published figure, and on which side of it the claim holds. */
export interface Figure {
  readonly is: "at least" | "at most" | "about";
  /** As printed in the source; the last digit gives its precision. */
  readonly printed: string;
  /** Set if the document gives no number and this is our interpretation of its text. */
  readonly isReading?: boolean;
}

/** One quantity of a claim, under several conditions. */
export interface Trial {
  readonly what: string;
  readonly unit: string;
  /** The range of possible values, to which intervals are clipped. */
  readonly within?: readonly [least: number, greatest: number];
  /** Omitted for a quantity that is shown for context only. */
  readonly claimed?: Figure;
  /** Ordered by the factor that varies between them. */
  readonly cases: readonly Case[];
  /** The value of a factor at which the figure is just met, if it can be calculated. */
  readonly turn?: { readonly at: string; readonly unit: string; readonly find: () => number };
}

/** Why nothing was computed. */
export interface Untried {
  readonly because: "cannot be tested here" | "not known" | "open";
  readonly reason: string;
}

export interface Claim {
  readonly number: number;
  /** The document's claim, in one sentence. */
  readonly says: string;
  /** Repository, file and version. */
  readonly source: string;
  /** The conditions that the document states. */
  readonly conditions: string;
  /** The claim in later versions of the document. */
  readonly later?: string;
  /** What was tested in place of the claim's subject, as a noun phrase. The result applies only to this stand-in. */
  readonly standIn?: string;
  /** Set where its trials are separate statements, so that it can hold in part. */
  readonly hasParts?: boolean;
  /** All of them must hold. */
  readonly trials?: readonly Trial[];
  readonly untried?: Untried;
  /** Context that a reader needs to interpret our value; figures belong in trials. */
  readonly remark?: string;
}

/** Claims of one subject. */
export interface Chapter {
  readonly title: string;
  readonly claims: readonly Claim[];
}
