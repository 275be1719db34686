// `compareRuns` finds the first observable event (boot, frame, delivery …) at which two runs differ, by narrowing down time windows.
// In its result, `first.here` is that event in each run, `first.before` the 3 preceding ones, and `only` the nodes unique to each run.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ComparedRun, compareRuns, type RunComparison } from "../../../src/features/diff/compare-runs.ts";
import { type Observable, observableDocument } from "../../../src/features/diff/observable.ts";
import { formatObservable } from "../../../src/features/diff/observable-text.ts";
import { buildForked } from "../../../src/run/checkpoint/fork.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: compared
seed: one
duration: 60 s
nodes: { count: 4 }
topology: { kind: ring, link: { kind: lossy, loss: 10 %, latency: [1 ms, 9 ms] } }
sensor: { kind: vibration, every: 1 s, probability: 0.3 }
encoder: { kind: level-hdc, dimensions: 64, range: [20 Hz, 80 Hz] }
protocols:
  mqtt: { qos: 1, payload: compact }
  deadband: { delta: 5 Hz, route: flood }
  resonance: { threshold: 0.1 }
`;

// One side of a comparison, with the overrides `set`. From `forkAtUs` on, `forkSet` applies as well.
function sideOf(
  protocol: string,
  set: readonly string[] = [],
  forkAtUs?: number,
  forkSet: readonly string[] = [],
): ComparedRun {
  const scenario = scenarioOf(TEXT, set);
  const forks = forkAtUs === undefined ? [] : [{ atUs: forkAtUs, scenario: scenarioOf(TEXT, [...set, ...forkSet]) }];
  const built = buildForked(scenario, () => "", forks);
  return new ComparedRun(built, built.protocols.find(({ name }) => name === protocol)!);
}

function outcome(
  a: ComparedRun,
  b: ComparedRun,
  options: Partial<Parameters<typeof compareRuns>[2]> = {},
): RunComparison {
  const steps = compareRuns(a, b, { context: 3, ...options });
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
    expect(step.value).toBeLessThanOrEqual(1);
  }
}

/** Reference implementation: records every observable event of a protocol's run. */
function allEvents(set: readonly string[], protocol: string): Observable[] {
  const all: Observable[] = [];
  const side = sideOf(protocol, set);
  const push = (one: Observable) => all.push(one);
  const { names } = side;
  const steps = side.run(
    {
      booted: (node, atUs) => push({ atUs, node: names[node], what: "boot" }),
      frameOnAir: (node, atUs, _airtimeUs, onAirBytes, to, frame) =>
        push({
          atUs,
          node: names[node],
          what: "frame on air",
          to: to < 0 ? null : names[to],
          onAirBytes,
          frame: frame.slice(),
        }),
      frameOutcome: (node, from, atUs, outcome) =>
        push({ atUs, node: names[node], what: "frame outcome", from: names[from], outcome }),
      delivered: (node, origin, timestampMs, value, hops, atUs) =>
        push({ atUs, node: names[node], what: "delivery", origin, timestampMs, value, hops }),
    },
    Number.POSITIVE_INFINITY,
  );
  while (!steps.next().done);
  return all;
}

describe("two runs", () => {
  it.each(["mqtt", "deadband", "resonance"])("with the same settings do not differ (%s)", (protocol) => {
    const { digests, first, nodes, only, metrics } = outcome(sideOf(protocol), sideOf(protocol));
    expect(digests[0]).toBe(digests[1]);
    expect([first, nodes, only, metrics]).toEqual([undefined, [], [[], []], []]);
  });

  it("with different alarm limits differ only in their metrics", () => {
    const [a, b] = ["[40 Hz, 60 Hz]", "[49 Hz, 51 Hz]"].map((limits) =>
      sideOf("mqtt", [`audience.alarm.outside=${limits}`]),
    );
    const { first, metrics } = outcome(a, b);
    expect(first).toBeUndefined();
    expect(metrics!.map(({ metric }) => metric)).toContain("falseAlarms");
    expect(metrics!.map(({ metric }) => metric)).not.toContain("energyJ");
  });

  it("first differ where an exhaustive comparison finds it, for any number of windows", async () => {
    const sets = [[], ["protocols.deadband.delta=3 Hz"]];
    const [all, other] = sets.map((set) =>
      allEvents(set, "deadband").map((one) => JSON.stringify(observableDocument(one))),
    );
    const names = sideOf("deadband").names;
    const parts = names.map((name) => {
      const ofNode = (list: string[]) => list.filter((one) => JSON.parse(one).node === name);
      const [mine, theirs] = [ofNode(all), ofNode(other)];
      const at = mine.findIndex((one, i) => one !== theirs[i]);
      return at < 0
        ? undefined
        : { here: [mine[at], theirs[at]], atUs: Math.min(JSON.parse(mine[at]).atUs, JSON.parse(theirs[at]).atUs) };
    });
    const expected = parts.filter((part) => part !== undefined).sort((x, y) => x.atUs - y.atUs)[0];
    // `windows`: time windows per search step. A window with at most `few` events is compared directly.
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 5000 }), fc.constantFrom(0, 1, 5, 50, 1e6), (windows, few) => {
        const { first } = outcome(sideOf("deadband", sets[0]), sideOf("deadband", sets[1]), {
          windows: windows + 1,
          few,
        });
        expect(first!.atUs).toBe(expected.atUs);
        const here = first!.here.map((one) => one && JSON.stringify(observableDocument(one)));
        expect(here).toEqual(expected.here);
      }),
      { numRuns: 12 },
    );
  });

  it("do not differ before the time of a fork", () => {
    const { first } = outcome(sideOf("resonance"), sideOf("resonance", [], 30_000_000, ["seed=two"]));
    expect(first!.atUs).toBeGreaterThanOrEqual(30_000_000);
    expect(first!.atUs).toBeLessThan(33_000_000);
    expect(first!.before).toHaveLength(3);
    for (const { atUs } of first!.before) expect(atUs).toBeLessThan(first!.atUs);
  });

  it("with different seeds are compared by events, independent of internal node numbering", () => {
    // All nodes boot at 0 s, so the runs agree on those events whatever the seed.
    const quiet = ["protocols.deadband.delta=10000 Hz", "nodes.bootSpread=0 s"];
    const { digests, first } = outcome(sideOf("deadband", quiet), sideOf("deadband", [...quiet, "seed=two"]));
    expect(digests[0]).not.toBe(digests[1]);
    expect(first!.atUs).toBeGreaterThan(0);
    expect(first!.before.map(({ what, atUs }) => [what, atUs])).toEqual(Array(3).fill(["boot", 0]));
  });

  it("with different node sets are compared on their common nodes", () => {
    const { only, first } = outcome(sideOf("deadband"), sideOf("deadband", ["nodes.count=5"]));
    expect(only).toEqual([[], ["node-5"]]);
    expect(first).toBeDefined();
    const renamed = outcome(sideOf("deadband"), sideOf("deadband", ["nodes.prefix=other"]));
    expect(renamed.only[0]).toEqual(["node-1", "node-2", "node-3", "node-4"]);
  });

  it("of different lengths differ where the shorter one ends", () => {
    const { first } = outcome(sideOf("deadband"), sideOf("deadband", ["duration=50 s"]));
    expect(first!.atUs).toBeGreaterThanOrEqual(50_000_000);
    expect(first!.here[1]).toBeUndefined();
  });
});

describe("formatObservable", () => {
  it.each([
    ["mqtt", "PUBLISH sensors/node-"],
    ["mqtt", "SYN"],
    ["deadband", "value "],
    ["resonance", "64 dimensions in 13 B, ttl "],
  ])("describes the layers of a frame of %s: %s", (protocol, part) => {
    expect(
      allEvents([], protocol)
        .map(formatObservable)
        .some((words) => words.includes(part)),
    ).toBe(true);
  });

  it("describes deaths, repeated copies, drops, deliveries and undecoded frames", () => {
    const at = { atUs: 1, node: "a" };
    expect(formatObservable({ ...at, what: "death" })).toMatch(/dies/);
    expect(formatObservable({ ...at, what: "copies on air", copies: 3, airtimeUs: 90 })).toContain("3 times");
    expect(formatObservable({ ...at, what: "frame outcome", from: "a", outcome: "queue-full" })).toContain(
      "drops a frame",
    );
    const delivery = { ...at, what: "delivery", origin: "b", timestampMs: 5, value: -0, hops: 2 } as const;
    expect(formatObservable(delivery)).toBe("receives b:5 (value -0, 2 hops)");
    expect(formatObservable({ ...delivery, value: null })).toContain("no value");
    const frame = {
      ...at,
      what: "frame on air",
      to: null,
      onAirBytes: 60,
      frame: new Uint8Array(50).fill(255),
    } as const;
    expect(formatObservable(frame)).toMatch(/^sends 60 B to all in range \(link 60\): 50 B \[(ff){48}…\]$/);
  });
});
