/**
 * The default trained encoder on the HAPT recordings of human activity (J. Reyes-Ortiz, D. Anguita, L. Oneto, X. Parra; UCI 341), reduced
 * to 25 Hz. A window is 2 s of accelerometer samples, and a group is one person. The sweep compares protocols (`arms`) at equal accuracy.
 */
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { sweep, train } from "../../src/index.ts";
import { compareAt } from "../../src/study/matched-comparison.ts";

const file = resolve(process.env.RESONANCE_DATA ?? "", "windows/hapt.csv.gz");
const hasData = process.env.RESONANCE_DATA !== undefined && existsSync(file);
const skipNote = hasData ? "" : "(skipped: RESONANCE_DATA, the folder that holds windows/, is not set)";

it.skipIf(!hasData)(
  `a ternary encoder classifies 85 % of the windows of held-out people, with more messages than labels and fewer than deadbands ${skipNote}`,
  async () => {
    const directory = mkdtempSync(join(tmpdir(), "resonance-hapt-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const columns = { channels: ["x", "y", "z"], node: "run", group: "group", state: "state" };
    const scenario = {
      ...{ title: "HAPT", seed: "a", nodes: { count: 1 }, topology: "line", protocols: { resonance: null } },
      sensor: { kind: "windows", file, rate: "25 Hz", window: "2 s", every: "1 s", ...columns },
      encoder: { kind: "trained", dimensions: 16, weights: "ternary", model: "encoder.json" },
    };
    const [{ scores, heldOut }] = (await train(scenario, { directory })).models;
    expect(heldOut.groups).toHaveLength(10);
    for (const { accuracy } of Object.values(scores)) expect(accuracy).toBeGreaterThanOrEqual(0.85);

    const rivals = {
      protocols: {
        channels: { kind: "deadband", of: "channels", delta: 1 },
        features: { kind: "deadband", of: "features", delta: 1 },
        resonance: { vector: "i8" },
        "label-on-change": { margin: 0.8 },
      },
      sweep: {
        "protocols.channels.delta": [0.6, 1],
        "protocols.features.delta": [0.3, 0.7, 1],
        "protocols.resonance.threshold": [0.1, 0.35, 0.5],
        "protocols.label-on-change.margin": [0.8, 0.95, 0.99],
      },
    };
    const { at, study } = await sweep({ ...scenario, ...rivals }, { directory, workers: 1 });
    const [{ arms }] = compareAt(study, { metric: "accuracy", value: 0.85 }).matched.comparison.groups;
    expect(at.metric).toBe("accuracy");
    expect(at.value).toBeGreaterThanOrEqual(0.83);
    // `rivals.protocols` is in the expected order, from most messages to fewest.
    const byMessages = arms.toSorted((a, b) => b.estimates.transmissions.mean - a.estimates.transmissions.mean);
    expect(byMessages.map(({ protocol }) => protocol)).toEqual(Object.keys(rivals.protocols));
  },
  900_000,
);
