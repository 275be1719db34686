/** The faults that people ask about first, at times that are drawn. */
import { keyOf, uniform } from "../../../sim/base/chance.ts";

export type FaultName = "gateway" | "jam" | "relay";

/** A fault as a scenario writes it, in one world or more. */
export interface CommonFault {
  readonly name: FaultName;
  /** How often it strikes in a run. */
  readonly strikes: number;
  /** The scenario's `faults`. */
  readonly faults: readonly object[];
}

interface Form {
  readonly name: FaultName;
  /** How long it lasts, s; `undefined`: for good, so that it strikes once. */
  readonly lastsS?: number;
  /** Strikes are drawn one from each stretch of this length, s: long enough to recover before the next. */
  readonly everyS: number;
  readonly entries: readonly object[];
}

/** What is asked first comes first. Times between strikes: own choices. */
const FORMS: readonly Form[] = [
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
  { name: "relay", everyS: 0, entries: [{ kind: "down", who: "main-relay" }] },
];

/** Strikes in a run, so that people can read the scenario. Own choice. */
const STRIKES_MAX = 40;
/** After the last strike every node has this time to be heard, s: twice the longest silence of `reporting`. */
const AFTER_S = 7200;

/** Who is there to fail. */
export interface Network {
  readonly gateways: number;
  /** Whether any node passes on messages of others. */
  readonly hasRelays: boolean;
}

/**
 * The faults that fit into runs of this length. When they strike follows from the length alone: no alarm chooses it.
 * @param warmupS none strikes before its end
 */
export function commonFaults(durationS: number, { gateways, hasRelays }: Network, warmupS = 0): readonly CommonFault[] {
  return FORMS.flatMap(({ name, lastsS, everyS, entries }): readonly CommonFault[] => {
    const spanS = durationS - warmupS - AFTER_S;
    const isThere = { gateway: gateways > 0, jam: true, relay: hasRelays }[name];
    if (spanS < 2 * (lastsS ?? 1) || !isThere) return [];
    const strikes = lastsS === undefined ? 1 : Math.min(STRIKES_MAX, Math.max(1, Math.floor(spanS / everyS)));
    const key = keyOf(name, "faults");
    const times = Array.from({ length: strikes }, (_, i) => {
      // The last minutes of a stretch are left free, so that a strike ends before the next begins.
      const freeS = spanS / strikes - (lastsS ?? 0);
      return Math.ceil(warmupS) + Math.floor((i * spanS) / strikes + uniform(key, i) * freeS);
    });
    const faults = times.flatMap((atS) =>
      entries.map((entry) => ({ ...entry, at: `${atS} s`, ...(lastsS !== undefined && { for: `${lastsS} s` }) })),
    );
    return [{ name, strikes, faults }];
  });
}
