/** Why an input file is unreadable or, for a guest, cannot run. */
export type ReadFailure = { readonly reason: string; readonly expected?: string; readonly hint?: string };

/** The operating system's message for a failed file operation: "no such file or directory". */
export function systemReason(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  if (code === "EISDIR") return "it is a folder";
  const description = /^[A-Z]+: ([^,]+),/.exec(message)?.[1];
  return description ?? code ?? message;
}
