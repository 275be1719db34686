/** Writes the file that `--out` names without replacing one. */
import { rmSync, writeFileSync } from "node:fs";
import type * as Effect from "effect/Effect";
import { systemReason } from "../platform/node/system-reason.ts";
import { attemptSync, type Failure, wrongInput } from "./failure.ts";

/** Writes a file that must not exist yet; a failure leaves no partial file. */
export function writeNewFile(path: string, content: string | Uint8Array): Effect.Effect<void, Failure> {
  const toWriteFailure = (error: unknown): Failure => {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EEXIST")
      return wrongInput(
        `${path} already exists and was not changed.`,
        "Choose another name with --out, or remove the file.",
      );
    if (code === "ENOSPC" || code === "EFBIG") rmSync(path, { force: true });
    return wrongInput(`${path} could not be written: ${systemReason(error)}.`);
  };
  return attemptSync(() => writeFileSync(path, content, { flag: "wx" }), toWriteFailure);
}
