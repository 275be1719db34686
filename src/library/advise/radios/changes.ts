/** A change to one assumption of the comparison, for sensitivity analysis. */
import type { FreeSettings } from "../../../scenario/description.ts";
import { builtInCatalogues } from "../../../scenario/known-catalogues.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import type { RadioOption } from "../../../scenario/radio-ways.ts";
import type { Parameters } from "../../../scenario/sweep/axis.ts";
import { boardName } from "../boards.ts";
import type { Choice } from "../choice.ts";
import type { Question } from "../question.ts";

export interface Variation {
  /** Whether it applies to all radios alike. */
  readonly isOfAll: boolean;
  /** The setting, with its assumed value and the alternative. */
  readonly axis: Choice;
  /** "on Heltec V3 boards". */
  readonly words: string;
  /** What the radio needs then, and did not before: ", if relays are mains-powered". */
  readonly proviso?: string;
}

/** Lists the variations: another board, twice the distance, and other device settings. */
export function changesOf(way: RadioOption, { world, plant }: Question, fixed: Parameters): readonly Variation[] {
  const { board, placement } = world.nodes as FreeSettings;
  const other = Object.entries(builtInCatalogues.boards).find(
    ([name, { radios }]) => name !== board && way.radio in radios,
  );
  const spacing = String((placement as FreeSettings).spacing);
  const apart = parseQuantity("length", spacing);
  const twice = apart.ok ? `${2 * apart.value} m` : undefined;
  const listening = fixed[plant.radio.path]!;
  const next = plant.radio.values.indexOf(listening) + 1;
  return [
    ...(other === undefined
      ? []
      : [
          {
            isOfAll: false,
            axis: { path: "nodes.board", values: [String(board), other[0]] },
            words: `on ${boardName(other[0])} boards`,
          },
        ]),
    ...(next === 0 || next >= plant.radio.values.length
      ? []
      : [
          {
            isOfAll: false,
            axis: { path: plant.radio.path, values: [listening, plant.radio.values[next]!] },
            words: `if nodes ${plant.radio.words![next]}`,
          },
        ]),
    ...(way.others ?? []).map(({ path, usual, value, words }) => ({
      isOfAll: false,
      axis: { path, values: [usual, value] },
      words,
    })),
    ...(twice === undefined
      ? []
      : [
          {
            isOfAll: true,
            axis: { path: "nodes.placement.spacing", values: [spacing, twice] },
            words: `with nodes ${twice} apart`,
            ...(way.devices === undefined && plant.kind === "direct" && { proviso: ", if relays are mains-powered" }),
          },
        ]),
  ];
}

/** Exclusion conditions that allow only one variation at a time. */
export function oneAtATime(changes: readonly Variation[]): readonly string[] {
  const differs = ({ axis: { path, values } }: Variation) => `${path} != ${values[0]}`;
  return changes.flatMap((a, i) => changes.slice(i + 1).map((b) => `${differs(a)} and ${differs(b)}`));
}
