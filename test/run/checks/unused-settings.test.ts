// A setting that a scenario gives but that has no effect gets a warning. Tests apply overrides (as `--set` does) to TEXT; an empty
// value removes a setting. A digest is a hash of all events of a run, and a cell is one combination of a sweep's values.
import { describe, expect, it } from "vitest";
import { planStudyFromText } from "../../../src/features/sweep/study-plan.ts";
import { simulateJob } from "../../../src/platform/node/simulate-job.ts";
import { findUnusedSettings } from "../../../src/run/checks/unused-settings.ts";
import { build } from "../../../src/run/setup/build.ts";
import { DiagnosticTally } from "../../../src/study/diagnostic-tally.ts";
import { withDiagnostics } from "../../../src/study/diagnostics.ts";
import { textsOf } from "../../support/diagnostics.ts";
import { ifKind } from "../../support/kinds.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

const TEXT = `
title: three sensors
duration: 1 min
nodes: { count: 3, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
sensor: { kind: vibration, every: 5 s }
protocols: { p: { kind: send-all } }
`;
const TOPOLOGY = ["nodes.placement=", "topology=line"];
const BUSY = ["sensor.every=50 ms", "duration=5 s", "nodes.bootSpread=0 s", "nodes.samplingPhase=aligned"];
const ENCODER = "encoder={ kind: level-hdc, range: [0 Hz, 200 Hz] }";

const unused = (set: readonly string[], text = TEXT) =>
  findUnusedSettings([scenarioOf(text, set)]).map(({ path }) => path);
const outcome = (set: readonly string[]) => {
  const { digest, metrics } = runText(TEXT, set).protocols.p;
  return { digest, metrics };
};

describe("an explicit setting", () => {
  // Rows: the setting; overrides under which it has no effect; further overrides under which it does.
  it.each<[string, string[], string[]]>([
    ["protocols.p.ttl=1", [...TOPOLOGY, "topology.gateway=first"], ["protocols.p.route=flood"]],
    ["protocols.p.jitter=1 s", [], ["protocols.p.route=flood"]],
    ["protocols.p.jitter=1 s", ["protocols.p.route=flood", "protocols.p.forward=counter"], ["protocols.p.forward="]],
    ["protocols.p.topic=a/long/topic/{node}", ["protocols.p=mqtt", "radio=lora"], ["radio=ieee802154"]],
    ["protocols.p.keepAlive=3 s", ["protocols.p=mqtt", "protocols.p.connection=brief"], ["protocols.p.connection="]],
    [
      "protocols.p.deviceStack=loramac-node",
      ["radio=lora", "protocols.p={ kind: lorawan, joins: false }"],
      ["protocols.p.joins=true"],
    ],
    ["topology.link.latency=1 s", [...TOPOLOGY, "radio=ieee802154"], ["radio=link"]],
    [
      "protocols.p.alignment.replaced=90 s",
      [ENCODER, "encoder.dimensions=16", "protocols.p={ kind: resonance-aligned, alignment: { anchors: 20 } }"],
      ["duration=3 min"],
    ],
    ["rpl={ start: cold }", [], ["routing=rpl"]],
    ["radio.txPower=8 dBm", TOPOLOGY, ["topology.link=lossy"]],
    [
      "radio.sensitivity=-83 dBm",
      [...TOPOLOGY, "radio=ieee802154"],
      ["topology=", "nodes.placement={ kind: line, spacing: 10 m }", "nodes.count=8"],
    ],
    ["radio.listening.spread=5 ms", [], ["radio.listening.phase=locked", "protocols.p.route=flood"]],
    ["radio.maxBackoffs=0", BUSY, ["radio.listening=always-on"]],
    ["radio.maxBackoffExponent=3", BUSY, ["radio.listening=always-on"]],
    ["radio.events=1", ["radio=ble", "protocols.p=bluetooth-mesh"], ["protocols.p=send-all"]],
    [
      "radio.beacons=1 s",
      ["radio=wifi", "protocols.p=mqtt", "audience=all", "nodes.gateways=1", "radio.sleep=off"],
      ["radio.sleep=light"],
    ],
    ["radio.address=fixed", ["radio=wifi"], ["protocols.p=mqtt"]],
    ["protocols.p.sleep=20 s", ["protocols.p={ kind: mqtt-sn, qos: -1 }"], ["protocols.p.qos=0"]],
    ["protocols.p.decimals=0", ["radio=lora", "protocols.p=lorawan"], ["protocols.p.payload=value"]],
    ["protocols.p.decimals=0", ["protocols.p=mqtt", "protocols.p.payload=binary"], ["protocols.p.payload=json"]],
    ["protocols.p.unit=furlongs", ["protocols.p=coap", "protocols.p.payload=binary"], ["protocols.p.payload=json"]],
    ["protocols.p.unit=furlongs", ["protocols.p=mqtt", "radio=lora"], ["radio=ieee802154", "protocols.p.payload=json"]],
    ["protocols.p.qos=2", ["protocols.p={ kind: mqtt, qos: 1 }", "radio=lora"], ["radio=ieee802154"]],
    [
      "protocols.p.inflightMessages=1",
      [...TOPOLOGY, "topology.link={ kind: lossy, latency: 300 ms }", "protocols.p={ kind: mqtt, qos: 0 }"],
      ["protocols.p.qos=2", "sensor.every=1 s"],
    ],
    ["radio.codingRate=8", ["radio={ kind: lora, spreadingFactor: 9 }", "protocols.p=lorawan"], ["radio.preset=DR3"]],
    ["radio.adaptive=true", ["radio=lora"], ["radio.preset=DR5", "protocols.p=lorawan"]],
    ...ifKind("meshtastic", ["radio.retries=2", ["radio=lora", "protocols.p=meshtastic"], ["protocols.p=send-all"]]),
    ["radio.dutyCycle=silence", ["radio={ kind: lora, region: none, preset: LongSlow }"], ["radio.region=eu868"]],
    ["nodes.segmentSize=20 B", [], ["protocols.p=mqtt"]],
    ["security=link", ["radio=lora", "protocols.p=lorawan"], ["protocols.p=send-all"]],
    ["reporting.apart=1 min", [], ["protocols.p={ kind: deadband, delta: 0 Hz }"]],
    [
      "reporting.silence=20 s",
      ["protocols.p={ kind: deadband, delta: 1000 Hz, heartbeat: off }"],
      ["protocols.p.heartbeat="],
    ],
  ])("is reported as unused only if it has no effect: %s with %s", (setting, inactive, active) => {
    const [path] = setting.split("=");
    expect(unused([...inactive, setting])).toEqual([path]);
    expect(outcome([...inactive, setting])).toEqual(outcome(inactive));
    expect(unused([...inactive, ...active, setting])).toEqual([]);
    expect(outcome([...inactive, ...active, setting])).not.toEqual(outcome([...inactive, ...active]));
  });

  it("is reported even if it equals the default, except in a resolved scenario", () => {
    const set = ["protocols.p.ttl=auto", "protocols.p.jitter=1 s"];
    expect(unused(set)).toEqual(["protocols.p.ttl", "protocols.p.jitter"]);
    expect(unused([], JSON.stringify(scenarioOf(TEXT, set).readable))).toEqual(["protocols.p.jitter"]);
  });

  it("is not reported if any protocol uses it", () => {
    expect(unused([ENCODER])).toEqual(["encoder"]);
    expect(unused([ENCODER, "protocols.resonance="])).toEqual([]);
  });

  it("is not reported if the protocols that would use it may have been left out", () => {
    const text = `${TEXT}encoder: { kind: level-hdc, range: [0 Hz, 200 Hz] }\n`;
    expect(unused([], text)).toEqual(["encoder"]);
    expect(unused(["protocols={ mqtt: }"], text)).toEqual([]);
  });

  it("is reported for an accelerator that no protocol uses", () => {
    const set = ["nodes.accelerator=cortex-m4"];
    expect(unused(set)).toEqual(["nodes.accelerator"]);
    expect(unused([...set, ENCODER, "protocols.resonance="])).toEqual([]);
  });

  it("is named in the warnings before the run", () => {
    const { diagnostics } = build(scenarioOf(TEXT, ["protocols.p.ttl=9"]), () => "");
    expect(diagnostics).toMatchObject([{ code: "no-effect", path: "protocols.p.ttl" }]);
  });
});

describe("a sweep", () => {
  const warningsOf = (...set: string[]) => {
    const plan = planStudyFromText(`${TEXT}radio: { listening: lpl }`, {
      file: "test.yaml",
      seed: undefined,
      set,
      seeds: 1,
    });
    const study = { ...plan.header(plan.seeds, "code", undefined), arms: [], failures: [] };
    return withDiagnostics(study, new DiagnosticTally()).diagnostics;
  };

  it("warns of a setting that no cell uses", () => {
    expect(warningsOf("protocols.p.ttl=3,5")).toMatchObject([{ code: "no-effect", path: "protocols.p.ttl" }]);
    expect(warningsOf("protocols.p.ttl=3,5", "protocols.p.route=tree,flood")).toEqual([]);
  });

  it("does not repeat that warning for an individual cell", () => {
    const { protocols, ...settings } = scenarioOf(TEXT, ["protocols.p.ttl=9", "nodes.bootSpread=0 s"]).readable;
    // A job is what a sweep's worker runs: the scenario without its protocols, and protocol variants (`arms`).
    const arms = [{ id: 1, protocol: "p", entry: JSON.stringify(protocols.p) }];
    const job = { kind: "run", scenarioJson: JSON.stringify(settings), arms, seed: "1", directory: ".", hashes: {} };
    const [{ outcomes }] = simulateJob(job);
    expect(outcomes).toMatchObject([{ diagnostics: [] }]);
  });
});

describe("a spreading factor with LoRaWAN", () => {
  const LORAWAN = ["nodes.count=1", "duration=1 h", "sensor.every=5 min", "radio=lora", "protocols.p=lorawan"];

  it.each([
    ["eu868", 12, "DR0"],
    ["eu868", 9, "DR3"],
    ["us915", 10, "DR0"],
  ])("selects the matching data rate: %s, %d, %s", (region, factor, preset) => {
    const set = [...LORAWAN, `radio.region=${region}`];
    const fixed = runText(TEXT, [...set, `radio.spreadingFactor=${factor}`]);
    const expected = runText(TEXT, [...set, `radio.preset=${preset}`]);
    expect(fixed.protocols.p.metrics).toEqual(expected.protocols.p.metrics);
    expect(textsOf(fixed)).toEqual(textsOf(expected));
    expect(fixed.assumptions).toEqual(expected.assumptions);
  });

  it.each([
    ["the region lacks it", ["radio.region=us915", "radio.spreadingFactor=12"]],
    ["a reading does not fit", ["radio.spreadingFactor=12", "protocols.p.payload=json"]],
    [
      "it reaches no gateway",
      ["radio.spreadingFactor=7", "nodes.placement.spacing=1000 m", "channel.pathLoss.exponent=3.7"],
    ],
  ])("falls back to ADR with a warning if %s", (_, set) => {
    const { diagnostics, protocols } = runText(TEXT, [...LORAWAN, ...set]);
    expect(diagnostics.filter(({ path }) => path === "radio.spreadingFactor")).toHaveLength(1);
    expect(protocols.p.metrics.deliveries).toBeGreaterThan(0);
  });
});
