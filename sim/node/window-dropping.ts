/** A node that needs longer for a window than the time between two processes only those that begin while its processor is free. */
import { selectProcessor, workDurationUs } from "../../models/accelerator/processor.ts";
import type { MeasuredSeries } from "../faults/sensor-faults.ts";
import type { NodeSpec } from "../world-spec.ts";
import { type SampleWork, workAt } from "./processor.ts";

/** By node that drops windows: it processes one in this many. Windows are evenly spaced. */
export function windowStrides(nodes: readonly NodeSpec[], sampleWork: SampleWork): ReadonlyMap<number, number> {
  const strides = new Map<number, number>();
  nodes.forEach((spec, node) => {
    const { sensor } = spec;
    if (sensor?.signal === undefined || sensor.count < 2) return;
    const work = workAt(sampleWork, node);
    const workUs = workDurationUs(work, selectProcessor(work, spec));
    const stride = Math.ceil(workUs / (sensor.timeUs(1) - sensor.timeUs(0)));
    if (stride > 1) strides.set(node, stride);
  });
  return strides;
}

/** The nodes with the series of the samples that they process. */
export function withoutDroppedWindows(
  nodes: readonly { readonly sensor: MeasuredSeries | undefined }[],
  strides: ReadonlyMap<number, number>,
): typeof nodes {
  if (strides.size === 0) return nodes;
  return nodes.map((nodeSpec, node) =>
    strides.has(node) ? { sensor: thinSeries(nodeSpec.sensor!, strides.get(node)!) } : nodeSpec,
  );
}

function thinSeries(series: MeasuredSeries, stride: number): MeasuredSeries {
  return {
    stride,
    count: Math.ceil(series.count / stride),
    timeUs: (ordinal) => series.timeUs(ordinal * stride),
    countBefore: (timeUs) => Math.ceil(series.countBefore(timeUs) / stride),
    read(from, to, values, labels) {
      for (let i = 0; i < to - from; i++)
        series.read((from + i) * stride, (from + i) * stride + 1, values.subarray(i), labels.subarray(i));
    },
  };
}
