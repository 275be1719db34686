import { describe, expect, it } from "vitest";
import { diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { metricValue } from "../../../src/run/metrics/metric-value.ts";
import { withLevelAfterRuns } from "../../../src/run/result/predictions.ts";
import { DiagnosticTally } from "../../../src/study/diagnostic-tally.ts";
import { withDiagnostics } from "../../../src/study/diagnostics.ts";
import type { Study } from "../../../src/study/study.ts";
import { runText } from "../../support/scenarios.ts";

const TEXTS = `title: A high threshold
duration: 2 h
nodes: { count: 2 }
topology: complete
sensor: { kind: text, machine: { every: 1 min, fault: { every: 20 min, lasts: 3 min } } }
encoder: { kind: letter-grams }
audience: sink
protocols: { resonance: { threshold: 0.9 } }
`;

describe("a prediction", () => {
  it.each([
    ["note", "20 min", true],
    ["warning", "900 d", false],
  ])("of missed events is a %s after a run with a fault every %s", (level, every, isMeasured) => {
    const { diagnostics, protocols } = runText(TEXTS, [`sensor.machine.fault.every=${every}`]);
    expect(metricValue(protocols.resonance.metrics, "missedAlarms") !== undefined).toBe(isMeasured);
    expect(diagnostics.filter(({ code }) => code === "high-threshold")).toMatchObject([{ level }]);
  });

  it("is replaced only by its own metric, and a finding by none", () => {
    const levelOf = (code, run) => withLevelAfterRuns(diagnose(code, ""), [run]).level;
    expect(levelOf("few-spare-anchors", { alignedShare: 1 })).toBe("note");
    expect(levelOf("few-spare-anchors", { alignedShare: null, accuracy: 1 })).toBe("warning");
    expect(levelOf("smoothed-samples", { accuracy: 1 })).toBe("note");
    expect(levelOf("weak-links", { deliveryRatio: 1 })).toBe("warning");
  });

  it("is a note for each row of a sweep in which any seed measured its metric", () => {
    const tally = new DiagnosticTally();
    const shares = { some: [null, 1], none: [null, null] };
    const arms = Object.entries(shares).map(([id, own], cell) => {
      const worlds = own.map((alignedShare) => ({ alignedShare }));
      for (const [at, run] of worlds.entries())
        tally.add(id, at, { cell, seed: `${at}` }, [withLevelAfterRuns(diagnose("few-spare-anchors", ""), [run])]);
      return { id, protocol: "p", circumstances: { "nodes.count": cell }, choices: {}, worlds };
    });
    const { diagnostics } = withDiagnostics({ arms, axes: [], seeds: [] } as unknown as Study, tally);
    expect(diagnostics).toMatchObject([
      { level: "note", values: { arms: ["some"], runs: 2 } },
      { level: "warning", values: { arms: ["none"], runs: 2 } },
    ]);
  });
});
