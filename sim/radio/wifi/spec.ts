/** Serialisable description of a Wi-Fi network. */
import type { LossModel } from "../../../models/link/loss-model.ts";
import type { RadioRows } from "../../net/air/power-rows.ts";
import type { WifiRateName } from "./rates.ts";

/**
 * A device's mode between messages. `deep`: off except for a clock; it associates again for each message. `light`: stays associated and
 * wakes for some beacons. `off`: the receiver stays on.
 */
export type SleepMode = "deep" | "light" | "off";

/** Delays before a device can send. */
export interface WakeUpTimes {
  /** Radio start-up. */
  readonly startUs: number;
  /** Association and address assignment. */
  readonly joinUs: number;
  /** CPU time within that, for key derivation. */
  readonly workUs: number;
  /** A TLS client's computation in a handshake. */
  readonly tlsHandshakeUs: number;
}

/** Connectivity follows from received powers, computed from positions and path loss. */
export interface WifiSpec {
  readonly kind: "wifi";
  readonly rows: RadioRows;
  readonly rate: WifiRateName;
  /** Set by `radio.link: access-point`. */
  readonly prefersAccessPoint?: true;
  /** Per node. */
  readonly isAccessPoint: readonly boolean[];
  /** Per node: whether it never sleeps, as access points and other mains-powered nodes. */
  readonly isAlwaysOn: readonly boolean[];
  /** The mode of the other nodes. */
  readonly sleep: SleepMode;
  /** The distinct boot times of devices in deep sleep. */
  readonly bootsUs: readonly number[];
  readonly waking: readonly WakeUpTimes[];
  /** How long a device searches for its access point. */
  readonly joinTimeoutUs: number;
  /** How long a device stays awake after its last IP packet. */
  readonly lingerUs: number;
  /** Interval of the beacons that light-sleeping devices wake for. */
  readonly beaconUs: number;
  /** ESP-NOW retransmission limit. */
  readonly espNowRetries: number;
  readonly transmitPowerDbm: number;
  readonly loss: LossModel;
  readonly queueFrames: number;
}
