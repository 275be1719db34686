/** Finds a run with a missed alarm, so that a table can link to its animation. */
import type { PageScene } from "../../../reports/page/simulator.ts";
import type { Summary } from "../../../reports/protocols/summary.ts";
import { missesOf } from "../../verdict/misses.ts";
import { bestSettings } from "./best-settings.ts";

/**
 * Finds the first seed on which a protocol missed alarms, paired with a protocol that missed fewer, if any.
 * @param all best first
 * @returns `undefined` if it missed none
 */
export function missedWorld(one: Summary, all: readonly Summary[], seeds: readonly string[]): PageScene | undefined {
  const place = one.arm.worlds.findIndex((_, world) => missedIn(one, world) > 0);
  if (place < 0) return undefined;
  const better = all.filter((other) => missedIn(other, place) < missedIn(one, place));
  const radio = JSON.stringify(one.arm.circumstances);
  const beside = better.find(({ arm }) => JSON.stringify(arm.circumstances) === radio) ?? better[0];
  const shown = beside === undefined ? [one] : [one, beside];
  return {
    arm: one.arm.id,
    seed: seeds[place]!,
    set: bestSettings(shown),
    protocols: shown.map(({ arm }) => arm.protocol),
  };
}

/** 0 for a seed that was not simulated. */
function missedIn({ arm }: Summary, place: number): number {
  const world = arm.worlds[place];
  return (world && missesOf(world)?.missed) ?? 0;
}
