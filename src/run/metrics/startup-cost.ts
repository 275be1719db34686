/** Measures the start-up: from the start of the run until 95 % of the nodes are aligned and phase-locked. */
import { US_PER_S } from "../../../models/base/units.ts";
import type { Fact } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { quantityText } from "../../scenario/quantity.ts";
import type { AlignmentRecord } from "./alignment-record.ts";
import type { CoherenceRecord } from "./phase-coherence.ts";

/** Cumulative cost since the start of the run. */
export interface StartupCost {
  /** On the air. */
  readonly bytes: number;
  /** Of battery-powered nodes. */
  readonly energyJ: number;
}

/** The cost of the run up to an instant. */
interface Phase extends StartupCost {
  readonly endUs: number;
}

/** Must be registered after the alignment and coherence observers. */
export class StartupRecord implements Observer {
  /** Set halfway through the run. */
  firstHalf: Phase | undefined;
  readonly costSoFar: () => StartupCost;
  readonly #alignment: AlignmentRecord;
  readonly #coherence: CoherenceRecord;
  #cost: StartupCost | undefined;
  #isLocking = false;

  constructor(alignment: AlignmentRecord, coherence: CoherenceRecord, costSoFar: () => StartupCost) {
    this.#alignment = alignment;
    this.#coherence = coherence;
    this.costSoFar = costSoFar;
  }

  noted(_node: number, fact: Fact, atUs: number): void {
    if (fact === "alignment-error" && atUs === this.#alignment.alignedUs) this.#cost = this.costSoFar();
  }

  keptRhythm(_node: number, _beatUs: number, _periodUs: number, _guardUs: number | undefined, atUs: number): void {
    this.#isLocking = true;
    if (atUs === this.#coherence.lockedUs) this.#cost = this.costSoFar();
  }

  /** Whether the protocol aligns or locks phases at all. */
  get isUsed(): boolean {
    return this.#alignment.isUsed || this.#isLocking;
  }

  /** End time and cost of the start-up; `undefined` if it is unfinished or there is none. */
  get completed(): Phase | undefined {
    const { isUsed, alignedUs } = this.#alignment;
    const endUs = Math.max(isUsed ? alignedUs : 0, this.#isLocking ? this.#coherence.lockedUs : 0);
    return this.#cost === undefined || Number.isNaN(endUs) ? undefined : { ...this.#cost, endUs };
  }

  /** The condition that 95 % of the nodes must meet, as text. */
  get goal(): string {
    return [...(this.#alignment.isUsed ? ["aligned"] : []), ...(this.#isLocking ? ["phase-locked"] : [])].join(" and ");
  }
}

/**
 * The start-up dominates a total if its excess over the steady state is this share of it. Our choice: a lifetime is then a third too short.
 */
const DOMINANT_SHARE = 1 / 3;

/** Warns if the start-up dominates a run's metrics or outlasts the warm-up. */
export function startupWarnings(
  protocol: string,
  startup: StartupRecord,
  { durationUs, warmupUs }: Pick<WorldSpec, "durationUs" | "warmupUs">,
): string[] {
  if (!startup.isUsed) return [];
  const { completed, goal } = startup;
  const end = completed && quantityText("time", Math.ceil(completed.endUs / US_PER_S) * US_PER_S);
  const when = end ? `95 % of the nodes are ${goal} after ${end}` : `at no time were 95 % of the nodes ${goal}`;
  const dominated = warmupUs === undefined ? findDominatedTotal(startup, durationUs) : undefined;
  if (dominated !== undefined)
    return [
      `${protocol}: the start-up dominates ${dominated}; ${when}. Set warmup ${end ? `to more than ${end}` : "to leave it out"}, and duration well beyond it.`,
    ];
  if (completed === undefined)
    return [
      `${protocol}: the start-up does not end within the run: ${when}. Try a longer duration and warmup; --full shows its progress.`,
    ];
  if (warmupUs === undefined || completed.endUs <= warmupUs) return [];
  return [
    `${protocol}: the warm-up of ${quantityText("time", warmupUs)} ends before start-up completes: ${when}. The metrics include the remainder; increase warmup.`,
  ];
}

/** Names the total that the start-up dominates, if any. If it never ends, the first half of the run is used instead. */
function findDominatedTotal(startup: StartupRecord, durationUs: number): string | undefined {
  const { completed, firstHalf } = startup;
  const first = completed ?? firstHalf;
  if (first === undefined) return undefined;
  const total = startup.costSoFar();
  const excess = (key: keyof StartupCost) => 1 - (1 - first[key] / total[key]) / (1 - first.endUs / durationUs);
  if (excess("energyJ") >= DOMINANT_SHARE) return "energy use, and lifetimes extrapolate it as if it recurred";
  if (excess("bytes") >= DOMINANT_SHARE) return "the bytes on air";
  return first === completed && first.endUs > durationUs / 2 ? "the run" : undefined;
}
