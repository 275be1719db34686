// Synthetic vibration of a rolling bearing. BPFO and BPFI are the ball-pass frequencies of the outer and inner race; an order is a
// multiple of the shaft rate, and a burst is one block of samples.

import { createHash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { streamKey } from "../../../../models/base/random.ts";
import { sensors } from "../../../../models/sensor/catalogue.ts";
import {
  BALL_PASS_ORDERS,
  drawMachine,
  shaftHz,
  synthesiseBurst,
} from "../../../../models/sensor/signal/bearing-vibration.ts";
import { defaultsOf } from "../../../support/defaults.ts";
import { MINUTE, noFiles } from "../support.ts";

const RATE_HZ = 4000;
/** The Case Western Reserve University's figures for its SKF 6205 bearing, in multiples of the shaft rate. */
const [BPFO, BPFI] = [3.5848, 5.4152];

/** The RMS amplitude at a multiple of the shaft rate over twenty bursts, of the waveform or of its squared envelope. */
function spectrumOf(machine, state, { isEnvelope }) {
  const condition = { state, severity: 0.8, load: 0.6 };
  const bursts = Array.from({ length: 20 }, (_, burst) => {
    const samples = new Float32Array(2048);
    synthesiseBurst(machine, condition, streamKey(String(burst), "sensor"), RATE_HZ, samples);
    // The difference removes the shaft tones.
    const series = isEnvelope ? samples.subarray(1).map((one, n) => (one - samples[n]) ** 2) : samples;
    const mean = series.reduce((sum, one) => sum + one) / series.length;
    return series.map((one, n) => (one - mean) * Math.sin((Math.PI * n) / series.length) ** 2);
  });
  return (order) => {
    const step = (2 * Math.PI * order * shaftHz(machine, condition.load)) / RATE_HZ;
    const power = (series, wave) => series.reduce((sum, one, n) => sum + one * wave(step * n), 0) ** 2;
    return Math.sqrt(bursts.reduce((sum, series) => sum + power(series, Math.cos) + power(series, Math.sin), 0));
  };
}

describe("the vibration of a bearing", () => {
  it("has the published ball-pass frequencies", () => {
    expect(BALL_PASS_ORDERS["outer-race"]).toBeCloseTo(BPFO, 4);
    expect(BALL_PASS_ORDERS["inner-race"]).toBeCloseTo(BPFI, 4);
  });

  describe.each(["a", "b", "c"])("on machine %s", (name) => {
    const machine = drawMachine(streamKey(name, "sensor"));
    /** The orders at which the envelope spectrum is three times above its surroundings. */
    const linesOf = (state) => {
      const amplitudeAt = spectrumOf(machine, state, { isEnvelope: true });
      const orders = [BPFO, 2 * BPFO, BPFO - 1, BPFI - 1, BPFI, BPFI + 1];
      return orders.filter(
        (order) => amplitudeAt(order) > 3 * Math.max(amplitudeAt(order - 0.35), amplitudeAt(order + 0.35)),
      );
    };

    it("has envelope lines at BPFO and its harmonic, without sidebands, for an outer-race defect", () => {
      expect(linesOf("outer-race")).toEqual([BPFO, 2 * BPFO]);
    });

    it("has an envelope line at BPFI, with sidebands at the shaft rate, for an inner-race defect", () => {
      expect(linesOf("inner-race")).toEqual([BPFI - 1, BPFI, BPFI + 1]);
    });

    it("has no such line otherwise, and a stronger shaft tone when out of balance", () => {
      expect(linesOf("healthy")).toEqual([]);
      expect(linesOf("imbalance")).toEqual([]);
      const shaftTone = (state) => spectrumOf(machine, state, { isEnvelope: false })(1);
      expect(shaftTone("imbalance")).toBeGreaterThan(3 * shaftTone("healthy"));
    });
  });
});

describe("the bearing sensor", () => {
  const build = (settings = {}) => sensors.bearing.build(defaultsOf(sensors.bearing.parameters, settings), noFiles);
  /** A hash of the samples of the bursts with these indices. */
  const digestOf = ({ signal }, windows) => {
    const [hash, samples] = [createHash("sha256"), new Float32Array(signal.length)];
    for (const window of windows) {
      signal.read(window, samples);
      hash.update(samples);
    }
    return hash.digest("hex").slice(0, 16);
  };

  it("has all four states in both training and held-out recordings, and is declared synthetic", () => {
    const { signal, signalLabels, assumptions } = build();
    for (const heldOut of [true, false]) {
      const recordings = signal.recordings.filter(({ isHeldOut }) => isHeldOut === heldOut);
      const states = recordings.flatMap(({ first, count }) =>
        Array.from({ length: count }, (_, i) => signalLabels.stateOf(first + i)),
      );
      // 12 recordings are held out, and 24 are for training.
      expect(recordings).toHaveLength(heldOut ? 12 : 24);
      expect(new Set(states).size).toBe(4);
    }
    expect(assumptions(1).join()).toContain("synthetic");
  });

  it("produces the exact samples that stored models were trained on, for any pool size", () => {
    const windows = [0, 100, 479, 480, 700];
    expect(digestOf(build(), windows)).toMatchInlineSnapshot(`"751ec443e16153b0"`);
    expect(digestOf(build({ machines: 2 }), windows)).toBe(digestOf(build(), windows));
    expect(digestOf(build({ seed: 2 }), windows)).not.toBe(digestOf(build(), windows));
  });

  it("refuses overlapping bursts and an oversized pool", () => {
    expect(() => build({ every: 100_000 })).toThrow(expect.objectContaining({ path: "every" }));
    expect(() => build({ recorded: 1e6 * MINUTE })).toThrow(expect.objectContaining({ path: "recorded" }));
  });
});
