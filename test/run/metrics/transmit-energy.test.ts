// A wake-up counts for the state that the radio wakes for, and a ramp-up counts as transmitting.
import { expect, it } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { frameWakeC } from "../../../sim/radio/ieee802154/wake-up-charge.ts";
import { runText } from "../../support/scenarios.ts";

const { nrf52840 } = boardCatalogue;
const SENDER = `
seed: wake-ups
duration: 10 min
nodes: { count: 1, placement: { kind: line, spacing: 5 m } }
traffic: { kind: periodic, every: 20 s, size: 12 B }
protocols: [send-all]
`;
const receiverJ = (durationUs: number) =>
  (durationUs / 1e6) * (nrf52840.radios.ieee802154.receiveA - nrf52840.sleepA) * nrf52840.supplyV;

function simulate(...set: string[]) {
  const result = runText(SENDER, set, { isChecked: true }).protocols["send-all"];
  expect(result.violations).toEqual([]);
  return result;
}

it.each(["0 s", "1 min"])("a beacon has no receive energy, with a warm-up of %s", (warmup) => {
  const { metrics, firstBattery } = simulate("radio=ble", `warmup=${warmup}`);
  expect(metrics.transmissions).toBeGreaterThan(0);
  for (const energy of [metrics.energyByStateJ, firstBattery.drainJ])
    expect(energy).toMatchObject({ receive: 0, idleListening: 0 });
});

it("a sleepy leaf receives only during the CCA and until the end of the ACK", () => {
  const { energyByStateJ, framesOnAir } = simulate("radio={ kind: ieee802154, listening: sleepy-leaf }").metrics;
  // Every other frame is the gateway's ACK.
  expect(energyByStateJ.receive / (framesOnAir / 2)).toBeCloseTo(receiverJ(128 + 192 + 352), 12);
});

it("a wake-up for a neighbour's frame is receive energy", () => {
  const receiveJ = (cpuA: number) =>
    simulate(
      "radio={ kind: ieee802154, listening: lpl }",
      "nodes.count=2",
      "audience=all",
      `nodes.currents={ cpu: ${cpuA} A }`,
    ).metrics.energyByStateJ.receive;
  // The processor's current affects the receive energy only through the price of a wake-up.
  const wakeJ = (cpuA: number) => frameWakeC({ ...nrf52840, cpuA }, 0) * nrf52840.supplyV;
  const wakeUps = (receiveJ(0.004) - receiveJ(0.003)) / (wakeJ(0.004) - wakeJ(0.003));
  expect(wakeUps).toBeGreaterThan(0.5);
  expect(wakeUps).toBeCloseTo(Math.round(wakeUps), 6);
});

it("a Wi-Fi radio's start-up is transmit energy", () => {
  const { receive, transmit } = simulate("radio=wifi").metrics.energyByStateJ;
  expect(receive).toBeGreaterThan(0);
  expect(receive).toBeLessThan(0.02 * transmit);
});

it("a LoRaWAN device without downlinks has no receive energy", () => {
  expect(simulate("radio={ kind: lora, preset: DR5 }").metrics.energyByStateJ.receive).toBeCloseTo(0, 15);
});
