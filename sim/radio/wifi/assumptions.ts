/** Modelling assumptions by sleep mode. */
import type { WifiSpec } from "./spec.ts";

const SLEEP_ASSUMPTIONS = {
  deep: "Devices are off between samples: each sample boots them, and each packet of IP makes them join the network again. What their program keeps over that time takes no energy.",
  light:
    "Devices stay in the network while they sleep, and hear its beacons; packets wait for these at the access point.",
  off: "Receivers of devices are always on.",
} as const;

export function describeWifiAssumptions({ rate, sleep, transmitPowerDbm, loss }: WifiSpec): string[] {
  return [
    `Wi-Fi at 2.4 GHz, ${transmitPowerDbm} dBm, all frames at ${rate}, on one channel. Messages between neighbours travel by ESP-NOW, those of more than 250 bytes in several frames, packets of IP over the access point, which gateways are.`,
    SLEEP_ASSUMPTIONS[sleep],
    "To join takes its time and the receiver's and processor's current; the frames that it takes are left out of the channel.",
    ...(loss.meanLoss > 0
      ? ["Beside noise and interference, frames are lost on their way (channel.loss or topology.link.loss)."]
      : []),
  ];
}
