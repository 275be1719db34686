/** Derives the warm-up, in which the nodes boot and start their protocols. */

import { findWarmupBounds } from "../../run/plan/usual-warmup.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { Site } from "../site.ts";

/** A warm-up would hide the start of a recording, so a recording gets one only for a stack that loses readings while it starts. */
export function deriveWarmup(site: Site): void {
  const { faults = [], traffic, nodes } = site.settings;
  const hasTraffic = [{ traffic }, ...(nodes.groups ?? [])].some((source) => source.traffic !== undefined);
  // Without messages, the start-up is what a run is about.
  if (site.sensors.length === 0 && !hasTraffic) return;
  const isRecorded = site.sensors.some(
    ({ settings, facts }) => facts?.durationUs ?? settings.file ?? settings.questions,
  );
  if (isRecorded && !site.rows.some((row) => row.has("alignment") || row.has("phase"))) return;
  const runUs = site.durationUs;
  if (runUs === undefined) return;
  const isAdaptive = site.rows.some(({ radio }) => radio.adaptive);
  const { hasLateBoots, startUpUs, halfUs } = findWarmupBounds(nodes, runUs, isAdaptive);
  const firstFaultUs = faults.reduce((us, { at }) => (typeof at === "number" && at > 0 ? Math.min(us, at) : us), runUs);
  const half = hasLateBoots ? "half of the time after the last boot" : "half of the run";
  const [warmupUs, reason] = (
    [
      [startUpUs, "the start-up is not measured"],
      [halfUs, `the start-up is not measured, but ${half} is`],
      [firstFaultUs, "the start-up is not measured, but the first fault is"],
    ] as const
  ).reduce((shortest, other) => (other[0] < shortest[0] ? other : shortest));
  site.derive(["warmup"], printQuantity("time", warmupUs), reason);
}
