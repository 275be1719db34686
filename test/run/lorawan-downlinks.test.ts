// LoRaWAN's downlinks and ADR, against the values of LoRaMac-node and ChirpStack.
import { describe, expect, it, onTestFinished } from "vitest";
import { sensitivityDbm } from "../../sim/radio/lora/demodulation.ts";
import { isLorawan } from "../../sim/radio/lora/lorawan.ts";
import { presetsByRegion } from "../../sim/radio/lora/presets.ts";
import { regions } from "../../sim/radio/lora/regions.ts";
import { runText } from "../support/scenarios.ts";

const NOISE_FIGURE_DB = 6;

/** Every link has the same loss, since the devices are nearer than the reference distance. */
const site = ({ region, preset, lossDb, protocols, count = 1, every = "15 min", duration = "4 h" }) => `
duration: ${duration}
nodes: { count: ${count}, board: rak4631, placement: { kind: grid, spacing: 50 m } }
radio: { kind: lora, region: ${region}, preset: ${preset}, noiseFigure: ${NOISE_FIGURE_DB} dB }
channel: { pathLoss: { referenceLoss: ${lossDb} dB, referenceDistance: 1 km } }
sensor: { kind: vibration, every: ${every} }
audience: sink
protocols: ${protocols}
`;

/** The path loss that leaves an uplink 1.5 dB to spare. */
function edgeLossDb(region, preset, powerDbm = 14) {
  const { spreadingFactor, bandwidthHz } = presetsByRegion[region][preset];
  return powerDbm - sensitivityDbm(spreadingFactor, bandwidthHz, NOISE_FIGURE_DB) - 1.5;
}

const metricsOf = (text, ...set) =>
  Object.fromEntries(Object.entries(runText(text, set).protocols).map(([name, { metrics }]) => [name, metrics]));

/** Changes a region's description for one test. */
function plant(target, changes) {
  const before = { ...target };
  Object.assign(target, changes);
  onTestFinished(() => void Object.assign(target, before));
}

describe("a device whose uplinks arrive can join and be acknowledged", () => {
  const protocols = `{ up: { kind: lorawan },
    tts: { kind: lorawan, joins: true, confirmed: true },
    chirpstack: { kind: lorawan, joins: true, confirmed: true, networkServer: chirpstack } }`;

  /** The rows that break the law. */
  function violations(region, preset, listening = "windows") {
    const text = site({ region, preset, lossDb: edgeLossDb(region, preset), protocols });
    const { up, ...rows } = metricsOf(text, `radio.listening=${listening}`);
    expect(up.deliveryRatio).toBe(1);
    const obeys = ({ unjoined, deliveries, facts }) => unjoined === 0 && deliveries > 10 && !facts["given-up"];
    return Object.keys(rows).filter((name) => !obeys(rows[name]));
  }

  const rates = Object.entries(presetsByRegion).flatMap(([region, presets]) =>
    Object.keys(presets).flatMap((preset) => (isLorawan(preset) ? [[region, preset]] : [])),
  );

  it.each(rates)("in %s at %s, in classes A and C", (region, preset) => {
    expect(violations(region, preset)).toEqual([]);
    expect(violations(region, preset, "always-on")).toEqual([]);
  });

  it("fails if gateways send at the devices' power", () => {
    plant(regions.us915.firstWindow, { powerDbm: 14 });
    expect(violations("us915", "DR1")).toEqual(["tts", "chirpstack"]);
  });

  it("fails if downlinks have the uplink's length limit", () => {
    plant(regions.us915.firstWindow, { payloadBytes: { 10: 11 } });
    expect(violations("us915", "DR0")).toEqual(["tts", "chirpstack"]);
  });

  it("holds for a device that is stronger than radio.txPower", () => {
    const text = site({ region: "eu868", preset: "DR5", lossDb: edgeLossDb("eu868", "DR5"), protocols });
    const { tts } = metricsOf(text, "radio.txPower=2 dBm", "nodes.groups=[{ who: [node-1], txPower: 14 dBm }]");
    expect(tts).toMatchObject({ unjoined: 0, deliveries: 16 });
    expect(tts.facts["given-up"]).toBeUndefined();
  });
});

describe("joins in US915", () => {
  const field = (count, side, radio) => `
seed: 1
nodes: { count: ${count}, board: rak4631, placement: { kind: random, width: ${side}, height: ${side} } }
radio: { kind: lora, region: us915, ${radio} }
channel: { environment: open-field }
sensor: { kind: vibration, every: 15 min }
audience: sink
`;

  it("succeed at DR0 after a loss of power", () => {
    const { lorawan, mqtt } = metricsOf(`${field(10, "1 km", "preset: DR0")}
duration: 6 h
warmup: 1 h
faults: [{ kind: down, who: [node-1, node-2, node-3], at: 2 h, for: 1 min }]
protocols: { lorawan: , mqtt: }`);
    for (const metrics of [lorawan, mqtt]) expect(metrics).toMatchObject({ joinS: { count: 3 }, unjoined: 0 });
    expect(lorawan.deliveryRatio).toBeGreaterThan(0.99);
  });

  it("succeed with ADR where one device needs DR0", () => {
    const { lorawan } = metricsOf(`${field(30, "12 km", "preset: DR3, adaptive: true")}
duration: 12 h
warmup: 6 h
protocols: { lorawan: { joins: true } }`);
    expect(lorawan.deliveryRatio).toBeGreaterThan(0.99);
  });
});

it("RX2 at SF9 reaches European devices that need SF12", () => {
  const protocols = "{ lorawan: { confirmed: true, transmissions: 3 } }";
  const text = site({
    region: "eu868",
    preset: "DR0",
    lossDb: 147,
    protocols,
    count: 60,
    every: "30 min",
    duration: "12 h",
  });
  const givenUp = () => metricsOf(text).lorawan.facts["given-up"] ?? 0;
  expect(givenUp()).toBeLessThan(30);
  plant(regions.eu868.secondWindow, { powerDbm: 14 });
  expect(givenUp()).toBeGreaterThan(400);
});

describe("ADR's least power", () => {
  it.each([
    ["us915", "DR3", 14, 2],
    ["us915", "DR3", 21, 2],
    ["eu868", "DR5", 14, 0],
    ["eu868", "DR5", 5, 0],
  ])("in %s (%s), from %i dBm, is %i dBm", (region, preset, fullDbm, weakestDbm) => {
    const text = `${site({ region, preset, lossDb: 60, protocols: "{ lorawan: }", every: "1 min" })}warmup: 2 h`;
    const transmitJ = (...set) => metricsOf(text, ...set).lorawan.energyByStateJ.transmit;
    const fixedJ = transmitJ(`radio.txPower=${weakestDbm} dBm`);
    expect(transmitJ(`radio.txPower=${fullDbm} dBm`, "radio.adaptive=true") / fixedJ).toBeCloseTo(1, 2);
  });
});

it("ChirpStack does not acknowledge a repeated frame, and The Things Stack does", () => {
  const row = "kind: lorawan, confirmed: true, transmissions: 8";
  const protocols = `{ tts: { ${row} }, chirpstack: { ${row}, networkServer: chirpstack } }`;
  const text = site({
    region: "eu868",
    preset: "DR5",
    lossDb: 100,
    protocols,
    count: 5,
    every: "5 min",
    duration: "1 d",
  });
  const { tts, chirpstack } = metricsOf(text, "channel.loss=30 %");
  // The only ACK is lost as often as any frame.
  expect(chirpstack.facts["given-up"] / chirpstack.deliveries).toBeCloseTo(0.3, 1);
  expect((tts.facts["given-up"] ?? 0) / tts.deliveries).toBeLessThan(0.02);
});
