// The validation statement quotes the simulator's measured errors (simulated ÷ measured) that apply to a scenario.
// Most tests use a made-up table of such errors, with placeholder names for radios, boards and protocols.
import { describe, expect, it } from "vitest";
import { answerHtml } from "../../reports/answer/html.ts";
import { answerLatex } from "../../reports/answer/latex.ts";
import { renderTable, resultMarkdown, resultText, runAnswer } from "../../src/features/answer/index.ts";
import { planStudyFromText } from "../../src/features/sweep/study-plan.ts";
import { builtInScenario } from "../../src/loader/load.ts";
import { MEASURED_ERRORS } from "../../src/run/validation/measured-errors.ts";
import { validationOf } from "../../src/run/validation/statement.ts";
import { runText } from "../support/scenarios.ts";

const lifetime = (fields) => ({ quantity: "lifetime", radio: "radioR", count: 2, ...fields });
const lifetimeAP = lifetime({ board: "boardA", protocol: "protoP", lowRatio: 1.1, highRatio: 2.8 });
const lifetimeAQ = lifetime({ board: "boardA", protocol: "protoQ", lowRatio: 0.25, highRatio: 0.5 });
const lifetimeBP = lifetime({ board: "boardB", protocol: "protoP", lowRatio: 3, highRatio: 3 });
const latencyM = { quantity: "latency", radio: "radioR", protocol: "protoM", count: 1, lowRatio: 0.2, highRatio: 0.2 };
const tokenRateI = { quantity: "tokenRate", protocol: "protoI", count: 1, lowRatio: 2, highRatio: 2 };
const TABLE = [lifetimeAP, lifetimeAQ, lifetimeBP, latencyM, tokenRateI];

/** The statement for a scenario. Boards after the first are those of node groups. */
function statementFor(
  { radio = "radioR", listening = undefined, boards: [board, ...others], protocols },
  table: readonly object[] = TABLE,
) {
  const settings = {
    radio: { kind: radio, listening: { kind: listening } },
    nodes: { board, groups: others.map((one) => ({ board: one })) },
    protocols: Object.fromEntries(protocols.map((kind) => [`my-${kind}`, { kind }])),
  };
  return validationOf([settings] as never, table as never);
}

describe("the validation statement of a result", () => {
  it.each([
    [
      "its own board, under every protocol",
      { boards: ["boardA"], protocols: ["protoP"] },
      { errors: [lifetimeAP, lifetimeAQ], unmeasured: [] },
    ],
    [
      "its board, for another protocol",
      { boards: ["boardA"], protocols: ["protoP", "protoX"] },
      { errors: [lifetimeAP, lifetimeAQ], unmeasured: ["protoX"] },
    ],
    [
      "its radio, for another board",
      { boards: ["boardC"], protocols: ["protoP"] },
      { errors: [lifetimeAP, lifetimeAQ, lifetimeBP], unmeasured: ["boardC"] },
    ],
    [
      "the boards of groups",
      { boards: ["boardA", "boardB"], protocols: ["protoP"] },
      { errors: [lifetimeAP, lifetimeAQ, lifetimeBP], unmeasured: [] },
    ],
    [
      "latencies of its protocol, on any board",
      { boards: ["boardB"], protocols: ["protoM"] },
      { errors: [lifetimeBP, latencyM], unmeasured: [] },
    ],
    [
      "token rates, over any radio",
      { radio: "radioS", boards: ["boardC"], protocols: ["protoI"] },
      { errors: [tokenRateI], unmeasured: [] },
    ],
    [
      "nothing of another radio",
      { radio: "radioS", boards: ["boardA"], protocols: ["protoP", "protoM"] },
      { errors: [], unmeasured: ["boardA"] },
    ],
  ])("quotes %s", (_, scenario, expected) => {
    expect(statementFor(scenario)).toMatchObject(expected);
  });

  // Ratios of 0.25 to 0.5 are 2 to 4 times too short.
  it.each([
    {
      table: [lifetimeAP],
      boards: ["boardA"],
      protocols: ["protoP"],
      count: "2",
      factors: ["1.1", "2.8"],
      directions: ["long"],
    },
    {
      table: [lifetimeAQ],
      boards: ["boardA"],
      protocols: ["protoQ"],
      count: "2",
      factors: ["2.0", "4.0"],
      directions: ["short"],
    },
    {
      boards: ["boardA"],
      protocols: ["protoP", "protoQ"],
      count: "4",
      factors: ["4.0", "2.8"],
      directions: ["short", "long"],
    },
    { boards: ["boardB"], protocols: ["protoP"], count: "2", factors: ["3.0"], directions: ["long"] },
  ])(
    "gives the count, the factors and their direction: $boards, $protocols",
    ({ table, boards, protocols, count, factors, directions }) => {
      const { text } = statementFor({ boards, protocols }, table);
      expect(text.match(/\d+(\.\d)?/g)).toEqual([count, ...factors]);
      expect(text.match(/short|long/g)).toEqual(directions);
    },
  );

  it.each([
    ["ieee802154", "nrf52840", "4.0"],
    ["lora", "rak4631", "6.7"],
    ["wifi", "esp8266", "2.8"],
    ["ble", "nrf52840", "18.7"],
  ])("quotes the same largest error for every protocol: %s, %s", (radio, board, factor) => {
    const kinds = [...new Set(MEASURED_ERRORS.map(({ protocol }) => protocol)), "mine"];
    for (const kind of kinds)
      expect(
        statementFor({ radio, listening: "sleepy-leaf", boards: [board], protocols: [kind] }, MEASURED_ERRORS).text,
      ).toContain(factor);
  });

  describe("on IEEE 802.15.4", () => {
    const SITE = `
title: Three nodes
duration: 10 min
nodes: { count: 3, placement: { kind: line, spacing: 5 m } }
radio: { kind: ieee802154 }
sensor: { kind: vibration, every: 1 min }
audience: sink
protocols: { a: mqtt-sn }
`;
    const TSCH_ROW = "protocols.b={ kind: mqtt-sn, radio: { listening: tsch } }";

    it.each([
      [["radio.listening=tsch"], ["tsch dutyCycle"], []],
      [["radio.listening=lpl"], ["lpl dutyCycle"], []],
      [["radio.listening=sleepy-leaf"], ["sleepy-leaf lifetime"], []],
      [["radio.listening=csl"], [], ["csl"]],
      [["radio.listening=always-on"], [], ["always-on"]],
      [["radio.listening=lpl", "radio.leaves=sleepy-leaf"], ["lpl dutyCycle", "sleepy-leaf lifetime"], []],
      [["radio.listening=always-on", "radio.leaves=sleepy-leaf"], ["sleepy-leaf lifetime"], []],
      [["radio.listening=csl", TSCH_ROW], ["tsch dutyCycle"], ["csl"]],
      [
        ["radio.listening=sleepy-leaf", "protocols.a={ kind: mqtt-sn, radio: { listening: tsch } }"],
        ["tsch dutyCycle"],
        [],
      ],
    ])("cites only the measurements of the modes in use: %j", (set, cited, unmeasured) => {
      const validation = validationOf([builtInScenario(SITE, set).settings]);
      const kinds = new Set(validation.errors.map(({ listening, quantity }) => `${listening} ${quantity}`));
      expect([[...kinds].toSorted(), validation.unmeasured]).toEqual([cited, unmeasured]);
      expect(validation.text).toContain("nodes.draws");
    });

    it("has a mode for every measurement, since one without would be cited for all", () => {
      expect(MEASURED_ERRORS.filter(({ radio, listening }) => radio === "ieee802154" && !listening)).toEqual([]);
    });

    it("gives a duty cycle's error as real time over simulated time, and never as a current", () => {
      const result = runText(SITE, ["radio.listening=tsch"]);
      // Ours were a quarter to a half of the measured duty cycles.
      const table = [{ quantity: "dutyCycle", listening: "tsch", chip: "C", count: 3, lowRatio: 0.25, highRatio: 0.5 }];
      const validation = validationOf([builtInScenario(SITE, ["radio.listening=tsch"]).settings], table as never);
      for (const text of [validation.text, squeezed(resultText({ ...result, validation }, {}))]) {
        expect(text).toMatch(/ 2(\.0)? to 4(\.0)? times/);
        expect(text).toMatch(/not? current/);
        expect(text).not.toMatch(/drained|drew/);
      }
    });
  });

  it("quotes mean currents only if nothing else was measured, and names the setting for loads", () => {
    const currents = { ...lifetimeAQ, lowRatio: 0.2, isFromCurrents: true };
    const textOf = (...table) => statementFor({ boards: ["boardA"], protocols: ["protoQ"] }, table).text;
    expect(textOf(currents)).toMatch(/0\.2 .*0\.5 /);
    expect(textOf(currents, lifetimeAP)).toMatch(/5\.0 /);
    expect(textOf(currents)).toContain("nodes.draws");
  });

  it("names boards as products, and lists what was not measured", () => {
    const { text } = statementFor({ boards: ["boardA", "esp32"], protocols: ["k1", "k2", "k3"] });
    for (const name of ["Espressif ESP32", "k1", "k2", "k3"]) expect(text).toContain(name);
  });

  const SCENARIO = `
title: One device
duration: 10 min
nodes: { count: 1, board: esp8266, placement: { kind: line, spacing: 5 m } }
radio: { kind: wifi, sleep: deep }
sensor: { kind: vibration, every: 5 min }
audience: sink
protocols: { mqtt: }
`;
  const squeezed = (text) => text.replace(/\s+/g, " ").trim();

  it("is in every full output of a result, and is absent from older results", () => {
    const result = runText(SCENARIO);
    const { validation, ...older } = result;
    expect(validation!.errors).toEqual(MEASURED_ERRORS.filter((one) => one.board === "esp8266"));
    expect(validation!.errors).not.toEqual([]);
    const worst = Math.max(...validation!.errors.map(({ highRatio }) => highRatio));
    expect(validation!.text).toContain(worst.toFixed(1));
    const inBrief = / Real nodes have drained [\d.]+ to ([\d.]+) times as fast\./;
    expect(inBrief.exec(squeezed(resultText(result, {})))![1]).toBe(worst.toFixed(1));
    expect(squeezed(resultText(result, {})).replace(inBrief, "")).toBe(squeezed(resultText(older, {})));
    for (const render of [renderTable, resultMarkdown])
      expect(squeezed(render(result)).replace(inBrief, "")).toBe(`${squeezed(render(older))} ${validation!.text}`);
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

  it.each([
    ["channel: { environment: office }", /tens of points/],
    ["channel: { environment: office, calibration: { error: 8.3 %, heldBack: nodes } }", /^[^.]*8\.3 points[^.]*nodes/],
  ])("states the error of the links: %s", (channel, expected) => {
    expect(validationOf([builtInScenario(SCENARIO + channel).settings]).text).toMatch(expected);
  });

  it("covers every swept board", () => {
    const unmeasured = (set) =>
      planStudyFromText(`${SCENARIO}channel: { environment: ideal }`, {
        file: "a.yaml",
        seed: undefined,
        set,
        seeds: 1,
      }).header(["1"], "", undefined).validation!.unmeasured;
    expect(unmeasured([])).toEqual([]);
    expect(unmeasured(["nodes.board=esp8266,esp32"])).toEqual(["esp32"]);
  });
});
