import { describe, expect, it } from "vitest";
import { Outbox } from "../../../../../sim/protocol/baseline/mqtt/outbox.ts";
import type { Message, Qos } from "../../../../../sim/protocol/baseline/mqtt/packet.ts";

const LIMITS = { queueMessages: 3, inflightMessages: 2 };
const message = (topic: string, qos: Qos = 1): Message => ({ topic, payload: Uint8Array.of(1), qos });

function holding(...messages: Message[]): Outbox {
  const outbox = new Outbox(LIMITS);
  for (const one of messages) outbox.offer(one);
  return outbox;
}

/** Takes all packets that may be sent now. */
function drain(outbox: Outbox) {
  const packets = [];
  for (let packet = outbox.next(); packet !== undefined; packet = outbox.next()) packets.push(packet);
  return packets;
}

describe("an outbox", () => {
  it("sends a message of QoS 0 without an identifier, even at the limit of messages in flight", () => {
    expect(drain(holding(message("a"), message("b", 2), message("c", 0)))).toMatchObject([
      { topic: "a", messageId: 1, dup: false },
      { topic: "b", messageId: 2, dup: false },
      { topic: "c", messageId: 0, dup: false },
    ]);
  });

  it("puts a birth message first, even if full, unless it holds one on that topic", () => {
    const outbox = holding(message("sent"), message("queued", 0), message("last", 0));
    outbox.next();
    for (const topic of ["sent", "queued", "birth"]) outbox.offerFirst(message(topic));
    expect(outbox.snapshot()).toMatchObject({ queueLimits: { queue: 4, unacknowledged: 2 } });
    expect(drain(outbox).map(({ topic }) => topic)).toEqual(["birth", "queued", "last"]);
  });

  it("accepts an acknowledgement only for a message sent on the current connection", () => {
    const outbox = holding(message("a", 2), message("b"));
    drain(outbox);
    outbox.connectionLost();
    outbox.acknowledge({ cmd: "pubrec", messageId: 1 });
    outbox.acknowledge({ cmd: "puback", messageId: 2 });
    expect(outbox.awaitsAck).toBe(false);
    expect(drain(outbox)).toMatchObject([
      { topic: "a", dup: true },
      { topic: "b", dup: true },
    ]);
    outbox.acknowledge({ cmd: "puback", messageId: 2 });
    expect([outbox.awaitsAck, outbox.size]).toEqual([true, 1]);
  });

  it.each([
    { qos: 1, answers: ["puback"], size: 0 },
    { qos: 1, answers: ["pubrec"], refused: "pubrec", size: 1 },
    { qos: 1, answers: ["pubcomp"], refused: "pubcomp", size: 1 },
    { qos: 2, answers: ["pubrec", "pubrec", "pubcomp"], size: 0 },
    { qos: 2, answers: ["pubcomp"], refused: "pubcomp", size: 1 },
    { qos: 2, answers: ["pubrec", "puback"], refused: "puback", size: 1 },
  ] as const)("completes a message only by the packets of its QoS: %o", ({ qos, answers, refused, size }) => {
    const outbox = holding(message("a", qos));
    drain(outbox);
    expect(answers.find((cmd) => !outbox.acknowledge({ cmd, messageId: 1 }))).toBe(refused);
    expect(outbox.size).toBe(size);
  });

  it("wraps its identifiers after 65,535, and skips those in use", () => {
    const first = holding(message("a"));
    first.next();
    const outbox = new Outbox(LIMITS, { ...(first.snapshot() as object), lastMessageId: 65_534 });
    expect([outbox.allocateMessageId(), outbox.allocateMessageId()]).toEqual([65_535, 2]);
    expect(new Outbox(LIMITS, { lastMessageId: 65_535 }).allocateMessageId()).toBe(1);
  });
});
