/** Forwarding jitter is uniform from 0 to its maximum (RFC 5148 §5.3), and independent for each message. */
import { it } from "vitest";
import { CounterGossip, flooding, Gossip } from "../../../../sim/protocol/gossip/gossip.ts";
import { Plumtree } from "../../../../sim/protocol/gossip/plumtree.ts";
import type { Message, MessageCodec } from "../../../../sim/protocol/gossip/relay.ts";
import { FakeHost } from "../../../support/fake-host.ts";
import { evenDraws, expectUniform } from "../../../support/uniform.ts";

const [ttl, jitter] = [3, 20_000];
const codec: MessageCodec<Message> = { decode: () => undefined, forwardedCopy: () => Uint8Array.of(1) };

it.each([
  ["flooding", (host: FakeHost) => new Gossip(host, codec, { ttl, jitter }, flooding)],
  ["counter-based gossip", (host: FakeHost) => new CounterGossip(host, codec, { ttl, threshold: 3, backoff: jitter })],
  ["Plumtree", (host: FakeHost) => new Plumtree(host, codec, { ttl, jitter, graftAfter: 1, graftRetry: 1, keep: 1 })],
])("%s forwards after a uniform delay", (_, relayOf) => {
  const host = new FakeHost({ draws: evenDraws(200), neighbours: [1, 2] });
  const relay = relayOf(host);
  const delaysUs = Array.from({ length: 200 }, (_, i) => {
    const receivedUs = host.nowUs;
    relay.onAccepted({ nodeId: "other", timestampMs: i, identity: `${i}/other`, ttl }, 1);
    while (host.sent.splice(0).length === 0) host.advance(host.earliestTimer()!.dueUs - host.nowUs, relay as never);
    return host.nowUs - receivedUs;
  });
  expectUniform(delaysUs, 0, jitter - 1);
});
