/**
 * Cache keys of results: hashes of the World's settings, the protocol's settings and the content of their input files. With the seed and
 * the code hash they identify a result, so nothing is simulated twice.
 */

import { protocolFamilies } from "../../scenario/built-in-catalogues.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { withoutExampleMarks } from "../../scenario/example-alarms.ts";
import { withFilePaths } from "../../scenario/file-references.ts";
import { withoutTitles } from "../../scenario/protocol-titles.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { hasReceivers } from "../../scenario/trained-encoders.ts";
import { hashData } from "./canonical-json.ts";

/** An input file: path of the setting that names it, stored location and content hash. */
export interface NamedFile {
  readonly path: readonly (string | number)[];
  readonly place: string;
  readonly sha256: string;
  readonly lfSha256?: string;
}

/** The hash that identifies an input file in a sweep. It ignores line ends, so that shards from different systems agree. */
export function contentKey({ sha256, lfSha256 }: Pick<NamedFile, "sha256" | "lfSha256">): string {
  return lfSha256 ?? sha256;
}

/** World settings without the seed. */
export interface WorldSettings {
  readonly key: string;
  /** The scenario without protocols, in its written form. */
  readonly settings: FreeSettings;
}

/** One protocol's settings, keyed together with the World's. */
export interface ArmSettings {
  readonly key: string;
  /** Its name in the scenario. */
  readonly protocol: string;
  readonly kind: string;
  /** Its complete entry under `protocols`. */
  readonly entry: FreeSettings;
}

export interface KeyedSettings {
  readonly world: WorldSettings;
  readonly arms: readonly ArmSettings[];
}

/**
 * Splits a scenario into World and arm settings, each with its cache key.
 * @param predatesRounding whether stored float vectors stand for ternary weights, so that equal settings give other results
 */
export function computeCacheKeys(
  { readable }: Pick<Scenario, "readable">,
  files: readonly NamedFile[],
  predatesRounding = false,
): KeyedSettings {
  const byPath = splitSettings(withFilePaths(readable, files));
  const byContent = splitSettings(
    withFilePaths(
      readable,
      files.map(({ path, place, ...hashes }) => {
        // The names in a list of recordings give their states.
        const isListed = path[0] === "sensor" && path[1] === "file" && path.length > 2;
        return { path, place: isListed ? `${contentKey(hashes)} ${place}` : contentKey(hashes) };
      }),
    ),
  );
  // Nodes that are out of range are simulated, whether or not the scenario says so.
  const { outOfRange, ...simulated } = byContent.world;
  const world = { key: hashData(outOfRange === "simulate" ? simulated : byContent.world), settings: byPath.world };
  const arms = Object.entries(byPath.protocols).map(([protocol, entry]) => ({
    key: hashData([world.key, byContent.protocols[protocol], ...(predatesRounding ? ["unrounded"] : [])]),
    protocol,
    kind: String(entry.kind),
    entry,
  }));
  return { world, arms };
}

interface SplitSettings {
  readonly world: FreeSettings;
  readonly protocols: { readonly [name: string]: FreeSettings };
}

/** Drops the keys that affect no result. The encoder is kept only for protocols that encode. */
function splitSettings(readable: FreeSettings): SplitSettings {
  const {
    title,
    description,
    seed,
    sweep,
    find,
    repeat,
    show,
    expect,
    check,
    verdict,
    references,
    tuned,
    encoder,
    protocols,
    ...world
  } = withoutTitles(withoutExampleMarks(readable));
  const entries = Object.entries(protocols as { readonly [name: string]: FreeSettings }).map(([name, entry]) => {
    const { encoder: protocolEncoder, ...rest } = entry;
    const used = protocolEncoder ?? encoder;
    // The receivers of every protocol use a trained encoder's models.
    const isUsed = encodes(entry) || hasReceivers(used);
    return [name, isUsed && used !== undefined ? { ...rest, encoder: used } : rest] as const;
  });
  return { world, protocols: Object.fromEntries(entries) };
}

/** Baselines send raw samples unless they use the semantic filter. */
function encodes({ kind, report }: FreeSettings): boolean {
  return (
    !Object.hasOwn(protocolFamilies.baseline, String(kind)) || (report as FreeSettings | undefined)?.kind === "semantic"
  );
}
