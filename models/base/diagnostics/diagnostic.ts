/** The one record for warnings and notes. Code decides by `code` and `values`; `text` is only for people. */
import type { CodeDefinition, CodeTable, DiagnosticLevel } from "./definition.ts";
import { INPUT_CODES } from "./input-codes.ts";
import { LIFE_CODES } from "./life-codes.ts";
import { LOSS_CODES } from "./loss-codes.ts";
import { PROTOCOL_CODES } from "./protocol-codes.ts";
import { RESULT_CODES } from "./result-codes.ts";
import { SETTLING_CODES } from "./settling-codes.ts";
import { SETUP_CODES } from "./setup-codes.ts";
import { STUDY_CODES } from "./study-codes.ts";

/** All codes, under the headings of the reference. */
export const CODE_TABLES = {
  "Input files and sensors": INPUT_CODES,
  "Network and settings": SETUP_CODES,
  Protocols: PROTOCOL_CODES,
  "Lost frames and messages": LOSS_CODES,
  Results: RESULT_CODES,
  "Start-up and settling": SETTLING_CODES,
  "Followed lives": LIFE_CODES,
  Sweeps: STUDY_CODES,
} as const;

type Tables = typeof CODE_TABLES;
export type DiagnosticCode = { [heading in keyof Tables]: keyof Tables[heading] }[keyof Tables];

const DEFINITIONS: CodeTable = Object.assign({}, ...Object.values(CODE_TABLES));

export interface Diagnostic {
  readonly code: DiagnosticCode;
  readonly level: DiagnosticLevel;
  /** The protocol's name in the scenario; `null` if it concerns all. */
  readonly protocol: string | null;
  /** Dotted path of the setting responsible, if there is one. `*` stands for the protocol's name. */
  readonly path: string | null;
  /** The figures and names that the text quotes. Units go last in the keys. */
  readonly values: { readonly [name: string]: number | string | boolean | readonly string[] };
  /** The finding, without the protocol's name. It may advise on the measurement, but not on the network. */
  readonly text: string;
}

/** The description of a code. A stored result may have a code that this version lacks. */
export function definitionOf(code: DiagnosticCode): CodeDefinition {
  return DEFINITIONS[code] ?? DEFINITIONS.uncoded;
}

/** One sentence on a code, without figures or names. */
export function summaryOf(code: DiagnosticCode): string {
  const { cause, summary = cause.split(/(?<=\.) /u)[0] } = definitionOf(code);
  return summary;
}

/** Creates a diagnostic at its code's usual level, unless `details` gives another. */
export function diagnose(
  code: DiagnosticCode,
  text: string,
  details: Partial<Pick<Diagnostic, "level" | "path" | "values">> = {},
): Diagnostic {
  const { level = DEFINITIONS[code].level, path = null, values = {} } = details;
  return { code, level, protocol: null, path, values, text };
}

/** Attributes diagnostics to a protocol. */
export function aboutProtocol(protocol: string, diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return diagnostics.map((diagnostic) => ({ ...diagnostic, protocol }));
}

/** A diagnostic's text, after the protocol that it concerns. */
export function diagnosticText({ protocol, text }: Diagnostic): string {
  return protocol === null ? text : `${protocol}: ${text}`;
}

/** Drops exact repetitions. */
export function distinctDiagnostics(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  return [...new Map(diagnostics.map((diagnostic) => [JSON.stringify(diagnostic), diagnostic])).values()];
}

/**
 * Lines for people: each text once, after the protocols that it concerns.
 * @param level omitted for both levels
 */
export function diagnosticLines(diagnostics: readonly Diagnostic[], level?: DiagnosticLevel): string[] {
  const shown = diagnostics.filter((diagnostic) => level === undefined || diagnostic.level === level);
  return Array.from(
    Map.groupBy(shown, ({ text }) => text),
    ([text, group]) => {
      const protocols = new Set(group.map(({ protocol }) => protocol));
      return protocols.has(null) ? text : `${[...protocols].join(", ")}: ${text}`;
    },
  );
}

/** Warnings of which only the texts were stored. */
export function uncodedDiagnostics(texts: readonly string[]): readonly Diagnostic[] {
  return texts.map((text) => diagnose("uncoded", text));
}
