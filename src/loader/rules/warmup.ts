/** Derives the warm-up, in which the nodes boot and start their protocols. */

import { US_PER_S } from "../../../models/base/units.ts";
import { lateBootsUs } from "../../run/checks/late-boots.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { Site } from "../site.ts";

/** Until a heartbeat has replaced the first readings, which the full stack loses while it starts. */
const WARMUP_US = 70 * 60 * US_PER_S;
/** LoRaWAN's data rates settle within 20 uplinks, and a node with a filter may send only its hourly heartbeat. */
const ADAPTIVE_WARMUP_US = 24 * 60 * 60 * US_PER_S;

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
  const bootsUs = lateBootsUs(nodes) < runUs ? lateBootsUs(nodes) : 0;
  const startUpUs = site.rows.some(({ radio }) => radio.adaptive) ? ADAPTIVE_WARMUP_US : WARMUP_US;
  const firstFaultUs = faults.reduce((us, { at }) => (typeof at === "number" && at > 0 ? Math.min(us, at) : us), runUs);
  const half = bootsUs === 0 ? "half of the run" : "half of the time after the last boot";
  const [warmupUs, reason] = (
    [
      [bootsUs + startUpUs, "the start-up is not measured"],
      [Math.floor((bootsUs + runUs) / 2), `the start-up is not measured, but ${half} is`],
      [firstFaultUs, "the start-up is not measured, but the first fault is"],
    ] as const
  ).reduce((shortest, other) => (other[0] < shortest[0] ? other : shortest));
  site.derive(["warmup"], printQuantity("time", warmupUs), reason);
}
