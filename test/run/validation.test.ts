// The validation statement quotes the simulator's measured errors (simulated ÷ measured) that apply to a scenario.
// In the made-up table, r and s are radios, a to c are boards, and the other letters are protocols.
import { describe, expect, it } from "vitest";
import { answerHtml } from "../../reports/answer/html.ts";
import { answerLatex } from "../../reports/answer/latex.ts";
import { renderMarkdown, renderSummary, renderTable, runAnswer } from "../../src/features/compare/index.ts";
import { planStudyFromText } from "../../src/features/sweep/study-plan.ts";
import { MEASURED_ERRORS } from "../../src/run/validation/measured-errors.ts";
import { validationOf } from "../../src/run/validation/statement.ts";
import { builtInScenario } from "../../src/scenario/load.ts";
import { runText } from "../support/scenarios.ts";

const lifetime = (board, protocol, lowRatio, highRatio = lowRatio) => ({
  ...{ quantity: "lifetime", radio: "r", board, protocol, count: 2, lowRatio, highRatio },
});
const [ap, aq, bp] = [lifetime("a", "p", 1.1, 2.8), lifetime("a", "q", 0.25, 0.5), lifetime("b", "p", 3)];
const latency = { quantity: "latency", radio: "r", protocol: "m", count: 1, lowRatio: 0.2, highRatio: 0.2 };
const tokens = { quantity: "tokenRate", protocol: "i", count: 1, lowRatio: 2, highRatio: 2 };
const TABLE = [ap, aq, bp, latency, tokens];

const settings = (radio, [board, ...others], kinds) => ({
  radio: { kind: radio },
  nodes: { board, groups: others.map((one) => ({ board: one })) },
  protocols: Object.fromEntries(kinds.map((kind) => [`my-${kind}`, { kind }])),
});
const find = (radio, boards, kinds) => validationOf([settings(radio, boards, kinds)] as never, TABLE as never);

describe("the validation statement of a result", () => {
  it.each([
    // Title; the scenario's radio, boards and protocols; the errors quoted; what is listed as not measured.
    ["its own board and protocol", "r", ["a"], ["p"], [ap], []],
    ["its board, for another protocol", "r", ["a"], ["p", "x"], [ap, aq], ["x"]],
    ["its radio, for another board", "r", ["c"], ["p"], [ap, aq, bp], ["c"]],
    ["the boards of groups", "r", ["a", "b"], ["p"], [ap, bp], []],
    ["latencies of its protocol, on any board", "r", ["b"], ["m"], [bp, latency], []],
    ["token rates, over any radio", "s", ["c"], ["i"], [tokens], []],
    ["nothing of another radio", "s", ["a"], ["p", "m"], [], ["a"]],
  ])("quotes %s", (_, radio, boards, kinds, errors, unmeasured) => {
    expect(find(radio, boards, kinds)).toMatchObject({ errors, unmeasured });
  });

  it.each([
    // Boards, protocols, and the numbers and directions in the text. Ratios of 0.25 to 0.5 are 2 to 4 times too short.
    [["a"], ["p"], ["2", "1.1", "2.8"], ["long"]],
    [["a"], ["q"], ["2", "2.0", "4.0"], ["short"]],
    [["a"], ["p", "q"], ["4", "4.0", "2.8"], ["short", "long"]],
    [["b"], ["p"], ["2", "3.0"], ["long"]],
  ])("gives the count, the factors and their direction: %j, %j", (boards, kinds, numbers, directions) => {
    const { text } = find("r", boards, kinds);
    expect([text.match(/\d+(\.\d)?/g), text.match(/short|long/g)]).toEqual([numbers, directions]);
  });

  it("names boards as products, and lists what was not measured", () => {
    const { text } = find("r", ["a", "esp32"], ["k1", "k2", "k3"]);
    for (const name of ["Espressif ESP32", "k1", "k2", "k3"]) expect(text).toContain(name);
  });

  const SCENARIO = `
title: One device
duration: 10 min
nodes: { count: 1, board: esp8266, placement: { kind: line, spacing: 5 m } }
radio: wifi
sensor: { kind: vibration, every: 5 min }
audience: sink
protocols: { mqtt: }
`;
  const squeezed = (text) => text.replace(/\s+/g, " ").trim();

  it("ends every output format of a result, and is absent from older results", () => {
    const result = runText(SCENARIO);
    const { validation, ...older } = result;
    expect(validation!.errors).toEqual(
      MEASURED_ERRORS.filter((one) => one.board === "esp8266" && one.protocol === "mqtt"),
    );
    expect(validation!.errors).not.toEqual([]);
    for (const render of [renderSummary, renderTable, renderMarkdown])
      expect(squeezed(render(result))).toBe(`${squeezed(render(older))} ${validation!.text}`);
    expect(answerLatex(runAnswer(result))).toContain(validation!.text);
    expect(answerHtml(runAnswer(result)).markup).toContain(validation!.text);
  });

  it.each([
    ["", true],
    ["channel: { fading: none }", true],
    ["channel: { environment: office }", false],
    ["channel: { slowFading: { deviation: 3 dB, correlationTime: 1 h } }", false],
  ])("detects whether the channel is idealised: %s", (channel, isChannelIdealised) => {
    expect(validationOf([builtInScenario(SCENARIO + channel).settings])).toMatchObject({ isChannelIdealised });
  });

  it("covers every swept board", () => {
    const unmeasured = (set) =>
      planStudyFromText(SCENARIO, { file: "a.yaml", seed: undefined, set, seeds: 1 }).header(["1"], "", undefined)
        .validation!.unmeasured;
    expect([unmeasured([]), unmeasured(["nodes.board=esp8266,esp32"])]).toEqual([[], ["esp32"]]);
  });
});
