/** Loads a user's module named on the command line. */
import { resolve } from "node:path";
import { InputError } from "../../../run/input-error.ts";
import { formatProblem, problemAt } from "../../../scenario/problem.ts";
import { loadModule } from "./load-module.ts";

/** Runs the module and returns its definition; throws an InputError if it has none. */
export function requireModule(file: string) {
  const loaded = loadModule(resolve(file));
  if ("model" in loaded) return loaded;
  throw new InputError(formatProblem(problemAt({ file, line: undefined, column: undefined }, [], loaded, "")));
}
