/** The report's line for an expectation, a scenario's condition on a metric. In a study, `holds` of its `worlds` (seeds) meet it. */
import { describe, expect, it } from "vitest";
import { createAnswer, section } from "../../../reports/answer/answer.ts";
import { answerMarkdown } from "../../../reports/answer/markdown.ts";
import { answerText } from "../../../reports/answer/terminal.ts";
import { html } from "../../../reports/page/html.ts";
import { renderReport } from "../../../reports/page/report-layout.ts";
import { evaluateExpectations } from "../../../src/study/conclusion/expectations.ts";
import { expectationLines, studyExpectationLines } from "../../../src/views/run/expectation-text.ts";
import { SettingNames } from "../../../src/views/study/setting-names.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

const line = ({ limit, unit = "" }: { limit: number; unit?: string }, protocols: object) => {
  const isMet = Object.values(protocols).every((one) => one.isMet);
  return expectationLines({ expectations: [{ text: "x < y", isMet, limit, unit, protocols: { ...protocols } }] })[0];
};

describe("the line for an expectation of a run", () => {
  it("gives the measured values, failing protocols first", () => {
    const [mqtt, coap] = [
      { isMet: true, value: 0.12345 },
      { isMet: false, value: 2.8571 },
    ];
    expect(line({ limit: 1, unit: "%" }, { mqtt })).toBe("Expectation met: x < y (mqtt 0.123 %).");
    expect(line({ limit: 1, unit: "%" }, { mqtt, coap })).toBe(
      "Expectation not met: x < y (coap 2.86 %; met with mqtt 0.123 %).",
    );
    const why = "no alarm happened";
    expect(line({ limit: 1 }, { mqtt: { isMet: false, value: null, why } })).toBe(
      "Expectation not met: x < y (mqtt not known, since no alarm happened).",
    );
  });

  it.each([
    ["lifetime >= 2 years", "worst-case lifetime"],
    ["mean current <= 2 mA", "worst-node current"],
  ])("names what %s judges at its worst", (text, noun) => {
    const lineOf = (found) =>
      expectationLines({ expectations: [{ text, isMet: false, limit: 2, unit: "", protocols: { mqtt: found } }] })[0];
    expect(lineOf({ isMet: false, value: 0.75, isAtWorst: true })).toContain(`${noun} 0.75`);
    expect(lineOf({ isMet: false, value: 0.75 })).not.toContain(noun);
  });

  it("stands between the answer and its reason in the terminal, in Markdown and on the page", () => {
    const sections = [...section("expectations", "Expectations", ["SECOND"]), ...section("faults", "Faults", ["Off."])];
    const answer = createAnswer({ headline: ["FIRST"], reason: ["THIRD"], sections, footer: "" });
    const none = html``;
    const page = renderReport({
      title: "",
      facts: [],
      about: "",
      answer,
      explainColumns: () => [],
      tables: none,
      why: none,
      explore: none,
      method: none,
    });
    for (const text of [answerText(answer), answerText(answer, { isFull: true }), answerMarkdown(answer), page])
      expect(text.match(/\b(?:FIRST|SECOND|THIRD)\b/gu)).toEqual(["FIRST", "SECOND", "THIRD"]);
  });

  it("never rounds a value to the other side of its limit", () => {
    expect(line({ limit: 1 }, { mqtt: { isMet: false, value: 1.0003 } })).toContain("mqtt 1.0003)");
    expect(line({ limit: 1792 }, { mqtt: { isMet: false, value: 1793 } })).toContain("mqtt 1,793)");
    expect(line({ limit: 2, unit: "years" }, { mqtt: { isMet: true, value: null } })).toContain("mqtt without end)");
  });
});

describe("the line for an expectation of a study", () => {
  const arms = [
    { protocol: "mqtt", energyJ: 1, choices: { "protocols.mqtt.keepAlive": "1 min" } },
    { protocol: "coap", energyJ: 1 },
  ];
  /** A synthetic study of eight seeds, in which no alarm is missed. */
  const study = studyOf(arms, 8);
  const evaluate = (text: string) => evaluateExpectations({ ...study, expect: [text] })[0]!;
  const lineOf = (expectation) => studyExpectationLines([expectation], new SettingNames(study))[0];

  it("gives the number of seeds on which it holds, and the number needed to confirm it", () => {
    // By default an expectation must hold in 90 % of seeds; 32 successes in a row are the fewest that confirm that.
    expect(lineOf(evaluate("missedAlarms = 0"))).toBe(
      "Expectation not certain yet in 90 % of seeds: missedAlarms = 0 (8 of 8 with mqtt (keep alive 1 min) and coap, so 66 to 100 % of all, typically 0). If it holds for all other seeds, 32 seeds would confirm it: --seeds 32.",
    );
  });

  it("suggests no number of seeds once it has failed on one", () => {
    const expectation = evaluate("missedAlarms = 0");
    const failedOnce = expectation.protocols.map((protocol) => ({ ...protocol, holds: protocol.worlds - 1 }));
    expect(lineOf({ ...expectation, protocols: failedOnce })).not.toContain("--seeds");
  });

  it("reports it as not met if it holds on no seed", () => {
    expect(lineOf(evaluate("coap: missedAlarms > 0"))).toMatch(
      /^Expectation not met in 90 % of seeds: .* \(0 of 8 with coap, so 0 to /,
    );
  });
});
