/** Simulates the arms of an answer on seeds that the answer did not use. */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse, stringify } from "yaml";
import { codeIdentity } from "../../bundle/code-identity.ts";
import { sweep } from "../../features/sweep/run-sweep.ts";
import type { Arm, Measures } from "../../study/study.ts";
import type { Runs } from "./fresh.ts";

/** A scenario as it is written. */
type Tree = { readonly [name: string]: unknown };

export interface FreshOptions {
  /** The scenario of the answer; its `sweep`, `repeat` and seeds are ignored. */
  readonly scenario: string;
  /** A log in place of the scenario's; all of it is simulated. */
  readonly log?: string;
  /** Cache folder for results. */
  readonly folder: string;
}

/** Number of fresh seeds per answer. */
const SEED_COUNT = 20;
/** No answer uses it. */
const SEED = "fresh";
const WORKERS = 2;

/** The results on fresh seeds, by arm id. @throws Error if a simulation failed */
export async function simulateFreshSeeds(
  arms: readonly Arm[],
  options: FreshOptions,
): Promise<ReadonlyMap<string, Runs>> {
  const found = new Map<string, Runs>();
  const groups = Map.groupBy(arms, ({ choices, circumstances }) =>
    JSON.stringify(Object.entries({ ...choices, ...circumstances }).filter(([path]) => !isOfProtocol(path))),
  );
  for (const group of groups.values()) {
    const scenario = stringify(scenarioOf(group, options));
    const log = options.log === undefined ? "" : readFileSync(options.log, "utf8");
    const key = createHash("sha256").update(scenario).update(log).digest("hex").slice(0, 16);
    const folder = join(options.folder, key);
    mkdirSync(folder, { recursive: true });
    const file = join(folder, "asked.yaml");
    writeFileSync(file, scenario);
    const request = { file, seed: SEED, set: [], seeds: SEED_COUNT };
    const { study } = await sweep(request, folder, await codeIdentity(), { workers: WORKERS });
    for (const { id } of group) {
      const worlds = study.arms.find(({ protocol }) => protocol === nameOf(id))?.worlds ?? [];
      if (worlds.length < SEED_COUNT || worlds.includes(undefined))
        throw new Error(
          `The fresh runs of ${file} are incomplete: ${study.failures[0] ?? `there is no ${nameOf(id)}`}`,
        );
      found.set(id, worlds as readonly Measures[]);
    }
  }
  return found;
}

/** The scenario with these arms alone, each a protocol of its own. */
function scenarioOf(arms: readonly Arm[], { scenario, log }: FreshOptions): Tree {
  const { sweep: _sweep, repeat: _repeat, ...whole } = parse(readFileSync(scenario, "utf8")) as Tree;
  const written = log === undefined ? whole : withLog(whole, log);
  const [first] = arms;
  const world = Object.entries({ ...first!.choices, ...first!.circumstances }).filter(([path]) => !isOfProtocol(path));
  const settled = world.reduce((all, [path, value]) => changed(all, path.split("."), value), written);
  const protocols = arms.map(({ id, protocol, kind, choices }) => {
    const own = Object.entries(choices).filter(([path]) => path.startsWith(`protocols.${protocol}.`));
    const all = own.reduce((all, [path, value]) => changed(all, path.split("."), value), written);
    return [nameOf(id), { kind, ...((all.protocols as Tree)[protocol] as Tree | null) }];
  });
  return { ...settled, protocols: Object.fromEntries(protocols) };
}

/** Replays the whole log. */
function withLog({ duration: _part, sensor, ...others }: Tree, log: string): Tree {
  const { parts: _parts, ...whole } = sensor as Tree;
  return { ...others, sensor: { ...whole, file: resolve(log) } };
}

function isOfProtocol(path: string): boolean {
  return path.startsWith("protocols.");
}

/** Names begin with a letter. */
function nameOf(id: string): string {
  return `arm-${id}`;
}

/** The settings with another value at a path. */
function changed(settings: Tree, [name, ...rest]: readonly string[], value: unknown): Tree {
  if (name === undefined) return settings;
  const inner = rest.length === 0 ? value : changed((settings[name] ?? {}) as Tree, rest, value);
  return { ...settings, [name]: inner };
}
