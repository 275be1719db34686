/** Opens a log file as text, unpacking it if necessary. */
import { readFileSync, statSync } from "node:fs";
import { type LogText, toLogText } from "../../../models/data/table/sample.ts";
import { LogError } from "../../input/log/log-error.ts";
import { decodeText } from "./file-text.ts";
import { readPackedTextSync } from "./packed/unpack-sync.ts";
import { systemReason } from "./system-reason.ts";
import { chunkedFileText, LONGEST_TEXT } from "./text-file.ts";

/**
 * Opens a log.
 * @param what the expected content, for error messages
 * @throws LogError if the file is missing or cannot be unpacked
 */
export function openLog(path: string, what = "a log"): LogText {
  try {
    const packed = readPackedTextSync(path)?.text;
    if (packed !== undefined) return typeof packed === "string" ? toLogText(packed) : packed;
    return statSync(path).size > LONGEST_TEXT ? chunkedFileText(path) : toLogText(decodeText(readFileSync(path)));
  } catch (error) {
    if (error instanceof LogError) throw error;
    throw new LogError({
      path: "file",
      cause: `${path} could not be read: ${systemReason(error)}`,
      cure: `Give the path of ${what}`,
    });
  }
}
