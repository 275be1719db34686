/** Synthetic sensor: bursts of vibration from a pool of machines whose faults come, grow and are repaired. */
import { exp, exponentialFromUniform } from "../../base/maths.ts";
import { defineModel, describe, integer, quantity } from "../../base/parameters.ts";
import { deriveKey, normal, type RngKey, streamKey, uniform, uniformBelow } from "../../base/random.ts";
import { SettingError } from "../../base/setting-error.ts";
import type { SignalWindows } from "../../base/signal-windows.ts";
import { US_PER_S } from "../../base/units.ts";
import { lazily } from "../alarm-windows.ts";
import type { Sensor, SensorContext } from "../sensor.ts";
import { BEARING_STATES, type Condition, drawMachine, MAX_RESONANCE_HZ, synthesiseBurst } from "./bearing-vibration.ts";
import { heldOutParameter, selectHeldOut, signalSensor, wholeSamples } from "./signal-sensor.ts";

const SOURCE =
  "McFadden and Smith, J. Sound Vib. 96(1), 1984; Randall and Antoni, Mech. Syst. Signal Process. 25(2), 2011";
const POOL_SOURCE = "own choice: a pool that is generated in about a second";

const parameters = describe({
  machines: integer({
    minimum: 2,
    maximum: 10_000,
    default: 36,
    source: POOL_SOURCE,
    doc: "Machines in the pool, named machine-1 and so on; each is a group and a recording.",
  }),
  recorded: quantity("time", {
    minimum: 1,
    default: "40 min",
    source: POOL_SOURCE,
    doc: "Length of each machine's recording.",
  }),
  rate: quantity("frequency", {
    exclusiveMinimum: 2 * MAX_RESONANCE_HZ,
    default: "4 kHz",
    source: "own choice: above twice the highest resonance",
    doc: "Sampling rate within a burst.",
  }),
  window: quantity("time", {
    minimum: 1,
    default: "128 ms",
    source: "own choice: 512 samples, about three revolutions",
    doc: "Length of a burst; a whole number of samples.",
  }),
  every: quantity("time", {
    isTimeScale: true,
    minimum: 1,
    default: "5 s",
    source: "own choice",
    doc: "From one burst to the next; at least window.",
  }),
  lasts: quantity("time", {
    setsEventRate: true,
    isTimeScale: true,
    minimum: 1,
    default: "5 min",
    source: "own choice: far shorter than in real machines, so that a short run has many changes",
    doc: "Mean duration of a fault, and of the healthy time between two (exponential).",
  }),
  seed: integer({
    minimum: 0,
    default: 1,
    source: "own choice",
    doc: "Seed of the pool. The scenario's seed does not change it, so that one trained model serves all runs.",
  }),
  heldOut: heldOutParameter,
});

/** Our choice: 1 GB as float32, and half a minute to generate. */
const MAX_SAMPLES = 250e6;
const MAX_WINDOWS = 4e6;

/** The catalogue entry `bearing`. See {@link signalSensor}. */
export const bearing = defineModel({
  summary: "Synthetic vibration of machines that are healthy, out of balance, or have a bearing defect",
  source: SOURCE,
  parameters,
  build({ machines, recorded, rate: rateHz, window, every, lasts, seed, heldOut }, _context: SensorContext): Sensor {
    const length = wholeSamples("window", window, rateHz);
    const hop = wholeSamples("every", every, rateHz);
    const count = Math.ceil(recorded / every);
    if (hop < length)
      throw new SettingError({
        path: "every",
        found: `${every / US_PER_S} s`,
        expected: "at least window, since bursts do not overlap",
      });
    if (machines * count > Math.min(MAX_WINDOWS, MAX_SAMPLES / length))
      throw new SettingError({
        path: "recorded",
        found: `${machines * count} bursts of ${length} samples in the pool`,
        expected: `at most ${MAX_WINDOWS / 1e6} million bursts and ${MAX_SAMPLES / 1e6} million samples`,
        hint: "Use fewer machines or shorter recordings; nodes replay them in a loop.",
      });
    const names = Array.from({ length: machines }, (_, at) => `machine-${at + 1}`);
    const replayed = selectHeldOut(names, heldOut);
    const labels = new Int16Array(machines * count);
    // Waveforms are generated on first use, since a run needs only the held-out machines.
    const waveforms = names.map((name, at) => {
      const key = deriveKey(streamKey(`bearing/${seed}`, "sensor"), name);
      const conditions = drawConditions(key, count, every, lasts);
      labels.set(
        conditions.map(({ state }) => BEARING_STATES.indexOf(state)),
        at * count,
      );
      return lazily(() => synthesiseRecording(key, conditions, rateHz, length));
    });
    const signal: SignalWindows = {
      ...{ channels: ["acceleration"], rateHz, length, hop, count: labels.length, states: BEARING_STATES },
      recordings: names.map((name, at) => ({
        name,
        group: name,
        isHeldOut: replayed.has(name),
        first: at * count,
        count,
      })),
      read(burst, into) {
        const from = (burst % count) * length;
        into.set(waveforms[Math.floor(burst / count)]().subarray(from, from + length));
      },
    };
    const origin = [
      `The data are synthetic: vibration by the bearing model of McFadden and Smith (1984), with amplitudes of our choice. A state lasts ${lasts / US_PER_S} s on average; real faults are far rarer and last far longer.`,
    ];
    return signalSensor({ signal, labels, periodUs: every, diagnostics: [], origin });
  },
});

/** Our choices. A fault grows linearly from its first severity to its last; the load wanders around the machine's own mean. */
const FIRST_SEVERITY = [0.1, 0.5] as const;
const MEAN_LOAD = [0.4, 0.8] as const;
const LOAD_DEVIATION = 0.15;
const LOAD_TIME_CONSTANT_US = 120 * US_PER_S;

/** A machine's condition at each burst: healthy stretches alternate with one of the three faults. */
function drawConditions(machineKey: RngKey, count: number, everyUs: number, lastsUs: number): Condition[] {
  const key = deriveKey(machineKey, "faults");
  const loadKey = deriveKey(machineKey, "load");
  let ordinal = 0;
  const between = (low: number, high: number) => low + (high - low) * uniform(key, ordinal++);
  const meanLoad = between(...MEAN_LOAD);
  const memory = exp(-everyUs / LOAD_TIME_CONSTANT_US);
  const conditions: Condition[] = [];
  let drift = normal(loadKey, 0);
  for (let isFaulty = between(0, 1) < 0.5; conditions.length < count; isFaulty = !isFaulty) {
    const bursts = Math.max(1, Math.round(exponentialFromUniform(between(0, 1), lastsUs) / everyUs));
    const state = BEARING_STATES[isFaulty ? 1 + uniformBelow(key, ordinal++, BEARING_STATES.length - 1) : 0];
    const first = between(...FIRST_SEVERITY);
    const last = between(first, 1);
    for (let i = 0; i < bursts && conditions.length < count; i++) {
      const load = Math.min(1, Math.max(0, meanLoad + LOAD_DEVIATION * drift));
      conditions.push({ state, severity: isFaulty ? first + ((last - first) * i) / bursts : 0, load });
      drift = memory * drift + Math.sqrt(1 - memory * memory) * normal(loadKey, conditions.length);
    }
  }
  return conditions;
}

function synthesiseRecording(
  key: RngKey,
  conditions: readonly Condition[],
  rateHz: number,
  length: number,
): Float32Array {
  const machine = drawMachine(deriveKey(key, "machine"));
  const samples = new Float32Array(conditions.length * length);
  conditions.forEach((condition, burst) => {
    const into = samples.subarray(burst * length, (burst + 1) * length);
    synthesiseBurst(machine, condition, deriveKey(key, `burst-${burst}`), rateHz, into);
  });
  return samples;
}
