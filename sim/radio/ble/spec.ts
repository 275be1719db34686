/** Serialisable description of a Bluetooth LE network. */
import type { LossModel } from "../../../models/link/loss-model.ts";
import type { RadioRows } from "../../net/air/power-rows.ts";

/** When a node scans: never, always, or on demand from its protocol. */
export const SCAN = { never: 0, always: 1, onRequest: 2 } as const;

/** Connectivity follows from received powers, computed from positions and path loss. */
export interface BleSpec {
  readonly kind: "ble";
  readonly rows: RadioRows;
  /** Per node: a {@link SCAN} value. */
  readonly scans: Uint8Array;
  /** Per node: the values under protocols other than Bluetooth mesh, if they differ. */
  readonly beaconScans?: Uint8Array;
  /** A scanner listens on one channel for the window, once per interval. */
  readonly scanWindowUs: number;
  readonly scanIntervalUs: number;
  /** Advertising events per message, and their interval. */
  readonly events: number;
  readonly intervalUs: number;
  readonly transmitPowerDbm: number;
  readonly loss: LossModel;
  /** Transmit queue capacity. */
  readonly queueFrames: number;
}
