/**
 * Full runs whose sensors produce a machine's status texts; each fault is an event. "mqtt" sends every text, "same" suppresses exact
 * repetitions, and "fine" and "coarse" suppress texts whose vectors are within a threshold of the last one sent.
 */
import { describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { thrownBy } from "../../input/support.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXT = `title: texts
duration: 3 d
nodes: { count: 4 }
topology: { kind: line, link: { kind: lossy, loss: 5 % } }
sensor: { kind: text, machine: { every: 20 min, matter: 8 h, fault: { every: 12 h, lasts: 1 h } } }
encoder: { kind: letter-grams }
protocols:
  mqtt: { payload: compact }
  same: { kind: mqtt-deadband, delta: 0, payload: compact }
  fine: { kind: resonance, threshold: 0.1, route: tree }
  coarse: { kind: resonance, threshold: 0.95 }
`;
const outputOf = (set: readonly string[] = [], options = {}) =>
  run(scenarioOf(TEXT, set), () => "", { tables: true, ...options });

describe("a scenario with text messages", () => {
  const { result, tables } = outputOf();
  const metricsOf = (name: string) => result.protocols[name]!.metrics;

  it("reports the transmissions that suppression saves and the events that it misses", () => {
    expect(metricsOf("mqtt").transmissions).toBe(metricsOf("mqtt").samples);
    expect(metricsOf("same").transmissions).toBeLessThan(metricsOf("mqtt").transmissions);
    expect(metricsOf("coarse").transmissions).toBeLessThan(metricsOf("fine").transmissions);
    expect(["mqtt", "same"].map((name) => metricsOf(name).missedEvents)).toEqual([0, 0]);
    expect(metricsOf("coarse").missedEvents).toBeGreaterThan(0);
    expect(metricsOf("coarse").repeats).toBeLessThan(metricsOf("mqtt").repeats!);
    expect(metricsOf("mqtt").repeats).toBeLessThan(metricsOf("mqtt").transmissions);
  });

  it("lists missed events by their text, and has no numeric estimates or NRMSE", () => {
    // `heard` is a table in columns, with one row per event and protocol. Its column `heard` is 0 for a missed event.
    const { heard } = tables!;
    const missed = heard.protocol.filter((name, row) => name === "coarse" && heard.heard[row] === 0);
    expect(missed).toHaveLength(metricsOf("coarse").missedEvents!);
    expect(heard.text.every((text) => /^[A-Z].* /.test(text))).toBe(true);
    expect([tables!.truth.node, tables!.beliefs.node]).toEqual([[], []]);
    expect(Object.values(result.protocols).map(({ metrics }) => metrics.nrmse)).toEqual([null, null, null, null]);
  });

  it("can filter by priority, or send codes in place of texts", () => {
    const rows = ["All well,info", "Oil leaks,high", "Oil leaks,high", "All well,info", "All well,info", "Smoke,high"];
    const log = ["timestamp,text,event", ...rows.map((row, i) => `${1200 * i},${row}`)].join("\n");
    const sensor = (values: string) => `sensor={ kind: text, file: log.csv, event: event${values} }`;
    const outcome = (...set: string[]) =>
      run(scenarioOf(TEXT, ["duration=null", "nodes.count=2", "topology=line", ...set]), () => log).result.protocols;
    const { mqtt, same } = outcome(
      sensor(", eventValues: [high]"),
      "protocols.mqtt.only=urgent",
      "protocols.same.payload=code",
    );
    // Three of the six messages have high priority.
    expect(mqtt!.metrics).toMatchObject({ transmissions: mqtt!.metrics.samples / 2, missedEvents: 0 });
    expect(same!.metrics.missedEvents).toBe(0);
    const inFull = outcome(sensor("")).same!.metrics;
    expect(same!.metrics.bytesByLayer.application).toBeLessThan(inFull.bytesByLayer.application!);
    const error = thrownBy(() => outcome(sensor(""), "protocols.mqtt.only=urgent"));
    expect(error).toMatchObject({ path: ["protocols", "mqtt", "only"], hint: expect.stringContaining("sensor.event") });
  });

  it("warns if no event column is set, and names the setting", () => {
    const log = "timestamp,text,matter\n0,All well,\n1200,Oil leaks,oil\n2400,All well,\n";
    const warningOf = (...set: string[]) =>
      run(
        scenarioOf(TEXT, ["duration=null", "sensor={ kind: text, file: log.csv }", ...set]),
        () => log,
      ).result.diagnostics.find(({ code }) => code === "events-undefined");
    expect(warningOf()).toMatchObject({ path: "sensor.event" });
    expect(warningOf("sensor.event=matter")).toBeUndefined();
  });

  it("rejects models for numeric readings, each with a remedy", () => {
    const errorWith = (...set: string[]) => {
      const { message, hint } = thrownBy(() => outputOf(set));
      return `${message}. ${hint}`;
    };
    expect(errorWith("protocols.mqtt={ kind: prediction, delta: 1 }")).toMatch(
      /protocols.mqtt: found prediction, whose messages carry single readings.*a protocol that carries these: .*mqtt/,
    );
    expect(errorWith("protocols.same.delta=2")).toContain("write delta: 0 to suppress");
    expect(errorWith("encoder={ kind: level-hdc, range: [0, 1] }")).toContain("Use letter-grams");
    const unfit = errorWith("encoder=level-hdc");
    expect(unfit).toMatch(/takes single readings.*letter-grams, distilled, minilm, sentence, use-lite/);
    expect(unfit).not.toContain("50 Hz");
    expect(errorWith("audience={ alarm: { above: 3 } }")).toContain("sensor.event");
    expect(errorWith("encoder=null")).toContain("encoder: { kind: letter-grams }");
  });

  it("can be forked with another seed, but not with other texts", () => {
    const fork = (set: readonly string[]) => ({ forks: [{ atUs: 86_400e6, scenario: scenarioOf(TEXT, set) }] });
    expect(outputOf([], fork(["seed=2"])).result.protocols.mqtt!.metrics.missedEvents).toBe(0);
    const log = "timestamp,text\n0,All well\n1200,Oil leaks\n2400,All well\n";
    const other = scenarioOf(TEXT, ["sensor={ kind: text, file: log.csv }"]);
    expect(() => run(scenarioOf(TEXT), () => log, { forks: [{ atUs: 86_400e6, scenario: other }] })).toThrow(
      "found other texts, expected the texts of the beginning",
    );
  });
});
