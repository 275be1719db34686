/** Simulates what an answer speaks of in worlds that it never saw. */
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parse, stringify } from "yaml";
import { codeIdentity } from "../../../../src/bundle/code-identity.ts";
import { sweep } from "../../../../src/features/sweep/run-sweep.ts";
import type { Arm, Measures } from "../../../../src/study/study.ts";
import type { Worlds } from "./fresh.ts";

/** A scenario as it is written. */
type Tree = { readonly [name: string]: unknown };

export interface FreshOptions {
  /** The scenario that the answer is about; what it says of `sweep`, `repeat` and seeds does not count. */
  readonly scenario: string;
  /** A log in place of the scenario's; all of it is simulated. */
  readonly log?: string;
  /** Where results are kept: what is there is not simulated again. */
  readonly folder: string;
}

/** Worlds that judge each answer. */
const WORLDS = 20;
/** No answer uses it. */
const SEED = "fresh";
const WORKERS = 2;

/** The arms' results in fresh worlds, by the ids of the arms. @throws Error where a simulation failed */
export async function freshWorlds(arms: readonly Arm[], options: FreshOptions): Promise<ReadonlyMap<string, Worlds>> {
  const found = new Map<string, Worlds>();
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
    const request = { file, seed: SEED, set: [], seeds: WORLDS };
    const { study } = await sweep(request, folder, await codeIdentity(), { workers: WORKERS });
    for (const { id } of group) {
      const worlds = study.arms.find(({ protocol }) => protocol === nameOf(id))?.worlds ?? [];
      if (worlds.length < WORLDS || worlds.includes(undefined))
        throw new Error(`Fresh worlds of ${file} are incomplete: ${study.failures[0] ?? `there is no ${nameOf(id)}`}`);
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

/** Reads a log from its begin to its end. */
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
