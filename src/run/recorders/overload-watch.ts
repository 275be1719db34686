/** Tells a progress line whether a run's channel is overloaded, long before the run's warnings do. */
import type { World } from "../../../sim/world.ts";
import { CONGESTION_LOAD, computeChannelLoad } from "./channel-load.ts";
import { BUSY_CELL_SHARE, findBusiestCell, type RadioRecord } from "./radio-activity.ts";
import type { Recorder } from "./recorder.ts";
import type { RunRecord } from "./run-record.ts";

/** A look visits every link, so the first waits for this many events, and each later one for this factor more. Our choices. */
const FIRST_EVENTS = 50_000;
const EVENTS_FACTOR = 1.2;

/** Applies the criteria of the warnings `congestion` and `cell-full` to the warm-up so far, and then to the measured time so far. */
export function watchOverload(
  record: RunRecord,
  radios: RadioRecord,
  onLoad: (isOverloaded: boolean) => void,
): Recorder {
  let nextEvents = FIRST_EVENTS;
  return {
    sliceEnds(_slice: number, { spec, kernel, linkLayer: { slots } }: World): void {
      if (kernel.fired < nextEvents) return;
      nextEvents = EVENTS_FACTOR * kernel.fired;
      const isMeasured = kernel.nowUs > (spec.warmupUs ?? 0);
      const soFar = { ...spec, durationUs: kernel.nowUs, ...(!isMeasured && { warmupUs: 0 }) };
      const traffic = isMeasured ? record.traffic : record.warmupTraffic!;
      const hasFullCell =
        slots !== undefined &&
        traffic.losses.has("cell-full") &&
        findBusiestCell(soFar, slots, isMeasured ? radios.warmup : undefined).share >= BUSY_CELL_SHARE;
      onLoad(hasFullCell || (computeChannelLoad(soFar, traffic)?.max ?? 0) > CONGESTION_LOAD);
    },
  };
}
