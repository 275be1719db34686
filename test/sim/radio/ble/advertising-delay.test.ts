/** Runs a single BLE advertiser with stubbed channels, which only record when each advertising event starts. */
import { it } from "vitest";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { Advertiser } from "../../../../sim/radio/ble/advertiser.ts";
import { expectUniform } from "../../../support/uniform.ts";
import { radioKeys } from "../ieee802154/ns3-grid.ts";

const ADV_INTERVAL_US = 20_000;
const MAX_ADV_DELAY_US = 10_000;

// Bluetooth Core Specification, volume 6, part B, 4.4.2.2.1: T_advEvent runs from start to start.
it("advertising events start advInterval plus an advDelay of 0 to 10 ms apart", () => {
  const kernel = new Kernel();
  const startsUs: number[] = [];
  // An event starts with its packet on the first of the three advertising channels.
  const begin = (_node: number, channel: number) => channel === 0 && startsUs.push(kernel.nowUs);
  const channels = { begin, end() {}, setMode() {} } as never;
  const nodeCount = 1;
  const parts = { kernel, channels, delayKeys: radioKeys("ble", nodeCount).backoff, queueFrames: 1 };
  const listener = { setTransmitting() {}, packetOnAir() {}, packetEnded() {}, messageEnded() {}, sendEnded() {} };
  const advertiser = new Advertiser(nodeCount, parts, { events: 1000, intervalUs: ADV_INTERVAL_US }, listener);

  const [sender, token] = [0, 0];
  advertiser.push(sender, TO_ALL, new Uint8Array(27), token);
  kernel.runUntil(40_000_000);

  const gapsUs = startsUs.slice(1).map((us, i) => us - startsUs[i]);
  expectUniform(gapsUs, ADV_INTERVAL_US, ADV_INTERVAL_US + MAX_ADV_DELAY_US);
});
