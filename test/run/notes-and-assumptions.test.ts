// The texts that accompany a result: each protocol's `notes`, and the run's `assumptions` and `warnings`.

import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import { run } from "../../src/run/run.ts";
import { projects } from "../platform/node/user-modules/project.ts";
import { hasKind } from "../support/kinds.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

const project = projects();

/** Two sensors on the default radio: IEEE 802.15.4 with low-power listening. */
const scenario = ({ audience = "sink", protocols = "{ mqtt: {} }" } = {}) => `
title: sentences
duration: 5 min
nodes: { count: 2, placement: { kind: line, spacing: 20 m } }
channel: { environment: ideal }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: ${audience}
protocols: ${protocols}
`;

describe("notes and assumptions of a result", () => {
  it("state the segments and frames per report, depending on the segment size", () => {
    const protocols = "{ mqtt: { payload: json }, small: { kind: mqtt, payload: compact } }";
    const textsFor = (set: readonly string[]) => {
      const { mqtt, small } = runText(scenario({ protocols }), set).protocols;
      return [mqtt.notes.join(), small.notes.join()];
    };
    // PUBLISH: 2 + 2 + topic "sensors/node-10" 15 + {"sensor_id":"node-10","timestamp":1767225600000,"value":50.23187,"unit":"Hz"} 78.
    const [json, compact] = textsFor([]);
    expect(json).toMatch(/PUBLISH\D+97\D+15\D+78\D+4\b/);
    expect(json).toMatch(/one TCP segment.* 2 frames; /);
    expect(compact).toMatch(/one TCP segment.* one frame/);
    const [cut] = textsFor(["nodes.segmentSize=88 B"]);
    expect(cut).toMatch(/2 TCP segments.* 2 frames; 9 bytes less/);
  });

  it("state correctly how many bytes more or less would change the frame count", () => {
    const frames = (topic: string) => {
      const { notes } = runText(scenario({ protocols: `{ mqtt: { payload: json, topic: "${topic}", decimals: 2 } }` }))
        .protocols.mqtt;
      const [, count, nearby] = /segment in (\w+) frames?(.*?)\./.exec(notes.join()) ?? [];
      return {
        count,
        fewer: Number(/; (\d+) bytes? less/.exec(nearby)?.[1]),
        more: Number(/(\d+) bytes? more/.exec(nearby)?.[1]),
      };
    };
    const { count, fewer } = frames("sensors/long/{node}");
    const withTopicShorterBy = (bytes: number) => frames(`${"sensors/long/".slice(bytes)}{node}`);
    expect(count).toBe("2");
    expect(withTopicShorterBy(fewer)).toMatchObject({ count: "one", more: 1 });
    expect(withTopicShorterBy(fewer - 1)).toMatchObject({ count: "2", fewer: 1 });
  });

  it("state that the network does not encrypt, for any protocol", () => {
    for (const protocols of ["{ mqtt: {} }", "{ resonance: { threshold: 0.3 } }"])
      expect(runText(scenario({ protocols })).assumptions.join("\n")).toMatch(/no encryption.*\bsecurity\b/);
  });

  it.runIf(hasKind("csv"))("define an event, and warn that a grace period has no effect without events", () => {
    const resultFor = (audience: string) => runText(scenario({ audience }));
    const graceUnused = expect.objectContaining({ code: "ignored-setting", path: "audience.grace" });
    const plain = resultFor("sink");
    expect(plain.assumptions.join("\n")).not.toMatch(/event.*detects/);
    expect(plain.diagnostics).not.toContainEqual(graceUnused);
    // This sensor labels windows, so the grace period applies to them.
    expect(resultFor("{ who: sink, grace: 5 s }").diagnostics).not.toContainEqual(graceUnused);
    const log = scenario({ audience: "{ who: sink, grace: 5 s }" }).replace(
      /sensor: .*/,
      "sensor: { kind: csv, file: a, timestamp: timestamp (s) }",
    );
    const readings = "timestamp,value\n0,1\n60,2\n";
    const file = join(project({ "s.yaml": log, a: readings }), "s.yaml");
    const load = (...set: string[]) => loadScenario(file, { set: ["radio.listening=lpl", ...set] }).scenario;
    const diagnosticsOf = (loaded) => run(loaded, () => readings).result.diagnostics;
    expect(diagnosticsOf(load())).toContainEqual(graceUnused);
    const derived = load("audience=sink");
    expect(derived.settings.audience.grace).toBe(60e6);
    for (const loaded of [derived, scenarioOf(JSON.stringify(derived.readable))])
      expect(diagnosticsOf(loaded)).not.toContainEqual(graceUnused);
    const alarmed = resultFor("{ who: sink, alarm: { above: 60 Hz }, grace: 5 s }");
    expect(alarmed.assumptions.join("\n")).toMatch(/event.*labelled.*detects.* 5 s\b/);
    expect(alarmed.diagnostics).not.toContainEqual(graceUnused);
  });

  it("name the settings that can decide a close comparison, with the source of each default", () => {
    const textsFor = (set: readonly string[]) =>
      runText(scenario({ protocols: "{ mqtt: {}, slow: { kind: mqtt, keepAlive: 1 h } }" }), set).assumptions;
    const startingWith = (sentences: readonly string[], start: string) =>
      sentences.filter((one) => one.startsWith(start));
    const defaults = textsFor([]);
    for (const path of ["radio.listening.interval", "radio.listening.guard", "nodes.clockDrift", "nodes.segmentSize"]) {
      const [sentence] = startingWith(defaults, `${path} is `);
      expect(sentence).toMatch(/ \(.{10,}\): .* favours /);
    }
    expect(startingWith(defaults, "channel.pathLoss.")).toHaveLength(2);
    expect(startingWith(defaults, "keepAlive of ").map((one) => one.split(" is ")[0])).toEqual(["keepAlive of slow"]);
    expect(startingWith(defaults, "reporting.silence is 1 h (")).toHaveLength(1);
    const [set] = startingWith(textsFor(["radio.listening.guard=2 ms"]), "radio.listening.guard");
    expect(set).toMatch(/ 2 ms: /);
    expect(startingWith(textsFor(["radio.listening=always-on"]), "radio.listening.")).toEqual([]);
  });

  it("state the receiver duty cycle that results from the configured channel check", () => {
    const textsFor = (check: string) =>
      runText(scenario(), [`radio.listening={ kind: lpl, check: ${check} }`]).assumptions.join();
    // One check every 125 ms.
    expect(textsFor("664 us")).toMatch(/125 ms\D+0\.53 %/);
    expect(textsFor("1250 us")).toMatch(/125 ms\D+1 %/);
  });

  it("use the board's channel check if the scenario sets none", () => {
    const textsFor = (board: string) => runText(scenario(), [`nodes.board=${board}`]).assumptions.join();
    expect(textsFor("nrf52840")).toContain(" 0.27 %");
    expect(textsFor("telosb")).toContain(" 0.51 %");
    expect(textsFor("nrf52840")).toMatch(/radio\.listening\.check \w+ 336 us \(Nordic nRF52840/);
    expect(textsFor("telosb")).toMatch(/radio\.listening\.check \w+ 640 us \(TI CC2420/);
  });

  it("agree with the ledger: idle listening grows linearly with the check duration, plus a fixed wake-up cost", () => {
    const idleJ = (check: string) => {
      const { metrics } = runText(scenario({ protocols: "{ send-all: {} }" }), [
        `radio.listening={ kind: lpl, check: ${check} }`,
      ]).protocols["send-all"];
      return metrics.energyByStateJ.idleListening;
    };
    const [short, middle, long] = ["336 us", "672 us", "1008 us"].map(idleJ);
    expect((long - middle) / (middle - short)).toBeCloseTo(1, 6);
    // On an nRF52840 the receiver accounts for three tenths of the energy of a check.
    expect((middle - short) / short).toBeCloseTo(0.295, 2);
  });
});
