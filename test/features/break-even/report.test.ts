// An encoder breaks even if the messages that it suppresses would have cost as much energy as encoding every sample.
// "cheap" and "dear" are radios, by energy per message; an encoder's energy is per sample, or null if the processor is too slow.
import { describe, expect, it } from "vitest";
import { answerText } from "../../../reports/answer/terminal.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import { renderSvg } from "../../../reports/render/svg.ts";
import {
  breakEvenAnswer,
  energyText,
  formatBreakEvenFindings,
  rangeText,
  shareText,
} from "../../../src/features/break-even/break-even-answer.ts";
import { breakEvenChart, phoneChart } from "../../../src/features/break-even/break-even-chart.ts";
import { breakEvenPage } from "../../../src/features/break-even/break-even-page.ts";
import type { BreakEven, EncoderCost } from "../../../src/features/break-even/break-even-result.ts";

const encoder = (name: string, energyJ: number | null): EncoderCost => ({
  ...{ name, about: "", operations: 1, bytes: 1, modelBytes: 0, weights: null, isHypothetical: false },
  decisions: [{ processor: "cpu", power: "package", isHypothetical: false, isUnfit: false, energyJ: [energyJ, 2] }],
});
const message = (name: string, least: number, most: number) =>
  ({ name, energyJ: [least, most], source: "nobody's table", from: "measured" }) as const;
const study: BreakEven = {
  scenario: "Two <b>nodes</b>",
  board: "telosb",
  processor: "cpu",
  batch: 1,
  everyS: [60, 3600],
  messages: [message("cheap", 1e-3, 2e-3), message("dear", 1, 1)],
  encoders: [encoder("signs", 1e-6), encoder("a network", 0.1), encoder("a mast", 80), encoder("a giant", null)],
};

describe("the formatting of energies and shares", () => {
  it.each([
    [energyText(3.07e-4), "310 µJ"],
    [energyText(1234), "1,200 J"],
    [rangeText([0.021, 0.0604]), "21–60 mJ"],
    [rangeText([0.53, 1.7]), "530 mJ–1.7 J"],
    [shareText([0.001, 0.002]), "< 1 %"],
    [shareText([0.12, 0.24]), "12–24 %"],
    [shareText([0.6, 1.2]), "from 60 %"],
    [shareText([1.01, 3]), "never"],
  ])("%s", (text, expected) => expect(text).toBe(expected));
});

describe("the break-even report", () => {
  it("names the radios on which each encoder breaks even, and those on which it never does", () => {
    expect(formatBreakEvenFindings(study)).toEqual([
      "Signs: filtering saves energy on every radio once it suppresses 1 % of all messages.",
      "A network: filtering breaks even at 200 mJ per message if it suppresses half of all messages, as on dear. On cheap it never breaks even.",
      "A mast: filtering saves energy on no radio here, however many messages it suppresses.",
      "A giant: the board’s processor (telosb) is too slow for that.",
    ]);
  });

  it("has a table that fits the terminal", () => {
    const lines = answerText(breakEvenAnswer(study), { width: 60 }).split("\n");
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(60);
    expect(lines.map((line) => line.replace(/ +/g, " "))).toContain("a network 100 mJ never 10 %");
  });

  it("has a self-contained page that escapes names", async () => {
    const page = await breakEvenPage(study);
    expect(page).toContain("Two &lt;b&gt;nodes&lt;/b&gt;");
    expect(page).not.toMatch(/<script|(src|srcset|href)="(?!#|data:)/);
  });

  it("has a narrow chart for phones", async () => {
    const widthOf = async (chart: Chart) => Number(/ width="([\d.]+)"/.exec(await renderSvg(chart, "light"))![1]);
    expect(await widthOf(phoneChart(study))).toBeLessThan(420);
    expect(await widthOf(breakEvenChart(study))).toBeGreaterThan(900);
  });

  it("has a chart that renders without warnings", async () => {
    const warnings: string[] = [];
    const svg = await renderSvg(breakEvenChart(study), "light", { warn: (sentence) => warnings.push(sentence) });
    expect(warnings).toEqual([]);
    for (const text of ["cheap", "dear", "a network", "telosb (in use)"]) expect(svg).toContain(text);
  });
});
