/** Payload codec for sensor samples (numbers, texts or several quantities) in five forms. */
import { roundForText } from "../../base/digits.ts";
import { utf8Bytes } from "../../base/utf8.ts";
import type { SampleCodec } from "./sample-form.ts";

/** A batch is sent on reaching this size: six IEEE 802.15.4 frames, of the eight that a node can queue. */
export const BATCH_BYTES_MAX = 512;

/**
 * `json`: {"sensor_id":…,"timestamp":…,"value":…,"unit":…}, typical telemetry;
 * `compact`: {"t":…,"v":…}, with the sender identified by the topic;
 * `value`: the bare number, as in Home Assistant, without a timestamp;
 * `binary`: 6 bytes of time (ms) and a float32, both big-endian;
 * `float`: the float32 alone.
 * Texts and multi-quantity samples replace the number: see {@link SampleCodec}.
 */
export type PayloadForm = "json" | "compact" | "value" | "binary" | "float";

/** A reading. `timestampMs` (ms since the Unix epoch) and `origin` are its identity. */
export type Reading = {
  readonly origin: string;
  readonly timestampMs: number;
  /** For texts and multi-quantity samples, the sample's ID. */
  readonly value: number;
};

export interface PayloadFormat {
  readonly form: PayloadForm;
  /** Decimal places in text forms; for the default see {@link roundForText}. */
  readonly decimals?: number | undefined;
  readonly unit: string;
  /** Set for texts and multi-quantity samples. */
  readonly samples?: SampleCodec | undefined;
}

/** Caches the source object on an immutable JSON payload, to skip parsing. */
const JSON_SOURCE = Symbol("written");

type BytesWithJson = Uint8Array & { [JSON_SOURCE]?: object };

const fromUtf8 = new TextDecoder();
const TIME_BYTES = 6;
const FLOAT_BYTES = 4;
const TWO_POW_32 = 4_294_967_296;

/** Encodes readings; several become a JSON array or are concatenated in binary. */
export function encodeReadings(readings: readonly Reading[], format: PayloadFormat): Uint8Array {
  const { form, samples } = format;
  if (form === "binary") return encodeBinary(readings, samples);
  if (!hasTimestamp(form)) return encodeBareValue(readings[0].value, format);
  const fields = readings.map((reading) => toJsonFields(reading, format));
  const written = fields.length === 1 ? fields[0] : fields;
  const payload: BytesWithJson = utf8Bytes(JSON.stringify(written));
  if (samples === undefined) payload[JSON_SOURCE] = written;
  return payload;
}

function encodeBareValue(value: number, format: PayloadFormat): Uint8Array {
  const isText = format.form === "value";
  if (format.samples !== undefined) return format.samples.alone(value, isText);
  return isText ? utf8Bytes(String(roundForText(value, format.decimals))) : encodeFloat(value);
}

/** Whether this form carries a timestamp. */
export function hasTimestamp(form: PayloadForm): boolean {
  return form !== "value" && form !== "float";
}

/** The value that a receiver decodes from a payload without timestamp; see {@link Host.stampOf}. */
export function untimedPayloadValue(value: number, format: PayloadFormat): number | undefined {
  if (hasTimestamp(format.form)) return undefined;
  if (format.samples !== undefined)
    return format.samples.fromAlone(encodeBareValue(value, format), format.form === "value");
  return format.form === "float" ? Math.fround(value) : roundForText(value, format.decimals);
}

/** The JSON fields of a reading; `+ 0` turns −0, which JSON lacks, into 0. */
function toJsonFields({ origin, timestampMs, value }: Reading, format: PayloadFormat): object {
  const { form, unit, samples } = format;
  if (form !== "json")
    return { t: timestampMs, v: samples?.json(value, true) ?? roundForText(value, format.decimals) + 0 };
  const sample = samples && { [samples.member]: samples.json(value, false) };
  return {
    sensor_id: origin,
    timestamp: timestampMs,
    ...(sample ?? { value: roundForText(value, format.decimals) + 0, unit }),
  };
}

/** Looks up the timestamp of a sender's bare value, ms. */
type TimestampLookup = (sender: string, value: number) => number;

/**
 * Decodes a payload; `undefined` if any part is malformed. Never throws.
 * @param sender derived from the topic; JSON's `sensor_id` takes precedence
 */
export function decodeReadings(
  payload: Uint8Array,
  format: Pick<PayloadFormat, "form" | "samples">,
  sender: string | undefined,
  stampOf: TimestampLookup,
): readonly Reading[] | undefined {
  const found = parseReadings(payload, format, sender, stampOf);
  const readings = found.filter((one) => one !== undefined);
  return found.length === 0 || readings.length < found.length ? undefined : readings;
}

function parseReadings(
  payload: Uint8Array,
  { form, samples }: Pick<PayloadFormat, "form" | "samples">,
  sender: string | undefined,
  stampOf: TimestampLookup,
): readonly (Reading | undefined)[] {
  if (form === "binary") return parseBinaryReadings(payload, sender, samples);
  if (hasTimestamp(form)) return parseJsonReadings(payload, form, sender, samples);
  const isText = form === "value";
  const value = samples === undefined ? parseNumber(payload, isText) : samples.fromAlone(payload, isText);
  return [sender === undefined || value === undefined ? undefined : reading(sender, stampOf(sender, value), value)];
}

function encodeBinary(readings: readonly Reading[], samples: SampleCodec | undefined): Uint8Array {
  const encoded = readings.map(({ value }) => samples?.bytes(value) ?? encodeFloat(value));
  const bytes = new Uint8Array(encoded.reduce((sum, { length }) => sum + TIME_BYTES + length, 0));
  const view = new DataView(bytes.buffer);
  let at = 0;
  readings.forEach(({ timestampMs }, i) => {
    view.setUint16(at, Math.floor(timestampMs / TWO_POW_32));
    view.setUint32(at + 2, timestampMs % TWO_POW_32);
    bytes.set(encoded[i], at + TIME_BYTES);
    at += TIME_BYTES + encoded[i].length;
  });
  return bytes;
}

function encodeFloat(value: number): Uint8Array {
  const bytes = new Uint8Array(FLOAT_BYTES);
  new DataView(bytes.buffer).setFloat32(0, value);
  return bytes;
}

const NUMBER = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;

function parseNumber(payload: Uint8Array, isText: boolean): number | undefined {
  if (!isText) return payload.length === FLOAT_BYTES ? floatAt(payload, 0) : undefined;
  const text = fromUtf8.decode(payload);
  return NUMBER.test(text) ? Number(text) : undefined;
}

function floatAt(bytes: Uint8Array, at: number): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length).getFloat32(at);
}

function parseBinaryReadings(
  payload: Uint8Array,
  sender: string | undefined,
  samples: SampleCodec | undefined,
): readonly (Reading | undefined)[] {
  const view = new DataView(payload.buffer, payload.byteOffset, payload.length);
  const found: (Reading | undefined)[] = [];
  for (let at = 0; at < payload.length; ) {
    const rest = payload.subarray(at + TIME_BYTES);
    const sample = samples === undefined ? parseLeadingFloat(rest) : samples.fromBytes(rest);
    if (sample === undefined) return [];
    found.push(reading(sender, view.getUint16(at) * TWO_POW_32 + view.getUint32(at + 2), sample.value));
    at += TIME_BYTES + sample.length;
  }
  return found;
}

function parseLeadingFloat(bytes: Uint8Array) {
  return bytes.length < FLOAT_BYTES ? undefined : { value: floatAt(bytes, 0), length: FLOAT_BYTES };
}

function parseJsonReadings(
  payload: Uint8Array,
  form: PayloadForm,
  sender: string | undefined,
  samples: SampleCodec | undefined,
): readonly (Reading | undefined)[] {
  const parsed = parse(payload);
  const parseSample = (encoded: unknown) => (samples === undefined ? encoded : samples.fromJson(encoded));
  return (Array.isArray(parsed) ? parsed : [parsed]).map((one) => {
    if (!isObject(one)) return undefined;
    if (form !== "json") return reading(sender, one.t, parseSample(one.v));
    return reading(one.sensor_id, one.timestamp, parseSample(one[samples?.member ?? "value"]));
  });
}

function parse(payload: BytesWithJson): unknown {
  const written = payload[JSON_SOURCE];
  if (written !== undefined) return written;
  try {
    return JSON.parse(fromUtf8.decode(payload));
  } catch {
    return undefined;
  }
}

function isObject(parsed: unknown): parsed is { readonly [key: string]: unknown } {
  return typeof parsed === "object" && parsed !== null;
}

function reading(origin: unknown, timestampMs: unknown, value: unknown): Reading | undefined {
  if (typeof origin !== "string" || typeof timestampMs !== "number" || typeof value !== "number") return undefined;
  return Number.isSafeInteger(timestampMs) && Number.isFinite(value) ? { origin, timestampMs, value } : undefined;
}
