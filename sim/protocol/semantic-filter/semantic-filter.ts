/**
 * The semantic filter, which transmits a state only when its embedding has moved by more than θ, and its threshold setting.
 *
 * A node (`../resonance/resonance-node.ts`) keeps the last vector that it sent. `findFirstChange` encodes the coming samples and finds the
 * first whose cosine distance from that vector exceeds θ; those before it are suppressed and need no event. When that sample is due, the
 * node sends its vector, which becomes the new reference.
 */

import { type Codeword, type Encoder, effectiveDeadband } from "../../../models/base/encoder.ts";
import { UNIT_THRESHOLD_LADDER } from "../../../models/base/ladder.ts";
import { real } from "../../../models/base/parameters.ts";
import type { WindowModel } from "../../../models/base/window-model.ts";
import type { SampleBlock } from "../../host.ts";
import { type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";

export interface SemanticFilterRule {
  readonly encoder: Encoder;
  /** θ, a cosine distance in [0, 2]. */
  readonly threshold: number;
}

/** Whether to transmit a local state: it is the first, or farther than θ from the last one transmitted (or, with mesh scope, accepted). */
export function exceedsThreshold(
  { encoder, threshold }: SemanticFilterRule,
  state: Codeword,
  last: Codeword | undefined,
): boolean {
  if (last === undefined) return true;
  // Codewords are interned, and distance 0 never exceeds θ.
  if (state === last) return false;
  return encoder.distance(state, last) > threshold;
}

/** Whether a received state is within θ of the last one, and so rejected with mesh scope. */
export function isWithinThreshold(
  { encoder, threshold }: SemanticFilterRule,
  state: Codeword,
  last: Codeword | undefined,
): boolean {
  return last !== undefined && encoder.distance(state, last) < threshold;
}

/** Index in [from, to) of the first sample to transmit, or `to`. Pure. */
export function findFirstChange(
  rule: SemanticFilterRule,
  { values, labels }: SampleBlock,
  from: number,
  to: number,
  last: Codeword | undefined,
): number {
  for (let i = from; i < to; i++) if (exceedsThreshold(rule, rule.encoder.encode(values[i], labels[i]), last)) return i;
  return to;
}

// The `threshold` setting.

export const THRESHOLD_PARAMETER = real({
  tuning: {
    from: 0.05,
    to: 4,
    times: "distance",
    start: 1,
    spends: "error",
    site: { readings: true },
    otherwise: UNIT_THRESHOLD_LADDER,
  },
  doc: "Cosine distance θ that a state must exceed, measured from the last one transmitted, to be transmitted.",
  minimum: 0,
  maximum: 2,
  default: 0.35,
  source: "nick-yudin/resonance-protocol, reference_impl/python/basic/gossip.py (SEMANTIC_THRESHOLD)",
});

/**
 * The scenario's encoder.
 * @param subject starts the error message
 * @throws ProtocolSettingError if there is none
 */
export function requireEncoder(subject: string, context: ProtocolContext): Encoder {
  if (context.encoder !== undefined) return context.encoder;
  throw new ProtocolSettingError(
    `${subject} compares embeddings, but the scenario has no encoder to produce them.`,
    [],
    `Add an encoder, for example \`encoder: ${exampleEncoder(context)}\`.`,
  );
}

/**
 * The models that were trained on the sensor's windows.
 * @throws ProtocolSettingError without a trained encoder
 */
export function requireWindowModel({ encoder }: ProtocolContext): WindowModel {
  if (encoder?.windowModel !== undefined) return encoder.windowModel;
  throw new ProtocolSettingError(
    "Receivers classify windows with the models of a trained encoder, but the scenario has none.",
    [],
    "Write `encoder: { kind: trained, model: ./encoder.json }`, and run `resonance train SCENARIO`.",
  );
}

export const CLASSIFICATION_NOTE =
  "Receivers infer the state with a classifier fitted on the training groups; its time and energy are not counted.";

function exampleEncoder({ texts, quantities }: ProtocolContext): string {
  if (texts !== undefined) return "{ kind: letter-grams }";
  return quantities === undefined ? "{ kind: level-hdc, range: [20 Hz, 80 Hz] }" : "{ kind: level-bundle }";
}

/** Explains θ in the sensor's terms; empty if the encoder cannot convert it. */
export function thresholdNotes(
  threshold: number,
  encoder: Encoder,
  { sensorUnit, texts, quantities, signal }: Pick<ProtocolContext, "sensorUnit" | "texts" | "quantities" | "signal">,
  sendsText = false,
): readonly string[] {
  if (signal !== undefined)
    return [
      `A window's vector is sent when its cosine distance from the last one sent exceeds ${threshold}; 0 is the same direction, and 1 a right angle.`,
      CLASSIFICATION_NOTE,
    ];
  if (texts !== undefined) {
    const forms = [...new Set((encoder.list ?? [encoder]).map(({ form }) => form))];
    const receivers = sendsText
      ? "Receivers need neither an encoder nor a list of texts."
      : `Receivers are assumed to store all ${texts.texts.length} texts and decode a vector to the nearest one; an unforeseen text could not be decoded.`;
    return [
      `A text is sent when its vector (form: ${forms.join(" or ")}) is more than ${threshold} from the last one sent. ${receivers}`,
    ];
  }
  if (quantities !== undefined) {
    const count = quantities.all.length;
    const singleChange = count * threshold;
    const singleText = singleChange < 1 ? `one alone by ${percent(singleChange)} %` : "no single one alone";
    return [
      `A sample is sent when its ${count} quantities change by more than ${percent(threshold)} % of their ranges on average: all of them by that much, or ${singleText}.`,
    ];
  }
  const deadband = encoder.distanceInSensorUnits(threshold);
  if (Number.isNaN(deadband)) return [];
  const unit = sensorUnit ? ` ${sensorUnit}` : "";
  const amount = `${Number(deadband.toPrecision(6))}${unit}`;
  const inLevels = formatQuantisation(deadband, encoder.levelWidth, unit);
  return [
    `θ = ${threshold} is ${amount} here: on a scalar the semantic filter is a deadband${inLevels}.`,
    // Opposite ends of the encoder's range are at distance 1, and no two values are farther apart.
    ...(threshold >= 1 ? ["Distances never exceed 1, so only first samples are sent."] : []),
  ];
}

function percent(fraction: number): number {
  return Number((100 * fraction).toPrecision(3));
}

/** Describes the mean effective deadband, since quantisation shifts it by up to half a level. */
function formatQuantisation(deadband: number, levelWidth: number | undefined, unit: string): string {
  if (levelWidth === undefined) return "";
  const mean = effectiveDeadband(deadband, levelWidth);
  return ` (of about ${Number(mean.toPrecision(3))}${unit}, with quantisation steps of ${Number(levelWidth.toPrecision(2))}${unit})`;
}
