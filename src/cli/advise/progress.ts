/** How far a recommendation is, on stderr. */
import type { Stage } from "../../library/advise/rounds.ts";
import type { SweepProgress } from "../../library/sweep/sweep.ts";
import { progressLine } from "../progress.ts";

const STAGE_TEXTS: { readonly [stage in Stage]: (progress: SweepProgress) => string } = {
  look: ({ simulationsDone, simulations }) => `Trying settings: ${simulationsDone} of ${simulations} simulations`,
  judge: ({ seedsDone }) => `Confirming: ${seedsDone} simulated with fresh seeds (Ctrl-C to stop early)`,
  vary: () => "Running the sensitivity analysis (Ctrl-C to stop early)",
  break: () => "Injecting faults (Ctrl-C to stop early)",
};

/** A self-replacing progress line on a terminal; elsewhere only permanent lines. */
export function adviseProgress() {
  const line = progressLine();
  return { ...line, show: (stage: Stage, progress: SweepProgress) => line.replace(STAGE_TEXTS[stage](progress)) };
}
