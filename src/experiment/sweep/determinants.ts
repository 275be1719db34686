/**
 * What determines a result: the world's settings, the settings that a protocol reads, the content of the files that they
 * name; beside these the seed and the simulation's code. A result is kept under the hash of them, so that no simulation is
 * done twice, however it was asked for.
 */
import { baselineProtocols } from "../../../sim/protocol/baseline/catalogue.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { withoutExampleMarks } from "../../scenario/example-alarms.ts";
import { withFilesAt } from "../../scenario/files.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { keyOfData } from "./canonical.ts";

/** A file that a scenario names: where it says so, what it is called in what is kept, and its content. */
export interface NamedFile {
  readonly path: readonly (string | number)[];
  readonly place: string;
  readonly sha256: string;
}

/** A world without its seed. */
export interface WorldSettings {
  readonly key: string;
  /** A scenario without protocols, as people would write it. */
  readonly settings: FreeSettings;
}

/** One protocol's settings in a world. */
export interface ArmSettings {
  readonly key: string;
  /** Its name in the scenario. */
  readonly protocol: string;
  readonly kind: string;
  /** Its entry under `protocols`, complete. */
  readonly entry: FreeSettings;
}

/** A scenario's world and arms. */
export interface Determinants {
  readonly world: WorldSettings;
  readonly arms: readonly ArmSettings[];
}

/** Takes a scenario apart into what determines its results. */
export function determinantsOf({ readable }: Pick<Scenario, "readable">, files: readonly NamedFile[]): Determinants {
  const byPlace = apart(withFilesAt(readable, files));
  const byContent = apart(
    withFilesAt(
      readable,
      files.map(({ path, sha256 }) => ({ path, place: sha256 })),
    ),
  );
  const world = { key: keyOfData(byContent.world), settings: byPlace.world };
  const arms = Object.entries(byPlace.protocols).map(([protocol, entry]) => ({
    key: keyOfData([world.key, byContent.protocols[protocol]]),
    protocol,
    kind: String(entry.kind),
    entry,
  }));
  return { world, arms };
}

interface Apart {
  readonly world: FreeSettings;
  readonly protocols: { readonly [name: string]: FreeSettings };
}

/** Words about a scenario, its seed, its sweep, what it expects, its verdict and its references determine no result; its encoder only those of protocols that encode. */
function apart(readable: FreeSettings): Apart {
  const { title, description, seed, sweep, repeat, expect, verdict, references, encoder, protocols, ...world } =
    withoutExampleMarks(readable);
  const entries = Object.entries(protocols as { readonly [name: string]: FreeSettings }).map(([name, entry]) => {
    const { encoder: own, ...rest } = entry;
    const used = own ?? encoder;
    return [name, encodes(entry) && used !== undefined ? { ...rest, encoder: used } : rest] as const;
  });
  return { world, protocols: Object.fromEntries(entries) };
}

/** Rivals of Resonance send their samples as they are, unless they are given its filter. */
function encodes({ kind, report }: FreeSettings): boolean {
  return !Object.hasOwn(baselineProtocols, String(kind)) || (report as FreeSettings | undefined)?.kind === "semantic";
}
