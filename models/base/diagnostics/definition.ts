/** A warning means that a result may mislead, and names a remedy that works. Everything else is a note. */
export type DiagnosticLevel = "warning" | "note";

/** What the reference says about a code. */
export interface CodeDefinition {
  /** Its usual level. */
  readonly level: DiagnosticLevel;
  readonly cause: string;
  readonly remedy: string;
}

export type CodeTable = { readonly [code: string]: CodeDefinition };
