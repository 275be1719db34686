import { expect, test } from "vitest";
import { ComparisonScheduler } from "../../../../../src/addons/browser/page/ask/what-if-panel.ts";
import type { Engine, EngineResponse, RunSpec } from "../../../../../src/addons/browser/page/messages.ts";
import { madeUpJudged } from "./made-up.ts";

/** An engine that answers when it is told to, and keeps what it was asked. */
function slowEngine() {
  const asked: string[] = [];
  const open = new Map<string, (answer: EngineResponse) => void>();
  const nameOf = ({ set = [] }: RunSpec) => set.join() || "own";
  const engine: Engine = {
    ask: (wanted, onAnswer) => {
      const name = nameOf(wanted.asked!);
      asked.push(name);
      open.set(name, onAnswer);
      return () => say(name, { kind: "done" });
    },
  };
  const say = (name: string, answer: object) => {
    const hear = open.get(name)!;
    if ("kind" in answer && answer.kind === "done") open.delete(name);
    hear({ id: 1, ...answer } as EngineResponse);
  };
  const judge = (name: string, worlds: number) =>
    say(name, { kind: "judged", ...madeUpJudged({ scenario: "" }, worlds) });
  return { engine, asked, open, say, judge };
}

test("one question is asked at a time: what is moved, then what was, which is not asked for twice", () => {
  const { engine, asked, open, say, judge } = slowEngine();
  const own = { scenario: "x" };
  const changed = { ...own, set: ["a=1"] };
  const questions = new ComparisonScheduler(engine, () => {});

  questions.schedule(own);
  judge("own", 0);
  questions.schedule(changed, own);
  expect([...open.keys()]).toEqual(["a=1"]);
  judge("a=1", 0);
  judge("a=1", 1);
  say("a=1", { kind: "done" });
  expect([...open.keys()]).toEqual(["own"]);
  judge("own", 1);
  say("own", { kind: "done" });
  expect(asked).toEqual(["own", "a=1", "own"]);

  const again = new ComparisonScheduler(engine, () => {});
  again.schedule(changed, own);
  expect(asked).toHaveLength(3);
  expect(again.progressFor(own).isOver).toBe(true);
});

test("both grow surer by turns", () => {
  const { engine, asked, judge } = slowEngine();
  const questions = new ComparisonScheduler(engine, () => {});
  questions.schedule({ scenario: "x", set: ["a=1"] }, { scenario: "x" });
  judge("a=1", 0);
  judge("own", 0);
  expect(asked).toEqual(["a=1", "own", "a=1"]);
  judge("a=1", 1);
  expect(asked).toHaveLength(3);
  judge("a=1", 2);
  expect(asked.at(-1)).toBe("own");
});

test("what has no first look is compared with one world of the other as soon as it has its own", () => {
  const { engine, asked, judge } = slowEngine();
  const questions = new ComparisonScheduler(engine, () => {});
  questions.schedule({ scenario: "x" });
  judge("own", 0);
  questions.schedule({ scenario: "x", set: ["a=1"] }, { scenario: "x" });
  judge("a=1", 1);
  expect(asked).toEqual(["own", "a=1", "own"]);
});

test("logs of one name and length are told apart", () => {
  const { engine, asked, say } = slowEngine();
  const questions = new ComparisonScheduler(engine, () => {});
  questions.schedule({ scenario: "x", files: { "log.csv": "1" } });
  say("own", { kind: "done" });
  questions.schedule({ scenario: "x", files: { "log.csv": "2" } });
  expect(asked).toHaveLength(2);
});
