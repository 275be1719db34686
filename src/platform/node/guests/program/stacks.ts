/** Stack traces in terms of a program's own files. */
import { inspect, types } from "node:util";
import type { ProgramBundle } from "./bundle-format.ts";

/** The file name under which bundles run. */
export const BUNDLE_NAME = "resonance:program";
const FRAME = /\n +at (?:(.*?) \()?(?:async )?(?:(.*?):(\d+):(\d+)|<anonymous>(?! )|index \d+)\)?/g;
const SIMULATOR_FILE = /^(?:node:|file:|evalmachine|\/|[A-Z]:\\)/;

/** Maps the stack frames in a text to the program's sources. The simulator's are removed, since they differ between machines. */
export function mapFrames(text: string, bundle: ProgramBundle): string {
  return text.replace(FRAME, (frame, name = "<anonymous>", file, line, column) => {
    if (file !== BUNDLE_NAME) return !file || SIMULATOR_FILE.test(file) ? "" : frame;
    const at = bundle.locate(line - 1, Number(column)); // the first line is the function's head
    return at === undefined ? "" : `\n    at ${name} (${at.file}:${at.line}:${at.column})`;
  });
}

/** Describes a thrown value, at its innermost frame outside packages if it has one. */
export function describeCrash(thrown: unknown, bundle: ProgramBundle): { reason: string; place: string } {
  const error = types.isNativeError(thrown) ? thrown : { name: "Thrown", message: inspect(thrown), stack: "" };
  const frames = [...mapFrames(`${error.stack}`, bundle).matchAll(FRAME)].map(([, , file, line]) => `${file}:${line}`);
  const at = frames.find((frame) => !frame.includes("node_modules/")) ?? frames[0] ?? bundle.file;
  return { reason: `${error.name}: ${error.message} (${at})`, place: `${error.name} at ${at}` };
}
