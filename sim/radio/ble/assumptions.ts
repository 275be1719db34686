/** Lists the Bluetooth LE modelling assumptions that affect all protocols. */
import { US_PER_MS } from "../../base/units.ts";
import { type BleSpec, SCAN } from "./spec.ts";
import { BEACON_BYTES } from "./standard.ts";

export function describeBleAssumptions(spec: BleSpec): string[] {
  const { events, intervalUs, scans, scanWindowUs, scanIntervalUs, transmitPowerDbm, loss } = spec;
  const share = Math.round((100 * scanWindowUs) / scanIntervalUs);
  const scanning = scans.filter((scan) => scan === SCAN.always).length;
  return [
    `Bluetooth LE, advertisements at 1 Mbit/s and ${transmitPowerDbm} dBm: a message of up to ${BEACON_BYTES} bytes goes out ${events} times, every ${intervalUs / US_PER_MS} ms, on all three channels. There are no acknowledgements and no carrier sensing.`,
    `${scanning} of ${scans.length} nodes listen, gateways among them, for ${share} % of the time, on one channel after the other. All others only send.`,
    "Wi-Fi and other networks in the band are left out, unless channel.loss or topology.link.loss stands for them.",
    ...(loss.meanLoss > 0
      ? ["Beside noise and interference, packets are lost on their way (channel.loss or topology.link.loss)."]
      : []),
  ];
}
