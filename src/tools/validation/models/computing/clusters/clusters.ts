/** Published measurements of language models on several machines. */
import { MS_PER_S } from "../../../../../../models/base/units.ts";
import { publishedRuns } from "../../../../../addons/language-models/cluster/published/published-runs.ts";
import type { PublishedModel } from "../../../published.ts";
import { simulatedTokensPerS } from "./simulate-cluster.ts";

export const clusters: PublishedModel = {
  name: "clusters",
  tags: { protocol: "inference" },
  title: "Clusters: one language model on several machines",
  about:
    "Each cluster is simulated. What a machine takes is known from runs of one machine alone, with the same program. Networks are those that scenarios can name: gigabit between small boards, Thunderbolt with RDMA between Mac Studios. Rows marked as fitted have set what a program takes to hand a state on; all others are predicted. Too fast is less, where the unit is milliseconds, and more, where it is tokens per second.",
  rows: publishedRuns.map(({ row, published, unit, source, cluster, isFitted, reason }) => ({
    ...{ row, published, unit, source, kind: isFitted ? "fitted" : "measured" },
    ...(reason !== undefined && { reason }),
    outcome: unit === "ms/token" ? "tokenTime" : "tokenRate",
    ours: () => {
      const tokensPerS = simulatedTokensPerS(cluster);
      return unit === "ms/token" ? MS_PER_S / tokensPerS : tokensPerS;
    },
  })),
};
