/** Parsing of the options of `resonance advise`, and checks of an alarm limit against the log's readings. */
import { describe, expect, it } from "vitest";
import { longerCommand } from "../../../../src/addons/advise/cli/advise.ts";
import { constantAlarmWarning, unreachedAlarmWarning } from "../../../../src/addons/advise/draft/alarm-coverage.ts";
import { parseAlarm } from "../../../../src/addons/advise/draft/alarm-option.ts";
import { applyDeployment } from "../../../../src/addons/advise/logs/deployment.ts";
import { parseArea, parseBattery, parseMoney } from "../../../../src/features/parse-amounts.ts";

describe("parseAlarm", () => {
  it.each([
    [">62 °C", { above: "62 °C" }, "°C"],
    ["above 62", { above: 62 }, undefined],
    ["under -5.5 °C", { below: "-5.5 °C" }, "°C"],
    ["<5 °C or >30 °C", { outside: ["5 °C", "30 °C"] }, "°C"],
    [">30 or <5", { outside: [5, 30] }, undefined],
    [">7,5 °C", { above: "7.5 °C" }, "°C"],
    ["<2,25,>30,5", { outside: [2.25, 30.5] }, undefined],
    ["0,5 °C in 1,5 h", { rate: { change: "0.5 °C", within: "1.5 h" } }, "°C"],
    ["10 °C in 15 min", { rate: { change: "10 °C", within: "15 min" } }, "°C"],
  ])("%s", (text, rule, unit) => {
    expect(parseAlarm(text)).toEqual({ rule, unit });
  });

  it.each(["62 °C", "", ">", "hot", ">5 or >6", "<30 or >5", "<5 °C or >90 °F", "10 °C in a while", ">1,500"])(
    "rejects %s",
    (text) => {
      expect(parseAlarm(text)).toBeUndefined();
    },
  );
});

describe("parseArea and parseMoney", () => {
  it.each([
    ["120 m x 80 m", [120, 80]],
    ["120x80 m", [120, 80]],
    ["0.2 km × 90", [200, 90]],
    ["12,5 m x 8,25 m", [12.5, 8.25]],
    ["1,500 m x 80 m", undefined],
    ["120 m", undefined],
    ["0 m x 80 m", undefined],
    ["1 x 2 x 3", undefined],
  ])("area %s", (text, sides) => {
    expect(parseArea(text)).toEqual(sides);
  });

  it.each([
    ["3 €", { amount: 3, currency: "€" }],
    ["$3.50", { amount: 3.5, currency: "$" }],
    ["4", { amount: 4, currency: "" }],
    ["-4 €", undefined],
    ["cheap", undefined],
  ])("money %s", (text, money) => {
    expect(parseMoney(text)).toEqual(money);
  });
});

describe("the battery option", () => {
  it.each([
    ["CR2032", "cr2032"],
    ["cr 2450", "cr2450"],
    ["2 AA", "2-aa-alkaline"],
    ["two AAs", "2-aa-alkaline"],
    ["2x AA lithium", "2-aa-lithium"],
    ["three AA", "3-aa-alkaline"],
    ["4 x AA alkaline", "4-aa-alkaline"],
    ["3 L91", "3-aa-lithium"],
    ["18650", "li-ion-18650"],
    ["LiPo 1200 mAh", "lipo-1200"],
    ["2000 mAh LiPo", "lipo-2000"],
    ["2,5 Ah", "2.5 Ah"],
    ["2000 mAh", "2000 mAh"],
    ["AA", undefined],
    ["2 AAA", undefined],
    ["LiPo 7 mAh", undefined],
    ["2000", undefined],
  ])("%s", (text, battery) => {
    expect(parseBattery(text)).toBe(battery);
  });

  it("sets the battery of the scenario", () => {
    const drafted = { nodes: {}, battery: { kind: "linear", capacity: "2000 mAh" } };
    const nodeCount = 8;
    const batteryFor = (battery: string) => applyDeployment(drafted, { battery }, nodeCount).battery;
    expect(batteryFor("cr2032")).toEqual({ kind: "cr2032" });
    expect(batteryFor("1 Ah")).toEqual({ kind: "linear", capacity: "1 Ah" });
  });
});

describe("an alarm that the log never reaches", () => {
  it.each([
    // Each row: alarm rule, description, and whether the gap to the limit exceeds the readings' range (64.5), which suggests a typo.
    [{ above: "980 °C" }, "the highest reading is 114.5"],
    [{ above: 120 }, "the highest reading is 114.5"],
    [{ below: 40 }, "the lowest reading is 50"],
    [{ outside: [-500, 980] }, "the highest reading is 114.5, the lowest reading is 50"],
    [{ outside: [60, 980] }, undefined],
    [{ above: 98 }, undefined],
    [{ rate: { change: "1 °C", within: "1 h" } }, undefined],
    [undefined, undefined],
  ])("%j", (rule, words) => {
    const beyond = unreachedAlarmWarning(rule, Float64Array.of(50, 114.5));
    expect(beyond).toEqual(words && expect.stringContaining(`: ${words}.`));
  });
});

describe("nodes that are always in alarm", () => {
  const ranges = [
    { node: "freezer", min: -20, max: -9 },
    { node: "loft", min: 17, max: 26 },
  ];
  it.each([
    [{ above: "-12 °C" }, "loft"],
    [{ below: 0 }, "freezer"],
    [{ outside: [0, 10] }, "freezer, loft"],
    [{ above: 17 }, undefined],
    [{ rate: { change: "1 °C", within: "1 h" } }, undefined],
    [undefined],
  ])("%j", (rule, nodes) => {
    const named = constantAlarmWarning(rule, ranges)?.matchAll(/freezer|loft/g);
    expect(named && [...named].join(", ")).toBe(nodes);
  });
});

it("builds the command for a longer run, with all given options quoted", () => {
  const options = { alarm: ">98 °C", batteryCost: "3 €", time: undefined, nodes: 8 };
  // The suggested time limit is four times the last one of 180 s.
  expect(longerCommand("npx resonance", "it's.csv", options as never, 180)).toBe(
    `npx resonance advise "it's.csv" --alarm ">98 °C" --battery-cost "3 €" --time "12 min" --nodes 8`,
  );
});
