/** Types of injected faults. They are fixed before the run, and identical for every protocol. */

/** A node goes down: it neither receives, samples nor draws current until it restarts. */
export interface NodeDownFault {
  readonly kind: "down";
  /** A fault applies before all events at its instant. */
  readonly atUs: number;
  readonly node: number;
  /** Whether the failure is permanent. */
  readonly isForGood: boolean;
  /** End of the fault, if within the run. */
  readonly untilUs?: number;
}

/** The end of a node failure. The node boots unless another fault keeps it down. */
export interface NodeUpFault {
  readonly kind: "up";
  readonly atUs: number;
  readonly node: number;
  /** Whether the protocol resumes its previous state instead of starting cold. */
  readonly keepsMemory: boolean;
}

/** A fault that affects some nodes for a time interval. */
export interface IntervalFault {
  readonly atUs: number;
  /** May be `Infinity`. */
  readonly untilUs: number;
  readonly nodes: readonly number[];
}

/** Links lose frames of every kind, including ACKs. */
export interface FrameLossFault extends IntervalFault {
  readonly kind: "loss";
  /** The far ends of the links: all nodes, all unaffected nodes, or those listed. */
  readonly others: "all" | "rest" | readonly number[];
  /** Whether frames to, and from, the affected nodes are lost. */
  readonly isInwards: boolean;
  readonly isOutwards: boolean;
  /** Loss probability. */
  readonly share: number;
  /** The IEEE 802.15.4 channels on which frames are lost. Default: all. */
  readonly channels?: readonly number[];
}

/** Frames arrive twice, or late. */
export interface ArrivalFault extends IntervalFault {
  readonly kind: "arrivals";
  /** Extra delay; 0 means duplication. */
  readonly delayUs: number;
  /** Fraction of frames affected. */
  readonly share: number;
}

/** Sensors deviate from the ground truth. */
export interface SensorFault extends IntervalFault {
  readonly kind: "sensor";
  /** Repeats the last value; the other fields are then ignored. */
  readonly isStuck: boolean;
  /** Gain and offset, which ramp up linearly over `rampUs`. */
  readonly gain: number;
  readonly offset: number;
  readonly withinUs: number;
  /** Standard deviation of additive noise. */
  readonly noise: number;
}

/** Clocks show a wrong time, and are corrected afterwards. */
export interface ClockFault extends IntervalFault {
  readonly kind: "clock";
  /** Initial offset; negative if behind. */
  readonly aheadUs: number;
  /** Additional drift. */
  readonly driftPpm: number;
  /** Present if the drift is a property of the site, and no disturbance. */
  readonly isSiteDrift?: true;
}

/** Nodes send garbage frames. */
export interface BabbleFault extends IntervalFault {
  readonly kind: "babble";
  /** Interval between frames. */
  readonly intervalUs: number;
}

/** Nodes replay frames that they sent or received earlier. */
export interface ReplayFault extends IntervalFault {
  readonly kind: "replay";
  /** Interval between frames. */
  readonly intervalUs: number;
  /** Minimum age of a replayed frame. */
  readonly ageUs: number;
}

/** Received messages are corrupted, undetected by the layers below the protocol. */
export interface CorruptionFault extends IntervalFault {
  readonly kind: "corrupt";
  /** Fraction of messages affected. */
  readonly share: number;
}

/** Nodes join the network: they boot for the first time, and no route used them before. */
export interface JoinFault extends IntervalFault {
  readonly kind: "join";
}

/** Uptime counters wrap at this instant: nodes that boot before it start them accordingly. */
export interface UptimeWrapFault extends IntervalFault {
  readonly kind: "uptime-wrap";
}

export type PowerFault = NodeDownFault | NodeUpFault;
export type WorldFault =
  | PowerFault
  | JoinFault
  | FrameLossFault
  | ArrivalFault
  | CorruptionFault
  | SensorFault
  | ClockFault
  | UptimeWrapFault
  | BabbleFault
  | ReplayFault;

/** Whether a fault takes a node down or up. All others are polled by the components that they affect. */
export function isPowerFault(fault: WorldFault): fault is PowerFault {
  return fault.kind === "down" || fault.kind === "up";
}

/** Whether a fault keeps its dates when time is skipped. The others are tied to samples, clocks or events that are planned in advance. */
export function survivesSkips({ kind }: WorldFault): boolean {
  return kind === "down" || kind === "up" || kind === "loss" || kind === "arrivals" || kind === "corrupt";
}

/** Returns the faults of one kind, in time order. */
export function faultsOfKind<K extends WorldFault["kind"]>(
  faults: readonly WorldFault[] | undefined,
  kind: K,
): readonly Extract<WorldFault, { readonly kind: K }>[] {
  return (faults ?? []).filter((fault): fault is Extract<WorldFault, { readonly kind: K }> => fault.kind === kind);
}
