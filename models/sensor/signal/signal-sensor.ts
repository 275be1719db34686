/** What sensors of windows share: window lengths, the split into training and held-out groups, and the replay of the latter. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { setting } from "../../base/parameters.ts";
import { deriveKey, streamKey, uniform, uniformBelow } from "../../base/random.ts";
import { SettingError } from "../../base/setting-error.ts";
import { type SignalWindows, stateOfValue, type WindowLabels } from "../../base/signal-windows.ts";
import { sumBy } from "../../base/sums.ts";
import { US_PER_S } from "../../base/units.ts";
import { didYouMean, quoted, quotedList, shortList } from "../../data/table/name-text.ts";
import { periodicTimes, seriesSpan } from "../periodic-times.ts";
import type { Sensor } from "../sensor.ts";

export const heldOutParameter = setting({
  type: "list",
  minimumLength: 1,
  of: {
    type: "one-of",
    doc: "A group.",
    options: [
      { type: "text", doc: "Its name." },
      { type: "integer", doc: "Its number." },
    ],
  },
  optional: true,
  doc: "The groups that nodes replay; models are trained on the others. A name that ends in / selects all groups that begin with it. Default: the first, fourth, seventh … in natural order.",
});

/**
 * Returns the held-out groups.
 * @param groups distinct names
 * @throws SettingError for an unknown group, or if none is left for training
 */
export function selectHeldOut(
  groups: readonly string[],
  requested: readonly (string | number)[] | undefined,
): ReadonlySet<string> {
  const sorted = groups.map((name) => ({ name, key: naturalKey(name) })).sort((a, b) => (a.key < b.key ? -1 : 1));
  const names = sorted.map(({ name }) => name);
  const expand = (entry: string) => {
    const within = entry.endsWith("/") && !names.includes(entry) ? names.filter((name) => name.startsWith(entry)) : [];
    return within.length > 0 ? within : [entry];
  };
  const heldOut = new Set(requested?.map(String).flatMap(expand) ?? names.filter((_, at) => at % 3 === 0));
  const known = new Set(names);
  const unknown = [...heldOut].find((name) => !known.has(name));
  if (unknown !== undefined)
    throw new SettingError({
      path: "heldOut",
      found: `no windows of a group ${quoted(unknown)}`,
      expected: `some of the groups ${quotedList(names)}`,
      hint: didYouMean(unknown, names, "Write names with leading zeros in quotes."),
    });
  if (heldOut.size < names.length) return heldOut;
  throw new SettingError({
    path: "heldOut",
    found: `all ${names.length} groups`,
    expected: "at least one group left for training",
    hint: "Remove some, or omit heldOut to hold out every third.",
  });
}

/** Sorts "run-2" before "run-10". */
function naturalKey(name: string): string {
  return `${name.replace(/\d+/g, (digits) => digits.padStart(20, "0"))}\0${name}`;
}

/** Our choice: a rate such as 1/30 Hz can only be written rounded. */
const ROUNDING = 0.002;
const MAX_ROUNDING_SAMPLES = 0.05;

/**
 * Converts a time to samples.
 * @throws SettingError at `path` unless it is a whole number of them
 */
export function wholeSamples(path: string, timeUs: number, rateHz: number): number {
  const exact = (timeUs * rateHz) / US_PER_S;
  const samples = Math.round(exact);
  if (Math.abs(exact - samples) <= Math.min(MAX_ROUNDING_SAMPLES, ROUNDING * exact)) return samples;
  // Above 100 kHz, the nearest microsecond may be further off.
  if (Math.round((samples * US_PER_S) / rateHz) === timeUs) return samples;
  const nearest = [Math.floor(exact), Math.ceil(exact)].filter((count) => count > 0);
  throw new SettingError({
    path,
    found: `${timeUs / US_PER_S} s, which is ${Number(exact.toPrecision(6))} samples at ${rateHz} Hz`,
    expected: "a whole number of samples",
    hint: `Use ${nearest.map((count) => `${Math.round((count * US_PER_S) / rateHz) / US_PER_S} s`).join(" or ")}, or give the rate with more digits.`,
  });
}

/** A sensor's windows, before they are replayed. */
export interface LabelledSignal {
  readonly signal: SignalWindows;
  /** Each window's state, or −1. */
  readonly labels: Int16Array;
  readonly periodUs: number;
  readonly diagnostics: readonly Diagnostic[];
  /** The origin of the data, in sentences. */
  readonly origin: readonly string[];
  /** Whether the recordings are replayed in a random order, which is the same for all seeds. */
  readonly isShuffled?: boolean;
}

/**
 * Creates a sensor whose nodes replay the held-out windows in a loop, one per period, each node from its own random window on. The default
 * duration is one loop. A sample's subject is its state plus one.
 */
export function signalSensor({ signal, labels, periodUs, diagnostics, origin, isShuffled }: LabelledSignal): Sensor {
  const heldOut = signal.recordings.filter(({ isHeldOut }) => isHeldOut);
  const loop = new Uint32Array(sumBy(heldOut, ({ count }) => count));
  const orderKey = streamKey("order", "sensor");
  const ordered = isShuffled
    ? heldOut.toSorted((a, b) => uniform(orderKey, a.first) - uniform(orderKey, b.first))
    : heldOut;
  let filled = 0;
  for (const { first, count } of ordered) for (let i = 0; i < count; i++) loop[filled++] = first + i;
  const signalLabels: WindowLabels = { stateOf: (window) => labels[window] };
  const groups = [...new Set(heldOut.map(({ group }) => group))];
  const groupCount = new Set(signal.recordings.map(({ group }) => group)).size;
  return {
    signal,
    signalLabels,
    periodUs,
    durationUs: loop.length * periodUs,
    diagnostics,
    assumptions: () => [
      ...origin,
      `Nodes replay ${loop.length} windows of ${groups.length} held-out group${groups.length === 1 ? "" : "s"} out of ${groupCount} (${shortList(groups)}), one recording after another in a ${isShuffled ? "shuffled " : ""}loop, each node from a random start. Seeds share these recordings, so intervals over seeds do not cover other groups.`,
    ],
    series(_nodeName, _nodeIndex, key, phaseUs, durationUs, site) {
      const offset = uniformBelow(deriveKey(key, "start"), 0, loop.length);
      const windowAt = (ordinal: number) => loop[(offset + ordinal) % loop.length];
      return {
        ...periodicTimes({ periodUs, ...seriesSpan(phaseUs, durationUs, site) }),
        signal,
        windows: undefined,
        read(from, to, values, anomalous) {
          for (let k = from; k < to; k++) values[k - from] = windowAt(k);
          anomalous.fill(0, 0, to - from);
        },
        subjects: {
          at: (ordinal) => labels[windowAt(ordinal)] + 1,
          nameOf: (subject) => signal.states[subject - 1] ?? "",
          isAbout: (value, subject) => stateOfValue(value) + 1 === subject,
        },
      };
    },
  };
}
