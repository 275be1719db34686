/** Networks on which a followed life is compared with direct simulation, and that comparison. */
import { join } from "node:path";
import { loadScenario } from "../../platform/node/load-scenario.ts";
import type { Metrics } from "../../run/result/result.ts";
import { run } from "../../run/run.ts";
import { root } from "../project.ts";
import { cpuSeconds } from "./measure.ts";

export interface LifeNetwork {
  /** In `life-networks`, with one protocol. */
  readonly file: string;
  readonly set?: readonly string[];
}

const OUTAGES = "faults=[{ kind: down, who: gateways, every: 2 d, for: 30 min }]";
const FAILURES = "faults=[{ kind: down, who: all, pick: 1, every: 20 d }]";

/** The first nine shaped the method. */
export const LIFE_NETWORKS = {
  line: { file: "line" },
  leaves: { file: "leaves" },
  trickle: { file: "trickle" },
  grid: { file: "grid" },
  "large-grid": { file: "grid", set: ["seed=2", "nodes.count=100", "nodes.gateways=2", "battery=cr2032"] },
  mesh: { file: "mesh" },
  aware: { file: "aware" },
  flood: { file: "flood" },
  stack: { file: "stack" },
  "grid-outages": { file: "grid", set: [OUTAGES] },
  "mesh-outages": { file: "mesh", set: [OUTAGES] },
  "grid-failures": { file: "grid", set: [FAILURES] },
  "mesh-failures": { file: "mesh", set: [FAILURES] },
  "mesh-jammed": { file: "mesh", set: ["faults=[{ kind: jammed, who: gateways, share: 50 %, at: 20 d, for: 30 d }]"] },
  tsch: { file: "tsch" },
  lorawan: { file: "lorawan" },
  mobile: { file: "mobile" },
  fading: { file: "fading" },
  "slow-fading": { file: "fading", set: ["channel.slowFading.correlationTime=10 d"] },
  rare: { file: "rare" },
} as const satisfies { readonly [name: string]: LifeNetwork };

export interface LifeMarks {
  /** The first death, a tenth, half and all dead; then a tenth, half and all of the service lost. */
  readonly days: readonly number[];
  readonly skippedShare: number;
  readonly cpuS: number;
  /** The digest and energy of the ordinary run, which change with the scenario and the models. */
  readonly fingerprint: string;
}

/** Follows a network's life, with or without skips. */
export function followNetwork({ file, set = [] }: LifeNetwork, skip: boolean): LifeMarks {
  const path = join(root, "src/tools/bench/life-networks", `${file}.yaml`);
  const { scenario, text } = loadScenario(path, { set: [...set, `lifetime={ kind: followed, skip: ${skip} }`] });
  const startS = cpuSeconds();
  const [{ metrics, digest }] = Object.values(run(scenario, text, { ownCode: "trusted" }).result.protocols);
  const skippedShare = 1 - metrics.simulatedDays! / metrics.followedDays!;
  return {
    days: markDays(metrics),
    skippedShare,
    cpuS: cpuSeconds() - startS,
    fingerprint: `${digest} ${metrics.energyJ}`,
  };
}

function markDays({ lifeDays, serviceDays }: Metrics): number[] {
  const { firstDead, tenthDead, median, lastDead } = lifeDays!;
  const { tenthLost, halfLost, allLost } = serviceDays!;
  return [firstDead, tenthDead, median, lastDead!, tenthLost!, halfLost!, allLost!];
}

/** The relative error of each mark. */
export function markErrors(followed: LifeMarks, direct: LifeMarks): number[] {
  return followed.days.map((days, mark) => (days === direct.days[mark] ? 0 : days / direct.days[mark] - 1));
}
