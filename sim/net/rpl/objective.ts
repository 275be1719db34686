/**
 * RPL's objective functions. An objective gives each neighbour a cost. The node takes the parent with the least sum of rank and cost, and
 * advertises that sum as its own rank. Link estimates, probing and loop avoidance are the same for all (`parent-candidates.ts`).
 * Constants follow Contiki-NG 9f80681d3 (os/net/routing/rpl-lite/rpl-mrhof.c and rpl-of0.c).
 */

/** A neighbour that may become the parent. Ranks and costs are in units of MinHopRankIncrease, which is an ETX of 1. */
export interface ParentCandidate {
  /** From its latest DIO. A gateway's is 1. */
  readonly rank: number;
  /** The estimated transmissions per frame to it. */
  readonly etx: number;
  /** The RSSI at its latest DIO; `undefined` if the link layer measures none. */
  readonly signalStrengthDbm: number | undefined;
  /** The share of the choosing node's own battery that is left, 0 … 1; 1 on mains power. */
  readonly batteryLeft: number;
}

/** A candidate's lead over a parent that is still usable. */
export interface CandidateLead {
  /** By how much the node's rank would fall; above 0. */
  readonly gain: number;
  /** For how long the candidate has been better. */
  readonly betterForUs: number;
}

/** Its functions are pure: a cost is computed again only if something that it has read may have changed. */
export interface Objective {
  /** What the node adds to the candidate's rank, or `Infinity` if it is unusable. Less than 1 counts as 1 (RFC 6550 §3.5.1). */
  cost(candidate: ParentCandidate): number;
  shouldSwitch(lead: CandidateLead): boolean;
  /** After this many lost frames in a row, a neighbour is forgotten until its next DIO. Default: never. */
  readonly lossesMax?: number | undefined;
  /** Names a user's module in diagnoses. */
  readonly moduleName?: string;
}

/** MRHOF uses no costlier link. */
export const LINK_ETX_MAX = 4;
/** A new parent is chosen at once if it is better by this much, or else after being better for this long. */
const HYSTERESIS = 1.5;
const HYSTERESIS_US = 600_000_000;

/** The least ETX, with hysteresis (RFC 6719). */
export const MRHOF: Objective = {
  cost: ({ etx }) => (etx <= LINK_ETX_MAX ? etx : Infinity),
  shouldSwitch: ({ gain, betterForUs }) => gain >= HYSTERESIS || betterForUs > HYSTERESIS_US,
};

/** The default step of rank, with a factor of 1 and no stretch. */
const OF0_STEP = 3;
/** Too small to change a rank, so that the ETX only breaks ties. */
const OF0_ETX_WEIGHT = 1 / (1 << 20);

/** The fewest hops (RFC 6552) and, like Contiki-NG's, over links of any quality. */
export const OF0: Objective = {
  cost: ({ etx }) => OF0_STEP + OF0_ETX_WEIGHT * etx,
  shouldSwitch: () => true,
  // Own choice, after the three probes of IPv6 NUD.
  lossesMax: 3,
};

/** The objectives that a scenario can name. Users' modules join them. */
export const objectiveCatalogue = {
  mrhof: { summary: "The least ETX.", source: "RFC 6719", parameters: {}, build: (): Objective => MRHOF },
  of0: { summary: "The fewest hops.", source: "RFC 6552", parameters: {}, build: (): Objective => OF0 },
};
