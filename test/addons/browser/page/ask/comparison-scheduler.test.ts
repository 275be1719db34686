/**
 * The what-if panel shares one engine between the changed scenario ("a=1") and the baseline ("own"): `schedule(changed, baseline)`.
 * `sendUpdate(name, n)` reports a result after n seeds; 0 is the preliminary result.
 */
import { expect, test } from "vitest";
import { ComparisonScheduler } from "../../../../../src/addons/browser/page/ask/what-if-panel.ts";
import type { Engine, EngineResponse, RunSpec } from "../../../../../src/addons/browser/page/messages.ts";
import { fakeUpdate } from "./fake-engine.ts";

/** An engine that records requests, and responds only when the test triggers it. */
function manualEngine() {
  const requests: string[] = [];
  const open = new Map<string, (answer: EngineResponse) => void>();
  const nameOf = ({ set = [] }: RunSpec) => set.join() || "own";
  const engine: Engine = {
    ask: (wanted, onAnswer) => {
      const name = nameOf(wanted.asked!);
      requests.push(name);
      open.set(name, onAnswer);
      return () => respond(name, { kind: "done" });
    },
  };
  const respond = (name: string, answer: object) => {
    const listener = open.get(name)!;
    if ("kind" in answer && answer.kind === "done") open.delete(name);
    listener({ id: 1, ...answer } as EngineResponse);
  };
  const sendUpdate = (name: string, worlds: number) =>
    respond(name, { kind: "judged", ...fakeUpdate({ scenario: "" }, worlds) });
  return { engine, requests, open, respond, sendUpdate };
}

test("runs one comparison at a time, the changed scenario before the baseline, and caches both", () => {
  const { engine, requests, open, respond, sendUpdate } = manualEngine();
  const own = { scenario: "x" };
  const changed = { ...own, set: ["a=1"] };
  const scheduler = new ComparisonScheduler(engine, () => {});

  scheduler.schedule(own);
  sendUpdate("own", 0);
  scheduler.schedule(changed, own);
  expect([...open.keys()]).toEqual(["a=1"]);
  sendUpdate("a=1", 0);
  sendUpdate("a=1", 1);
  respond("a=1", { kind: "done" });
  expect([...open.keys()]).toEqual(["own"]);
  sendUpdate("own", 1);
  respond("own", { kind: "done" });
  expect(requests).toEqual(["own", "a=1", "own"]);

  const again = new ComparisonScheduler(engine, () => {});
  again.schedule(changed, own);
  expect(requests).toHaveLength(3);
  expect(again.progressFor(own).isOver).toBe(true);
});

test("alternates between the changed scenario and the baseline as seeds accumulate", () => {
  const { engine, requests, sendUpdate } = manualEngine();
  const scheduler = new ComparisonScheduler(engine, () => {});
  scheduler.schedule({ scenario: "x", set: ["a=1"] }, { scenario: "x" });
  sendUpdate("a=1", 0);
  sendUpdate("own", 0);
  expect(requests).toEqual(["a=1", "own", "a=1"]);
  sendUpdate("a=1", 1);
  expect(requests).toHaveLength(3);
  sendUpdate("a=1", 2);
  expect(requests.at(-1)).toBe("own");
});

test("switches to the baseline after one seed if the changed scenario has no preliminary result", () => {
  const { engine, requests, sendUpdate } = manualEngine();
  const scheduler = new ComparisonScheduler(engine, () => {});
  scheduler.schedule({ scenario: "x" });
  sendUpdate("own", 0);
  scheduler.schedule({ scenario: "x", set: ["a=1"] }, { scenario: "x" });
  sendUpdate("a=1", 1);
  expect(requests).toEqual(["own", "a=1", "own"]);
});

test("distinguishes logs with the same name and length", () => {
  const { engine, requests, respond } = manualEngine();
  const scheduler = new ComparisonScheduler(engine, () => {});
  scheduler.schedule({ scenario: "x", files: { "log.csv": "1" } });
  respond("own", { kind: "done" });
  scheduler.schedule({ scenario: "x", files: { "log.csv": "2" } });
  expect(requests).toHaveLength(2);
});
