import { US_PER_S } from "../../../../models/base/units.ts";

/**
 * Join retry strategies of LoRaWAN device stacks, which determine recovery time when all devices reboot at once. The specification limits
 * only the airtime (`join-procedure.ts`).
 */
const HOUR_US = 3600 * US_PER_S;

interface DeviceStack {
  readonly summary: string;
  readonly source: string;
  /** Maximum delay from boot to the first Join-Request, µs. */
  readonly firstWithinUs: number;
  /** Time after boot during which requests vary their data rate, µs; then they use the slowest. */
  readonly variesRateUs: number;
  /**
   * Delay from a request's RX2 window to the next request, µs.
   * @param random in [0, 1)
   * @param airtimeUs of one request
   * @param uptimeUs time since boot
   */
  againAfterUs(random: number, airtimeUs: number, uptimeUs: number): number;
}

/** Join-Accept in RX2 at SF12 (Semtech AN1200.13). */
const JOIN_ACCEPT_AIRTIME_US = 1_810_432;

export const deviceStacks = {
  "loramac-node": {
    summary: "the example application of LoRaMac-node 4.7: always at the slowest data rate, and again at once",
    source: "LoRaMac-node v4.7, main.c of periodic-uplink-lpp: OnJoinRequest; LmHandler.c: LmHandlerSend",
    firstWithinUs: 0,
    variesRateUs: 0,
    /**
     * Retries must be desynchronised (LoRaWAN 1.0.3, clause 7). LoRaMac-node leaves that to the application, so this uses its
     * RETRANSMIT_TIMEOUT for confirmed messages.
     */
    againAfterUs: (random) => Math.max(JOIN_ACCEPT_AIRTIME_US, US_PER_S + Math.floor(2 * US_PER_S * random)),
  },
  "lora-basics-modem": {
    summary:
      "LoRa Basics Modem 4.8: at data rates in turn, mostly fast ones, with pauses of at least 100 times a request's airtime",
    source:
      "Lora-net/SWL2001 v4.8.0, lorawan_join_management.c; lr1_stack_mac_layer.c: lr1_stack_mac_update; smtc_real.c: " +
      "smtc_real_get_next_tx_dr",
    firstWithinUs: 5 * US_PER_S,
    variesRateUs: 11 * HOUR_US,
    againAfterUs: (random, airtimeUs, uptimeUs) => {
      const isWithin = (hours: number, requests: number) => uptimeUs + requests * airtimeUs < hours * HOUR_US;
      const requests = isWithin(1, 100) ? 100 : isWithin(11, 1000) ? 1200 : 12_000;
      return JOIN_ACCEPT_AIRTIME_US + requests * airtimeUs + Math.floor(5 * US_PER_S * random);
    },
  },
} as const satisfies { readonly [name: string]: DeviceStack };

export type DeviceStackName = keyof typeof deviceStacks;

/**
 * Draws uniformly among the data rates with quota left, and returns the remaining quotas. They reset when all are used.
 * @param quotas per data rate; not all 0
 */
export function drawDataRate(
  quotas: readonly number[],
  remaining: readonly number[],
  random: number,
): { readonly dataRate: number; readonly left: readonly number[] } {
  const counts = remaining.some((count) => count > 0) ? remaining : quotas;
  const available = counts.flatMap((count, rate) => (count > 0 ? [rate] : []));
  const dataRate = available[Math.floor(random * available.length)];
  return { dataRate, left: counts.map((count, rate) => (rate === dataRate ? count - 1 : count)) };
}
