/** From the settings of Wi-Fi to a medium. */
import { boardRadio } from "../../../models/board/board.ts";
import type { Values } from "../../base/parameters.ts";
import { noiseFloorDbm } from "../../net/air/physical-layer.ts";
import { RadioError, type RadioSite } from "../radio-site.ts";
import { wifiMedium } from "./medium.ts";
import { wifiRates } from "./rates.ts";
import type { parameters } from "./settings.ts";
import type { WifiSpec } from "./spec.ts";

/** Devices transmit for a few ms per minute, so links 10 dB below the noise floor count as noise. */
const FAINT = { belowNoiseDb: 10, activity: 0.001 } as const;

export function planWifi(radio: Values<typeof parameters>, site: RadioSite): WifiSpec {
  const { vertices, boards, loss } = site;
  const figures = boards.map((board) => boardRadio(board, "wifi"));
  const slow = boards.find((_, vertex) => figures[vertex].joinUs[radio.address] === undefined);
  if (slow !== undefined)
    throw new RadioError(
      ["address"],
      `${radio.address}, with ${slow.name}`,
      "one for which its time to join was measured",
      "write dhcp or fixed",
    );
  const { layer } = wifiRates[radio.rate];
  const transmitPowerDbm =
    radio.txPower ?? Math.min(...figures.map(({ transmitA }) => transmitA[transmitA.length - 1][0]));
  const spec: WifiSpec = {
    kind: "wifi",
    rows: site.rowsOf({
      transmitPowerDbm,
      // Data sheets state the sensitivity at 1 Mbit/s.
      noiseDbm: (vertex) => noiseFloorDbm(wifiRates["1 Mbit/s"].layer, figures[vertex].sensitivityDbm),
      lockThresholdDb: layer.captureDb,
      faint: { ...FAINT, belowNoiseDb: Math.max(FAINT.belowNoiseDb, -layer.captureDb) },
    }),
    rate: radio.rate,
    isAccessPoint: vertices.map(({ isGateway }) => isGateway),
    sleep: radio.sleep,
    waking: figures.map(({ startUs, joinUs }) => ({
      startUs,
      joinUs: joinUs[radio.address]!,
      workUs: Math.min(joinUs.fixed, joinUs[radio.address]!),
    })),
    joinTimeoutUs: radio.joinTimeout,
    lingerUs: radio.linger,
    beaconUs: radio.beacons,
    espNowRetries: radio.retries,
    transmitPowerDbm,
    loss,
    queueFrames: radio.queue,
  };
  site.checkReach(wifiMedium(spec).reachability());
  return spec;
}
