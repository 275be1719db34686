import { describe, expect, it } from "vitest";
import { Trace } from "../../../sim/trace/trace.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { traceJourneys } from "../../../src/features/explain/message-journeys.ts";
import { countDroppedReadings, explainDeliveryFailure } from "../../../src/features/explain/undelivered-messages.ts";

const names = ["gateway", "node-7", "node-3", "node-9"];
const [GATEWAY, RELAY, ORIGIN, OTHER, ALL] = [0, 1, 2, 3, -1];
const AT = 60e6;

/** Builds a trace by hand. Each row: time after the message in µs, node, kind, causing row, peer, and two numbers. */
function traceOf(rows: readonly (readonly [number, number, string, number, number?, number?, number?])[]) {
  const trace = new Trace(100);
  const message = trace.message("node-3", 1);
  trace.add(AT, ORIGIN, trace.kind("published", "message"), -1, message, 5, 0);
  for (const [afterUs, node, name, cause, about = ALL, a = 0, b = 0] of rows) {
    const group = { sample: "event", "not-accepted": "node", overflow: "node" }[name] ?? "frame";
    trace.add(AT + afterUs, node, trace.kind(name, group as never), cause, about, a, b);
  }
  return trace;
}

// `receivers` are the nodes in range of a sender. node-9 boots only after the message.
function failureOf(
  rows: Parameters<typeof traceOf>[0],
  receivers: readonly number[] = [GATEWAY, RELAY],
  faults?: WorldSpec["faults"],
  hasLostState = false,
) {
  const trace = traceOf(rows);
  const sinks = new Set([GATEWAY]);
  const [journey] = traceJourneys(trace, { node: ORIGIN, fromUs: AT, untilUs: AT + 80e6, sinks });
  const medium = { eachReceiver: (_: number, visit: (node: number, link: number) => void) => receivers.forEach(visit) };
  return explainDeliveryFailure(journey!, {
    ...{ trace, names, sinks, medium, faults, untilUs: AT + 10e6 },
    hasLostState: () => hasLostState,
    bootUs: (node) => (node === OTHER ? 2 * AT : 0),
  });
}

const causeOf = (...args: Parameters<typeof failureOf>) => failureOf(...args).text;

// Row 0 is the publication, so listed rows count from 1; the cause −1 is none. A queued frame's number is its length, and a frame on
// air has its length and its airtime in µs: sent at 10 µs, it ends at 1010 µs.
const queued = [0, ORIGIN, "frame queued", 0, GATEWAY, 30] as const;
const sent = [10, ORIGIN, "frame on air", 1, GATEWAY, 40, 1000] as const;
const collision = [1010, GATEWAY, "collision", 2, ORIGIN] as const;

describe("the explanation of an undelivered message", () => {
  it("names the other sender in a collision", () => {
    const other = (afterUs: number) => [afterUs, OTHER, "frame on air", -1, ALL, 40, 500] as const;
    expect(causeOf([queued, sent, other(600), [1010, GATEWAY, "collision", 2, ORIGIN]])).toMatch(
      /node-3 to gateway: .*collision.* node-9$/,
    );
    // A transmission that starts after the frame's end is not the interferer.
    expect(causeOf([queued, sent, collision, other(1020)])).toMatch(/node-3 to gateway: .*collision.* unknown/);
  });

  it("names a relay's filter that rejected it", () => {
    const flood = [
      [0, ORIGIN, "frame queued", 0, ALL, 30],
      [10, ORIGIN, "frame on air", 1, ALL, 40, 1000],
      [1010, RELAY, "received", 2, ORIGIN],
    ] as const;
    // The filter's distance and threshold, in millionths.
    const refused = [1010, RELAY, "not-accepted", 3, ALL, 110_000, 350_000] as const;
    const expected = "reached node-7, of which none forwarded it; ";
    expect(causeOf([...flood, refused])).toBe(
      `${expected}node-7 did not forward it, since its filter found 0.11 < 0.35`,
    );
    // A rejection that this message did not cause is ignored.
    expect(causeOf([...flood, [1010, RELAY, "not-accepted", -1]])).toBe(
      `${expected}it went no further, for an unknown reason`,
    );
  });

  it("reports that no node is in range, or that the cause is unknown", () => {
    const flood = [
      [0, ORIGIN, "frame queued", 0, ALL, 30],
      [10, ORIGIN, "frame on air", 1, ALL, 40, 1000],
    ] as const;
    expect(causeOf(flood, [])).toMatch(/range.* node-3/);
    const neverLeft = causeOf([]);
    expect(neverLeft).toMatch(/node-3 10 s .*not known/);
    const clockOf = (node: number) =>
      [{ kind: "clock", atUs: 0, untilUs: 2 * AT, nodes: [node], aheadUs: -AT, driftPpm: 0 }] as const;
    const wrong = ", but node-3 had a clock fault";
    expect(causeOf([], [], clockOf(ORIGIN))).toBe(`${neverLeft}${wrong}`);
    expect(causeOf([], [], clockOf(OTHER))).toBe(neverLeft);
  });

  it("does not mistake a lost ACK for the message", () => {
    const received = [1010, GATEWAY, "received", 2, ORIGIN] as const;
    const acknowledged = [1200, GATEWAY, "frame on air", 3, ORIGIN, 11, 300] as const;
    expect(causeOf([queued, sent, received, acknowledged, [1500, ORIGIN, "collision", 4, GATEWAY]])).toBe(
      "reached gateway; what happened to it there is not known",
    );
  });

  it("names a receiver that lost its state in a reboot", () => {
    const received = [1010, GATEWAY, "received", 2, ORIGIN] as const;
    expect(causeOf([queued, sent, received], [GATEWAY], undefined, true)).toBe(
      "reached gateway, which had been restarted and had lost its state for node-3",
    );
  });

  it("distinguishes a node that has not joined yet from one that is down", () => {
    const toOther = [
      [0, ORIGIN, "frame queued", 0, OTHER, 30],
      [10, ORIGIN, "frame on air", 1, OTHER, 40, 1000],
      [1010, OTHER, "receiver-down", 2, ORIGIN],
    ] as const;
    expect(causeOf(toOther)).toMatch(/node-3 to node-9: node-9 .*not joined/);
  });

  it("counts all attempts between two nodes, but not pings", () => {
    // An attempt `s` seconds later: the second if `cause` is 0 (rows 4 to 6), otherwise the third (rows 7 to 9).
    const again = (s: number, cause: number, bytes = 30) =>
      [
        [s * 1e6, ORIGIN, "frame queued", cause, GATEWAY, bytes],
        [s * 1e6 + 10, ORIGIN, "frame on air", cause === 0 ? 4 : 7, GATEWAY, 40, 1000],
        [s * 1e6 + 1010, GATEWAY, "receiver-down", cause === 0 ? 5 : 8, ORIGIN],
      ] as const;
    const first = [queued, sent, [1010, GATEWAY, "receiver-down", 2, ORIGIN]] as const;
    const [lost, down] = causeOf(first)!.split(": ");
    const withRetries = (later: Parameters<typeof traceOf>[0]) => causeOf([...first, ...again(5, 0), ...later]);
    expect(causeOf(first)).toMatch(/node-3 to gateway: gateway .*down$/);
    expect(withRetries(again(9, 4))).toBe(`${lost}, 3 times within 9 s: ${down}`);
    // Long after the message, only a frame of the same length counts as a retransmission.
    expect(withRetries(again(70, 4))).toBe(`${lost}, 3 times within 70 s: ${down}`);
    expect(withRetries(again(70, 4, 2))).toBe(`${lost}, twice within 5 s: ${down}`);
  });
});

it("counts only a node's own readings that it drops at sampling", () => {
  const trace = traceOf([
    [10, ORIGIN, "sample", -1],
    [10, ORIGIN, "overflow", 1],
    [20, RELAY, "sample", -1],
    [20, RELAY, "overflow", 3],
    [30, ORIGIN, "overflow", 0],
  ]);
  expect(countDroppedReadings(trace, ORIGIN, AT, AT + 100)).toMatchObject({ fullQueues: ["messages"], count: 1 });
  expect(countDroppedReadings(trace, OTHER, AT, AT + 100)).toBeUndefined();
});

it("reports which queue overflowed, and none for other losses", () => {
  const queuesOf = (rows: Parameters<typeof traceOf>[0]) => failureOf(rows).fullQueues;
  expect(queuesOf([queued, [0, ORIGIN, "queue-full", 1, ORIGIN]])).toEqual(["frames"]);
  expect(queuesOf([[0, ORIGIN, "overflow", 0]])).toEqual(["messages"]);
  const flood = [
    [0, ORIGIN, "frame queued", 0, ALL, 30],
    [10, ORIGIN, "frame on air", 1, ALL, 40, 1000],
    [1010, RELAY, "received", 2, ORIGIN],
  ] as const;
  expect(queuesOf([...flood, [1010, RELAY, "overflow", 3]])).toEqual(["messages"]);
  expect(queuesOf([...flood, [1010, RELAY, "not-accepted", 3]])).toEqual([]);
  expect(queuesOf([queued, sent, collision])).toEqual([]);
});
