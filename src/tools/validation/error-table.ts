/** Computes the table from which results state how far their models are validated. */
import type { MeasuredError } from "../../run/validation/measured-errors.ts";
import type { Outcome, PublishedModel } from "./published.ts";

/** The quantity that an outcome shows the error of, and whether it is inversely proportional to it. */
const QUANTITIES: { readonly [O in Outcome]: readonly [MeasuredError["quantity"], isInverse: boolean] } = {
  lifetime: ["lifetime", false],
  current: ["lifetime", true],
  latency: ["latency", false],
  delivery: ["delivery", false],
  tokenRate: ["tokenRate", false],
  tokenTime: ["tokenRate", true],
  dutyCycle: ["dutyCycle", false],
};

/** One more digit than results print. */
const rounded = (ratio: number) => Number(ratio.toPrecision(3));

/** Simulates the predictions of whole outcomes, and groups their errors by quantity and tags. */
export function errorTable(models: readonly PublishedModel[]): readonly MeasuredError[] {
  const errors = models.flatMap((model) =>
    model.rows.flatMap(({ kind, outcome, tags, ours, published, row, loads }) => {
      if (kind !== "measured" || outcome === undefined) return [];
      const [quantity, isInverse] = QUANTITIES[outcome];
      const { radio, listening, board, chip, protocol } = { ...model.tags, ...tags };
      const ratio = ours() / Number(published);
      // Only lifetimes depend much on the board.
      const key = { quantity, radio, listening, board: quantity === "lifetime" ? board : undefined, chip, protocol };
      return [{ key: JSON.stringify(key), outcome, row, loads, ratio: isInverse ? 1 / ratio : ratio }];
    }),
  );
  const order = Object.values(QUANTITIES).map(([quantity]) => quantity);
  return [...Map.groupBy(errors, ({ key }) => key)]
    .map(([key, group]): MeasuredError => {
      const ratios = group.flatMap(({ ratio, loads }) => (loads === undefined ? rounded(ratio) : []));
      const loaded = group.flatMap(({ ratio, row }) =>
        group.some(({ loads }) => loads === row) ? [] : rounded(ratio),
      );
      return {
        ...JSON.parse(key),
        count: ratios.length,
        lowRatio: Math.min(...ratios),
        highRatio: Math.max(...ratios),
        ...(ratios.length < group.length && { loadedRatios: [Math.min(...loaded), Math.max(...loaded)] }),
        ...(group.every(({ outcome }) => outcome === "current") && { isFromCurrents: true }),
      };
    })
    .toSorted((a, b) => order.indexOf(a.quantity) - order.indexOf(b.quantity));
}
