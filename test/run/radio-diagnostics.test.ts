import { afterEach, describe, expect, it, vi } from "vitest";
import { TschLinkLayer } from "../../sim/radio/ieee802154/modes/tsch/link-layer.ts";
import { surveyRun } from "../../src/features/explain/incident-survey.ts";
import { SetupError } from "../../src/run/base/setup-error.ts";
import { estimateSaturatedMessages } from "../../src/run/plan/saturated-messages.ts";
import { build as buildScenario } from "../../src/run/setup/build.ts";
import { runText, scenarioOf } from "../support/scenarios.ts";

const SCENARIO = `title: One link
duration: 220 s
warmup: 20 s
nodes: { count: 1, placement: { kind: grid, spacing: 20 m } }
radio: { kind: ieee802154, listening: { kind: tsch } }
traffic: { kind: periodic, every: 10 s, size: 8 B }
protocols: { p: send-all }
`;
const AWAKE = "radio.listening=always-on";
const build = (...set: string[]) => buildScenario(scenarioOf(SCENARIO, set), () => "");

function simulate(...set: string[]) {
  const { protocols, diagnostics } = runText(SCENARIO, set);
  const codes = ["queue-full", "cell-full", "not-synchronised", "low-pdr"];
  return { ...protocols.p.metrics, found: diagnostics!.filter(({ code }) => codes.includes(code)) };
}

afterEach(() => vi.restoreAllMocks());

describe("the radio duty cycle, with a message every 100 s", () => {
  // CCA, turnaround, frame, turnaround and ACK.
  const exchangeUs = (bytes: number) => 128 + 192 + 32 * bytes + 192 + 352;
  const [dataUs, pollUs] = [exchangeUs(45), exchangeUs(18)];

  it.each([
    ["ieee802154, listening: always-on", 100e6],
    // Two CCAs with their ramp-ups, eight times a second.
    ["ieee802154, listening: lpl", 800 * 2 * (40 + 128) + dataUs],
    ["ieee802154, listening: { kind: sleepy-leaf, pollInterval: 5 s }", 20 * pollUs + dataUs],
    // Windows widen by 2 × 40 ppm of the time since the last contact: 9.15 s on average, with polls after 19 s.
    ["ieee802154, listening: csl", 100 * (584 + 80 * 9.15) + 5 * pollUs + dataUs],
    ["ieee802154, listening: tsch", 10_000 * (1 - (396 / 397) * (16 / 17) * (30 / 31)) * (250 + 2200) + dataUs],
    // Three events on three channels.
    ["ble", 9 * 42 * 8],
    // Start-up, frame and ACK; in light sleep also 155 µC at 112 mA for every third beacon.
    ["wifi", 48_000 + 1016],
    ["wifi, sleep: light", 48_000 + 1016 + (100 / 0.3072) * (155 / 0.112)],
    // The uplink, and windows of four symbols and 20 ms at SF7 and SF9.
    ["lora, preset: DR5", 87_296 + 4 * (1024 + 4096) + 2 * 20_000],
    ["wifi, sleep: off", 100e6],
    ["lora, preset: ShortFast", 100e6],
  ])("of %s is as calculated", (radio, onUs) => {
    const { radioDutyCycle } = simulate(`radio={ kind: ${radio} }`, "traffic.every=100 s", "duration=1020 s");
    expect(Math.abs((radioDutyCycle! * 100e6) / onUs - 1)).toBeLessThan(0.02);
  });
});

describe("TSCH", () => {
  const COLD = ["radio.listening.start=cold", "warmup=0 s", "duration=10 min"];

  it("reports a scan as join time, radio time and idle listening", () => {
    const { tschJoinS, radioDutyCycle, energyByStateJ, energyJ } = simulate(...COLD);
    expect(radioDutyCycle).toBeCloseTo(0.02 + (0.98 * tschJoinS!.max) / 600, 2);
    expect(energyByStateJ.receive).toBeLessThan(0.02 * energyJ);
    vi.spyOn(TschLinkLayer.prototype, "extraIdleUs").mockReturnValue(0);
    expect(simulate(...COLD).energyByStateJ.receive).toBeGreaterThan(0.02 * energyJ);
  });

  it("uses one cell per message, and has no joins after a warm start", () => {
    const metrics = simulate("traffic.every=1 s");
    expect(metrics.tschBusiestCellShare).toBeCloseTo(0.17, 2);
    expect(metrics).toMatchObject({ tschJoinS: null, tschSyncLosses: 0, tschUnjoined: 0, found: [] });
  });

  it("has explain list a node that lost its time source", () => {
    const cut = "faults=[{ kind: jammed, who: all, at: 30 s }]";
    const built = build(cut);
    const steps = surveyRun(built, built.protocols[0]);
    let step = steps.next();
    while (!step.done) step = steps.next();
    expect(step.value.counts["cut off"]).toBe(1);
    expect(simulate(cut)).toMatchObject({ tschSyncLosses: 1, tschUnjoined: 1 });
  });
});

it.each([
  [
    { code: "cell-full", path: "radio.listening.schedule.unicastSlotframe" },
    ["traffic.every=50 ms"],
    "radio.listening.schedule={ kind: orchestra, unicastSlotframe: 3 }",
  ],
  [{ code: "queue-full" }, ["traffic.size=1000 B", "radio.queue=4"], "radio.queue=16"],
  [
    { code: "not-synchronised", path: "radio.listening.keepAlive" },
    ["nodes.count=12", "radio.listening.keepAlive=1 s"],
    "radio.listening.keepAlive=60 s",
  ],
  [
    { code: "not-synchronised" },
    [
      "nodes.count=4",
      "nodes.placement={ kind: line, spacing: 55 m }",
      "radio.listening.start=cold",
      "warmup=0 s",
      "duration=6 min",
      "seed=3",
    ],
    "warmup=4 min",
  ],
  [
    { code: "low-pdr", values: { cause: "link-loss" } },
    [AWAKE, "traffic.every=1 s", "channel.loss=60 %", "radio.retries=0"],
    "radio.retries=7",
  ],
])("the remedy of %j works", (diagnostic, set, remedy) => {
  expect(simulate(...set).found).toMatchObject([diagnostic]);
  const cured = simulate(...set, remedy);
  expect(cured.found).toEqual([]);
  expect(cured.deliveryRatio).toBeGreaterThan(0.9);
});

describe("saturated traffic", () => {
  const SATURATED = [AWAKE, "traffic={ kind: saturated, size: 20 B }"];

  it("is refused beyond the limit on messages", () => {
    expect(() => build(...SATURATED, "duration=30 d")).toThrow(SetupError);
  });

  it.each([
    "duration=1 d",
    "radio.listening=tsch",
    "battery={ kind: kibam, capacity: 50 mAh }",
    "faults=[{ who: all, at: 1 h }]",
  ])("stays within it with %s", (change) => {
    expect(() => build(...SATURATED, "duration=30 d", change)).not.toThrow();
  });

  it.each([
    "nodes.count=8",
    "protocols.p=mqtt",
    "radio.listening=lpl",
    "radio.listening=tsch",
    "radio={ kind: wifi, sleep: off }",
  ])("exceeds its estimate with %s", (change) => {
    const set = [...SATURATED, "duration=8 s", "warmup=0 s", "nodes.bootSpread=0 s", change];
    const built = build(...set);
    const estimate = estimateSaturatedMessages(built, built.scenario.settings);
    expect(estimate).toBeGreaterThan(0);
    expect(simulate(...set).transmissions).toBeGreaterThan(estimate);
  });
});
