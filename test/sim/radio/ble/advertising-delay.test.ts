/** Runs a single BLE advertiser with stubbed channels, which only record when each advertising event starts. */
import { it } from "vitest";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { Advertiser } from "../../../../sim/radio/ble/advertiser.ts";
import { expectUniform } from "../../../support/uniform.ts";
import { radioKeys } from "../ieee802154/ns3-grid.ts";

const ADV_INTERVAL_US = 20_000;
const MAX_ADV_DELAY_US = 10_000;

/** An advertiser of one node, with the times at which its events start. */
function createAdvertiser(events: number) {
  const kernel = new Kernel();
  const startsUs: number[] = [];
  // An event starts with its packet on the first of the three advertising channels.
  const begin = (_node: number, channel: number) => channel === 0 && startsUs.push(kernel.nowUs);
  const channels = { begin, end() {}, setMode() {} } as never;
  const nodeCount = 1;
  const parts = { kernel, channels, delayKeys: radioKeys("ble", nodeCount).backoff, queueFrames: 1 };
  const listener = { setTransmitting() {}, packetOnAir() {}, packetEnded() {}, messageEnded() {}, sendEnded() {} };
  const advertiser = new Advertiser(nodeCount, parts, { events, intervalUs: ADV_INTERVAL_US }, listener);
  const [sender, token] = [0, 0];
  return { kernel, startsUs, push: () => advertiser.push(sender, TO_ALL, new Uint8Array(27), token) };
}

// Bluetooth Core Specification, volume 6, part B, 4.4.2.2.1: T_advEvent runs from start to start.
it("advertising events start advInterval plus an advDelay of 0 to 10 ms apart", () => {
  const { kernel, startsUs, push } = createAdvertiser(1000);
  push();
  kernel.runUntil(40_000_000);

  const gapsUs = startsUs.slice(1).map((us, i) => us - startsUs[i]);
  expectUniform(gapsUs, ADV_INTERVAL_US, ADV_INTERVAL_US + MAX_ADV_DELAY_US);
});

it("a message's first event has an advDelay too, so that periodic beacons do not collide for good", () => {
  const { kernel, startsUs, push } = createAdvertiser(1);
  for (let message = 1; message <= 1000; message++) {
    push();
    kernel.runUntil(message * ADV_INTERVAL_US);
  }
  const delaysUs = startsUs.map((us) => us % ADV_INTERVAL_US);
  expectUniform(delaysUs, 0, MAX_ADV_DELAY_US);
});
