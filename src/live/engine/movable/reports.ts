/** What-if setting for the reporting threshold. All protocols' thresholds scale together, to keep the comparison fair. */
import { settingAt } from "../../../experiment/build/setting-at.ts";
import { scenarioDescription } from "../../../scenario/description.ts";
import { parseQuantity } from "../../../scenario/quantity.ts";
import type { MovableSetting } from "../../messages.ts";
import { roundNumber } from "./round.ts";
import { FACTORS, isAllowed, type Located, ordered, type Readable, stepOf } from "./step.ts";

/** A threshold and the change it corresponds to, in the sensor's unit or as a fraction. */
interface Threshold extends Located {
  readonly own: number;
  readonly unit: string | undefined;
  readonly change: number;
}

/** Significant digits, as in `resonance advise`. */
const PRECISION = 3;
/** Closer thresholds are shown as one value. Our choice. */
const ALIKE = 0.02;

/** Above this, hardly anything is reported. Our choice. */
const MOST_SHARE = 0.9;

/** Builds the setting; `undefined` if no protocol has a threshold. */
export function reportsOf(readable: Readable, sensorUnit: string | undefined): MovableSetting | undefined {
  const { kind, range } = (readable.encoder ?? {}) as { readonly kind?: string; readonly range?: unknown };
  const span = spanOf(range);
  const found = thresholdsIn(readable).map((one): Threshold => {
    const isMeaning = one.path.endsWith("threshold");
    return { ...one, change: one.own * (isMeaning ? (span ?? 1) : 1) };
  });
  if (found.length === 0) return undefined;
  // Without an encoder range, thresholds are fractions of the maximum vector distance.
  const isShare = span === undefined && found.every(({ path }) => path.endsWith("threshold"));
  const shown = isShare ? found : found.filter(({ path }) => span !== undefined || !path.endsWith("threshold"));
  const [least, most] = [Math.min, Math.max].map((pick) => pick(...shown.map(({ change }) => change))) as [
    number,
    number,
  ];
  const isOfTexts = isShare && kind !== "level-bundle";
  const labelOf = (factor: number) => {
    const scale = isShare ? 100 : 1;
    const isRange = most > (1 + ALIKE) * least;
    const [low, high] = [least, most].map((change) =>
      Number((change * scale * factor).toPrecision(isRange ? PRECISION - 1 : PRECISION)),
    );
    const unit = isShare ? "%" : sensorUnit;
    const amount = isRange ? `${low} to ${high}` : `${low}`;
    return `${isOfTexts ? "what differs by more than" : "changes above"} ${amount}${unit === undefined ? "" : ` ${unit}`}`;
  };
  const others = FACTORS.flatMap((wanted) => {
    const round = roundNumber(least * wanted);
    const factor = (isShare ? Math.min(MOST_SHARE, round) : round) / least;
    const values = found.map(({ own }) => Number((own * factor).toPrecision(PRECISION)));
    // A semantic threshold cannot exceed the whole range.
    const isPossible = found.every(({ parameter, path }, i) =>
      path.endsWith("threshold") ? values[i]! < 1 : isAllowed(values[i]!, parameter),
    );
    if (wanted === 1 || !isPossible || factor < 1 !== wanted < 1) return [];
    const changes = found.map(
      ({ path, unit }, i) => [path, unit === undefined ? values[i]! : `${values[i]} ${unit}`] as const,
    );
    return [{ isMore: wanted > 1, step: stepOf(labelOf(factor), changes) }];
  });
  return ordered(wordsFor(isShare, isOfTexts), stepOf(labelOf(1), []), others);
}

function wordsFor(isShare: boolean, isOfTexts: boolean): Pick<MovableSetting, "name" | "doing" | "about"> {
  const words = { name: "what is reported", doing: "Reporting" };
  if (isOfTexts)
    return { ...words, about: "0 %: the same words as in the last report; 100 %: nothing in common with it." };
  if (isShare) return { ...words, about: "In the mean of all that a node measures, as a share of its range." };
  return { ...words, about: "Nodes are silent while readings stay closer to the last one reported." };
}

/** Width of the encoder's range, if it has one. */
function spanOf(range: unknown): number | undefined {
  if (!Array.isArray(range)) return undefined;
  const [low, high] = range.map((end) => parseQuantity("sensor", end));
  return low?.ok && high?.ok ? high.value - low.value : undefined;
}

function thresholdsIn({ protocols }: Readable): readonly Omit<Threshold, "change">[] {
  const { catalogue } = scenarioDescription.protocol;
  const entries = Object.entries(protocols as { readonly [name: string]: { readonly kind: keyof typeof catalogue } });
  return entries.flatMap(([name, entry]) =>
    ["delta", "report.delta", "threshold", "report.threshold"].flatMap((path) => {
      const setting = settingAt(path.split("."), catalogue[entry.kind].parameters, entry);
      const parsed = setting && parseQuantity("sensor", String(setting.value));
      // A delta of 0 suppresses identical texts and cannot be scaled.
      if (!parsed?.ok || parsed.value === 0) return [];
      return [{ path: `protocols.${name}.${path}`, ...setting!, own: parsed.value, unit: parsed.unit }];
    }),
  );
}
