/** Traffic generators. To the engine, each is a sensor whose samples are messages, and whose sample value is the payload size in bytes. */

import { formatDuration } from "../base/durations.ts";
import { exponentialFromUniform } from "../base/maths.ts";
import { defineModel, describe, quantity } from "../base/parameters.ts";
import { deriveKey, type RngKey, uniform } from "../base/random.ts";
import { SettingError } from "../base/setting-error.ts";
import { type ArrivalTimes, arrivalParameters, arrivalTimes, renewalTimes } from "./arrival-times.ts";
import { periodicTimes, type SeriesSpan, seriesSpan } from "./periodic-times.ts";
import type { Sensor, Traffic } from "./sensor.ts";

/** A payload starts with its timestamp, by which the receiver's copy is matched to it. */
export const TRAFFIC_BYTES_MIN = 6;
/** The largest UDP payload over IPv4. */
const TRAFFIC_BYTES_MAX = 65_507;
/** How long a saturated node that cannot send waits before it tries again, by its own clock. Our choice. */
export const SATURATED_RETRY_US = 1_000_000;

const size = quantity("size", {
  doc: "Application payload of each message, without any header. Its first 6 bytes are a timestamp.",
  example: "20 B",
  minimum: TRAFFIC_BYTES_MIN,
  maximum: TRAFFIC_BYTES_MAX,
});

const interval = <const D extends string>(doc: D) => quantity("time", { doc, minimum: 1, isTimeScale: true });
const messageGap = <const D extends string>(doc: D) => ({ ...interval(doc), setsEventRate: true, example: "1 min" });

/** @param periodUs the mean time between messages */
function trafficSource(
  traffic: Traffic,
  periodUs: number,
  timesOf: (key: RngKey, span: SeriesSpan) => ArrivalTimes,
): Sensor {
  if (!Number.isInteger(traffic.sizeBytes))
    throw new SettingError({ path: "size", found: `${traffic.sizeBytes} B`, expected: "a whole number of bytes" });
  const read = (from: number, to: number, values: Float64Array, labels: Uint8Array) => {
    values.fill(traffic.sizeBytes, 0, to - from);
    labels.fill(0, 0, to - from);
  };
  return {
    periodUs,
    traffic,
    diagnostics: [],
    series: (_name, _index, key, phaseUs, durationUs, site) => ({
      ...timesOf(key, seriesSpan(phaseUs, durationUs, site)),
      read,
      windows: undefined,
      traffic,
    }),
  };
}

const poisson = defineModel({
  summary: "Messages with exponential gaps: a Poisson process.",
  source: "the traffic of Abramson's analysis of ALOHA (1970) and of LoRaSim (Bor et al., 2016)",
  parameters: describe({ every: messageGap("Mean time between the messages of one node."), size }),
  build: ({ every, size: sizeBytes }): Sensor =>
    trafficSource({ sizeBytes }, every, (key, span) => arrivalTimes({ every, arrivals: "poisson" }, key, span)),
});

const periodic = defineModel({
  summary: "Messages at a constant rate, with optional jitter. nodes.samplingPhase sets the first one.",
  source: "own definition",
  parameters: describe({
    every: messageGap("Time between the messages of one node."),
    // The jitter may not exceed the gap, so it shrinks with it.
    jitter: { ...arrivalParameters.jitter, setsEventRate: true },
    size,
  }),
  build: (settings): Sensor =>
    trafficSource({ sizeBytes: settings.size }, settings.every, (key, span) => arrivalTimes(settings, key, span)),
});

const onOff = defineModel({
  summary: "Bursts of messages at a constant rate, separated by exponential pauses.",
  source: "own definition: a geometric number of messages per burst",
  parameters: describe({
    every: messageGap("Time between messages within a burst."),
    onTime: interval("Mean duration of a burst, which has onTime ÷ every messages on average."),
    offTime: interval("Mean duration of a pause."),
    size,
  }),
  build({ every, onTime, offTime, size: sizeBytes }): Sensor {
    if (onTime < every)
      throw new SettingError({
        path: "onTime",
        found: formatDuration(onTime),
        expected: `at least every, ${formatDuration(every)}`,
        hint: "A burst has at least one message.",
      });
    return trafficSource({ sizeBytes }, (every * (onTime + offTime)) / onTime, (key, span) => {
      const [endKey, pauseKey, startKey] = ["burst end", "pause", "start"].map((name) => deriveKey(key, name));
      return renewalTimes((k) => {
        // The process starts in its steady state.
        const pauses = uniform(endKey, k) < (k === 0 ? offTime / (onTime + offTime) : every / onTime);
        const pauseUs = pauses ? exponentialFromUniform(uniform(pauseKey, k), offTime) : 0;
        return pauseUs + (k > 0 ? every : pauses ? 0 : every * uniform(startKey, 0));
      }, span);
    });
  },
});

const saturated = defineModel({
  summary: "A node generates its next message as soon as its transmit queue is empty.",
  source: "the saturation condition of G. Bianchi, IEEE JSAC 18(3), 2000",
  parameters: describe({ size }),
  // Its instants depend on the protocol, so the series is empty and the engine generates the messages.
  build: ({ size: sizeBytes }): Sensor =>
    trafficSource({ sizeBytes, isSaturated: true }, SATURATED_RETRY_US, (_key, span) =>
      periodicTimes({ periodUs: SATURATED_RETRY_US, ...span, maxSamples: 0 }),
    ),
});

export const trafficGenerators = { poisson, periodic, "on-off": onOff, saturated } as const;
