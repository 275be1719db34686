/** Measures the radios' duty cycles, and TSCH's synchronisation and cell usage. */
import { US_PER_S } from "../../../models/base/units.ts";
import { POWER_STATE, type PowerState } from "../../../sim/energy/ledger.ts";
import type { SlotActivity } from "../../../sim/net/link-layer.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { NumberColumn } from "../base/number-column.ts";
import type { Recorder } from "./recorder.ts";

/** Below this use of the busiest cell, a backlog is due to retries and not to the schedule. Our choice. */
export const BUSY_CELL_SHARE = 0.5;

type RadioTotals = ReturnType<typeof snapshotRadios>;
export type RadioActivity = ReturnType<typeof measureRadios>;

/** Keeps the radios' totals at the end of the warm-up. */
export class RadioRecord implements Recorder {
  /** `undefined` without a warm-up. */
  warmup: RadioTotals | undefined;

  warmupEnds(world: World): void {
    this.warmup = snapshotRadios(world);
  }
}

/** Returns the totals since the start of the run, by node. No side effects. */
function snapshotRadios({ spec, ledger, linkLayer, kernel }: World) {
  const timeUs = (node: number, state: PowerState) => ledger.residency(node, state, kernel.nowUs);
  return {
    upUs: spec.nodes.map((_, node) => timeUs(node, POWER_STATE.sleep)),
    onUs: spec.nodes.map(({ board }, node) => {
      const checksUs = timeUs(node, POWER_STATE.sample) * (linkLayer.samplingShare?.(node, board) ?? 0);
      return timeUs(node, POWER_STATE.listen) + timeUs(node, POWER_STATE.transmit) + checksUs;
    }),
    usedSlots: linkLayer.slots?.cells.map(({ usedSlots }) => usedSlots.slice()) ?? [],
  };
}

/** Measures a finished run, less the totals at the end of its warm-up. */
export function measureRadios(world: World, { warmup }: RadioRecord) {
  const { slots } = world.linkLayer;
  const totals = snapshotRadios(world);
  const dutyCycles = new NumberColumn();
  world.spec.nodes.forEach(({ battery }, node) => {
    const upUs = totals.upUs[node] - (warmup?.upUs[node] ?? 0);
    if (battery !== undefined && upUs > 0) dutyCycles.push((totals.onUs[node] - (warmup?.onUs[node] ?? 0)) / upUs);
  });
  return {
    dutyCycle: dutyCycles.quantiles(),
    tsch: slots && { ...summariseScans(world, slots), busiestCell: findBusiestCell(world.spec, slots, warmup) },
  };
}

function summariseScans({ spec, linkLayer }: World, slots: SlotActivity) {
  const { warmupUs = 0 } = spec;
  const joinS = new NumberColumn();
  slots.scans.forEach(([first], node) => {
    if (first?.cause !== "boot") return;
    const joinedUs = linkLayer.joinedUs?.(node);
    if (joinedUs !== undefined && joinedUs > first.fromUs) joinS.push((joinedUs - first.fromUs) / US_PER_S);
  });
  const scans = slots.scans.flat();
  return {
    joinS: joinS.quantiles(),
    scans: scans.filter(({ untilUs }) => untilUs > warmupUs).length,
    unjoined: scans.filter(({ untilUs }) => untilUs === Infinity).length,
    syncLosses: scans.filter(({ cause, fromUs }) => cause === "sync-loss" && fromUs >= warmupUs).length,
  };
}

/** Finds the TSCH cell of which the largest share of slots was used after the warm-up. */
export function findBusiestCell(spec: WorldSpec, { cells }: SlotActivity, warmup: RadioTotals | undefined) {
  const measuredUs = spec.durationUs - (spec.warmupUs ?? 0);
  const candidates = cells.map(({ setting, periodUs, usedSlots }, cell) => {
    const used = usedSlots.map((slots, node) => slots - (warmup?.usedSlots[cell][node] ?? 0));
    const most = used.reduce((a, b) => Math.max(a, b));
    // A fast clock fits a few more slots into the run.
    const share = Math.min(1, (most * periodUs) / measuredUs);
    return { setting, periodUs, share, node: spec.nodes[used.indexOf(most)].name };
  });
  return candidates.reduce((a, b) => (b.share > a.share ? b : a));
}
