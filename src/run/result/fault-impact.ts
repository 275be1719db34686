/** The impact of common faults on protocols, as plain data stored with the results. */
import type { RelayLoss } from "../site/relay-loss.ts";

export type FaultName = "gateway" | "jam" | "relay";

/** A metric of the seed that loses the largest share of it, with and without a fault. */
export interface WorstSeed {
  readonly faulted: number;
  readonly undisturbed: number;
}

/** One fault's impact over all seeds. */
export interface FaultImpact {
  /** Number of occurrences. */
  readonly strikes: number;
  /** Alarms missed only with the fault; `undefined` without an alarm rule. */
  readonly missed: number | undefined;
  /** Alarms detected later than any without the fault; `undefined` if alarms cannot be matched. */
  readonly late: number | undefined;
  /** Worst time from a fault's end until every node that lost something was heard again; `undefined` if some never were, or if unknown. */
  readonly heardAgainS: number | undefined;
  /** Nodes never heard again, in the worst run; `undefined` if unknown. */
  readonly unheard: number | undefined;
  /** Energy per occurrence, in seconds of fault-free operation; negative if the outage saves more than it costs. */
  readonly energyS: number | undefined;
  /** For a fault that ends: the network lifetime lost per occurrence, in the worst seed. */
  readonly worstLifetimeLostS?: number;
  /** For a permanent fault: the projected network lifetime, without the failed node. */
  readonly worstLifetimeDays?: WorstSeed;
  readonly worstPdr?: WorstSeed;
}

export interface ProtocolFaultImpact {
  /** The arm's ID. */
  readonly id: string;
  /** Display name. */
  readonly label: string;
  /** By fault; those not simulated are omitted. */
  readonly harms: { readonly [name in FaultName]?: FaultImpact };
  /** In its own network, if known. */
  readonly relayLoss?: RelayLoss;
}

export interface FaultImpactReport {
  /** The recommended protocol comes first. */
  readonly protocols: readonly ProtocolFaultImpact[];
  /** Dependence on single relays, in the worst of a few seeds, if known. */
  readonly relayLoss?: RelayLoss;
  readonly nodes: number;
  /** All gateways fail together. */
  readonly gateways: number;
  /** The share of the measured time during which the relay is down. */
  readonly relayDownShare?: number;
  /** The scenario follows lives, but these runs project them. */
  readonly isProjected?: true;
  /** The runs had only `nodes` nodes of a larger site. */
  readonly isCutOut?: true;
  /** Its combination of factors, for display, if the study has any. */
  readonly factors?: string;
  /** The usual tests that a sweep omitted, although they apply. */
  readonly leftOut?: readonly OmittedFault[];
  /** The reports of further combinations, and the number of those without one. */
  readonly others?: readonly FaultImpactReport[];
  readonly untestedCombinations?: number;
}

/** A test of a common fault that did not run. */
export interface OmittedFault {
  readonly fault: FaultName;
  /** A clause that follows "since". */
  readonly reason: string;
  readonly remedy?: string;
}
