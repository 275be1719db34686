/**
 * The what-if panel shares one engine between the changed scenario and the baseline: `schedule(changed, baseline)`. A request is named
 * after its overrides ("a=1"), or "baseline". A result after 0 seeds is the preliminary one.
 */
import { expect, test } from "vitest";
import { ComparisonScheduler } from "../../../../../src/addons/browser/page/ask/what-if-panel.ts";
import type { Engine, EngineResponse, RunSpec } from "../../../../../src/addons/browser/page/messages.ts";
import { fakeUpdate } from "./fake-engine.ts";

/** An engine that records requests, and responds only when the test triggers it. */
function manualEngine() {
  const requests: string[] = [];
  const pending = new Map<string, (answer: EngineResponse) => void>();
  const nameOf = ({ set = [] }: RunSpec) => set.join() || "baseline";
  const engine: Engine = {
    ask: (wanted, onAnswer) => {
      const name = nameOf(wanted.asked!);
      requests.push(name);
      pending.set(name, onAnswer);
      return () => respond(name, { kind: "done" });
    },
  };
  const respond = (name: string, answer: object) => {
    const listener = pending.get(name)!;
    if ("kind" in answer && answer.kind === "done") pending.delete(name);
    listener({ id: 1, ...answer } as EngineResponse);
  };
  const sendUpdate = (name: string, { seeds }: { seeds: number }) =>
    respond(name, { kind: "judged", ...fakeUpdate({ scenario: "" }, seeds) });
  return { engine, requests, pending, respond, sendUpdate };
}

test("runs one comparison at a time, the changed scenario before the baseline, and caches both", () => {
  const { engine, requests, pending, respond, sendUpdate } = manualEngine();
  const baseline = { scenario: "x" };
  const changed = { ...baseline, set: ["a=1"] };
  const scheduler = new ComparisonScheduler(engine, () => {});

  scheduler.schedule(baseline);
  sendUpdate("baseline", { seeds: 0 });
  scheduler.schedule(changed, baseline);
  expect([...pending.keys()]).toEqual(["a=1"]);
  sendUpdate("a=1", { seeds: 0 });
  sendUpdate("a=1", { seeds: 1 });
  respond("a=1", { kind: "done" });
  expect([...pending.keys()]).toEqual(["baseline"]);
  sendUpdate("baseline", { seeds: 1 });
  respond("baseline", { kind: "done" });
  expect(requests).toEqual(["baseline", "a=1", "baseline"]);

  const again = new ComparisonScheduler(engine, () => {});
  again.schedule(changed, baseline);
  expect(requests).toHaveLength(3);
  expect(again.progressFor(baseline).isOver).toBe(true);
});

test("alternates between the changed scenario and the baseline as seeds accumulate", () => {
  const { engine, requests, sendUpdate } = manualEngine();
  const scheduler = new ComparisonScheduler(engine, () => {});
  scheduler.schedule({ scenario: "x", set: ["a=1"] }, { scenario: "x" });
  sendUpdate("a=1", { seeds: 0 });
  sendUpdate("baseline", { seeds: 0 });
  expect(requests).toEqual(["a=1", "baseline", "a=1"]);
  sendUpdate("a=1", { seeds: 1 });
  expect(requests).toHaveLength(3);
  sendUpdate("a=1", { seeds: 2 });
  expect(requests.at(-1)).toBe("baseline");
});

test("switches to the baseline after one seed if the changed scenario has no preliminary result", () => {
  const { engine, requests, sendUpdate } = manualEngine();
  const scheduler = new ComparisonScheduler(engine, () => {});
  scheduler.schedule({ scenario: "x" });
  sendUpdate("baseline", { seeds: 0 });
  scheduler.schedule({ scenario: "x", set: ["a=1"] }, { scenario: "x" });
  sendUpdate("a=1", { seeds: 1 });
  expect(requests).toEqual(["baseline", "a=1", "baseline"]);
});

test("distinguishes logs with the same name and length", () => {
  const { engine, requests, respond } = manualEngine();
  const scheduler = new ComparisonScheduler(engine, () => {});
  scheduler.schedule({ scenario: "x", files: { "log.csv": "1" } });
  respond("baseline", { kind: "done" });
  scheduler.schedule({ scenario: "x", files: { "log.csv": "2" } });
  expect(requests).toHaveLength(2);
});
