/** `resonance list`: lists the kinds and settings that a scenario can contain. */

import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import { catalogueNames } from "../features/list/catalogue-names.ts";
import { json } from "./flags.ts";
import { runFeature, terminalStyle } from "./terminal.ts";

const what = Argument.String("what").pipe(
  Argument.withDescription(
    `What to list: ${catalogueNames.join(", ")}, one of their kinds, a setting, a word to search for, or a module of your own (default: all names)`,
  ),
  Argument.optional,
);

export const list = Command.make("list", { what, json }, ({ what, json }) =>
  Effect.flatMap(terminalStyle, ({ width }) =>
    runFeature(json, async () => {
      const { listMatches, listNames } = await import("../features/list/index.ts");
      return Option.isSome(what) ? listMatches(what.value, width) : listNames();
    }),
  ),
).pipe(Command.withDescription("List what a scenario can contain: settings, units, defaults and sources"));
