/** What link tests and uplink logs measure: frames sent and heard on directed links. */

import { type Diagnostic, type DiagnosticCode, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { shortList } from "../../../models/data/table/name-text.ts";
import { LogError } from "../log/log-error.ts";

/** Frames sent with the same settings at about the same time: a table's row, a K7 burst, one frame of a log, or a long gap in it. */
export interface LinkSample {
  readonly sent: number;
  /** From 0 to `sent`; fractional if it comes from a rounded ratio. */
  readonly heard: number;
  /** Mean of the frames that were heard, in the unit of `LinkLog.signal`. */
  readonly signalDb?: number | undefined;
  /** The standard deviation of that signal, if a table states it. */
  readonly deviationDb?: number | undefined;
  /** Since 1970; interpolated for lost uplinks. */
  readonly timeUs?: number | undefined;
  readonly txPowerDbm?: number | undefined;
  readonly spreadingFactor?: number | undefined;
  readonly bandwidthHz?: number | undefined;
  readonly distanceM?: number | undefined;
}

export interface SampledLink {
  readonly from: string;
  readonly to: string;
  /** In order of time, where known. Frames that were not heard are included. */
  readonly samples: readonly LinkSample[];
}

export interface LinkLog<Link extends SampledLink = SampledLink> {
  readonly kind: "link-table" | "k7" | "lorawan" | "frame-log";
  /** Whether the file has SNRs or LoRa data rates. */
  readonly isLora?: boolean;
  /** The receivers that the file marks as gateways. */
  readonly gateways?: readonly string[];
  /** SNR in dB or received power in dBm; `undefined` if the file has neither. */
  readonly signal: "snr" | "rssi" | undefined;
  /** False for a table of signal levels alone, whose rows count as one frame sent and heard. */
  readonly hasLosses: boolean;
  readonly frameBytes?: number | undefined;
  /** Includes links on which nothing was heard. */
  readonly links: readonly Link[];
  readonly diagnostics: readonly Diagnostic[];
}

/** The time from `b` to `a` in µs, for sorting. */
export const byTime = (a: Pick<LinkSample, "timeUs">, b: typeof a): number => (a.timeUs ?? 0) - (b.timeUs ?? 0);

/** The limits on samples and links keep a file within Node's default heap. Our choices. */
const MAX_SAMPLES = 10_000_000;
const MAX_LINKS = 1_000_000;

/** @throws LogError if there would be too many samples or links */
export function checkSize(samples: number, links: number): void {
  if (samples <= MAX_SAMPLES && links <= MAX_LINKS) return;
  const cause = `The measurements exceed ${MAX_SAMPLES} samples or ${MAX_LINKS} links, counting those that were not heard`;
  throw new LogError({ path: "file", cause, cure: "Use a shorter period or fewer nodes" });
}

/** A warning that lists the first of its cases; empty without any. */
export function warningAbout(code: DiagnosticCode, text: string, cases: readonly string[], most = 5): Diagnostic[] {
  const distinct = [...new Set(cases)];
  return cases.length === 0
    ? []
    : [diagnose(code, `${text}: ${shortList(distinct, most)}.`, { values: { cases: distinct } })];
}
