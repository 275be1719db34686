// `sensor.sharedWithin`: the count, the list of alarms, the warnings and `explain` must agree on incidents.
import { describe, expect, it } from "vitest";
import { surveyRun } from "../../../src/features/explain/incident-survey.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { hasKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `
title: incidents
nodes: { count: 3, bootSpread: 0 s, samplingPhase: aligned }
topology: complete
sensor: { kind: text, file: log.csv, node: node, event: incident, sharedWithin: 1 min }
encoder: letter-grams
audience: { who: sink, grace: 1 min }
protocols: { p: { kind: resonance, threshold: 0.35, semanticDedup: 8, semanticDedupFor: 3 min } }
`;
const row = (minute: number, cells: string) => `${new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString()},${cells}`;
const routine = (minute: number) => [..."abc"].map((node) => row(minute, `${node},Running,none`));
/** The nodes report a minute apart, the last one first. */
const smoke = (minute: number, names: readonly string[]) => [
  ...names.map((name, i) => row(minute + i, `${"cba"[i]},Smoke in the hall,${name}`)),
  ...routine(minute + 5),
];
const ONE = smoke(5, ["A", "A", "A"]);

function simulate(rows: readonly string[], ...set: string[]) {
  const text = () => ["timestamp,node,text,incident", ...routine(0), ...rows].join("\n");
  const scenario = scenarioOf(SCENARIO, set);
  const { result } = run(scenario, text);
  const built = build(scenario, text);
  const steps = surveyRun(built, built.protocols[0]);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return { ...result.protocols.p, diagnostics: result.diagnostics, survey: step.value };
}

describe.runIf(hasKind("text"))("shared incidents", () => {
  it.each([
    ["one name is one incident", ONE, [], 1, 0],
    ["no sampling phase separates its reports", ONE, ["nodes.samplingPhase=random", "nodes.bootSpread=30 s"], 1, 0],
    ["equal names stay apart by default", ONE, ["sensor.sharedWithin="], 3, 2],
    ["later reports are other incidents", ONE, ["sensor.sharedWithin=59 s"], 3, 2],
    ["another incident in the same words is missed", smoke(5, ["1", "2", "2"]), [], 2, 1],
    ["a name can recur", [...ONE, ...smoke(20, ["A", "A"])], ["protocols.p.semanticDedupFor=1 h"], 2, 1],
  ])("%s", (_, rows, set, events, missed) => {
    const { metrics, alarms, survey } = simulate(rows, ...set);
    expect(metrics).toMatchObject({ trueEvents: events, events, missedEvents: missed });
    expect([alarms.length, alarms.filter(({ delayS }) => delayS === null).length]).toEqual([events, missed]);
    expect(survey).toMatchObject({ alarms: events, counts: { missed, violation: 0 } });
  });

  it("the delay runs from the first report, even if that is lost", () => {
    const { metrics, alarms } = simulate(ONE, "faults=[{ who: [c], at: 4 min, for: 5 min }]");
    expect(metrics.detectionDelayS.max).toBeCloseTo(60, 0);
    expect(alarms).toMatchObject([{ node: "c", delayS: metrics.detectionDelayS.max }]);
  });

  it("an incident that begins in the warm-up is not counted", () => {
    expect(simulate(ONE, "warmup=330 s")).toMatchObject({ metrics: { events: 0 }, alarms: [] });
  });

  it("dropped copies are a loss only where events are not shared", () => {
    const lowPdr = (...set: string[]) => simulate(ONE, ...set).diagnostics.filter(({ code }) => code === "low-pdr");
    expect(lowPdr()).toEqual([]);
    expect(lowPdr("sensor.sharedWithin=")).toMatchObject([{ values: { cause: "suppressed" } }]);
  });

  it.each([
    [smoke(5, ["A", "error", "error"]), []],
    [smoke(5, ["1", "1"]), []],
    [ONE, ["sensor.eventValues=[A]"]],
    [ONE, ["sensor.event="]],
    [ONE, ["sensor.node="]],
  ])("a log that identifies no incidents is refused (%#)", (rows, set) => {
    expect(() => simulate(rows, ...set)).toThrow(/sharedWithin/);
  });
});
