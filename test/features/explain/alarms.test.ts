// The scenario (explain-scenario.ts) is the line node-1, node-2, gateway, node-3, node-4. Every node reads 50 °C every 10 s, except that
// node-1 reads 70 °C from 300 to 420 s, which is the only alarm. The deadband is 5 °C, and a link makes 3 attempts per frame.
import { describe, expect, it } from "vitest";
import { explained } from "./explain-scenario.ts";

const withFault = (fault: object) => [`faults=${JSON.stringify([{ at: "4 min", for: "8 min", ...fault }])}`];
const storyOf = (set: readonly string[], protocol = "deadband") =>
  explained(set, protocol, { node: "node-1", atUs: 360e6 }).stories[0]!.sentences;
const MISSED = "Alarm of node-1 at 2026-01-01 00:05 UTC, for 2 min: missed.";
const STALE_VALUE = "So gateway still had 50 °C, received at 00:00.";

it("explains a detected alarm", () => {
  expect(storyOf([])).toEqual([
    "Alarm of node-1 at 2026-01-01 00:05 UTC, for 2 min: detected after 7 ms.",
    "Its message sent at 00:05 arrived 7 ms later.",
  ]);
});

it.each([
  [
    "a change below the node's threshold",
    ["protocols.deadband.delta=30 °C"],
    ["node-1 sent no reading of it: the change was below its threshold (20 ≤ 30)."],
  ],
  [
    "a gateway that is down",
    withFault({ kind: "down", who: ["gateway"] }),
    [
      "gateway was down from 00:04 on: a fault.",
      "Its message sent at 00:05 was lost on the way from node-2 to gateway, 3 times: gateway was down.",
    ],
  ],
  [
    "a relay that is down",
    withFault({ kind: "down", who: ["node-2"] }),
    ["Its message sent at 00:05 was lost on the way from node-1 to node-2, 3 times: node-2 was down."],
  ],
  [
    "a node that is down itself",
    withFault({ kind: "down", who: ["node-1"] }),
    ["node-1 was down from 00:04 on: a fault.", "So node-1 measured nothing when it began."],
  ],
  [
    "a jammed gateway",
    withFault({ kind: "jammed", who: ["gateway"] }),
    ["Its message sent at 00:05 was lost on the way from node-2 to gateway, 3 times: a fault cut the link."],
  ],
  [
    "a stuck sensor",
    withFault({ kind: "sensor-stuck", who: ["node-1"] }),
    [
      "Its sensor was stuck from 00:04 on: a fault.",
      "It reported 50 °C when the true value was 70 °C.",
      "node-1 sent no reading of it: the change was below its threshold (0 ≤ 5).",
    ],
  ],
])("names the cause: %s", (_, set, causes) => {
  expect(storyOf([...set, "reporting.silence=off"])).toEqual([MISSED, ...causes, STALE_VALUE]);
});

describe("explains why a message was late or lost", () => {
  const messageIn = (protocol: string, ...faults: readonly object[]) =>
    storyOf([`faults=${JSON.stringify(faults.map((one) => ({ at: "4 min", for: "8 min", ...one })))}`], protocol)[1];
  const HOP = "on the way from node-1 to node-2";
  const delayed = { kind: "delayed", who: "all" };

  it.each(["mqtt-deadband", "mqtt-sn"])("queued behind earlier lost data: %s", (protocol) => {
    // An earlier reading is in flight by then, and is being retransmitted.
    const earlier = { kind: "sensor-drift", who: ["node-1"], offset: "8 °C", at: "250 s", for: "40 s" };
    const because = `Its message sent at 00:05 waited at node-1, since earlier data from node-1 was lost ${HOP}`;
    expect(messageIn(protocol, earlier, { who: ["node-2"] })).toBe(`${because}: node-2 was down.`);
    expect(messageIn(protocol, earlier, { kind: "partition", who: ["node-1"] })).toBe(
      `${because}: a fault cut the link.`,
    );
  });

  it.each(["mqtt-deadband", "mqtt-sn"])("retransmitted until it arrived: %s", (protocol) => {
    expect(messageIn(protocol, { kind: "partition", who: ["node-1"], for: "3 min" })).toMatch(
      new RegExp(
        `^Its message sent at 00:05 arrived .* later, since earlier data from node-1 was lost ${HOP}: a fault cut the link.$`,
      ),
    );
  });

  it.each(["deadband", "flood", "mqtt-deadband"])("delayed by a fault: %s", (protocol) => {
    expect(messageIn(protocol, { ...delayed, by: "20 s" })).toBe(
      "Its message sent at 00:05 arrived 20 s later, since a fault delayed it for 20 s.",
    );
    expect(messageIn(protocol, { ...delayed, by: "3 min" })).toContain("fault delayed");
  });

  it("corrupted in transit", () => {
    expect(messageIn("deadband", { kind: "corrupted", who: ["node-2"] })).toBe(
      "Its message sent at 00:05 ended at node-2, since a fault had corrupted it.",
    );
  });

  it("a flood that reached no node", () => {
    expect(messageIn("flood", { kind: "partition", who: ["node-1"] })).toBe(
      "Its message sent at 00:05 reached no node; node-2 did not hear node-1: a fault cut the link.",
    );
  });
});

it("names the queue's setting as a remedy only if the queue overflowed", () => {
  const faults = withFault({ kind: "down", who: ["gateway"], at: "1 min", for: "18 min" });
  // JSON fills TCP's buffer before the alarm begins.
  const remediesOf = (set: string) =>
    explained([...faults, "protocols.mqtt.payload=json", set], "mqtt", { node: "node-1", atUs: 360e6 }).remedies;
  expect(remediesOf("protocols.mqtt.queueMessages=1")).toEqual([
    "protocols.mqtt.queueMessages limits how many messages may wait at a node: 1 now.",
  ]);
  expect(remediesOf("protocols.mqtt.queueMessages=1000")).toEqual([]);
});

it("explains that the sink was already in the alarm state", () => {
  const story = storyOf(withFault({ kind: "sensor-drift", who: ["node-1"], offset: "30 °C" }));
  expect(story.slice(2)).toEqual([
    "It reported 100 °C when the true value was 70 °C.",
    "Its message sent at 00:05 arrived 7 ms later.",
    "gateway was already in alarm, from 80 °C received at 00:04, and detected no new one.",
  ]);
});

it("explains suppression by Resonance's threshold like that by a deadband", () => {
  const sentences = storyOf(["protocols.resonance.threshold=0.3", "reporting.silence=off"], "resonance");
  expect(sentences[1]).toMatch(/^node-1 .*threshold.*0\.1979 ≤ 0\.3\b/);
});

it("lists the worst events of a run, with a count per kind", () => {
  const { survey, stories } = explained(withFault({ kind: "down", who: ["gateway"] }), "deadband", {});
  expect(survey).toMatchObject({ alarms: 1, counts: { missed: 1, late: 0, died: 1, storm: 0 } });
  expect(survey!.findings.map(({ sentence }) => sentence)).toEqual([
    MISSED,
    "gateway was down at 2026-01-01 00:04 UTC, for 8 min: a fault.",
  ]);
  expect(stories).toEqual([]);
  expect(explained([], "deadband", {}).survey!.findings).toEqual([]);
});

it("names the later reading from which an alarm was detected", () => {
  const drift = { kind: "sensor-drift", who: ["node-1"] };
  const faults = [
    { ...drift, at: "4 min", for: "191 s", offset: "-20 °C" },
    { ...drift, at: "431 s", offset: "20 °C" },
  ];
  const story = storyOf([`faults=${JSON.stringify(faults)}`]);
  expect(story[0]).toBe("Alarm of node-1 at 2026-01-01 00:05 UTC, for 2 min: detected after 2 min.");
  expect(story.at(-1)).toBe("gateway detected it from a later reading, 70 °C, received at 00:07.");
});

describe("for a minute without an alarm, explains", () => {
  const minute = (set: readonly string[], node?: string, protocol = "deadband") =>
    explained(set, protocol, { atUs: 300e6, node }).stories[0]!.sentences;

  it("how many frames were sent, and by which nodes", () => {
    expect(minute([])).toEqual([
      "In the minute from 2026-01-01 00:05 UTC on:",
      "2 frames went on the air.",
      "2 were caused by readings of node-1 (2); others sent 1 to forward or reply.",
    ]);
  });

  it("why a node transmitted", () => {
    const warmer = withFault({ kind: "sensor-drift", who: ["node-2"], at: "5 min", offset: "8 °C" });
    expect(minute(warmer, "node-2")[1]).toBe(
      "It sent its reading taken at 2026-01-01 00:05 UTC, 58 °C, since it exceeded the threshold (8 > 5).",
    );
    expect(minute([], "node-2", "mqtt").slice(1, 2)).toEqual([
      "It sent 6 readings without a recorded comparison with earlier ones.",
    ]);
    expect(minute(["reporting={ apart: 0 s, silence: 59 s }"], "node-2")[1]).toBe(
      "It sent 1 reading on a timer: as a heartbeat, or in a batch.",
    );
  });

  it("the cause of a traffic burst", () => {
    const storm = minute(withFault({ kind: "babbling", who: ["node-4"] }));
    expect(storm[1]).toMatch(/^node-4 .*invalid frames.* 2026-01-01 00:04 UTC.* fault/);
    expect(storm.at(-1)).toMatch(
      /^([\d,]+) were caused not by readings but by: a fault that makes nodes transmit continuously \(\1\)\.$/,
    );
    expect(minute(withFault({ kind: "duplicated", who: ["node-2", "node-3"], for: "2 min" }))[1]).toBe(
      "Frames to node-2 and node-3 came twice at 2026-01-01 00:04 UTC, for 2 min: a fault.",
    );
    // A fault that has ended by then is not listed.
    expect(minute(withFault({ kind: "duplicated", who: "all", for: "1 min" }))[1]).toMatch(/^2 frames /);
  });
});

it("rejects an unknown node, and a time after the end of the run", () => {
  expect(() => explained([], "deadband", { node: "node-9" })).toThrow(/node-9.* node-1/);
  expect(() => explained([], "deadband", { atUs: 1200e6 })).toThrow(/20 min .*\bend\b.* 20 min/);
});
