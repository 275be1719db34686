/** Specification of a world: everything that a run needs, independent of the protocol. */

import type { Processor } from "../models/accelerator/processor.ts";
import type { JointSamples } from "../models/base/joint-samples.ts";
import type { BatteryModel } from "../models/battery/battery.ts";
import type { Board } from "../models/board/board.ts";
import type { Movement } from "../models/mobility/track.ts";
import type { PeripheralDraw, SampleDraw } from "../models/part/peripheral.ts";
import type { Position } from "../models/placement/placement.ts";
import type { Security } from "../models/security/security-overhead.ts";
import type { SensorSeries } from "../models/sensor/sensor.ts";
import type { Panel } from "../models/solar/panel.ts";
import type { Destinations } from "./destinations.ts";
import type { WorldFault } from "./faults/fault.ts";
import type { RplSettings } from "./net/rpl/settings.ts";
import type { MediumSpec } from "./radio/medium-factory.ts";
import type { Trace } from "./trace/trace.ts";

export interface NodeSpec {
  /** Stable name. RNG streams and the digest are keyed by it, never by the index. */
  readonly name: string;
  readonly isGateway: boolean;
  /** Whether the node never forwards, regardless of the protocol. Default: false. */
  readonly isLeaf?: boolean;
  readonly board: Board;
  /** Runs the encoder's work. Default: the board's processor. */
  readonly accelerator?: Processor | undefined;
  /** Peripherals that draw from the battery. */
  readonly parts?: readonly PeripheralDraw[] | undefined;
  /** The boot from deep sleep at each sample. */
  readonly boot?: SampleDraw | undefined;
  /** Extra processor draw around each message that the node originates, beyond the modelled work. */
  readonly awake?: SampleDraw | undefined;
  /** `undefined`: mains-powered. */
  readonly battery: BatteryModel | undefined;
  /** Charges the battery, and restarts the node after depletion. */
  readonly panel?: Panel | undefined;
  /** `undefined`: no sensor. */
  readonly sensor: SensorSeries | undefined;
  /** Its further sensors, whose latest readings go with each sample of `sensor`. */
  readonly otherSensors?: readonly SensorSeries[] | undefined;
  /** Set if its generated messages have destinations (`traffic.to`), in place of the subscribers. */
  readonly destinations?: Destinations;
  /** Simulation time of the boot. */
  readonly bootUs: number;
  /** When a fault takes it down permanently, if one does. Only the evaluation reads this. */
  readonly destroyedUs?: number;
  /** Positive if the clock runs fast. */
  readonly clockDriftPpm: number;
}

export interface WorldSpec {
  readonly seed: string;
  readonly durationUs: number;
  /** Metrics start at this time. Default: 0. It does not affect the simulation. */
  readonly warmupUs?: number;
  /** Unix time at simulation time 0. */
  readonly epochMs: number;
  readonly nodes: readonly NodeSpec[];
  /** The codes by which protocols get the samples of nodes with other sensors. */
  readonly joint?: JointSamples | undefined;
  /** By node at time 0, for nodes to read; the medium has its own. */
  readonly positions?: readonly Position[] | undefined;
  readonly movement?: Movement | undefined;
  readonly medium: MediumSpec;
  /** TCP MSS. Default: 1220, which fits the IPv6 minimum MTU. */
  readonly segmentBytes?: number;
  /** Default: none. */
  readonly security?: Security;
  /** Static precomputed routes (the default), the same with repairs by RPL, or RPL throughout. */
  readonly routing?: "known" | "repaired" | "rpl";
  /** Default: `RPL_DEFAULTS`. */
  readonly rpl?: RplSettings;
  /** Set if packets go through a gateway as Wi-Fi access point. It implies direct routes. */
  readonly usesAccessPoints?: true;
  /** Set if a node's next hop can only be a gateway. */
  readonly hasDirectRoutes?: true;
  /** Set if that is because the protocol gets no routing. */
  readonly isUnrouted?: true;
  /** Whether the engine takes its exact shortcuts (see README.md). Default: true. Without them, a run is slower and has the same digest. */
  readonly takesShortcuts?: boolean;
  /** Seed for shuffling simultaneous events of different nodes, to detect order dependence. Default: node order. */
  readonly tieShuffle?: string | undefined;
  /** Clock in ns for profiling wall time per event kind. Does not affect results. */
  readonly profileClock?: (() => number) | undefined;
  /** Receives a trace of this world's events. Does not affect results. */
  readonly trace?: Trace | undefined;
  /** Injected faults, in time order. */
  readonly faults?: readonly WorldFault[];
  readonly digestWindowUs: number;
}
