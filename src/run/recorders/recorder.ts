/** The life cycle that all recorders of a run share. */
import type { Observer } from "../../../sim/observer.ts";
import type { World } from "../../../sim/world.ts";
import type { TimedCallback } from "../base/slices.ts";

/** An observer that also follows the stages of a run, which are listed here in their order. No stage may change the world. */
export interface Recorder extends Observer {
  /** Called once the world exists, before its first event. */
  begin?(world: World): void;
  /** The times at which the recorder reads the world, in order. They are asked for after {@link begin}. */
  readonly instants?: readonly TimedCallback[];
  /** Called when the measured time begins, if the run has a warm-up. */
  warmupEnds?(world: World): void;
  /** Called after each slice of the run, counted from 1. */
  sliceEnds?(slice: number, world: World): void;
  /** Called after the last slice. */
  end?(world: World): void;
}
