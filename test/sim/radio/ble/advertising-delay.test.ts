import { it } from "vitest";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { Advertiser } from "../../../../sim/radio/ble/advertiser.ts";
import { expectUniform } from "../../../support/uniform.ts";
import { radioKeys } from "../ieee802154/ns3-grid.ts";

// Bluetooth Core Specification, volume 6, part B, 4.4.2.2.1: T_advEvent runs from start to start.
it("advertising events start advInterval plus an advDelay of 0 to 10 ms apart", () => {
  const kernel = new Kernel();
  const startsUs: number[] = [];
  const begin = (_node: number, channel: number) => channel === 0 && startsUs.push(kernel.nowUs);
  const channels = { begin, end() {}, setMode() {} } as never;
  const parts = { kernel, channels, delayKeys: radioKeys("ble", 1).backoff, queueFrames: 1 };
  const listener = { setTransmitting() {}, packetOnAir() {}, packetEnded() {}, messageEnded() {}, sendEnded() {} };
  new Advertiser(1, parts, { events: 1000, intervalUs: 20_000 }, listener).push(0, TO_ALL, new Uint8Array(27), 0);
  kernel.runUntil(40_000_000);
  const gapsUs = startsUs.slice(1).map((us, i) => us - startsUs[i]);
  expectUniform(gapsUs, 20_000, 30_000);
});
