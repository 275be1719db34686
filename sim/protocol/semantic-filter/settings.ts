/** Settings of the semantic filter and its smoothing, with their checks, notes and counters. */

import { type Encoder, effectiveDeadband } from "../../../models/base/encoder.ts";
import { jointOf } from "../../../models/base/joint-samples.ts";
import { UNIT_THRESHOLD_LADDER } from "../../../models/base/ladder.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { choice, real, setting } from "../../../models/base/parameters.ts";
import type { WindowModel } from "../../../models/base/window-model.ts";
import type { Facts } from "../framework/counters.ts";
import { type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";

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

export const SMOOTHING_PARAMETER = real({
  // Without a bound on the error, the strongest smoothing would always win.
  tuning: {
    values: [0, 0.1, 0.2, 0.35, 0.6, 0.85],
    // The search follows more smoothing with a lower threshold, but rarely finds the higher threshold that less smoothing allows.
    start: 0,
    site: { reducedWindows: true, boundsError: true },
    source: "own choice: the application decides",
  },
  doc: "Weight of the past in an exponential average of the filter's input, from 0 (none) to below 1. The average is what is compared and sent. Not for texts.",
  minimum: 0,
  maximum: 0.9999,
  default: 0,
  source: "own choice: no smoothing unless requested",
});

export const CROSSINGS_PARAMETER = choice(["filtered", "sent"], {
  tuning: { values: ["sent", "filtered"], start: "sent", unordered: true, site: { boundsAlarms: true } },
  doc: "Whether a reading that starts or ends an alarm passes the filter. Left out: reporting.crossings.",
  optional: true,
});

/** The `filter` setting of protocols whose filter has no other setting. */
export const FILTER_PARAMETER = setting({
  type: "group",
  doc: "Processing of samples before they are compared and sent.",
  optional: true,
  isAlwaysActive: true,
  members: { smoothing: SMOOTHING_PARAMETER, crossings: CROSSINGS_PARAMETER },
});

export interface FilterSettings {
  readonly filter?: { readonly smoothing: number; readonly crossings: "filtered" | "sent" | undefined } | undefined;
}

/** The weight of the past; 0 without smoothing. */
export function smoothingOf({ filter }: FilterSettings): number {
  return filter?.smoothing ?? 0;
}

/** Describes the smoothing, if any, for the user. */
export function smoothingNotes(smoothing: number): string[] {
  if (smoothing === 0) return [];
  const lag = Number((smoothing / (1 - smoothing)).toPrecision(2));
  return [`Nodes compare and send an exponential average, whose inputs are on average ${lag} steps old.`];
}

export const FILTER_COUNTERS = {
  "not-accepted": "a state was within the filter's distance of the last accepted one (filter scope `mesh`)",
  suppressed: "semantic dedup dropped a message of another node",
} as const satisfies Facts;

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
  return quantities === undefined || jointOf({ quantities })
    ? "{ kind: level-hdc, range: [20 Hz, 80 Hz] }"
    : "{ kind: level-bundle }";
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
  if (quantities !== undefined && jointOf({ quantities }) === undefined) {
    const count = quantities.all.length;
    const singleChange = count * threshold;
    const singleText = singleChange < 1 ? `one alone by ${formatShare(singleChange)}` : "no single one alone";
    return [
      `A sample is sent when its ${count} quantities change by more than ${formatShare(threshold)} of their ranges on average: all of them by that much, or ${singleText}.`,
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

/** Describes the mean effective deadband, since quantisation shifts it by up to half a level. */
function formatQuantisation(deadband: number, levelWidth: number | undefined, unit: string): string {
  if (levelWidth === undefined) return "";
  const mean = effectiveDeadband(deadband, levelWidth);
  return ` (of about ${Number(mean.toPrecision(3))}${unit}, with quantisation steps of ${Number(levelWidth.toPrecision(2))}${unit})`;
}
