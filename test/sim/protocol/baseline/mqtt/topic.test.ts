import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  isTopicFilter,
  isTopicName,
  SubscriptionSet,
  TopicTemplate,
  topicMatches,
} from "../../../../../sim/protocol/baseline/mqtt/topic.ts";
import { assertProperty, reach } from "../../../../support/properties.ts";

describe("topic filters", () => {
  // Examples of MQTT 3.1.1 clause 4.7.
  it.each([
    ["sport/tennis/player1/#", "sport/tennis/player1", true],
    ["sport/tennis/player1/#", "sport/tennis/player1/ranking", true],
    ["sport/tennis/player1/#", "sport/tennis/player1/score/wimbledon", true],
    ["sport/#", "sport", true],
    ["#", "a/b", true],
    ["#", "$SYS/a", false],
    ["+/monitor/Clients", "$SYS/monitor/Clients", false],
    ["$SYS/#", "$SYS/", true],
    ["sport/tennis/+", "sport/tennis/player1", true],
    ["sport/tennis/+", "sport/tennis/player1/ranking", false],
    ["sport/+", "sport", false],
    ["sport/+", "sport/", true],
    ["sport/+/#", "sport", false],
    ["+/+", "/finance", true],
    ["/+", "/finance", true],
    ["+", "/finance", false],
    ["Accounts", "accounts", false],
  ])("%s matches %s: %s", (filter, topic, expected) => {
    expect(isTopicFilter(filter)).toBe(true);
    expect(topicMatches(filter, topic)).toBe(expected);
  });

  it.each(["", "sport/tennis#", "sport/tennis/#/ranking", "sport+", "a/+b", "a\0"])("%j is invalid", (filter) => {
    expect(isTopicFilter(filter)).toBe(false);
  });

  it("match themselves, and still match where a level is replaced by a wildcard", async () => {
    const levels = fc.array(fc.stringMatching(/^[a-z0-9]{0,4}$/), { minLength: 1, maxLength: 6 });
    await assertProperty(
      ["an inner level is replaced"],
      fc.property(levels, fc.nat(), (parts, at) => {
        const topic = parts.join("/");
        fc.pre(isTopicName(topic));
        const i = at % parts.length;
        reach("an inner level is replaced", i > 0 && i < parts.length - 1);
        expect(topicMatches(topic, topic)).toBe(true);
        expect(topicMatches(parts.with(i, "+").join("/"), topic)).toBe(true);
        expect(topicMatches([...parts.slice(0, i), "#"].join("/"), topic)).toBe(true);
        expect(topicMatches(`${topic}/x`, topic)).toBe(false);
      }),
    );
  });
});

describe("topic templates", () => {
  it("recover the sender from a topic", () => {
    const template = TopicTemplate.parse("plant/{node}/vibration") as TopicTemplate;
    expect(template.topicFor("vib_01")).toBe("plant/vib_01/vibration");
    expect(template.parseSender("plant/vib_01/vibration")).toBe("vib_01");
    expect(template.parseSender("plant/vib_01/temperature")).toBeUndefined();
    expect(topicMatches(template.filter, template.topicFor("vib_01"))).toBe(true);
  });

  it.each(["plant//vibration", "mill/vib_01/vibration", "plant/hall/vib_01/vibration"])(
    "find no node's level in %s, which lacks the template's levels",
    (topic) => {
      expect((TopicTemplate.parse("plant/{node}/vibration") as TopicTemplate).parseLevel(topic)).toBeUndefined();
    },
  );

  it.each([
    { text: "{node}", topic: "a" },
    { text: "x{node}/{node}/y", topic: "x{node}/a/y" },
  ])("replace only the whole level {node} of $text", ({ text, topic }) => {
    const template = TopicTemplate.parse(text) as TopicTemplate;
    expect([template.topicFor("a"), template.parseSender(topic)]).toEqual([topic, "a"]);
  });

  it("escape reserved characters in a name, and leave a level that is no escaped name as it is", () => {
    const template = TopicTemplate.parse("{node}") as TopicTemplate;
    expect(template.topicFor("$a/+#%")).toBe("%24a%2F%2B%23%25");
    const senders = ["%24a%2F%2B%23%25", "%41", "50%"].map((level) => template.parseSender(level));
    expect(senders).toEqual(["$a/+#%", "%41", "50%"]);
  });

  it.each(["sensors", "s{node}", "{node}/{node}", "+/{node}"])("reject %s with an error message", (text) => {
    expect(TopicTemplate.parse(text)).toMatch(/^The topic/);
  });
});

it("a topic name has at least one character, and no wildcard or null character", () => {
  expect(["a", "", "a/+", "#", "a\0"].filter(isTopicName)).toEqual(["a"]);
});

it("a set of subscriptions gives the highest QoS of the matching filters, as they are added and deleted", () => {
  const set = new SubscriptionSet([
    { filter: "a/b", qos: 1 },
    { filter: "a/+", qos: 2 },
    { filter: "a/#", qos: 0 },
  ]);
  const granted = () => ["a/b", "a/c", "a", "x"].map((topic) => set.qosFor(topic));
  expect(granted()).toEqual([2, 2, 0, undefined]);
  set.delete("a/+");
  expect(granted()).toEqual([1, 0, 0, undefined]);
  set.add("a/#", 2);
  expect(granted()).toEqual([2, 2, 2, undefined]);
  expect(set.size).toBe(2);
});
