/** What a run's tables and charts state about deaths and lifetimes, on a line whose first relay dies early. */
import { describe, expect, it } from "vitest";
import { formatTwoDigits } from "../../models/base/number-format.ts";
import { orderedTables } from "../../reports/answer/answer.ts";
import { renderForPaper } from "../../reports/render/svg.ts";
import { runAnswer } from "../../src/features/answer/index.ts";
import { runSurvivalPicture } from "../../src/features/plot/index.ts";
import { loadScenario, run } from "../../src/index.ts";
import { upgradeRun } from "../../src/run/store/upgrade-run.ts";
import { concludeStudy } from "../../src/study/conclusion/index.ts";
import { runAsStudy } from "../../src/study/single-run-study.ts";
import { batteryChart } from "../../src/views/charts/battery-charts.ts";
import { lifeNotes } from "../../src/views/conclusion/life-notes.ts";
import { methodNotes } from "../../src/views/conclusion/result-text.ts";
import { studyOf } from "../study/conclusion/made-study.ts";

const simulate = (capacity: string, duration: string, lifetime = "projected") =>
  run(
    loadScenario({
      text: `
title: Line
duration: ${duration}
lifetime: ${lifetime}
nodes: { count: 4, placement: { kind: line, spacing: 43 m, gateway: end } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
channel: { pathLoss: { kind: log-distance, exponent: 3, shadowing: 0 dB } }
battery: { capacity: ${capacity} }
traffic: { kind: periodic, every: 60 s, size: 50 B }
protocols: { send-all: }
`,
    }),
  );
type Run = ReturnType<typeof simulate>;
const [young, dead, followed] = [
  simulate("5 mAh", "30 min"),
  simulate("0.02 mAh", "6 h"),
  simulate("5 mAh", "30 min", "followed"),
];
const metricsOf = ({ result }: Run) => result.protocols["send-all"].metrics;
const summaryOf = ({ result }: Run) => orderedTables(runAnswer(result))[0];
const notesOf = ({ result }: Run) => lifeNotes(runAsStudy(result), runAsStudy(result).arms);
const marksOf = ({ result }: Pick<Run, "result">): { panel: string; x: number; mean: number }[] =>
  Reflect.get(runSurvivalPicture(result)!.spec, "vconcat").at(-1).data.values;

describe("a followed life", () => {
  it("has its notes beside the summary and in the page's simulator", () => {
    const notes = notesOf(followed);
    const { followedDays, simulatedDays } = metricsOf(followed);
    for (const days of [followedDays, simulatedDays]) expect(notes[0]).toContain(` ${formatTwoDigits(days!)} `);
    const study = runAsStudy(followed.result);
    for (const shown of [summaryOf(followed).notes, methodNotes(concludeStudy(study))])
      expect(shown).toEqual(expect.arrayContaining([...notes]));
    expect(notesOf(young)).toEqual([]);
  });

  it("adds the service lifetime to the summary", () => {
    const values = (one: Run) => summaryOf(one).groups[0].rows[0].cells;
    expect(values(followed)).toContainEqual({ value: metricsOf(followed).serviceDays!.tenthLost });
    expect(values(followed)).toHaveLength(values(young).length + 1);
  });

  it("marks only the lifetimes that are still projected", () => {
    const marked = ({ result }: Run) =>
      runAnswer(result)
        .tables.flatMap(({ columns, groups }) => [
          ...columns.map(({ title }) => title),
          ...groups.flatMap(({ rows }) => rows.map(({ label }) => label)),
        ])
        .filter((label) => label.startsWith("projected"));
    expect(marked(followed).length).toBeGreaterThan(1);
    expect(marked(followed).filter((label) => !/worst-case|non-idle/.test(label))).toEqual([]);
    expect(marked(young)).toEqual([]);
  });

  it("is drawn from the first death to the last, in place of the projection", () => {
    const { firstDead, lastDead } = metricsOf(followed).lifeDays!;
    const alive = marksOf(followed).filter(({ panel }) => panel.includes("alive"));
    // A lifetime counts from the node's boot, some seconds after the calendar's start.
    expect([alive[1], alive.at(-1)]).toMatchObject([
      { x: expect.closeTo(firstDead, 3), mean: 75 },
      { x: expect.closeTo(lastDead!, 3), mean: 0 },
    ]);
    expect(batteryChart(followed.result, followed.tables)).toBeUndefined();
  });
});

describe("without a followed life", () => {
  it("the exported chart of later deaths is marked as a projection", async () => {
    const chart = batteryChart(young.result, young.tables)!;
    expect(await renderForPaper({ name: "battery", title: "", chart })).toMatch(/>[^<]*projected[^<]*<\/text>/);
    expect(runSurvivalPicture(young.result)).toBeUndefined();
  });

  it("the summary of a dead network has its deaths and the end of service", () => {
    const { deaths, serviceDays } = metricsOf(dead);
    expect(serviceDays!.allLost).toBeLessThan(0.25);
    expect(summaryOf(dead).notes).toEqual(expect.arrayContaining([...notesOf(dead)]));
    expect(notesOf(dead)).toEqual([expect.stringMatching(new RegExp(`\\b${deaths}\\b.*\\d (min|h)`))]);
  });

  it("a sweep counts the seeds in which service ended, instead of averaging them alone", () => {
    const world = (seed: number) => ({
      deaths: 2 + seed,
      serviceDays: { tenthLost: 1, halfLost: 2, allLost: seed === 0 ? null : 2 + seed },
    });
    const study = studyOf([{ protocol: "mqtt", energyJ: 1, world }], 3);
    expect(lifeNotes(study, study.arms)[0].match(/\d+/g)!.map(Number)).toEqual([2, 4, 3, 4, 2, 3]);
  });

  it("protocols with the same deaths share one clause", () => {
    const world = () => ({ deaths: 2, serviceDays: { tenthLost: 3, halfLost: null, allLost: null } });
    const study = studyOf(
      ["mqtt", "coap"].map((protocol) => ({ protocol, energyJ: 1, world })),
      1,
    );
    expect(lifeNotes(study, study.arms)[0].match(/\d+/g)!.map(Number)).toEqual([2, 3]);
  });

  it("a run of an earlier release keeps its chart of living nodes", () => {
    const { deadByDays, unservedByDays, serviceDays, ...metrics } = metricsOf(dead);
    const protocols = { "send-all": { ...dead.result.protocols["send-all"], metrics } };
    const older = marksOf(upgradeRun({ result: { ...dead.result, protocols } as never, tables: dead.tables }));
    const alive = marksOf(dead).filter(({ panel }) => panel.includes("alive"));
    expect(older.map(({ x }) => x)).toEqual(alive.map(({ x }) => expect.closeTo(x, 6)));
    expect(older[1].mean).toBe(75);
  });
});
