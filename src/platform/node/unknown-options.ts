/** Warns a program that gives a library function an option that it does not have. */
import type { DiagnosticCode } from "../../../models/base/diagnostics/diagnostic.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { didYouMean } from "../../scenario/value-error.ts";

/** The names of a function's options, as keys. The compiler refuses a list that lacks one, or has another. */
export type OptionNames<Options> = { readonly [Name in keyof Options]-?: true };

/** A call in a loop would otherwise repeat its warning. */
const emitted = new Set<string>();

/** Emits a process warning for each unknown option. It never throws, because programs with such options ran in earlier releases. */
export function warnOfUnknownOptions<Options extends object>(
  functionName: string,
  options: Options,
  known: OptionNames<NoInfer<Options>>,
): void {
  if (typeof options !== "object" || options === null) return;
  const names = Object.keys(known);
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || names.includes(name)) continue;
    const hint = didYouMean(name, names) ?? `use ${joinList(names, "or")}.`;
    const text = `${functionName}() has no option ${JSON.stringify(name)}; ${hint}`;
    if (!emitted.has(text)) process.emitWarning(text, { code: "unknown-option" satisfies DiagnosticCode });
    emitted.add(text);
  }
}
