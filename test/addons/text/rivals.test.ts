/** Each side at its best: MQTT with masked or timed repeats, and Resonance with the text as its payload. */
import { describe, expect, it } from "vitest";
import { namedProtocols } from "../../../reports/protocol-names.ts";
import { RecentTextRule } from "../../../sim/protocol/baseline/report-rule.ts";
import { RECENT_TEXTS_MAX } from "../../../sim/protocol/baseline/text-repeats.ts";
import { run } from "../../../src/run/run.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SCENARIO = `duration: 10 min
nodes: { count: 1, gateways: 1, bootSpread: 0 s, clockDrift: 0 ppm, samplingPhase: aligned }
topology: line
reporting: { apart: 0 s, silence: off }
sensor: { kind: text, file: log.csv }
encoder: letter-grams
protocols: { p: mqtt }
`;
const TEXTS = ["Pump 1 hot", "Pump 2 hot", "Door open", "Pump 2 hot", "Door open", "Door open", "Code E1", "Code E2"];

/** Runs a protocol on one text a minute. */
function simulate(protocol: string, set: readonly string[] = [], texts = TEXTS) {
  const log = ["timestamp,text", ...texts.map((text, i) => `2026-01-01T00:0${i}:00Z,${text}`)].join("\n");
  const { result } = run(scenarioOf(SCENARIO, [`protocols.p={ ${protocol} }`, ...set]), () => log);
  const { p } = result.protocols;
  const sent = p.texts!.first.flatMap(({ outcome }, i) => (outcome === "sent" ? i : []));
  return { ...p, sent, diagnostics: result.diagnostics };
}

describe("repeats", () => {
  it.each([
    ["numbers: true", [0, 1, 2, 3, 4, 6, 7]],
    ["numbers: false", [0, 2, 3, 4, 6]],
    ["within: 150 s", [0, 1, 2, 5, 6, 7]],
    ["numbers: false, within: 150 s", [0, 2, 3, 5, 6]],
  ])("are suppressed with %s", (settings, sent) => {
    expect(simulate(`kind: mqtt-deadband, delta: 0, ${settings}`).sent).toEqual(sent);
    expect(simulate(`kind: mqtt-sn, delta: 0, ${settings}`).sent).toEqual(sent);
    const lora = ["topology=", "nodes.placement={ kind: line, spacing: 9 m }", "radio=lora"];
    expect(simulate(`kind: mqtt-deadband, delta: 0, ${settings}`, lora).sent).toEqual(sent);
  });

  it("do not suppress heartbeats", () => {
    const count = (more: string) =>
      simulate(`kind: mqtt-sn, qos: -1, delta: 0${more}`, ["reporting.silence=2 min"], Array(9).fill("Idle")).metrics
        .bytesOnAir;
    expect(count(", within: 1 h")).toBe(count(""));
  });

  it("are remembered up to a limit, also in a snapshot, and not after a loss", () => {
    const create = (saved?: { last: null; recent: RecentTextRule["recent"] }) =>
      new RecentTextRule((text) => text, 9, { clockUs: () => 0 }, saved);
    const first = create();
    for (let text = 0; text <= RECENT_TEXTS_MAX; text++) first.published(text);
    const rule = create({ last: null, recent: first.recent });
    expect([rule.isDue(0), rule.isDue(1)]).toEqual([true, false]);
    rule.dropped();
    expect(rule.isDue(1)).toBe(true);
  });

  it("name their protocol", () => {
    const { kind, filter } = simulate("kind: mqtt-sn, delta: 0, numbers: false, within: 1 h");
    expect(filter).toMatchObject({ numbers: false, within: "1 h" });
    expect(namedProtocols([{ protocol: "p", kind, filter }]).get("p")!.name).toMatch(/masked.*1 h/);
  });
});

describe("payload: text", () => {
  it.each(["route: tree", "route: flood", "framing: v-frame"])(
    "filters as with vectors, in fewer bytes: %s",
    (more) => {
      const [vector, text] = ["vector", "text"].map((payload) =>
        simulate(`kind: resonance, payload: ${payload}, ${more}`, ["nodes.count=2"]),
      );
      expect(text.texts).toEqual(vector.texts);
      expect(text.metrics.deliveries).toBe(vector.metrics.deliveries);
      expect(text.metrics.deliveries).toBeGreaterThan(0);
      expect(text.metrics.bytesOnAir).toBeLessThan(vector.metrics.bytesOnAir);
    },
  );

  it("sends the bytes of its own text, where two have one vector", () => {
    const bytes = (last: string) =>
      simulate(
        "kind: resonance, payload: text",
        ["encoder={ kind: letter-grams, numbers: false }"],
        ["Pump 1", "Door open", last],
      ).metrics.bytesOnAir;
    expect(bytes("Pump 1000") - bytes("Pump 1")).toBe(3);
  });

  it("carries the longest text, and filters floats", () => {
    const set = ["encoder={ kind: letter-grams, form: float }"];
    expect(simulate("kind: resonance, payload: text", set, ["é".repeat(500), "Idle"]).metrics.deliveries).toBe(2);
  });

  it("warns of a packing, which has no effect", () => {
    const packed = simulate("kind: resonance, payload: text, vector: float32");
    expect(packed.diagnostics).toContainEqual(expect.objectContaining({ path: "protocols.p.vector" }));
    expect(packed.texts).toEqual(simulate("kind: resonance, payload: text").texts);
  });
});

const READINGS = ["sensor={ kind: vibration, every: 1 min }", "encoder={ kind: level-hdc, range: [0, 200] }"];

it.each([
  ["numbers", "kind: mqtt-deadband, delta: 0, numbers: false", READINGS],
  ["within", "kind: mqtt-sn, delta: 0, within: 1 h", READINGS],
  ["within", "kind: mqtt-sn, within: 1 h", []],
  ["payload", "kind: resonance, payload: text", READINGS],
  ["semanticDedup", "kind: resonance, payload: text, semanticDedup: 2", []],
  ["filter.scope", "kind: resonance, payload: text, filter: { scope: mesh }", []],
  ["alignment", "kind: resonance-aligned, payload: text", []],
])("refuses %s in %s", (key, protocol, set) => {
  expect(() => simulate(protocol, set)).toThrow(`protocols.p.${key}`);
});
