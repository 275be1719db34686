// A windowed sensor (`bearing`) produces blocks of samples, and a scalar sensor (`vibration`) single values.
// `of: label` makes a protocol send a window's class label.

import { describe, expect, it } from "vitest";
import { parseScenario } from "../../src/loader/load.ts";
import { scenarioOf } from "../support/scenarios.ts";

const textOf = (sensor, protocols) =>
  `{ title: a, duration: 1 min, nodes: { count: 2 }, topology: line, sensor: ${sensor}, protocols: ${protocols} }`;

describe("protocols with a windowed sensor", () => {
  it("align from recordings in the aligned preset, with or without an alignment setting", () => {
    const protocols = "{ resonance-aligned: , a: resonance-aligned, b: { kind: resonance-aligned, alignment: {} } }";
    const entries = Object.values(scenarioOf(textOf("bearing", protocols)).settings.protocols);
    expect(entries.map(({ alignment }) => alignment.from)).toEqual(["recordings", "recordings", "recordings"]);
  });

  it.each(["{ label-on-change: { over: mqtt } }", "{ mqtt-sn: { margin: 0.8 } }"])(
    "reject %s with a hint to use of: label",
    (protocols) => {
      const { problems } = parseScenario(textOf("bearing", protocols), { file: "a.yaml" });
      expect(problems.map(({ hint }) => hint)).toEqual([expect.stringContaining("of: label")]);
    },
  );
});
