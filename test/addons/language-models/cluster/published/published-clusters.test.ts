/** Token rates that others measured on real clusters, compared with the simulator and with its analytical estimate ("formula"). */
import { describe, expect, it } from "vitest";
import { fitBandwidth, fitMachine } from "../../../../../src/addons/language-models/cluster/published/machine-fit.ts";
import {
  type Cluster,
  publishedTokensPerS,
} from "../../../../../src/addons/language-models/cluster/published/published-run.ts";
import { publishedRuns } from "../../../../../src/addons/language-models/cluster/published/published-runs.ts";
import { languageModels } from "../../../../../src/addons/language-models/protocol/inference/model-catalogue.ts";
import {
  clusterErrors,
  estimateTokensPerS,
} from "../../../../../src/tools/validation/models/computing/clusters/prediction-errors.ts";
import { simulatedTokensPerS } from "../../../../../src/tools/validation/models/computing/clusters/simulate-cluster.ts";

const singleUserRuns = publishedRuns.filter(({ cluster }) => (cluster.settings.users ?? 1) === 1);

const simulated = new Map<Cluster, number>();

/** Simulates each cluster once for all tests. */
function tokensPerSOf(cluster: Cluster): number {
  if (!simulated.has(cluster)) simulated.set(cluster, simulatedTokensPerS(cluster));
  return simulated.get(cluster)!;
}

describe("published clusters", () => {
  it.each(singleUserRuns)("simulator and formula agree within 5 %%: $row", ({ cluster }) => {
    expect(Math.abs(estimateTokensPerS(cluster) / tokensPerSOf(cluster) - 1)).toBeLessThan(0.05);
  });

  it("have the prediction errors that the validation page states, excluding fitted runs", () => {
    for (const split of ["pipeline", "tensor"] as const) {
      const predicted = singleUserRuns.filter(({ cluster, isFitted }) => cluster.settings.split === split && !isFitted);
      const errors = predicted.map((run) => Math.abs(tokensPerSOf(run.cluster) / publishedTokensPerS(run) - 1));
      const stated = clusterErrors(split);
      expect(stated.runs).toBe(errors.length);
      expect(stated.worst).toBeCloseTo(Math.max(...errors), 0);
      // The stated median is right within 0.05 if at most half of the errors lie beyond that on either side.
      const below = errors.filter((error) => error < stated.median - 0.05);
      const above = errors.filter((error) => error > stated.median + 0.05);
      expect(below.length).toBeLessThanOrEqual(stated.runs / 2);
      expect(above.length).toBeLessThanOrEqual(stated.runs / 2);
    }
  });

  it("have fitted machines that reproduce their measured single-machine speed", () => {
    const [small, large] = [languageModels["llama-3.2-3b"], languageModels["llama-3-70b"]];
    const runs = [
      { model: small, ms: 10 },
      { model: large, ms: 200 },
    ];
    for (const machine of [fitMachine(runs), fitBandwidth(runs[1]!)]) {
      const cluster = {
        machines: [machine],
        network: { network: "gigabit" },
        settings: { split: "one-machine" },
      } as const;
      // 200 ms per token are 5 tokens/s.
      expect(simulatedTokensPerS({ ...cluster, model: large })).toBeCloseTo(5, 2);
    }
  });
});
