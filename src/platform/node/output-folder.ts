/** Output folder and error handling shared by the API functions that store results. */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { QuestionError } from "../../run/input-error.ts";
import { FolderError } from "./output/write-errors.ts";

/** Maps internal error names to public error classes. */
const PUBLIC_ERRORS: { readonly [name: string]: new (message: string, options: ErrorOptions) => Error } = {
  FolderError,
  SweepStoreError: FolderError,
  OptionError: QuestionError,
  NothingKnownError: QuestionError,
  LogError: QuestionError,
  SettingError: QuestionError,
};
/** Matches a command-line flag in a message. */
const FLAG = /(?<![^\s("'])--([a-z]+(?:-[a-z]+)*)/g;

/**
 * Runs `work` in the folder `out`, or in a temporary one that is removed afterwards.
 * @throws a public error class for invalid input; the signal's reason when aborted
 */
export async function withOutputFolder<A>(
  { out, signal }: { readonly out?: string | undefined; readonly signal?: AbortSignal | undefined },
  work: (folder: string) => Promise<A>,
): Promise<A> {
  signal?.throwIfAborted();
  using temporary = out === undefined ? mkdtempDisposableSync(join(tmpdir(), "resonance-")) : undefined;
  try {
    return await work(out ?? temporary!.path);
  } catch (cause) {
    signal?.throwIfAborted(); // An abort can leave partial results that cause other errors.
    const { name, message } = cause as Error;
    if (!Object.hasOwn(PUBLIC_ERRORS, name)) throw cause;
    throw new PUBLIC_ERRORS[name](withOptionNames(message), { cause });
  }
}

/** Replaces flags in a message by API option names: `mayMiss` for --may-miss. */
function withOptionNames(message: string): string {
  return message.replace(
    FLAG,
    (_, name: string) => `\`${name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())}\``,
  );
}
