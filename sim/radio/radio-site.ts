/** The deployment site: everything besides a radio's settings that is needed to build its medium. */
import { SettingError } from "../../models/base/setting-error.ts";
import type { Board } from "../../models/board/board.ts";
import type { LossModel } from "../../models/link/loss-model.ts";
import type { RadioRows } from "../net/air/power-rows.ts";
import type { Destinations, Reachability } from "../net/reachability.ts";

/** Settings as written in a scenario file: with units, without defaults. */
export type RawRadioSettings = { readonly [setting: string]: unknown };

export interface RadioSite extends Destinations {
  /** All nodes, including gateways. */
  readonly vertices: readonly { readonly name: string; readonly isGateway: boolean }[];
  /** Indexed by vertex. */
  readonly boards: readonly Board[];
  readonly clockTolerancePpm: number;
  /** Of the run; needed only if nodes move. */
  readonly durationUs?: number | undefined;
  /** Whether a sleeping leaf may be out of range of every parent. */
  readonly simulatesOutOfRange?: boolean | undefined;
  /** Frame loss in addition to noise and interference. */
  readonly loss: LossModel;
  /** Computes the received power of every link. */
  rowsOf(radios: RadioPowers): RadioRows;
  /** Warns about nodes that reach no gateway, and throws if most do not. */
  checkReach(reachability: Reachability): void;
  /** Assigns node roles; `undefined` if every node is battery-powered and may relay. */
  rolesIn(reachability: () => Reachability): SiteRoles | undefined;
}

/** Role flags (0 or 1), indexed by vertex. */
export interface SiteRoles {
  /** Does not relay. */
  readonly isLeaf: Uint8Array;
  /** Mains-powered, so it need not sleep. */
  readonly isOnMains: Uint8Array;
}

/** Link-budget inputs other than positions. */
export interface RadioPowers {
  /** Of the nodes without a power of their own. */
  readonly transmitPowerDbm: number;
  /** Caps the nodes' own powers. */
  readonly maxPowerDbm?: number | undefined;
  /** Noise floor at a receiver. */
  noiseDbm(vertex: number): number;
  /** SINR above which a receiver locks on to a frame. */
  readonly lockThresholdDb: number;
  /** By vertex, the SNR that wakes a duty-cycled receiver, if the MAC has any. */
  readonly wakeSnrDb?: readonly number[] | undefined;
  /** Pruning of weak links in large fields. Links that a receiver can lock on to are always kept. */
  readonly faint: {
    /** Links this far below the noise floor may be pruned. */
    readonly belowNoiseDb: number;
    /** Fraction of time that nodes transmit; pruned links count as noise with this weight. */
    readonly activity: number;
  };
}

/** Thrown for radio settings that cannot be satisfied. */
export class RadioError extends SettingError<readonly string[]> {
  override readonly name = "RadioError";

  constructor(path: readonly string[], found: string, expected: string, hint?: string) {
    super({ path, found, expected, hint });
  }
}
