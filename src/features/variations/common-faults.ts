/** The common faults: gateway outage, jamming and relay loss, injected at drawn times. */

import { streamKey, uniform } from "../../../models/base/random.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { FaultName } from "../../run/result/fault-impact.ts";
import type { FreeSettings } from "../../scenario/description.ts";

/** A common fault in scenario form. */
export interface CommonFault {
  readonly name: FaultName;
  /** Occurrences per run. */
  readonly occurrences: number;
  /** The scenario's `faults`. */
  readonly faults: readonly FreeSettings[];
}

interface FaultTemplate {
  readonly name: FaultName;
  /** `undefined`: permanent, so it occurs once. */
  readonly lastsS?: number;
  /** One occurrence is drawn per interval of this length, long enough for recovery. */
  readonly everyS: number;
  readonly entries: readonly FreeSettings[];
}

/** The permanent loss of the relay with the most descendants. */
export const RELAY_FAULT = { kind: "down", who: "main-relay" };

/** It gives each clock's rate a standard deviation of about 0.5 ppm. Our assumption, for a steady indoor temperature. */
export const CLOCK_WANDER = {
  kind: "clock",
  who: "all",
  pick: "33 %",
  every: "10 min",
  for: "1 h",
  drift: "0.4 ppm",
  recovery: "ignored",
};

/** In order of interest. The intervals are our choice. */
const TEMPLATES: readonly FaultTemplate[] = [
  { name: "gateway", lastsS: 3600, everyS: 6 * 3600, entries: [{ kind: "down", who: "gateways" }] },
  {
    name: "jam",
    lastsS: 60,
    everyS: 3600,
    entries: [
      { kind: "jammed", who: "all" },
      { kind: "jammed", who: "gateways" },
    ],
  },
  { name: "relay", everyS: 0, entries: [RELAY_FAULT] },
];

/** Keeps the scenario readable. Our choice. */
const MAX_OCCURRENCES = 40;
/** Time after the last fault for every node to be heard: twice the longest heartbeat interval of `reporting`. */
const RECOVERY_MARGIN_S = 7200;

/** The measured time that the gateway's outage needs. */
export const OUTAGE_RUN_S = RECOVERY_MARGIN_S + 2 * TEMPLATES[0].lastsS!;

/** The relay's loss halfway through the warm-up. Routes have then formed, and the lifetime is that of the repaired network alone. */
export function relayFaultInWarmup(warmupUs = 0): FreeSettings {
  return { ...RELAY_FAULT, at: `${Math.floor(warmupUs / US_PER_S / 2)} s` };
}

/**
 * The faults that fit into a run. Their times depend only on its length, not on any alarm.
 * @param warmupS no fault occurs before this
 */
export function commonFaults(
  durationS: number,
  { gateways, hasRelays }: { readonly gateways: number; readonly hasRelays: boolean },
  warmupS = 0,
): readonly CommonFault[] {
  return TEMPLATES.flatMap(({ name, lastsS, everyS: intervalS, entries }): readonly CommonFault[] => {
    const spanS = durationS - warmupS - RECOVERY_MARGIN_S;
    const isApplicable = { gateway: gateways > 0, jam: true, relay: hasRelays }[name];
    if (spanS < 2 * (lastsS ?? 1) || !isApplicable) return [];
    const occurrences =
      lastsS === undefined ? 1 : Math.min(MAX_OCCURRENCES, Math.max(1, Math.floor(spanS / intervalS)));
    const key = streamKey(name, "faults");
    const times = Array.from({ length: occurrences }, (_, i) => {
      // Leave room at the end of the interval, so that occurrences do not overlap.
      const freeS = spanS / occurrences - (lastsS ?? 0);
      return Math.ceil(warmupS) + Math.floor((i * spanS) / occurrences + uniform(key, i) * freeS);
    });
    const faults = times.flatMap((atS) =>
      entries.map((entry) => ({ ...entry, at: `${atS} s`, ...(lastsS !== undefined && { for: `${lastsS} s` }) })),
    );
    return [{ name, occurrences, faults }];
  });
}
