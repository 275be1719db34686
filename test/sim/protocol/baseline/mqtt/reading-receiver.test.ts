import { describe, expect, it } from "vitest";
import { setTag } from "../../../../../models/base/byte-tags.ts";
import { DestinationTopics } from "../../../../../sim/protocol/baseline/mqtt/destination-topics.ts";
import { ReadingReceiver } from "../../../../../sim/protocol/baseline/mqtt/reading-receiver.ts";
import { TopicTemplate } from "../../../../../sim/protocol/baseline/mqtt/topic.ts";
import { FakeHost } from "../../../../support/fake-host.ts";
import { ADDRESSED, context } from "./support.ts";

const TEMPLATE = TopicTemplate.parse("sensors/{node}") as TopicTemplate;
const DESTINATIONS = DestinationTopics.of({ ...context(), addressed: ADDRESSED }, {});

/** What node b delivers and counts at the time 1,000 ms. Its receiver is restored from a snapshot after each message. */
function receive(form: "compact" | "value", messages: { text: string; topic?: string; tagMs?: number }[]) {
  const host = new FakeHost({ name: "b", nowUs: 1_000_000 });
  let state: ReturnType<ReadingReceiver["snapshot"]>;
  for (const { text, topic = "sensors/a", tagMs } of messages) {
    const payload = new TextEncoder().encode(text);
    if (tagMs !== undefined) setTag(payload, tagMs);
    const receiver = new ReadingReceiver(host, TEMPLATE, { form, unit: "" }, state, DESTINATIONS);
    receiver.receive(topic, payload);
    state = receiver.snapshot();
  }
  return { timesMs: host.deliveries.map(({ timestampMs }) => timestampMs), notes: host.notes, state };
}

describe("a receiver of readings", () => {
  it("counts a reading as a duplicate unless it is newer than its origin's newest", () => {
    const messages = [5, 7, 7, 6, 8].map((t) => ({ text: JSON.stringify({ t, v: 1 }) }));
    expect(receive("compact", messages)).toEqual({
      timesMs: [5, 7, 8],
      notes: ["duplicate", "duplicate"],
      state: [["a", 8]],
    });
  });

  it("gives a bare value the time of arrival, or one millisecond after the last", () => {
    expect(receive("value", [{ text: "1" }, { text: "1" }]).timesMs).toEqual([1000, 1001]);
  });

  it("counts a bare value as a duplicate only if it repeats the last value and the newest time", () => {
    const messages = [
      { text: "1", tagMs: 5 },
      { text: "1", tagMs: 5 },
      { text: "1", tagMs: 4 },
      { text: "2", tagMs: 5 },
    ];
    expect(receive("value", messages)).toEqual({ timesMs: [5, 4, 5], notes: ["duplicate"], state: [["a", 5, 2]] });
  });

  it.each([
    { topic: "sensors/a", notes: ["malformed"] },
    { topic: "to/b", notes: ["malformed"] },
    { topic: "to/a", notes: [] },
    { topic: "lights/hall", notes: [] },
  ])("counts an invalid payload only on a topic that it reads: %o", ({ topic, notes }) => {
    expect(receive("compact", [{ text: "?", topic }])).toMatchObject({ timesMs: [], notes });
  });
});
