// With a windowed sensor (blocks of samples), `of` is the method: whether a protocol sends the raw channels, features or a class label.
// `protocol` is the entry's name in the scenario.

import { describe, expect, it } from "vitest";
import { hueOf } from "../../reports/charts/palette.ts";
import { glossaryEntries, namedProtocols } from "../../reports/protocol-names.ts";

describe("protocols that carry windows", () => {
  it("are labelled and coloured by their method", () => {
    const named = [
      ...namedProtocols([
        { protocol: "a", kind: "deadband", of: "channels" },
        { protocol: "b", kind: "deadband", of: "features" },
        { protocol: "c", kind: "mqtt-deadband", of: "label" },
        { protocol: "label-on-change", kind: "label-on-change" },
        { protocol: "d", kind: "label-on-change", of: "features" },
      ]).values(),
    ];
    const labels = [
      "Raw UDP (channels)",
      "Raw UDP (features)",
      "MQTT (label)",
      "Label on change",
      "Label from features",
    ];
    expect(named.map(({ name }) => name)).toEqual(labels);
    expect(new Set(named.map(({ colour }) => colour)).size).toBe(5);
    expect(glossaryEntries(["deadband", "features", "label"])).toHaveLength(3);
  });

  it("keep their scenario names where the method does not identify them, and omit a method that is swept", () => {
    const named = namedProtocols([
      { protocol: "a", kind: "mqtt-sn", of: "label" },
      { protocol: "b", kind: "mqtt-sn", of: "label" },
      { protocol: "deadband", kind: "deadband", of: "label" },
      { protocol: "deadband", kind: "deadband", of: "features" },
    ]);
    const labels = ["a", "b", "Raw UDP (deadband)"];
    expect([...named.values()].map(({ name }) => name)).toEqual(labels);
  });
});

it("gives two protocols different hues if there is only their kind", () => {
  const named = namedProtocols(["a", "b"].map((protocol) => ({ protocol, kind: "send-all" })));
  expect(hueOf(named.get("a")!.colour)).not.toBe(hueOf(named.get("b")!.colour));
});
