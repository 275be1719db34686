/** `npm run validation`: compares published values with ours, as a page or as JSON lines. */

import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import { wrongInput } from "../../cli/failure.ts";
import { print, printToStderr } from "../../cli/terminal.ts";
import { publishedModels } from "./catalogue.ts";
import { claims } from "./claims/command.ts";
import { compare, jsonLine, missesOf, summaries } from "./compare.ts";
import { type ComparedModel, renderValidation } from "./page.ts";
import { pageFlags, prepared, written } from "./page-folder.ts";
import { checkRanges, coverageText } from "./ranges.ts";
import { kindText, missText, openingOf, predictionsText } from "./words.ts";

const FOLDER = "out/validation";

const model = Flag.String("model").pipe(
  Flag.withMetavar("name"),
  Flag.withDescription(`Compare one model only: ${publishedModels.map(({ name }) => name).join(", ")}`),
  Flag.optional,
);

export const validation = Command.make(
  "validation",
  { ...pageFlags(FOLDER, "row"), model },
  Effect.fnUntraced(function* (options) {
    const name = Option.getOrUndefined(options.model);
    const models = publishedModels.filter((model) => name === undefined || model.name === name);
    if (models.length === 0) {
      const names = publishedModels.map((model) => model.name).join(", ");
      return yield* wrongInput(`There is no model ${JSON.stringify(name)} to compare; there are ${names}.`);
    }
    const folder = yield* prepared(FOLDER, options.out, options.json);
    const done: ComparedModel[] = [];
    for (const model of models) {
      yield* Effect.promise(async () => model.prepare?.());
      if (model.skipped !== undefined) yield* printToStderr(model.skipped);
      const compared = compare(model);
      if (compared.length === 0) continue;
      done.push({ model: model, compared });
      if (options.json) yield* print(compared.map((row) => `${jsonLine(row)}\n`).join(""));
    }
    if (!options.json) yield* print(summaryOf(done));
    if (folder === undefined) return;
    yield* written(folder, yield* Effect.promise(() => renderValidation(done)));
  }),
).pipe(
  Command.withDescription("Compare values that others published with what today's models give"),
  Command.withSubcommands([claims]),
);

/** The figures at the top of the page, and every miss. */
function summaryOf(models: readonly ComparedModel[]): string {
  const compared = models.flatMap((model) => model.compared);
  const misses = missesOf(compared).map((comparison) => `  ${comparison.model}: ${missText(comparison)}\n`);
  const kinds = summaries(compared).map((kind) => `  ${kindText(kind)}\n`);
  const ranges = checkRanges(models.map(({ model }) => model));
  const coverage = ranges.length === 0 ? "" : `${coverageText(ranges)}\n`;
  return `${openingOf(compared)} ${predictionsText(compared)}\n${kinds.join("")}${coverage}${misses.length > 0 ? "Missed, the worst first:\n" : ""}${misses.join("")}`;
}
