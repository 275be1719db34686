/** What the summary of a log of messages leads with, and what it warns of. */
import { expect, it } from "vitest";
import { displayWidth, truncate } from "../../../reports/terminal-text.ts";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { chooseAnswerFigure } from "../../../src/features/plot/answer-figure.ts";
import { run } from "../../../src/run/run.ts";
import { concludeStudy } from "../../../src/study/conclusion/conclusion.ts";
import { runAsStudy } from "../../../src/study/single-run-study.ts";
import { leadingMetrics } from "../../../src/views/summary/columns.ts";
import { rotationNotes } from "../../../src/views/summary/encoder-notes.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `nodes: { count: 1, gateways: 1, bootSpread: 0 s, clockDrift: 0 ppm, samplingPhase: aligned }
topology: line
sensor: { kind: text, file: log.csv }
encoder: letter-grams
protocols:
  mqtt-deadband: { delta: 0 }
  codes: { kind: mqtt, payload: code }
  vectors: { kind: resonance }
  texts: { kind: resonance, payload: text }
`;

function simulate(words: string, set: readonly string[] = []) {
  const log = ["timestamp,text", ...words.split(" ").map((text, i) => `2026-01-01T00:0${i}:00Z,${text}`)].join("\n");
  return run(scenarioOf(SCENARIO, set), () => log).result;
}

it("leads with the messages saved and the alarms missed", () => {
  const { columns, groups } = runAnswer(simulate("idle idle idle open")).tables.find(({ isSummary }) => isSummary)!;
  expect(columns.slice(0, 2).map(({ id }) => id)).toEqual(["messagesSaved", "missedAlarms"]);
  expect(groups[0].rows.slice(0, 4).map(({ cells }) => cells[0].value)).toEqual([50, 0, 50, 50]);
});

it("charts the messages saved before a metric under `show`", () => {
  const { yTitle } = chooseAnswerFigure(
    concludeStudy(runAsStudy(simulate("idle idle open", ["show=[encodingComputeS]"]))),
  )!;
  expect(yTitle).toContain("saved");
});

it("puts what texts save and miss before `show`, which leads for other workloads", () => {
  const leading = (main: string[]) => leadingMetrics({ show: ["encodingComputeS"] }, { all: main, main });
  expect(leading(["messagesSaved", "missedAlarms"])).toEqual(["messagesSaved", "missedAlarms", "encodingComputeS"]);
  expect(leading(["bytesOnAir", "nrmse"])).toEqual(["encodingComputeS"]);
});

it("warns of vectors and codes where most later lines are new, even if nodes share the log", () => {
  const warned = (words: string) =>
    simulate(words, ["nodes.count=2"]).diagnostics!.flatMap(({ code, protocol }) =>
      code === "new-texts" ? protocol : [],
    );
  expect(warned("idle open idle leak idle fire")).toEqual(["codes", "vectors"]);
  expect(warned("idle open idle open idle fire")).toEqual([]);
});

it("measures texts in a terminal's columns", () => {
  expect(["温度，OK", "ポンプ", "ﾎﾟﾝﾌﾟ", "펌프", "e\u0301", "🔥", "±µ…†"].map(displayWidth)).toEqual([
    8, 6, 5, 4, 1, 2, 4,
  ]);
  expect([4, 5, 8].map((width) => truncate("温度正常", width))).toEqual(["温…", "温度…", "温度正常"]);
});

it("has a footnote where the spaces are rotations of one model", () => {
  const aligned = ["encoder={ kind: letter-grams, dimensions: 16 }", "protocols.vectors.alignment={ preloaded: true }"];
  const [plain, rotated] = [[], aligned].map((set) => simulate("idle open", set));
  expect(rotationNotes(runAsStudy(plain))).toEqual([]);
  const { briefNotes } = runAnswer(rotated).tables.find(({ isSummary }) => isSummary)!;
  expect(briefNotes).toContain(rotationNotes(runAsStudy(rotated))[0]);
});

it("gives the energies of the states that it shows one unit", () => {
  const unitsOf = (...states: string[]) => {
    const result = simulate("idle open", [
      "nodes.board=nrf52840",
      "battery=cr2032",
      `show=[${states.map((state) => `energyByStateJ.${state}`)}]`,
    ]);
    const { columns } = runAnswer(result).tables.find(({ isSummary }) => isSummary)!;
    return states.map((state) => columns.find(({ id }) => id === `energyByStateJ.${state}`).unit);
  };
  expect(unitsOf("cpu")).not.toEqual(unitsOf("sleep"));
  expect(new Set(unitsOf("cpu", "sleep")).size).toBe(1);
});
