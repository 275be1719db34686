/** Selects a table from an archive or workbook that holds several. */
import { shortList } from "../../../../models/data/table/name-text.ts";
import { LogError, type LogErrorDetails, quotedCells } from "../../../input/log/log-error.ts";

/** A file in an archive, or a sheet of a workbook. */
export interface Part<Content> {
  readonly name: string;
  readonly content: Content;
  /** Whether it appears to hold a table. */
  readonly isTable: boolean;
}

export interface PartRequest {
  /** File name, for messages. */
  readonly name: string;
  /** The text after "#" in the path. */
  readonly part: string | undefined;
  readonly kind: "file" | "sheet";
}

/** Thrown if a file has several parts and none was specified. */
export class PartError extends LogError {
  /** The names to choose from. */
  readonly parts: readonly string[];

  constructor(parts: readonly string[], details: LogErrorDetails) {
    super(details);
    this.parts = parts;
  }
}

/**
 * Returns the named part, or the only table.
 * @throws LogError if there is no match or the choice is ambiguous
 */
export function selectPart<Content>(parts: readonly Part<Content>[], { name, part, kind }: PartRequest): Part<Content> {
  const tables = parts.filter(({ isTable }) => isTable);
  const names = (tables.length > 0 ? tables : parts).map((part) => part.name);
  // macOS stores "ü" as two characters, and a keyboard types one.
  const named = parts.find((candidate) => `${part}#`.normalize().startsWith(`${candidate.name}#`.normalize()));
  const only = tables.length === 1 ? tables[0] : parts.length === 1 ? parts[0] : undefined;
  const selected = part === undefined ? only : named;
  if (selected !== undefined) return selected;
  if (parts.length === 0)
    throw new LogError({ path: "file", cause: `${name} holds no ${kind}s`, cure: "Give a file with a table" });
  const summary = tables.length > 1 ? `${tables.length} ${kind}s with tables` : `no ${kind} that is clearly a table`;
  const details = {
    path: "file",
    cause: `${name} holds ${part === undefined ? summary : `no ${kind} ${quotedCells([part])}`}: there ${names.length === 1 ? "is" : "are"} ${shortList(names, MAX_LISTED)}`,
    cure: `Append one to the file name: "${name}#${names[0]}"`,
  };
  throw part === undefined ? new PartError(names, details) : new LogError(details);
}

const MAX_LISTED = 10;
