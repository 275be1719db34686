/** Asks in a terminal for the options of `resonance advise` that were left out. An empty answer selects the default. */

import * as Prompt from "effect/cli/Prompt";
import * as Effect from "effect/Effect";
import { parseArea } from "../../../features/parse-amounts.ts";
import { ALARM_EXPECTED, parseAlarm } from "../draft/alarm-option.ts";
import type { ScenarioDraft } from "../draft/draft-scenario.ts";
import type { AdviceInput } from "../logs/advice-options.ts";
import { askColumn } from "./column-prompts.ts";

/** Returns the typed or prompted values. */
export const promptForMissing = Effect.fnUntraced(function* (
  typed: AdviceInput & { readonly event: string | undefined },
  { isTextLog, levelQuestion }: ScenarioDraft,
) {
  const alarm = typed.alarm ?? (isTextLog ? undefined : yield* askAlarm);
  const event = levelQuestion === undefined ? typed.event : yield* askColumn(levelQuestion);
  const nodes = typed.nodes ?? (yield* askNodes);
  const area = typed.area ?? (yield* askArea);
  const sockets = typed.sockets ?? (yield* askMains);
  return { alarm, event, nodes, area, sockets };
});

/** @param parse returns `undefined` for an invalid answer */
const ask = Effect.fnUntraced(function* <A>(message: string, expected: string, parse: (text: string) => A | undefined) {
  const validate = (text: string) =>
    text.trim() === "" || parse(text.trim()) !== undefined ? Effect.succeed(text) : Effect.fail(`Expected ${expected}`);
  const text = (yield* Prompt.String({ message, validate })).trim();
  return text === "" ? undefined : parse(text);
});

const askAlarm = ask(
  'Which readings are an alarm? (such as ">62 °C"; Enter: none)',
  ALARM_EXPECTED,
  (text) => parseAlarm(text) && text,
);
const askNodes = ask(
  "How many nodes will there be? (Enter: as many as in the log, or 8)",
  "a whole number of at least 1",
  (text) => (/^[1-9]\d{0,5}$/.test(text) ? Number(text) : undefined),
);
const askArea = ask(
  'How large is the area? (such as "120 m x 80 m"; Enter: 25 m between nodes)',
  'two lengths such as "120 m x 80 m"',
  (text) => parseArea(text) && text,
);
const askMains = ask(
  "Can relay nodes be mains-powered? (yes or no; Enter: the answer covers both)",
  "yes or no",
  (text) => (["yes", "no"] as const).find((word) => word.startsWith(text.toLowerCase())),
);
