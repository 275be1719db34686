/** Ends a checked run that throws or that would not end. It counts events instead of reading a clock, so its findings repeat. */
import { US_PER_S } from "../../../models/base/units.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError } from "../base/setup-error.ts";
import { AbortedRunError, inputErrorLines, ObserverError } from "../input-error.ts";
import { formatClock } from "../text/time-format.ts";

/** Own choice: rare enough to cost nothing. */
const EVENTS_PER_LOOK = 4096;
/** Own choice: a saturated IEEE 802.15.4 radio causes a few hundred events per second. */
const DEFAULT_BUDGET = { base: 2_000_000, perNodeS: 1000 } as const;
/** Own choice: over links without delay, every node may flood the network at one instant. */
const INSTANT_BUDGET = { base: 1_000_000, perPair: 100 } as const;

export class Watchdog {
  readonly #protocol: string;
  readonly #budget: number;
  readonly #durationUs: number;
  /** The world that runs now. */
  #world: World | undefined;
  #isControl = false;

  /** @param check without this section, only the events at one instant are limited */
  constructor(protocol: string, { nodes, durationUs }: WorldSpec, check: Settings["check"]) {
    const usual = DEFAULT_BUDGET.base + DEFAULT_BUDGET.perNodeS * nodes.length * Math.ceil(durationUs / US_PER_S);
    this.#protocol = protocol;
    this.#durationUs = durationUs;
    this.#budget = check === undefined ? Number.POSITIVE_INFINITY : (check.eventBudget ?? usual);
  }

  /** Limits a world's events. All worlds after the first are control runs, and a longer one has a larger budget. */
  watch(world: World): void {
    const { kernel, spec } = world;
    const budget = this.#budget * Math.ceil(spec.durationUs / this.#durationUs);
    const instantBudget = INSTANT_BUDGET.base + INSTANT_BUDGET.perPair * spec.nodes.length ** 2;
    let instant = { atUs: -1, fired: 0 };
    this.#isControl = this.#world !== undefined;
    this.#world = world;
    kernel.watchAt = 0;
    kernel.watchdog = (node, kind) => {
      const { nowUs: atUs, fired } = kernel;
      if (atUs !== instant.atUs) instant = { atUs, fired };
      const isSpent = fired > budget;
      if (!isSpent && fired - instant.fired <= instantBudget) return Math.min(fired + EVENTS_PER_LOOK, budget + 1);
      const name = spec.nodes[node]?.name;
      const what = isSpent
        ? `the run exceeded its budget of ${budget} events (check.eventBudget)`
        : `time stands still: over ${instantBudget} events fired at this instant`;
      const limit = isSpent ? "events per run" : "events at one instant";
      const facts = { atUs, limit, node: name };
      throw new AbortedRunError(
        `${this.#when()}: ${what}. The last was "${kernel.kindNames[kind]}" at ${name}.`,
        facts,
      );
    };
  }

  /**
   * Runs simulated code.
   * @throws AbortedRunError if it throws, unless the input or an observer is to blame
   */
  guard<T>(work: () => T): T {
    try {
      return work();
    } catch (cause) {
      const isKnown = [AbortedRunError, SetupError, ObserverError].some((type) => cause instanceof type);
      if (isKnown || inputErrorLines(cause) !== undefined) throw cause;
      const facts = { atUs: this.#world!.kernel.nowUs };
      throw new AbortedRunError(`${this.#when()}: an exception ended the run (${String(cause)}).`, facts, cause);
    }
  }

  #when(): string {
    return `${this.#protocol}, ${formatClock(this.#world!.kernel.nowUs)}${this.#isControl ? " of a control run" : ""}`;
  }
}
