/** What `sweep` shows on stderr while it runs: a status line, and in a terminal a provisional table below it. */

import { count, formatCountOf } from "../../models/base/number-format.ts";
import { MS_PER_S } from "../../models/base/units.ts";
import { tableLines } from "../../reports/answer/terminal-table.ts";
import { displayWidth, PLAIN, truncate } from "../../reports/terminal-text.ts";
import type { ProvisionalTable } from "../features/sweep/index.ts";
import type { SweepProgress, SweepStage } from "../study/progress.ts";
import { progressLine, timeLeftText } from "./progress.ts";
import { stderrColumns } from "./terminal.ts";

/** Interval at which the time left counts down between results. */
const TICK_MS = 500;
/** Assumed height of a terminal that reports none: that of a VT100. */
const DEFAULT_ROWS = 24;

/** ECMA-48 and DEC sequences. Wrapping is turned off, since wide characters could make a line longer than it counts. */
const ERASE_BELOW = "\r\u001b[J";
const unwrapped = (text: string): string => `\u001b[?7l${text}\u001b[?7h`;
const cursorUp = (lines: number): string => `\u001b[${lines}A\r`;

type Stream = Pick<NodeJS.WriteStream, "isTTY" | "write" | "columns" | "rows">;

/**
 * Creates the display; `clear` ends it. It has `onProvisional` only where a table can be replaced.
 * @param now any clock, in ms
 */
export function sweepDisplay(stream: Stream = process.stderr, now = () => performance.now()) {
  const line = progressLine(stream, now);
  let latest: { readonly progress: SweepProgress; readonly atMs: number } | undefined;
  let provisional: ProvisionalTable | undefined;
  let isTableShown = false;
  const eraseTable = (): void => {
    if (isTableShown) stream.write(ERASE_BELOW);
    isTableShown = false;
  };
  const screen = (): string => {
    const width = stderrColumns(stream);
    const status = progressText(countDown(latest!.progress, (now() - latest!.atMs) / MS_PER_S), width);
    // One row stays free for the command.
    const below = provisional ? provisionalLines(provisional, width, (stream.rows || DEFAULT_ROWS) - 2) : [];
    const erase = isTableShown ? ERASE_BELOW : "";
    isTableShown = below.length > 0;
    // The cursor returns to the top, so that whatever user code prints meanwhile is not erased with the table.
    return erase + (isTableShown ? unwrapped([status, ...below].join("\n")) + cursorUp(below.length) : status);
  };
  const draw = (): void => latest && line.update(screen);
  const timer = stream.isTTY ? setInterval(draw, TICK_MS).unref() : undefined;
  const onProvisional = (next: ProvisionalTable | undefined): void => {
    provisional = next;
  };
  return {
    onProvisional: stream.isTTY && process.env.TERM !== "dumb" ? onProvisional : undefined,
    onProgress(progress: SweepProgress): void {
      if (progress.phase !== undefined) provisional = undefined;
      latest = { progress, atMs: now() };
      draw();
    },
    onStage(stage: SweepStage): void {
      latest = undefined;
      eraseTable();
      // The last stage reports only once, so a terminal shows it however recent the previous line is.
      if (stream.isTTY && stage.name === "comparing") line.replace(stageText(stage));
      else line.update(() => stageText(stage));
    },
    log(sentence: string): void {
      eraseTable();
      line.log(sentence);
    },
    clear(): void {
      clearInterval(timer);
      latest = undefined;
      eraseTable();
      line.clear();
    },
  };
}

function stageText(stage: SweepStage): string {
  if (stage.name === "comparing") return "comparing the protocols";
  return `${stage.name}: ${count(stage.done)} of ${count(stage.total)} settings`;
}

/** The progress some time after it was reported. An estimate that has run out is dropped. */
function countDown({ leftS, maxLeftS, ...progress }: SweepProgress, passedS: number): SweepProgress {
  const rest = (seconds?: number) => (seconds === 0 ? 0 : seconds && seconds > passedS ? seconds - passedS : undefined);
  const maxS = rest(maxLeftS);
  return { ...progress, leftS: rest(leftS), ...(maxS !== undefined && { maxLeftS: maxS }) };
}

/** The table with its heading, cut to the given size. */
function provisionalLines({ seeds, table }: ProvisionalTable, width: number, height: number): readonly string[] {
  const heading = `Provisional results of ${count(seeds)} ${seeds === 1 ? "seed" : "seeds, 95 % intervals"}:`;
  const lines = [heading, ...tableLines(table, width, PLAIN, false)];
  const shown = lines.length <= height ? lines : height < 2 ? [] : [...lines.slice(0, height - 1), "…"];
  return shown.map((line) => truncate(line, width));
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
  const etaText = maxLeftS === undefined ? timeLeftText(leftS) : timeLeftText(maxLeftS, "up to about");
  const leaderText = leader === undefined ? "" : `; ${leader}`;
  const seedsText = `${progress.phase ? `${progress.phase}: ` : ""}${count(seedsDone)} of ${count(seeds)} seeds`;
  const long = `${seedsText}${cellsText}, ${count(simulationsDone)} of ${count(simulations)} simulations, ${etaText}`;
  const short = `${seedsText}, ${etaText}`;
  return (
    [long + leaderText, short + leaderText, long].find((text) => displayWidth(text) <= width) ?? truncate(short, width)
  );
}
