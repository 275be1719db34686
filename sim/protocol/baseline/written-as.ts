/** From a protocol's settings to how its payloads are written, and a sample like most for sentences about them. */
import { type ProtocolContext, ProtocolSettingError } from "../mesh/protocol-model.ts";
import type { PayloadForm, PayloadFormat, Reading } from "./payload.ts";
import { TextIndexCodec, QuantitiesCodec, type SampleCodec, TextCodec } from "./sample-form.ts";

/** The `payload` setting; `code` is binary with each text replaced by its index. */
export type PayloadChoice = PayloadForm | "code";

export function toPayloadForm(payload: PayloadChoice): PayloadForm {
  return payload === "code" ? "binary" : payload;
}

/** Payload settings shared by the baseline protocols. */
interface PayloadSettings {
  readonly payload: PayloadChoice;
  readonly decimals: number | undefined;
  readonly unit: string | undefined;
  readonly delta?: number | undefined;
}

/**
 * Builds the payload format from the settings.
 * @throws ProtocolSettingError for a nonzero deadband on texts, or `code` without texts
 */
export function resolvePayloadFormat(settings: PayloadSettings, context: ProtocolContext): PayloadFormat {
  const { sensorUnit, texts } = context;
  if (texts !== undefined && (settings.delta ?? 0) !== 0)
    throw new ProtocolSettingError(
      "texts are the same or not, and have no difference in size",
      ["delta"],
      "write delta: 0 to leave out what is the same letter by letter",
    );
  const { payload, decimals } = settings;
  if (payload === "code" && texts === undefined)
    throw new ProtocolSettingError(
      "codes stand for texts, and the sensor gives none",
      ["payload"],
      "write payload: binary",
    );
  const samples = payload === "code" && texts !== undefined ? new TextIndexCodec(texts) : createSampleCodec(context, decimals);
  return { form: toPayloadForm(payload), decimals, unit: settings.unit ?? sensorUnit ?? "", samples };
}

/** `undefined` for scalar samples. */
function createSampleCodec({ texts, quantities }: ProtocolContext, decimals: number | undefined): SampleCodec | undefined {
  if (texts !== undefined) return new TextCodec(texts);
  return quantities && new QuantitiesCodec(quantities, decimals);
}

/** A typical reading for size estimates: a text of median length, or quantities at mid-range. */
export function typicalReading({ epochMs, texts, quantities, usualValue }: ProtocolContext): Reading {
  const middle = quantities?.numberOf(quantities.all.map(({ range }) => range[0] + 0.5023 * (range[1] - range[0])));
  const value = texts === undefined ? (middle ?? usualValue?.() ?? 50.23) : medianLengthIndex(texts.texts);
  return { origin: "node-10", timestampMs: epochMs, value };
}

function medianLengthIndex(texts: readonly string[]): number {
  const byLength = texts.map((text, number) => ({ length: text.length, number })).sort((a, b) => a.length - b.length);
  return byLength[byLength.length >>> 1].number;
}
