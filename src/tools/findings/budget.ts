/**
 * The mean current of the busiest node, in closed form. It checks the simulator, so it takes only the board's figures from the models.
 * It covers datagrams under low-power listening and from sleeping nodes, but neither TCP nor TSCH.
 */
import { US_PER_S } from "../../../models/base/units.ts";
import { nrf52840 } from "../../../models/board/nrf52-boards.ts";

const RADIO = nrf52840.radios.ieee802154;
const HOUR_S = 3600;
const DAY_S = 86_400;
const YEAR_S = 365 * 86_400;

/** A CR2032 holds 225 mAh, and loses 1.5 % a year (models/battery/cells.ts). */
const CAPACITY_C = 0.225 * HOUR_S;
/** At 8 dBm, the cell sags to the cut-off voltage after this share of its charge (docs/models/energy.md, "Coin cells"). */
export const USABLE_SHARE = 0.87;
export const REST_A = nrf52840.sleepA + (0.015 * CAPACITY_C) / YEAR_S;
/** All of the paper's sites send at 8 dBm. */
export const TRANSMIT_A = RADIO.transmitA.find(([dbm]) => dbm === 8)![1];
export const RECEIVE_A = RADIO.receiveA;
/** ContikiMAC's pause between the two CCAs of a check. */
const CCA_GAP_US = 500;
/** A check runs the receiver for two CCAs, and the crystal before and between them. */
export const CHECK_RADIO_C =
  (2 * (RADIO.rampUpUs + RADIO.assessmentUs) * RECEIVE_A + (RADIO.crystalStartUs + CCA_GAP_US) * RADIO.crystalA) /
  US_PER_S;

/** We assume frames of about 80 bytes. */
export const AIRTIME_S = 0.0025;
/** We assume that a flooding node hears each frame from this many neighbours. */
export const FLOOD_SENDERS = 3;
/** A unicast starts early by this share of the time since the last contact: twice the clocks' tolerance. */
export const DRIFT = 40e-6;
/** The lock and the unicast module find neighbours once in 6 h. We assume the same for RPL, whose Trickle interval is 4.7 h. */
export const DISCOVERY_S = 6 * HOUR_S;

/** What a site asks of its busiest node, estimated from the geometry. */
export interface Load {
  /** The frames that it sends or forwards, without beacons. */
  readonly framesPerHour: number;
  /** The sleeping nodes to which it sends unicasts. */
  readonly peers: number;
  /** The sleeping receivers on the longest path that a reading needs. With none, no node checks the channel. */
  readonly sleepingHops: number;
}

/** How a frame meets its receivers' channel checks. */
export interface Mac {
  /** A `locked` broadcast is strobed around a common wake-up, and an `unlocked` one for a whole interval. */
  readonly kind: "unicast" | "locked" | "unlocked";
  readonly intervalS: number;
  readonly guardS: number;
  /** The time between the lock's beacons. */
  readonly beaconS?: number | undefined;
}

/** The busiest node's mean current. @param wakeUpC the price of a wake-up */
export function budgetCurrentA({ framesPerHour, peers, sleepingHops }: Load, mac: Mac, wakeUpC: number): number {
  if (sleepingHops === 0) return REST_A + (framesPerHour / HOUR_S) * (wakeUpC + TRANSMIT_A * AIRTIME_S);
  const { kind, intervalS, guardS, beaconS = Number.POSITIVE_INFINITY } = mac;
  // A receiver wakes during one copy of a frame, and takes the next.
  const copiesS = 2 * AIRTIME_S;
  const strobeS = { unicast: guardS, locked: 2 * guardS, unlocked: intervalS }[kind] + copiesS;
  const receptions = kind === "unicast" ? 1 : FLOOD_SENDERS;
  const frameC = wakeUpC + TRANSMIT_A * strobeS + receptions * (wakeUpC + RECEIVE_A * copiesS);
  const discoveryShare = kind === "unlocked" ? 0 : intervalS / DISCOVERY_S;
  return (
    REST_A +
    (CHECK_RADIO_C + wakeUpC) / intervalS +
    (framesPerHour / HOUR_S + 1 / beaconS) * frameC +
    TRANSMIT_A * (discoveryShare + DRIFT * peers)
  );
}

/** The days until the busiest node's cell is empty. */
export const budgetDays = (load: Load, mac: Mac, wakeUpC: number): number =>
  (USABLE_SHARE * CAPACITY_C) / budgetCurrentA(load, mac, wakeUpC) / DAY_S;

/** The check interval beyond which discovery costs more than the checks save. */
export const cheapestIntervalS = (wakeUpC: number): number =>
  Math.sqrt(((CHECK_RADIO_C + wakeUpC) * DISCOVERY_S) / TRANSMIT_A);
