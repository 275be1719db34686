/** Traffic figures that show in which respect two protocols differ. */
import { sumOf } from "../../../models/base/sums.ts";
import type { Measures } from "../study.ts";

export interface TrafficProfile {
  /** Per run. */
  readonly messages: number;
  /** Application bytes per transmission. */
  readonly bytes: number;
  /** Transmissions per message, including forwards. */
  readonly txPerMessage: number;
  /** MQTT over LoRa does not. */
  readonly usesTcp: boolean;
}

/** Averages traffic over runs; figures per message are NaN if nothing was sent. */
export function trafficProfile(runs: readonly Measures[]): TrafficProfile {
  const sum = (getValue: (run: Measures) => number | undefined) => sumOf(runs.map((run) => getValue(run) ?? 0));
  const messages = sum(({ transmissions }) => transmissions);
  const txPerMessage = 1 + sum(({ forwards }) => forwards) / messages;
  const bytes = sum(({ bytesByLayer }) => bytesByLayer?.application) / messages / txPerMessage;
  const usesTcp = sum(({ bytesByLayer }) => bytesByLayer?.transport) > 0;
  return { messages: messages / runs.length, bytes, txPerMessage, usesTcp };
}

/** The larger value divided by the smaller. */
export const factorBetween = (x: number, y: number): number => Math.max(x, y) / Math.min(x, y);
