/** Asks for the threshold of each row of Resonance that has none, or one that could mean two things. */

import { unitInName } from "../../../models/data/table/number.ts";
import { SettingsDecoder } from "../../scenario/decode.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { parseQuantity, printQuantity } from "../../scenario/quantity.ts";
import { sectionOf } from "../../scenario/shape.ts";
import { type Answer, EXAMPLE } from "../../scenario/value-error.ts";
import { encodesLevels } from "../deadband-threshold.ts";
import type { Row } from "../row.ts";
import { answer, type Question, type Site } from "../site.ts";
import { canEqual } from "./vectors.ts";

/** For vectors whose distance has no scale in the sensor's unit. */
const EXAMPLE_SHARE = 0.1;
/** A threshold needs a unit to be a change of a reading, also if the readings have none. */
const ANY_UNIT = "units";

export function askThresholds(site: Site): void {
  const rows = site.rows.filter((row) => row.comparesVectors && !site.draft.compared?.includes(row.name));
  let unit: string | undefined;
  const findUnit = (): string => {
    unit ??= site.unit ?? findWrittenUnit(site.draft.root) ?? unitInName(String(site.sensors[0]?.settings.value));
    unit ??= ANY_UNIT;
    return unit;
  };
  for (const row of rows) {
    const question = questionFor(site, row, findUnit);
    if (question !== undefined) site.ask(question);
  }
}

/** The unit of the readings in any section. The site's own leaves out the protocols and the encoder, with which an answer must agree too. */
function findWrittenUnit(root: FreeSettings): string | undefined {
  const decoder = new SettingsDecoder();
  decoder.decodeScenario(root);
  return decoder.sensorUnit;
}

function questionFor(site: Site, row: Row, findUnit: () => string): Question | undefined {
  const { entry, encoder = {} } = row;
  if (!encodesLevels(encoder) && site.facts.length === 0) return undefined;
  const path = row.path("threshold");
  const encoderPath = row.path("encoder");
  // A derived range follows the readings, and with it the meaning of a share.
  const lacksRange = site.isDerived([
    ...(sectionOf(entry.encoder).kind === undefined ? ["encoder"] : encoderPath),
    "range",
  ]);
  // A search tries shares of each cell's own range, and writes that range beside its choice.
  const isAmbiguous = typeof entry.threshold === "number" && lacksRange && !site.isTuned;
  if (!isAmbiguous && (entry.threshold !== undefined || entry.rules !== undefined)) return undefined;
  const { low = 0, high = 0, noiseBand = 0 } = site.facts[0]?.summarise?.() ?? {};
  // With little noise, the example is a change that a vector of the usual size still resolves.
  const change = Number((Math.max(noiseBand, (high - low) / 50) || 1).toPrecision(1));
  // A line to paste must load, also beside a written encoder that is too narrow or too coarse for this change.
  const asChange = (size: number, comment: string): Answer[] => {
    const value = printQuantity("sensor", size, findUnit());
    const fits = encoder.kind === "level-hdc" && canEqual(encoder, value);
    return fits ? [answer(path, value, comment)] : [];
  };
  const [example] = asChange(change, EXAMPLE);
  const [from, to] = Array.isArray(encoder.range) ? encoder.range.map(toReading) : [];
  const rangeValues = lacksRange ? [[encoderPath, encoder] as const] : [];
  const comesTo = (share: number): string =>
    `changes below ${site.reading(Number((share * (to - from)).toPrecision(2)))}`;
  if (typeof entry.threshold === "number") {
    const ofRange = from < to ? ` Of the readings' whole range, it would skip ${comesTo(entry.threshold)}.` : "";
    const meant = asChange(entry.threshold, "a change of a reading, as a deadband is").at(0) ?? example;
    const text = `A threshold of ${entry.threshold} is a share of encoder.range, which is not stated.${ofRange} ${meant ? "Which change of a reading, or which range, is meant?" : "What is that range?"}`;
    const share = { values: rangeValues, comment: "a share of the readings' whole range" };
    return { path, text, answers: meant ? [meant, share] : [share] };
  }
  const form = encodesLevels(encoder) ? "as a share of the encoder's range" : "as a cosine distance";
  const text = `Which change of a reading is worth sending? A larger one saves energy, but adds error. Write it ${example ? "in the sensor's unit" : form}.`;
  const hasScale = from < to && change < to - from;
  const share = hasScale ? Number((change / (to - from)).toPrecision(1)) : EXAMPLE_SHARE;
  const comment = hasScale ? `an example, which skips ${comesTo(share)}; write your own value` : EXAMPLE;
  const answers = example ? [example] : [{ values: [[path, share] as const, ...rangeValues], comment }];
  return { path, text, answers, untuned: row.settings.threshold };
}

function toReading(written: string | number): number {
  const parsed = parseQuantity("sensor", written);
  return parsed.ok ? parsed.value : Number.NaN;
}
