/** Counter-based gossip: a node waits for a random back-off, and rebroadcasts only if it heard fewer than `threshold` copies. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { TIMER } from "../../../../sim/protocol/framework/timers.ts";
import { CounterGossip } from "../../../../sim/protocol/gossip/gossip.ts";
import type { Message, MessageCodec } from "../../../../sim/protocol/gossip/relay.ts";
import { FakeHost } from "../../../support/fake-host.ts";
import { assertProperty, reach } from "../../../support/properties.ts";
import { runText } from "../../../support/scenarios.ts";

/** The neighbour from which every message arrives. */
const SENDER = 7;
/** A forwarded frame has two bytes: the message's number and its decremented TTL. */
const codec: MessageCodec<Message> = {
  decode: () => undefined,
  forwardedCopy: (message) => Uint8Array.of(message.timestampMs, message.ttl - 1),
};
const messageOf = (number: number, { ttl = 2 } = {}): Message => ({
  nodeId: "other",
  timestampMs: number,
  identity: `${number}/other`,
  ttl,
});
const settings = { ttl: 3, threshold: 3, backoff: 1000 };

test("a message is rebroadcast unless the copy count reaches the threshold during the back-off, also across a snapshot", async () => {
  const received = fc.array(fc.nat(4), { maxLength: 25 });
  await assertProperty(
    [
      "one message is withheld and another rebroadcast",
      "copies on both sides of the snapshot just reach the threshold",
    ],
    fc.property(received, fc.nat(25), fc.integer({ min: 2, max: 4 }), (numbers, position, threshold) => {
      const restoreAt = position % (numbers.length + 1);
      const host = new FakeHost({ draws: [0.5] });
      let relay = new CounterGossip(host, codec, { ...settings, threshold });
      numbers.forEach((number, i) => {
        if (i === restoreAt)
          relay = new CounterGossip(host, codec, { ...settings, threshold }, structuredClone(relay.snapshot()));
        if (numbers.indexOf(number) === i) relay.onAccepted(messageOf(number), SENDER);
        else relay.onDuplicate(messageOf(number));
      });
      host.advance(1000, { onTimer: (timer: number) => relay.onTimer(timer) } as never);
      const copiesOf = (number: number) => numbers.filter((one) => one === number).length;
      const distinct = [...new Set(numbers)];
      const belowThreshold = distinct.filter((number) => copiesOf(number) < threshold);
      reach(
        "one message is withheld and another rebroadcast",
        belowThreshold.length > 0 && belowThreshold.length < distinct.length,
      );
      const spansSnapshot = (number: number) =>
        numbers.indexOf(number) < restoreAt && numbers.lastIndexOf(number) >= restoreAt;
      reach(
        "copies on both sides of the snapshot just reach the threshold",
        distinct.some((number) => copiesOf(number) === threshold && spansSnapshot(number)),
      );
      const sent = host.sent.map(({ frame, except }) => ({ bytes: [...frame], except }));
      expect(sent).toEqual(belowThreshold.map((number) => ({ bytes: [number, 1], except: SENDER })));
      expect(host.count("forwarded")).toBe(belowThreshold.length);
      expect(host.count("withheld")).toBe(distinct.length - belowThreshold.length);
    }),
  );
});

test("the rebroadcast follows a random back-off, and a message with TTL 0 is not queued", () => {
  // Back-offs of 250 and 750 µs.
  const host = new FakeHost({ draws: [0.25, 0.75] });
  const relay = new CounterGossip(host, codec, settings);
  relay.onAccepted(messageOf(1, { ttl: 0 }), SENDER);
  expect(host.notes).toEqual(["ttl-expired"]);
  expect(host.timers.has(TIMER.forward)).toBe(false);
  relay.onAccepted(messageOf(2), SENDER);
  relay.onAccepted(messageOf(3), SENDER);
  const node = { onTimer: (timer: number) => relay.onTimer(timer) } as never;
  host.advance(249, node);
  expect(host.sent).toEqual([]);
  host.advance(1, node);
  expect(host.sent.length).toBe(1);
  host.advance(500, node);
  expect(host.sent.map(({ frame }) => frame[0])).toEqual([2, 3]);
});

/** A host whose radio keeps every frame in its queue until the test sends it. */
function queueingHost(options = {}) {
  const host = new FakeHost({ draws: [0.5], ...options });
  const onAir = new Set();
  const withdrawn: number[] = [];
  const withdraw = (token) => {
    const sent = host.sent.findLast((sent) => sent.token === token);
    if (sent === undefined || onAir.has(sent)) return false;
    withdrawn.push(sent.frame[0]);
    return true;
  };
  return { host: Object.assign(host, { sharedMedium: true, withdraw, gateways: () => [GATEWAY] }), onAir, withdrawn };
}
const GATEWAY = 9;
const endBackoffs = (host, relay) => host.advance(1000, { onTimer: (timer: number) => relay.onTimer(timer) } as never);

test("a copy is withdrawn from the radio's queue at the threshold, once, and also across a snapshot", async () => {
  await assertProperty(
    ["a duplicate follows a withdrawal", "a copy is on the air at the threshold"],
    fc.property(fc.array(fc.nat(4), { maxLength: 25 }), fc.subarray([0, 1, 2, 3, 4]), (duplicates, begun) => {
      const { host, onAir, withdrawn } = queueingHost();
      let relay = new CounterGossip(host, codec, settings);
      for (const number of [0, 1, 2, 3, 4]) relay.onAccepted(messageOf(number), SENDER);
      endBackoffs(host, relay);
      for (const number of begun) onAir.add(host.sent[number]);
      for (const number of duplicates) {
        relay = new CounterGossip(host, codec, settings, structuredClone(relay.snapshot()));
        relay.onDuplicate(messageOf(number), SENDER);
      }
      const duplicatesOf = (number) => duplicates.filter((other) => other === number).length;
      const isHeardEnough = (number) => duplicatesOf(number) >= 2;
      const expected = [0, 1, 2, 3, 4].filter((number) => isHeardEnough(number) && !begun.includes(number));
      reach(
        "a duplicate follows a withdrawal",
        expected.some((number) => duplicatesOf(number) > 2),
      );
      reach("a copy is on the air at the threshold", begun.some(isHeardEnough));
      expect(withdrawn.toSorted()).toEqual(expected);
      expect([host.count("withdrawn"), host.count("withheld")]).toEqual([expected.length, expected.length]);
    }),
  );
});

test.each([
  [true, [3], [2]],
  [false, [0, 1, 2, 3], []],
])("with gatewayEcho %s, a gateway's copy alone withholds a node's, whenever it arrives", (gatewayEcho, kept, late) => {
  const { host, withdrawn } = queueingHost();
  const relay = new CounterGossip(host, codec, { ...settings, gatewayEcho });
  relay.onAccepted(messageOf(0), GATEWAY);
  for (const number of [1, 2, 3]) relay.onAccepted(messageOf(number), SENDER);
  relay.onDuplicate(messageOf(1), GATEWAY);
  endBackoffs(host, relay);
  relay.onDuplicate(messageOf(2), GATEWAY);
  expect(withdrawn).toEqual(late);
  expect(host.sent.map(({ frame }) => frame[0]).filter((number) => !late.includes(number))).toEqual(kept);
});

test.each([true, false])("a gateway forwards without a back-off only with gatewayEcho: %s", (gatewayEcho) => {
  const { host } = queueingHost({ isGateway: true });
  new CounterGossip(host, codec, { ...settings, gatewayEcho }).onAccepted(messageOf(1), SENDER);
  expect(host.sent.length).toBe(Number(gatewayEcho));
});

test.each(["audience=all", "traffic.to=random"])("gatewayEcho is refused with %s", (setting) => {
  const text = `
duration: 1 min
nodes: { count: 4, gateways: 1, placement: { kind: grid, spacing: 10 m } }
traffic: { kind: periodic, every: 10 s, size: 8 B }
audience: sink
protocols: { p: { kind: send-all, route: flood, forward: { kind: counter, gatewayEcho: true } } }`;
  expect(runText(text).protocols.p.metrics.deliveryRatio).toBe(1);
  expect(() => runText(text, [setting])).toThrow("gatewayEcho");
});
