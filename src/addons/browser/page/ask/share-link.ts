/**
 * Encodes a scenario in the URL fragment, which is never sent to a server. Decoded content is validated as untrusted data. Input files are
 * only named, and must be the page's own: logs are long and may be private.
 */
import { US_PER_DAY } from "../../../../../models/base/units.ts";
import type { AdjustableSettings, RunSpec } from "../messages.ts";

const HASH_PREFIX = "#ask=";
const COMPRESSION = "deflate-raw";
const ALPHABET = "base64url";
/** Our choice: far more than any real scenario needs. */
const MAX_LINK_CHARS = 32_768;
const MAX_TEXT_BYTES = 262_144;
/** Our choice: as many nodes as a page can draw, for a month. */
const MAX_NODES = 2000;
const MAX_DAYS = 31;
/** A link's name is saved and quoted in a command, so a path or an option gives way to the default. */
const FILE_NAME = /^[^-./\\\p{C}][^/\\\p{C}]{0,200}\.ya?ml$/iu;

/** Whether `location.hash` carries a scenario. */
export function isShareLink(hash: string): boolean {
  return hash.startsWith(HASH_PREFIX);
}

/** Returns the content of a file that the page carries. */
export type ReadPageFile = (name: string) => Promise<string | undefined>;

/** The names of a scenario's input files that the page does not carry. */
export async function listForeignFiles({ files = {} }: RunSpec, read: ReadPageFile): Promise<readonly string[]> {
  const names = Object.keys(files);
  const own = await Promise.all(names.map(read));
  return names.filter((name, i) => own[i] !== files[name]);
}

/** Returns the URL fragment for a scenario; `undefined` if it needs files that the page lacks, or is too long. */
export async function encodeShareLink(spec: RunSpec, read: ReadPageFile): Promise<string | undefined> {
  const { scenario, name, set = [], moved, seed, seeds, files = {} } = spec;
  const text = new TextEncoder().encode(
    JSON.stringify({ scenario, name, set, moved, seed, seeds, files: Object.keys(files) }),
  );
  if (text.length > MAX_TEXT_BYTES || (await listForeignFiles(spec, read)).length > 0) return undefined;
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream(COMPRESSION));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const link = HASH_PREFIX + bytes.toBase64({ alphabet: ALPHABET, omitPadding: true });
  return link.length > MAX_LINK_CHARS ? undefined : link;
}

/** Decodes a URL fragment; `undefined` if it is corrupt or too long. A file that the page lacks is left out, which the engine then reports. */
export async function decodeShareLink(hash: string, read: ReadPageFile): Promise<RunSpec | undefined> {
  if (!isShareLink(hash) || hash.length > MAX_LINK_CHARS) return undefined;
  try {
    const bytes = Uint8Array.fromBase64(hash.slice(HASH_PREFIX.length), { alphabet: ALPHABET });
    const text = await readLimited(new Blob([bytes]).stream().pipeThrough(new DecompressionStream(COMPRESSION)));
    if (text === undefined) return undefined;
    const data = JSON.parse(text);
    const spec = validateRunSpec(data);
    return spec && { ...spec, ...(await readFiles(data.files, read)) };
  } catch {
    return undefined;
  }
}

/** Returns `undefined` beyond the size limit, since a short link may decompress to gigabytes. */
async function readLimited(stream: ReadableStream<Uint8Array>): Promise<string | undefined> {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  const reader = stream.getReader();
  let text = "";
  for (let length = 0; ;) {
    const { done, value } = await reader.read();
    if (done) return text + decoder.decode();
    length += value.length;
    if (length > MAX_TEXT_BYTES) {
      await reader.cancel();
      return undefined;
    }
    text += decoder.decode(value, { stream: true });
  }
}

async function readFiles(names: unknown, read: ReadPageFile): Promise<Pick<RunSpec, "files">> {
  const files: [string, string][] = [];
  for (const name of new Set(Array.isArray(names) ? names.map(String) : [])) {
    const text = await read(name);
    if (text !== undefined) files.push([name, text]);
  }
  return files.length === 0 ? {} : { files: Object.fromEntries(files) };
}

function validateRunSpec(data: unknown): RunSpec | undefined {
  const { scenario, name, set, moved = 0, seed, seeds } = data as { readonly [key: string]: unknown };
  const isText = (field: unknown): field is string => typeof field === "string";
  if (!isText(scenario) || !Array.isArray(set) || !set.every(isText)) return undefined;
  if (seed !== undefined && !isText(seed)) return undefined;
  if (typeof moved !== "number" || !Number.isInteger(moved) || moved < 0 || moved > set.length) return undefined;
  if (seeds !== undefined && !Number.isInteger(seeds)) return undefined;
  return {
    scenario,
    ...(isText(name) && FILE_NAME.test(name) && { name }),
    set,
    ...(moved > 0 && { moved }),
    ...(seed !== undefined && { seed }),
    ...(typeof seeds === "number" && { seeds }),
  };
}

/** Returns why a linked scenario is too large to simulate, if it is. */
export function checkLinkLimits({ nodes, durationUs }: AdjustableSettings): string | undefined {
  if ((nodes ?? 0) > MAX_NODES)
    return `It has ${nodes} sensors. Links are limited to ${MAX_NODES}: save the scenario and run it in a terminal.`;
  if ((durationUs ?? 0) > MAX_DAYS * US_PER_DAY)
    return `It runs for ${Math.round(durationUs! / US_PER_DAY)} days. Links are limited to ${MAX_DAYS}: save the scenario and run it in a terminal.`;
  return undefined;
}
