import type { LogHints } from "../input/log/log-hints.ts";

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
  /** Number of sensors, if the log distinguishes them. */
  readonly sensors?: number;
  /** Further columns may be sensors of their own. */
  readonly hasUnreadColumns?: boolean;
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
