// The scenario (explain-scenario.ts) is the line node-1, node-2, gateway, node-3, node-4, for 20 min. node-1's reading jumps at 300 s,
// just after the faults below begin. A story explains one message; its `stages` divide the latency.
import { describe, expect, it } from "vitest";
import { answerText } from "../../../reports/answer/terminal.ts";
import { explainAnswer } from "../../../src/features/explain/explain-answer.ts";
import { QuestionError } from "../../../src/run/input-error.ts";
import { explained, metricsOf } from "./explain-scenario.ts";

const withFault = (fault: object) => `faults=${JSON.stringify([{ at: "295 s", for: "30 s", ...fault }])}`;
const CUT = withFault({ kind: "partition", who: ["node-1"] });
const EVERYONE = ["audience.who=all", "protocols={ flood: { kind: deadband, delta: 5 °C, route: flood } }"];
const totalUs = (stages) => stages.reduce((sum, { durationUs }) => sum + durationUs, 0);

describe("the slowest messages", () => {
  it.each([
    ["mqtt", [CUT]],
    ["mqtt-sn", [CUT]],
    ["coap", [CUT]],
    ["resonance", []],
    ["flood", EVERYONE],
  ])("have the metric's latency, and stages that add up to it: %s", (protocol, set) => {
    const { slowest } = explained(set, protocol, {}).survey!;
    const [{ message, delivery }] = slowest;
    expect(delivery.latencyUs / 1e6).toBeCloseTo(metricsOf(set, protocol).latencyS.max, 6);
    expect(new Set(slowest.map((one) => one.message)).size).toBe(slowest.length);
    const { stories, diagram } = explained(set, protocol, { message });
    expect(totalUs(stories[0].stages)).toBe(delivery.latencyUs);
    expect(diagram.steps.length).toBeGreaterThan(2);
  });

  it("include the TCP RTO as a stage only if a link was cut", () => {
    const storyOf = (set) => explained(set, "mqtt", { node: "node-1" }).stories.find(({ stages }) => stages);
    const { stages, sentences } = storyOf([CUT]);
    // The reading taken at 300 s is retransmitted after 1, 2, 4, 8 and 16 s.
    expect(stages[0]).toEqual({ stage: expect.stringMatching(/TCP RTO.*node-1/), durationUs: 31e6 });
    expect(sentences.at(-1)).toMatch(/node-1 to node-2.*fault/);
    expect(storyOf([]).sentences.join()).not.toMatch(/RTO|lost/);
  });

  it("name a lost reply as the cause of a wait", () => {
    const deaf = withFault({ kind: "jammed", who: ["node-1"] });
    const { stories } = explained([deaf], "mqtt", { node: "node-1" });
    expect(stories.find(({ stages }) => stages).sentences.at(-1)).toMatch(/reply.*node-2 to node-1/);
  });

  it("blame the jamming of the frame's own channel", () => {
    const jam = withFault({ kind: "jammed", who: ["node-2"], channels: [15] });
    const { stories } = explained([jam, "radio={ kind: ieee802154, channel: 15 }"], "mqtt", { node: "node-1" });
    expect(stories.flatMap(({ sentences }) => sentences).join()).toMatch(/jammed/);
  });
});

it("explains a message that never arrived", () => {
  const { message } = explained([], "deadband", { node: "node-1" }).survey.slowest.find(
    (one) => one.publishedUs > 295e6 && one.publishedUs < 325e6,
  );
  const [{ stages, sentences }] = explained([CUT], "deadband", { message }).stories;
  expect(stages).toBeUndefined();
  expect(sentences[1]).toMatch(/node-1 to node-2.*fault/);
});

describe("messages that miss a subscriber", () => {
  it("are those that the metrics lack, and come before the slow ones", () => {
    const overview = explained([CUT], "deadband", {});
    const { survey } = overview;
    const { transmissions, deliveries } = metricsOf([CUT], "deadband");
    expect(survey.lost.count).toBe(transmissions - deliveries);
    const [{ lines }] = explainAnswer([overview], []).sections;
    expect(lines.find((line) => line.includes("--message"))).toContain(survey.lost.first[0].message);
    expect(explained([CUT], "deadband", { node: "node-3" }).survey.lost).toBeUndefined();
  });

  it("name only the subscribers that they missed", () => {
    const set = [...EVERYONE, withFault({ kind: "partition", who: ["node-4"] })];
    const { message, to, isPartial } = explained(set, "flood", { node: "node-1" }).survey.lost.first.at(-1);
    expect([to.length, isPartial]).toEqual([1, true]);
    expect(explained(set, "flood", { message, node: "node-4" }).stories[0].stages).toBeUndefined();
  });
});

describe("false reports of dead nodes", () => {
  const LONG_CUT = withFault({ kind: "partition", who: ["node-1"], for: "5 min" });
  const HEARTBEAT = "reporting={ apart: 0 s, silence: 1 min }";
  const WILL = ["protocols.mqtt-deadband.will=status/{node}", "protocols.mqtt-deadband.keepAlive=30 s"];

  it.each([
    // Each row: protocol, overrides, and the number of false reports (`undefined`: at least 2).
    ["deadband", [LONG_CUT, HEARTBEAT], 1],
    ["mqtt-deadband", [LONG_CUT, ...WILL], 1],
    ["flood", [LONG_CUT, HEARTBEAT, ...EVERYONE], undefined],
    // A report about a node that really is down is not false.
    ["deadband", [withFault({ kind: "down", who: ["node-1"], for: "5 min" }), HEARTBEAT], 0],
  ])("match the metric, and their time windows show the cause: %s", (protocol, set, count) => {
    const { counts, findings } = explained(set, protocol, {}).survey!;
    expect(counts["false death"]).toBe(metricsOf(set, protocol).falseDeathNotices);
    expect(counts["false death"]).toBe(count ?? Math.max(2, counts["false death"]));
    // Node 0 is node-1.
    const found = findings.find(({ kind, node, atUs }) => kind === "false death" && node === 0 && atUs > 295e6);
    expect(found === undefined).toBe(count === 0);
    if (found === undefined) return;
    const [{ sentences }] = explained(set, protocol, { ...found.window, node: "node-1" }).stories;
    expect(sentences).toContain(found.sentence);
    expect(sentences[sentences.indexOf(found.sentence) + 1]).toMatch(/node-2.*fault/);
  });
});

it("draws only the requested window, which lasts a minute if only one end is given", () => {
  const timesOf = (window) => explained([], "mqtt", window).diagram.steps.map(({ atUs }) => atUs);
  const times = timesOf({ fromUs: 300e6, untilUs: 305e6 });
  expect([Math.min(...times) >= 300e6, Math.max(...times) < 305e6]).toEqual([true, true]);
  expect(timesOf({ fromUs: 60e6 })).toEqual(timesOf({ untilUs: 120e6 }));
});

it.each([
  { message: "node-1" },
  { message: "node-9:1" },
  { message: "node-1:1", node: "node-2" },
  { message: "node-1:1", atUs: 0 },
  { fromUs: 2e6, untilUs: 1e6 },
  { fromUs: 1200e6 },
  { fromUs: -1 },
  { untilUs: Number.NaN },
])("refuses %o", (question) => {
  expect(() => explained([], "deadband", question)).toThrow(QuestionError);
});

it("takes the silence after a log's end for no incident, unlike one that begins before it", () => {
  const deathsOf = (...set: string[]) =>
    explained(["duration=25 min", ...set], "mqtt", {}).survey!.counts["false death"];
  expect(metricsOf(["duration=25 min"], "mqtt").falseDeathNotices).toBe(0);
  expect(deathsOf()).toBe(0);
  expect(deathsOf(withFault({ kind: "partition", who: ["node-1"], for: "30 min" }))).toBe(1);
});

it("prints missed alarms before other protocols and the texts", () => {
  const first = [{ node: "a", atS: 0, text: "Door closed", outcome: "sent", distance: null, threshold: null }];
  const sound = { ...explained([], "mqtt", {}), texts: { count: 1, first } as never };
  const deaf = explained(["protocols.resonance.threshold=0.9"], "resonance", {});
  const text = answerText(explainAnswer([sound, deaf], ["a", "b", "c", "d", "e"]));
  expect(text).toMatch(/--protocol resonance --node a --event.*\nmqtt:.*Door closed/s);
});
