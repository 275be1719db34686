/**
 * The operating system's message for a failed file operation: "no such file or directory".
 * @param subject what to close if another program may be the cause; by default, the error's file
 */
export function systemReason(error: unknown, subject?: string): string {
  const { code, message, syscall, path, dest } = error as NodeJS.ErrnoException & { readonly dest?: string };
  if (code === "EISDIR") return "it is a folder";
  const description = /^[A-Z]+: ([^,]+),/.exec(message)?.[1];
  const reason = description ?? code ?? message;
  const mayBeOpen = code === "EBUSY" || (code === "EPERM" && syscall === "rename");
  return mayBeOpen ? `${reason}; if ${subject ?? dest ?? path ?? "it"} is open in another program, close it` : reason;
}
