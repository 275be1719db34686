/** Checks that a log is text in UTF-8, before its format is detected. */

import type { Diagnostic } from "../../../../models/base/diagnostics/diagnostic.ts";
import { encodingWarnings } from "../../../../models/data/table/invalid-bytes.ts";
import type { LogText } from "../../../../models/data/table/sample.ts";
import { rejectUnsupportedFormat } from "../../../input/log/unsupported-formats.ts";

/**
 * Returns the warning of a log that is not UTF-8.
 * @throws SettingError for a known binary format, which another encoding would not mend
 */
export function checkLogEncoding(log: LogText, fileName: string): readonly Diagnostic[] {
  rejectUnsupportedFormat(log.slice(0, 256), fileName);
  return encodingWarnings(log, fileName);
}
