/** Opens a log file as text, unpacking it if necessary. */

import { readFileSync, statSync } from "node:fs";
import { type LogText, toLogText } from "../../../models/data/table/sample.ts";
import { importers } from "../../addons/assembled.ts";
import { LogError } from "../../input/log/log-error.ts";
import { packedKind } from "../../input/packed-signatures.ts";
import { decodeText } from "./file-text.ts";
import { systemReason } from "./system-reason.ts";
import { chunkedFileText, LONGEST_TEXT } from "./text-file.ts";

/** Why this build cannot read a file that begins with these bytes; `undefined` if it can. */
export function missingImporterReason(bytes: Uint8Array): string | undefined {
  const kind = importers === undefined ? packedKind(bytes) : undefined;
  return kind && `it is a ${kind} file, which needs the add-on importers; convert it to plain text`;
}

/**
 * Opens a log.
 * @param what the expected content, for error messages
 * @throws LogError if the file is missing or cannot be unpacked
 */
export function openLog(path: string, what = "a log"): LogText {
  const unreadable = (reason: string) =>
    new LogError({ path: "file", cause: `${path} could not be read: ${reason}`, cure: `Give the path of ${what}` });
  try {
    const packed = importers?.unpack(path)?.text;
    if (packed !== undefined) return typeof packed === "string" ? toLogText(packed) : packed;
    if (statSync(path).size > LONGEST_TEXT) return chunkedFileText(path);
    const bytes = readFileSync(path);
    const reason = missingImporterReason(bytes);
    if (reason !== undefined) throw unreadable(reason);
    return toLogText(decodeText(bytes));
  } catch (error) {
    if (error instanceof LogError) throw error;
    throw unreadable(systemReason(error));
  }
}
