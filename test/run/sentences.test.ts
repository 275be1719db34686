import { describe, expect, it } from "vitest";
import { run } from "../../src/run/run.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

const RADIO = (audience: string, protocols: string) => `
title: sentences
duration: 5 min
nodes: { count: 2, placement: { kind: line, spacing: 20 m } }
sensor: { kind: vibration, every: 60 s }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
audience: ${audience}
protocols: ${protocols}
`;

describe("sentences beside a result", () => {
  it("say how many segments and frames a report takes, by the size of segments", () => {
    const protocols = "{ mqtt: {}, small: { kind: mqtt, payload: compact } }";
    const said = (set: readonly string[]) => {
      const { mqtt, small } = runText(RADIO("sink", protocols), set).protocols;
      return [mqtt.notes.join(), small.notes.join()];
    };
    // PUBLISH: 2 + 2 + topic "sensors/node-10" 15 + {"sensor_id":"node-10","timestamp":1767225600000,"value":50.23187,"unit":"Hz"} 78.
    const [json, compact] = said([]);
    expect(json).toContain("about 97 bytes: 15 of topic, 78 of payload and 4 of header.");
    expect(json).toContain("as one TCP segment in 2 frames; ");
    expect(compact).toContain("as one TCP segment in one frame");
    const [cut] = said(["nodes.segmentSize=88 B"]);
    expect(cut).toContain(
      "as 2 TCP segments, each acknowledged before the next, in 2 frames; 9 bytes less topic or payload",
    );
  });

  it("say how many bytes decide about a frame, which is so", () => {
    const frames = (topic: string) => {
      const { notes } = runText(RADIO("sink", `{ mqtt: { topic: "${topic}", decimals: 2 } }`)).protocols.mqtt;
      const [, count, nearby] = /segment in (\w+) frames?(.*?)\./.exec(notes.join()) ?? [];
      return {
        count,
        fewer: Number(/; (\d+) bytes? less/.exec(nearby)?.[1]),
        more: Number(/(\d+) bytes? more/.exec(nearby)?.[1]),
      };
    };
    const { count, fewer } = frames("sensors/long/{node}");
    expect([count, frames(`${"sensors/long/".slice(fewer)}{node}`).count]).toEqual(["2", "one"]);
    expect(frames(`${"sensors/long/".slice(fewer - 1)}{node}`)).toMatchObject({ count: "2", fewer: 1 });
    expect(frames(`${"sensors/long/".slice(fewer)}{node}`).more).toBe(1);
  });

  it("say that nothing is encrypted, whatever the protocols", () => {
    for (const protocols of ["{ mqtt: {} }", "{ resonance: { threshold: 0.3 } }"])
      expect(runText(RADIO("sink", protocols)).assumptions.join()).toContain("Nothing is encrypted");
  });

  it("say what an event is, and that a grace has no effect where there is none", () => {
    const said = (audience: string) => {
      const { warnings, assumptions } = runText(RADIO(audience, "{ mqtt: {} }"));
      return [...warnings, ...assumptions].join();
    };
    expect(said("sink")).not.toMatch(/An event is|grace has no effect/);
    // Windows are labelled, and something may be heard of them in time.
    expect(said("{ who: sink, grace: 5 s }")).not.toContain("grace has no effect");
    const log = RADIO("{ who: sink, grace: 5 s }", "{ mqtt: {} }").replace(
      /sensor: .*/,
      "sensor: { kind: csv, file: a }",
    );
    const { warnings } = run(scenarioOf(log), () => "timestamp,value\n0,1\n60,2\n").result;
    expect(warnings.join()).toContain("grace has no effect");
    const alarmed = said("{ who: sink, alarm: { above: 60 Hz }, grace: 5 s }");
    expect(alarmed).toContain("An event is a labelled window");
    expect(alarmed).toContain("and 5 s after its end");
    expect(alarmed).not.toContain("grace has no effect");
  });

  it("name the settings on which a close verdict can turn, with the source of each default", () => {
    const said = (set: readonly string[]) =>
      runText(RADIO("sink", "{ mqtt: {}, slow: { kind: mqtt, keepAlive: 1 h } }"), set).assumptions;
    const found = (sentences: readonly string[], start: string) => sentences.filter((one) => one.startsWith(start));
    const usual = said([]);
    for (const path of ["radio.listening.interval", "radio.listening.guard", "nodes.clockDrift", "nodes.segmentSize"]) {
      const [sentence] = found(usual, `${path} is `);
      expect(sentence).toMatch(/ \(.{10,}\): .* favours /);
    }
    expect(found(usual, "channel.pathLoss.")).toHaveLength(2);
    expect(found(usual, "keepAlive of ").map((one) => one.split(" is ")[0])).toEqual(["keepAlive of slow"]);
    expect(found(usual, "reporting.silence is 1 h (")).toHaveLength(1);
    const [set] = found(said(["radio.listening.guard=2 ms"]), "radio.listening.guard");
    expect(set).toContain("2 ms, as set in the scenario");
    expect(found(said(["radio.listening=always-on"]), "radio.listening.")).toEqual([]);
  });

  it("say for how long channel checks keep the receiver on, as the setting says", () => {
    const said = (check: string) =>
      runText(RADIO("sink", "{ mqtt: {} }"), [`radio.listening={ kind: lpl, check: ${check} }`]).assumptions.join();
    expect(said("664 us")).toContain("receiver on 0.53 % of the time");
    expect(said("1250 us")).toContain("receiver on 1 % of the time");
  });

  it("say so of the board's own check, where the scenario sets none", () => {
    const said = (board: string) => runText(RADIO("sink", "{ mqtt: {} }"), [`nodes.board=${board}`]).assumptions.join();
    expect(said("nrf52840")).toContain("receiver on 0.27 % of the time");
    expect(said("telosb")).toContain("receiver on 0.51 % of the time");
    expect(said("nrf52840")).toContain("radio.listening.check is 336 us (Nordic nRF52840 Product Specification");
    expect(said("telosb")).toContain("radio.listening.check is 640 us (TI CC2420 datasheet");
  });

  it("are backed by the ledger: idle listening grows by what the receiver is on longer, beside the rest of the wake-up", () => {
    const idleJ = (check: string) => {
      const { metrics } = runText(RADIO("sink", "{ send-all: {} }"), [`radio.listening={ kind: lpl, check: ${check} }`])
        .protocols["send-all"];
      return metrics.energyByStateJ.idleListening;
    };
    const [short, middle, long] = ["336 us", "672 us", "1008 us"].map(idleJ);
    expect((long - middle) / (middle - short)).toBeCloseTo(1, 6);
    // Of a check on an nRF52840, two thirds are the receiver's.
    expect((middle - short) / short).toBeCloseTo(0.64, 2);
  });
});
