/** In a terminal, `init` and `advise` ask about a log's columns. All rows are model-written. */
import * as NodeServices from "@effect/platform-node/NodeServices";
import { TerminalCapabilities } from "effect/cli/TerminalCapabilities";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import * as Queue from "effect/Queue";
import { Terminal } from "effect/Terminal";
import { expect, it } from "vitest";
import { readAsking } from "../../../../src/addons/advise/cli/column-prompts.ts";
import { outcomeOf } from "../../../cli/call.ts";
import { messagesOf } from "../../importers/log/support.ts";

const rows = Array.from({ length: 24 }, (_, i) => {
  const cause = ["pump_dry", "link_down", "mains_low"][i % 3];
  return `2026-03-02 08:${10 + i}:00,n${i % 2},${cause},${i % 8 ? "ok" : "severe"}`;
});
const JOURNAL = ["time,unit,cause,grade", ...rows].join("\n");

it("asks until the log is read, and prints the command that needs no questions", async () => {
  // The keys of each prompt: the value, the node, the column of alarms, and its values, which follow two entries that select all.
  const prompts = [["down", "return"], ["return"], ["return"], ["down", "down", "space", "return"]];
  const toKey = (name) => ({ input: Option.none(), key: { name, ctrl: false, meta: false, shift: false } });
  const readInput = Effect.tap(Queue.unbounded(), (keys) => Queue.offerAll(keys, prompts.shift().map(toKey)));
  const terminal = { columns: Effect.succeed(80), rows: Effect.succeed(24), readInput, display: () => Effect.void };
  const answered = [];
  const { code, stderr } = await outcomeOf(
    readAsking({}, (flags) => messagesOf(JOURNAL, flags).eventRowCount, JSON.stringify).pipe(
      Effect.map((outcome) => answered.push(outcome)),
      Effect.provideService(Terminal, terminal),
      Effect.provideService(TerminalCapabilities, { canColor: false, canAnimate: false, canPrompt: true }),
      Effect.provide(NodeServices.layer),
    ),
  );
  const flags = { value: "cause", node: "unit", event: "grade=severe" };
  expect([code, answered, prompts]).toEqual([0, [{ flags, result: 3 }], []]);
  expect(stderr).toContain(JSON.stringify(flags));
});
