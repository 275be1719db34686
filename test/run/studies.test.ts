// A smoke test of the scenarios in scenarios/studies, most of them shortened to 5 min.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { read, root } from "../../src/tools/project.ts";
import { runShipped } from "../support/scenarios.ts";

const studies = readdirSync(join(root, "scenarios/studies"))
  .filter((file) => file.endsWith(".yaml"))
  .map((file) => file.replace(/\.yaml$/, ""));

const cited = read("scenarios/README.md").match(/(?<=\(studies\/)[\w-]+\.yaml(?=\))/g);

/** Durations for traffic-heavy studies: just long enough for every protocol to generate tokens or forward states. */
const SHORT = {
  cluster: "20 s",
  "cluster-eight-boards": "3 s",
  "cluster-users": "15 s",
  "lost-packet": "15 s",
  precision: "1 min",
};

/** Studies whose warm-up would outlast the shortened run. */
const WITH_WARMUP = [
  "ablation",
  "all-subscribe",
  "deduplication",
  "discovery",
  "filters",
  "gossip",
  "keeping-step",
  "listening",
  "mobility",
  "scale",
  "server-failure",
  "silence-battery",
  "silence-mains",
  "thresholds",
  "topologies",
  "tsch",
];

describe("a shipped study", () => {
  it.each(studies)("%s runs and is linked from the index of examples", (name) => {
    const keepsOwnDuration = /^(published-claims|incidents|cluster|ternary-model)/.test(name);
    const duration = SHORT[name] ?? (keepsOwnDuration ? undefined : "5 min");
    const { protocols } = runShipped(`studies/${name}`, [
      ...(duration === undefined ? [] : [`duration=${duration}`]),
      ...(WITH_WARMUP.includes(name) ? ["warmup=1 min", "nodes.count=4"] : []),
      ...(name === "campus" ? ["warmup=1 min", "nodes.count=4", "nodes.gateways=1", "nodes.bootSpread=10 s"] : []),
    ]);
    // Sensor studies take samples; language-model studies generate tokens.
    for (const { metrics } of Object.values(protocols))
      expect(metrics.samples || metrics.tokensPerS).toBeGreaterThan(0);
    expect(cited).toContain(`${name}.yaml`);
  });
});
