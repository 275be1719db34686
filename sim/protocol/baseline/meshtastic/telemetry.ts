/** A reading as `Telemetry` with `EnvironmentMetrics` (telemetry.proto), in the first field, timestamped in whole seconds. */
import { EventError } from "../../mesh/event-error.ts";
import { FIXED_32, LENGTH_DELIMITED, readFields, fieldTag } from "../../mesh/protobuf-fields.ts";

export interface TelemetryReading {
  /** Seconds since the Unix epoch, 32 bits. */
  readonly timeS: number;
  /** Rounded to single precision. */
  readonly value: number;
}

const TIME = fieldTag(1, FIXED_32);
const ENVIRONMENT = fieldTag(3, LENGTH_DELIMITED);
const FIRST_VALUE = fieldTag(1, FIXED_32);
const READING_BYTES = 12;
const METRICS_BYTES = 5;

export function encodeReading({ timeS, value }: TelemetryReading): Uint8Array {
  const bytes = new Uint8Array(READING_BYTES);
  const view = new DataView(bytes.buffer);
  bytes[0] = TIME;
  view.setUint32(1, timeS, true);
  bytes[5] = ENVIRONMENT;
  bytes[6] = METRICS_BYTES;
  bytes[7] = FIRST_VALUE;
  view.setFloat32(8, value, true);
  return bytes;
}

/** Decodes a reading; `undefined` for other telemetry or malformed input. */
export function decodeReading(payload: Uint8Array): TelemetryReading | undefined {
  let timeS = 0;
  let value: number | undefined;
  try {
    readFields(payload, (tag, reader) => {
      if (tag === TIME) timeS = reader.fixed32();
      else if (tag === ENVIRONMENT) value = decodeFirstValue(reader.bytes());
      else return false;
      return true;
    });
  } catch (error) {
    if (error instanceof EventError) return undefined;
    throw error;
  }
  return value === undefined || !Number.isFinite(value) ? undefined : { timeS, value };
}

function decodeFirstValue(metrics: Uint8Array): number | undefined {
  let value: number | undefined;
  readFields(metrics, (tag, reader) => {
    if (tag !== FIRST_VALUE) return false;
    value = reader.float();
    return true;
  });
  return value;
}
