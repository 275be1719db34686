/** From the settings of Bluetooth LE to a medium. */
import { boardRadio } from "../../../models/board/board.ts";
import type { Values } from "../../base/parameters.ts";
import { noiseFloorDbm } from "../../net/air/physical-layer.ts";
import { RadioError, type RadioSite } from "../radio-site.ts";
import { layer } from "./layer.ts";
import { bleReachability } from "./reach.ts";
import type { parameters } from "./settings.ts";
import { type BleSpec, SCAN } from "./spec.ts";

/** Nodes transmit for a few ms per second at most, so links 10 dB below the noise floor count as noise. */
const FAINT = { belowNoiseDb: 10, activity: 0.001 } as const;

/**
 * Builds the network spec from the settings.
 * @throws RadioError if the scan window exceeds the scan interval
 */
export function planBle(radio: Values<typeof parameters>, site: RadioSite): BleSpec {
  const { vertices, boards, loss } = site;
  const { scanInterval, scanWindow = scanInterval } = radio;
  if (scanWindow > scanInterval) {
    const expected = `at most radio.scanInterval, ${scanInterval / 1000} ms`;
    throw new RadioError(["scanWindow"], `${scanWindow / 1000} ms`, expected, "leave it out to listen all the time");
  }
  const rows = site.rowsOf({
    transmitPowerDbm: radio.txPower,
    noiseDbm: (vertex) => noiseFloorDbm(layer, boardRadio(boards[vertex], "ble").sensitivityDbm),
    lockThresholdDb: layer.captureDb,
    faint: FAINT,
  });
  const isLeaf = radio.scan === "gateways" ? undefined : site.rolesIn(bleReachability({ rows, loss }))?.isLeaf;
  const mayRelay = (vertex: number) => radio.scan === "relays" && isLeaf?.[vertex] !== 1;
  const spec: BleSpec = {
    kind: "ble",
    rows,
    scans: Uint8Array.from(vertices, ({ isGateway }, vertex) =>
      isGateway || mayRelay(vertex) ? SCAN.always : SCAN.never,
    ),
    scanWindowUs: scanWindow,
    scanIntervalUs: scanInterval,
    events: radio.events,
    intervalUs: radio.interval,
    transmitPowerDbm: radio.txPower,
    loss,
    queueFrames: radio.queue,
  };
  site.checkReach(bleReachability(spec));
  return spec;
}
