/** The energy of deciding about a sample. */
import { type Processor, workDurationUs } from "../../../models/accelerator/processor.ts";
import { US_PER_S } from "../../../sim/base/units.ts";
import type { Work } from "../../../sim/host.ts";

/**
 * Energy per sample: its share of one processor call, plus sleep until the next. If samples come faster than the processor can wake, it
 * stays awake at its active current, since idle currents are rarely published.
 * @param batch samples per call, all but the last decided late
 * @returns `undefined` if it still cannot keep up
 */
export function decisionEnergyJ(
  work: Work,
  processor: Processor,
  supplyV: number,
  everyUs: number,
  batch = 1,
): number | undefined {
  const { activeA, sleepA } = processor;
  const batchUs = batch * everyUs;
  const calledUs = workDurationUs(work, processor, batch);
  if (calledUs <= batchUs) return (supplyV * (activeA * calledUs + sleepA * batchUs)) / US_PER_S / batch;
  if (workDurationUs(work, { ...processor, wakeUs: 0 }, batch) > batchUs) return undefined;
  return (supplyV * (activeA + sleepA) * everyUs) / US_PER_S;
}
