/** A world as plain data and models: everything that a run needs, and nothing about any particular protocol. */

import type { Processor } from "../models/accelerator/processor.ts";
import type { BatteryModel } from "../models/battery/battery.ts";
import type { Board } from "../models/board/board.ts";
import type { Draw, SampleDraw } from "../models/part/part.ts";
import type { Security } from "../models/security/security.ts";
import type { SensorSeries } from "../models/sensor/sensor.ts";
import type { Panel } from "../models/solar/panel.ts";
import type { WorldFault } from "./faults/fault.ts";
import type { MediumSpec } from "./radio/media.ts";
import type { Trace } from "./trace/trace.ts";

/** One node of the world. */
export interface NodeSpec {
  /** Stable name: chance and the digest are keyed by it, never by the position in the list. */
  readonly name: string;
  readonly isGateway: boolean;
  /** Whether it passes nothing on for others, whatever the protocol; left out: it does. */
  readonly isLeaf?: boolean;
  readonly board: Board;
  /** Does the encoders' work; left out: the board's own processor. */
  readonly accelerator?: Processor | undefined;
  /** What else draws from the battery; left out: nothing. */
  readonly parts?: readonly Draw[] | undefined;
  /** What its processor draws around each message of its own, beside the work that is modelled; left out: nothing. */
  readonly awake?: SampleDraw | undefined;
  /** `undefined`: mains-powered. */
  readonly battery: BatteryModel | undefined;
  /** Charges the battery, and brings the node back when it was empty; left out: nothing does. */
  readonly panel?: Panel | undefined;
  /** `undefined`: the node has no sensor. */
  readonly sensor: SensorSeries | undefined;
  /** When the node boots, µs of the run. */
  readonly bootUs: number;
  /** By how much its clock runs fast (or, negative, slow), parts per million. */
  readonly clockDriftPpm: number;
}

/** The world of one run. */
export interface WorldSpec {
  readonly seed: string;
  readonly durationUs: number;
  /** Metrics count from this instant on, µs; left out: from the start. The simulation does not read it. */
  readonly warmupUs?: number;
  /** ms since the Unix epoch at virtual time 0. */
  readonly epochMs: number;
  readonly nodes: readonly NodeSpec[];
  readonly medium: MediumSpec;
  /** Most data of one TCP segment, bytes; left out: 1220, what IPv6 carries everywhere. */
  readonly segmentBytes?: number;
  /** What is encrypted and authenticated; left out: nothing. */
  readonly security?: Security;
  /** How nodes find their way to a gateway: known from the start for good (left out), or found again as RPL does it. */
  readonly routing?: "known" | "rpl";
  /** Makes every sample an event instead of evaluating silence in bulk: slow, and the same in every respect. */
  readonly everySampleIsAnEvent?: boolean;
  /** Seed of another order of simultaneous events of different nodes, to find what hangs on it; left out: by node. */
  readonly tieShuffle?: string | undefined;
  /** Where given, the real time that each kind of event took is kept, by this clock, ns. Changes nothing else. */
  readonly profileClock?: (() => number) | undefined;
  /** Where given, everything that happens is written into it, of this world alone. Changes nothing else. */
  readonly trace?: Trace | undefined;
  /** What goes wrong, in the order of time; left out: nothing does. */
  readonly faults?: readonly WorldFault[];
  /** Width of a digest window, µs. */
  readonly digestWindowUs: number;
}
