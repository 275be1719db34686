import type { Wishes } from "../files/log/wishes.ts";

export interface GivenLog extends GivenText {
  /** Parsing options, as for `resonance inspect`. */
  readonly wishes: Wishes;
}

/** A text file that the user gave to the page. */
export interface GivenText {
  readonly name: string;
  readonly text: string;
}

/** Files that together describe a mesh: links in one; positions, names and hardware in another. */
export interface GivenMesh {
  readonly files: readonly GivenText[];
  /** Default: from the files, or else the central node. */
  readonly gateway?: string | undefined;
}

/** How a log was parsed. */
export interface LogShown {
  /** As printed by the command line. */
  readonly text: string;
  /** Warnings. */
  readonly notes: readonly string[];
  /** One-line summary; absent for text logs. */
  readonly gist?: string;
  /** Number of sensors, if the log distinguishes them. */
  readonly sensors?: number;
}

/** A packed file: gzip, zip, a workbook or Parquet. */
export interface GivenPacked {
  readonly name: string;
  readonly content: Blob;
  /** The archive member or sheet, if there are several. */
  readonly part?: string | undefined;
}

/** The unpacked text in its original encoding, or the parts to choose from. */
export type Unpacked = { readonly content: Blob } | { readonly parts: readonly string[] };
