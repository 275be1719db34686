// What a sweep without `tune` says about the settings that it did not try, and about gains that are not charged for.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { answerText } from "../../../reports/answer/terminal.ts";
import { sweep } from "../../../src/features/sweep/index.ts";
import { MISSED_ALARMS } from "../../../src/run/metrics/registry.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { untunedNotes } from "../../../src/views/conclusion/untuned-note.ts";
import { factorsCsv } from "../../../src/views/study/factors-csv.ts";
import { cellsOf, measuredRows, shownColumns, summaryOf } from "../../support/summary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();

const folder = mkdtempSync(join(tmpdir(), "resonance-untuned-"));
afterAll(() => rmSync(folder, { recursive: true }));

const GREENHOUSE = `
title: Greenhouse
duration: 2 h
nodes: { count: 4, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl } }
battery: cr2032
sensor: { kind: episodes, every: 1 min, baseline: 22 °C, noise: 0.2 °C, episode: { every: 30 min, lasts: 10 min, magnitude: [3 °C, 6 °C] } }
encoder: { kind: level-hdc, range: [10 °C, 40 °C] }
protocols: { mqtt: , resonance: { threshold: 0.35 } }
`;

function sweepOf(name: string, text: string, set: readonly string[] = []) {
  const file = join(folder, `${name}.yaml`);
  writeFileSync(file, text);
  return sweep(file, { seeds: 3, workers: 1, set, out: join(folder, name) });
}

describe("a sweep at the defaults", async () => {
  const { study, report, diagnostics } = await sweepOf("defaults", `${GREENHOUSE}verdict: { by: lifetime }`);

  it("names the threshold of a filter that misses most alarms", () => {
    const summary = summaryOf(report);
    expect(measuredRows(summary)[1].keys).toEqual(["Resonance", "0.35 (10.5 °C)"]);
    expect(shownColumns(summary)).toContain(MISSED_ALARMS);
    expect(cellsOf(summary, MISSED_ALARMS)[1]).toMatchObject({
      value: expect.closeTo(600 / 7),
      mark: "†",
    });
  });

  it("names the loser's untried ladders in the details", () => {
    const notes = diagnostics.filter(({ code }) => code === "untuned");
    expect(notes).toMatchObject([
      {
        level: "note",
        values: { protocols: ["resonance"], untried: expect.arrayContaining(["radio.txPower"]) },
      },
    ]);
    for (const fixed of ["threshold", "ttl"]) expect(notes[0].values.untried).not.toContain(fixed);
    expect(answerText(report, { isFull: true })).toContain("--tune");
  });

  it("has no such note if it was tuned, or the loser has nothing left to try", () => {
    expect(untunedNotes(concludeStudy({ ...study, search: { searches: [] } } as never))).toEqual([]);
    expect(
      untunedNotes(concludeStudy({ ...study, ladders: { ...study.ladders, resonance: { untried: [] } } })),
    ).toEqual([]);
  });
});

describe("a sweep of the wake-up phase", () => {
  const set = [
    "protocols={ mqtt-sn: { delta: 1 °C }, resonance: { threshold: 0.03 } }",
    "radio.listening.phase=independent,locked",
  ];

  it("gives free synchronisation a conclusion of its own", async () => {
    const { study } = await sweepOf("limits", `${GREENHOUSE}verdict: { require: [pdr >= 90 %] }`, set);
    expect(concludeStudy(study).groups.map(({ factors }) => factors)).toEqual([
      { "radio.listening.phase": "independent" },
      { "radio.listening.phase": "locked" },
    ]);
    expect(study.ladders!["mqtt-sn"].untried).toEqual(expect.arrayContaining(["qos", "payload"]));
    expect(study.ladders!["mqtt-sn"].untried).not.toContain("delta");
  });

  it("has a row of circumstances.csv for each value, also without limits", async () => {
    const decision = concludeStudy((await sweepOf("unlimited", GREENHOUSE, set)).study);
    expect(factorsCsv(decision)!.rows.map(([phase]) => phase)).toEqual(["independent", "locked"]);
  });
});
