/** What `sweep` shows on stderr while it runs: a status line, and in a terminal a provisional table below it. */

import { count, formatCountOf } from "../../models/base/number-format.ts";
import { MS_PER_S } from "../../models/base/units.ts";
import { tableLines } from "../../reports/answer/terminal-table.ts";
import { displayWidth, PLAIN, truncate } from "../../reports/terminal-text.ts";
import type { ProvisionalTable } from "../features/sweep/index.ts";
import type { SweepProgress, SweepStage } from "../study/progress.ts";
import { canReplaceLines, liveStatus, type Stream } from "./live-status.ts";
import { overloadText, timeLeftText } from "./progress.ts";

/**
 * Creates the display; `clear` ends it. It has `onProvisional` only where a table can be replaced.
 * @param now any clock, in ms
 */
export function sweepDisplay(stream: Stream = process.stderr, now = () => performance.now()) {
  const status = liveStatus(stream, now);
  const onProvisional = (provisional: ProvisionalTable | undefined): void =>
    status.setBelow(provisional && ((width) => provisionalLines(provisional, width)));
  return {
    onProvisional: canReplaceLines(stream) ? onProvisional : undefined,
    onProgress(progress: SweepProgress): void {
      if (progress.phase !== undefined) onProvisional(undefined);
      const atMs = now();
      status.show((width) => progressText(countDown(progress, (now() - atMs) / MS_PER_S), width));
    },
    onStage(stage: SweepStage): void {
      onProvisional(undefined);
      // The last stage reports only once.
      status.show(() => stageText(stage), stage.name === "comparing");
    },
    log: status.log,
    clear: status.clear,
  };
}

function stageText(stage: SweepStage): string {
  if (stage.name === "comparing") return "comparing the protocols";
  if (stage.name === "reading") return `reading the scenario: ${formatCountOf(stage.done, "setting")}`;
  return `${stage.name}: ${count(stage.done)} of ${count(stage.total)} settings`;
}

/** The progress some time after it was reported. An estimate that has run out is dropped. */
function countDown({ leftS, maxLeftS, ...progress }: SweepProgress, passedS: number): SweepProgress {
  const rest = (seconds?: number) => (seconds === 0 ? 0 : seconds && seconds > passedS ? seconds - passedS : undefined);
  const maxS = rest(maxLeftS);
  return { ...progress, leftS: rest(leftS), ...(maxS !== undefined && { maxLeftS: maxS }) };
}

/** The table with its heading. */
function provisionalLines({ seeds, table }: ProvisionalTable, width: number): readonly string[] {
  const heading = `Provisional results of ${count(seeds)} ${seeds === 1 ? "seed" : "seeds, 95 % intervals"}:`;
  return [heading, ...tableLines(table, width, PLAIN, false)];
}

/**
 * "3 of 20 seeds over 5 combinations, 47 of 220 simulations, about 2 min left; Resonance leads in 4 of 5". Parts are
 * dropped until it fits: a terminal cannot replace a line that has wrapped.
 */
export function progressText(progress: SweepProgress, width: number): string {
  if (progress.queue === undefined) return workText(progress, width);
  const { workers, cores } = progress.queue;
  const capacity = `${formatCountOf(workers, "worker")}, ${formatCountOf(cores, "core")}; `;
  return truncate(capacity + workText(progress, Math.max(1, width - capacity.length)), width);
}

function workText(progress: SweepProgress, width: number): string {
  const { cells, seedsDone, seeds, simulationsDone, simulations, leftS, maxLeftS, leader } = progress;
  if (progress.phase === "searching")
    return truncate(`searching: ${count(simulationsDone)} runs${leader ? `; best so far: ${leader}` : ""}`, width);
  const cellsText = cells === 1 ? "" : ` over ${count(cells)} combinations`;
  const shareText = progress.done === undefined ? "" : `${Math.min(99, Math.floor(progress.done * 100))} %, `;
  const etaText = shareText + (maxLeftS === undefined ? timeLeftText(leftS) : timeLeftText(maxLeftS, "up to about"));
  const leaderText = overloadText(progress.overloaded) || (leader === undefined ? "" : `; ${leader}`);
  const seedsText = `${progress.phase ? `${progress.phase}: ` : ""}${count(seedsDone)} of ${count(seeds)} seeds`;
  // A simulation counts only once its whole job is saved, so the count would lag behind the share.
  const countText = shareText ? "" : `${count(simulationsDone)} of ${count(simulations)} simulations, `;
  const long = `${seedsText}${cellsText}, ${countText}${etaText}`;
  const short = `${seedsText}, ${etaText}`;
  return (
    [long + leaderText, short + leaderText, long].find((text) => displayWidth(text) <= width) ?? truncate(short, width)
  );
}
