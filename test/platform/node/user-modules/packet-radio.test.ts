/**
 * User-defined packet radios against theory. `metricsOf(members, ...overrides)` runs senders around a gateway, with `members` added to
 * the radio's definition. `facts` are the protocol's own counters. A leaf is a node that sleeps between its frames.
 */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { loadScenario, run } from "../../../../src/index.ts";
import { read } from "../../../../src/tools/project.ts";
import { calledIn } from "../../../cli/call.ts";
import { projects } from "./project.ts";

const project = projects();

/** Frames of 20 bytes, as the protocol below sends, last 1 ms. */
const radioWith = (members = "") => `import { defineRadio, exp, pow } from "resonance-sim/models";
export default defineRadio({ summary: "A trial.", frequencyHz: 868e6, longestFrameBytes: 40, headerBytes: 4,
  airtimeUs: (bytes) => 200 + 40 * bytes, sensitivityDbm: -90, captureDb: 6, transmitA: [[0, 20e-3]], receiveA: 10e-3,
  sleepA: 1e-6, wakeUs: 2000, wakeA: 1e-3, turnaroundUs: 100, ...{ ${members} } });`;
const ACKNOWLEDGED = "acknowledgements: { retries: 2, backoffUs: [0, 5000] }";

/** 10 bytes to the gateway: at even intervals, or as a Poisson process. */
const SENDER = `import { defineProtocol } from "resonance-sim/protocol";
export default defineProtocol({ summary: "Sends.", facts: { sent: "", got: "", acknowledged: "", lost: "" },
  parameters: { gapUs: { type: "number", doc: "" }, isEven: { type: "boolean", doc: "", default: true } },
  node(host, { gapUs, isEven }) {
    const wait = () => host.setTimer(0, Math.ceil(gapUs * (isEven ? 1 : -Math.log(1 - host.random()))));
    return {
      start: () => host.isGateway || wait(),
      onTimer() { host.note("sent"); host.send(host.nextHopToGateway(), new Uint8Array(10), 0); wait(); },
      onFrame: () => host.note("got"),
      onSendOutcome: (_, outcome) => outcome === "sent" || host.note(outcome),
    };
  } });`;

/** All nodes are equally far from the gateway, so there is no capture effect. */
function metricsOf(members: string, ...set: string[]) {
  const folder = project({
    "radio.ts": radioWith(members),
    "sender.ts": SENDER,
    "circle.ts": read("scenarios/own/my-placement.ts").replace("z: 10 + gateway", "z: 0"),
    "s.yaml": `title: A trial
seed: any
duration: 20.005 s
warmup: 0 s
nodes: { count: 1, mains: relays, bootSpread: 0 s, clockDrift: 0 ppm, placement: { from: ./circle.ts, radius: 10 m } }
channel: { environment: ideal }
radio: ./radio.ts
sensor: { kind: vibration, every: 1 h }
protocols: { mine: { from: ./sender.ts, gapUs: 20000 } }`,
  });
  const { result } = run(loadScenario(join(folder, "s.yaml"), { set }), { isChecked: true });
  const { metrics, violations } = result.protocols.mine!;
  expect(violations).toEqual([]);
  return { ...metrics, pdr: (metrics.facts.got ?? 0) / metrics.facts.sent! };
}

describe("many senders", () => {
  const NODES = 40;
  const pdrAtLoad = (load: number, members = "") => {
    const gap = `protocols.mine.gapUs=${(NODES * 1000) / load}`;
    return metricsOf(members, `nodes.count=${NODES}`, gap, "protocols.mine.isEven=false", `duration=${4 / load} s`).pdr;
  };

  // 4,000 frames, mostly lost in pairs: the PDR has a standard deviation of about 0.01.
  it.each([0.1, 0.5, 1])("without carrier sense have the throughput G·e^(−2G) of pure ALOHA, at G = %s", (load) => {
    expect(Math.abs(pdrAtLoad(load) - Math.exp((-2 * load * (NODES - 1)) / NODES))).toBeLessThan(0.025);
  });

  it("with listen-before-talk collide only within the turnaround time", () => {
    const pdr = pdrAtLoad(0.5, "listenBeforeTalk: { backoffUs: [0, 20000], listenUs: 50, attempts: 20 }");
    // There is about one CCA per ms, and another within ±100 µs causes a collision.
    expect(pdr).toBeGreaterThan(0.8);
    expect(pdr).toBeLessThan(0.95);
  });
});

describe("one leaf", () => {
  // Charge above the radio's sleep current, in mA × ms.
  // Wake-up is 2 ms at 1 mA, a frame 1 ms at 20 mA, and `listen` is per ms at 10 mA. Listening covers turnarounds (0.1 ms each),
  // the linger time, an ACK (0.36 ms), or back-off and CCA (0.45 ms).
  const [wake, send, listen] = [2 * 0.999, 1 * 19.999, 9.999];
  it.each([
    ["", "0 s", wake + 0.1 * listen + send],
    ["", "3 ms", wake + 3.1 * listen + send],
    [ACKNOWLEDGED, "0 s", wake + (0.1 + 0.1 + 0.36) * listen + send],
    ["listenBeforeTalk: { backoffUs: [400, 400], listenUs: 50, attempts: 1 }", "0 s", wake + 0.55 * listen + send],
  ])("draws the hand-calculated charge per message: %s, linger %s", (members, linger, microC) => {
    const { energyJ, energyByStateJ, facts } = metricsOf(members, `radio.linger=${linger}`, "duration=1.019 s");
    // The board's and the radio's sleep currents; the supply is 3 V.
    const asleepC = 1.019 * (3.16e-6 + 1e-6);
    const perMessageMicroC = (1e6 * (energyJ! / 3 - asleepC)) / facts.sent!;
    expect(perMessageMicroC).toBeCloseTo(microC, 6);
    expect((1e6 * energyByStateJ.transmit) / 3 / facts.sent!).toBeCloseTo(wake + 0.1 * listen + send, 6);
  });

  it("has no receive energy if it only sends, even if the run ends in a turnaround", () => {
    expect(metricsOf("", "radio.linger=0 s", "duration=1.00205 s").energyByStateJ.receive).toBe(0);
  });

  /** Free space over the first metre, then an exponent of 3. */
  const radiusFor = (receivedDbm: number) => {
    const firstDb = 20 * Math.log10((4 * Math.PI * 868e6) / 299_792_458);
    return `nodes.placement.radius=${10 ** ((-receivedDbm - firstDb) / 30)} m`;
  };

  it("is in range down to the sensitivity, and no farther", () => {
    expect(metricsOf("", radiusFor(-89.98)).pdr).toBe(1);
    expect(() => metricsOf("", radiusFor(-90.02), "outOfRange=refuse")).toThrow("out of reach");
  });

  it("loses frames at the rate that its BER implies", () => {
    const errors =
      "sensitivityDbm: undefined, bitErrors: { noiseDbm: -100, rateAt: (db) => exp(-pow(10, db / 10) / 2) / 2 }";
    // A frame lasts as long as 200 bits, its preamble among them.
    const expected = (1 - Math.exp(-(10 ** 1.1) / 2) / 2) ** 200;
    expect(Math.abs(metricsOf(errors, radiusFor(-89)).pdr - expected)).toBeLessThan(0.035);
  });

  it("retransmits lost and unacknowledged frames, and delivers each once", () => {
    const { pdr, facts } = metricsOf(ACKNOWLEDGED, "channel.loss=40 %");
    // Three attempts. A frame is delivered unless all are lost, and reported lost unless one attempt's frame and ACK both arrive.
    expect(Math.abs(pdr - (1 - 0.4 ** 3))).toBeLessThan(0.025);
    expect(Math.abs(facts.lost! / facts.sent! - (1 - 0.6 ** 2) ** 3)).toBeLessThan(0.04);
  });

  it("drops frames when its queue is full", () => {
    // A frame is offered every 0.55 ms and takes 1.1 ms with its turnaround, so half of about 1800 are dropped.
    const { pdr, losses } = metricsOf("", "protocols.mine.gapUs=550", "duration=1 s", "radio.queue=8");
    expect(pdr).toEqual(expect.closeTo(0.5, 1));
    expect(losses["queue-full"]).toBeGreaterThan(800);
  });
});

describe("the example's radio", () => {
  const folder = project({
    "my-radio.ts": read("scenarios/own/my-radio.ts").replace("// listenBeforeTalk", "listenBeforeTalk"),
    "s.yaml": `${read("scenarios/own/my-radio.yaml").replace("1 h", "3 min")}  mqtt-sn:
  coap:
  resonance: { threshold: 0.07 }
  mine: { from: ./gossip.ts, delta: 6 Hz }
encoder: { kind: level-hdc, range: [10 Hz, 90 Hz] }`,
  });
  const resultsWith = (...set: string[]) =>
    Object.entries(run(loadScenario(join(folder, "s.yaml"), { set }), { isChecked: true }).result.protocols);

  it("carries every protocol over several hops, on another board", () => {
    for (const [name, { metrics, violations }] of resultsWith("radio.linger=20 ms", "nodes.board=telosb")) {
      expect(violations, name).toEqual([]);
      expect(metrics.deliveryRatio, name).toBeGreaterThan(0.9);
    }
  });

  it("violates no invariant under outages, jamming, babbling and empty batteries", () => {
    const faults = `faults=[{ who: relays, every: 1 min, for: 5 s }, { kind: jammed, who: gateways, at: 1 min, for: 20 s },
      { kind: babbling, who: [node-1], at: 2 min, for: 2 s }]`;
    const results = resultsWith(faults, "routing=known", "battery={ kind: linear, capacity: 0.002 mAh }");
    expect(results.flatMap(([, { violations }]) => violations)).toEqual([]);
    const { losses, deaths } = results.find(([name]) => name === "mqtt")![1].metrics;
    expect(Object.keys(losses)).toEqual(expect.arrayContaining(["link-loss", "receiver-down", "no-acknowledgement"]));
    expect(deaths).toBeGreaterThan(0);
  });

  it("is traced and explained, and states its assumptions", async () => {
    const set = ["duration=1 min", "routing=known", "faults=[{ who: [node-1], at: 40 s }]"].flatMap((one) => [
      "--set",
      one,
    ]);
    const flags = ["--only", "deadband", "--out", "./out", "--trace", "--json", ...set];
    const { assumptions } = JSON.parse((await calledIn(folder, "run", "./s.yaml", ...flags)).stdout);
    expect(assumptions.join()).toMatch(/stronger than -94 dBm.*listen before talk.*leaves sleep/);
    expect(
      (await calledIn(folder, "trace", "./out", "--trust-code", "--node", "node-1", "--at", "30 s")).stdout,
    ).toContain("node-1");
    expect((await calledIn(folder, "explain", "./out", "--trust-code", "--node", "node-1")).stdout).toContain("node-1");
  });
});
