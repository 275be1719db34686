/** Loads a user's module named on the command line. */
import { resolve } from "node:path";
import * as Effect from "effect/Effect";
import { formatProblem, problemAt } from "../scenario/problem.ts";
import { wrongInput } from "./failure.ts";

/** Runs the module and returns its definition. */
export const loadUserModule = Effect.fnUntraced(function* (file: string) {
  const { loadModule } = yield* Effect.promise(() => import("../platform/node/user-modules/load-module.ts"));
  const own = loadModule(resolve(file));
  if ("model" in own) return own;
  return yield* wrongInput(formatProblem(problemAt({ file, line: undefined, column: undefined }, [], own, "")));
});
