/** Sweep stores with any number of synthetic results, built without simulating. */
import type { SimulationOutcome } from "../../study/job.ts";
import { type PlannedCell, SweepStore } from "../../study/store/sweep-store.ts";

export const PLANNED = { fingerprint: "plan", code: "code" };
/** Cells that share one network configuration. */
const WORLD_CELLS = 100;

/** Combinations of a node count and a threshold, which only Resonance reads. With several protocols, the first is a baseline. */
export function* madeCells(
  count: number,
  protocols: readonly string[] = ["mqtt", "resonance"],
): Generator<PlannedCell> {
  for (let index = 0; index < count; index++) {
    const nodes = 10 + Math.floor(index / WORLD_CELLS);
    const threshold = ((index % WORLD_CELLS) + 1) / WORLD_CELLS;
    yield {
      index,
      parameters: { "nodes.count": nodes, "protocols.resonance.threshold": threshold },
      world: { key: `world ${nodes}`, settings: { nodes: { count: nodes } } },
      arms: protocols.map((kind) => {
        const entry = kind === "resonance" ? { kind, threshold } : { kind };
        return { key: `${nodes} ${JSON.stringify(entry)}`, protocol: kind, kind, entry };
      }),
    };
  }
}

/** Seed names as sweeps generate them: "hall", "hall/2" … */
export function madeSeeds(count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => (i === 0 ? "hall" : `hall/${i + 1}`));
}

/** A synthetic result, deterministic and different for each arm and seed. */
export function madeResult(
  arm: { readonly id: number; readonly entry: string },
  seed: string,
  metrics: object,
): SimulationOutcome {
  let hash = 2166136261; // FNV-1a
  for (const letter of arm.entry + seed) hash = Math.imul(hash ^ letter.charCodeAt(0), 16777619) >>> 0;
  const energyJ = 100 + hash / 2 ** 32;
  const digest = hash.toString(16).padStart(16, "0");
  return { arm: arm.id, seed, tookS: 0.1, digest, metrics: { ...metrics, energyJ }, notes: [], readsTruth: false };
}

/** A store with a plan, and all its results. */
export async function madeStore(
  path: string,
  cells: Iterable<PlannedCell>,
  seeds: readonly string[],
  metrics: object = {},
): Promise<SweepStore> {
  const store = await SweepStore.open(path);
  store.plan(cells, PLANNED);
  for (const { seed, arms } of store.missing(PLANNED.code, seeds, 1000)) {
    store.saveResults(
      PLANNED.code,
      "1",
      arms.map((arm) => madeResult(arm, seed, metrics)),
    );
  }
  return store;
}
