/** Result of the break-even analysis, as plain data for pages, tables and programs. */
import type { PowerScope } from "../../../models/accelerator/accelerator-model.ts";
import type { WeightFormat } from "../../../models/base/work.ts";

/** The energy cost of a message, with its source. */
export interface MessageCost {
  readonly name: string;
  /** Marginal energy of one message over all nodes: minimum and maximum. */
  readonly energyJ: readonly [least: number, most: number];
  readonly source: string;
  /** Simulated in this scenario, simulated in a reference scenario, or measured by others. */
  readonly from: "scenario" | "simulated" | "measured";
}

/** The cost of deciding on one sample with one processor. */
export interface DecisionCost {
  readonly processor: string;
  readonly power: PowerScope;
  readonly isHypothetical: boolean;
  /** It cannot run the encoder's weights, so the energies are those of the board's processor beside it. */
  readonly isUnfit: boolean;
  /** Energy per sample for each of {@link BreakEven.everyS}; `null` if the processor cannot keep up. */
  readonly energyJ: readonly (number | null)[];
}

/** An encoder with its work per sample. */
export interface EncoderCost {
  readonly name: string;
  readonly about: string;
  readonly operations: number;
  readonly bytes: number;
  readonly modelBytes: number;
  /** `null` for an encoder that is no neural network. */
  readonly weights: WeightFormat | null;
  /** It is a float model with the cost of ternary weights. */
  readonly isHypothetical: boolean;
  readonly decisions: readonly DecisionCost[];
}

export interface BreakEven {
  readonly scenario: string;
  /** The scenario's board, whose processor is `cpu`. */
  readonly board: string;
  /** The scenario's processor, as named in the decisions. */
  readonly processor: string;
  /** Samples per batch; all but the last are delayed. */
  readonly batch: number;
  /** Sampling periods evaluated, the scenario's first. */
  readonly everyS: readonly number[];
  readonly messages: readonly MessageCost[];
  readonly encoders: readonly EncoderCost[];
}
