/**
 * Encodes a scenario in the URL fragment, which is never sent to a server. Decoded content is validated as untrusted data. Input files are
 * not included: logs are long and may be private.
 */
import type { Asked, SettingsShown } from "../messages.ts";

const KEY = "#ask=";
const PACKING = "deflate-raw";
/** Our choice: far more than any real scenario needs. */
const LONGEST_LINK = 32_768;
const LONGEST_TEXT = 262_144;
/** Our choice: as many nodes as a page can draw, for a month. */
const MOST_NODES = 2000;
const MOST_DAYS = 31;
const DAY_US = 86_400_000_000;

/** Whether `location.hash` carries a scenario. */
export function bringsScenario(hash: string): boolean {
  return hash.startsWith(KEY);
}

/** Returns the URL fragment for a scenario; `undefined` if it needs files or is too long. */
export async function linkTo({ scenario, set = [], moved, seed, files = {} }: Asked): Promise<string | undefined> {
  const text = new TextEncoder().encode(JSON.stringify({ scenario, set, moved, seed }));
  if (Object.keys(files).length > 0 || text.length > LONGEST_TEXT) return undefined;
  const packed = new Blob([text]).stream().pipeThrough(new CompressionStream(PACKING));
  const bytes = new Uint8Array(await new Response(packed).arrayBuffer());
  const letters = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  const link = KEY + letters.replaceAll("+", "-").replaceAll("/", "_").replace(/=+$/, "");
  return link.length > LONGEST_LINK ? undefined : link;
}

/** Decodes a URL fragment; `undefined` if it is corrupt or too long. */
export async function askedIn(hash: string): Promise<Asked | undefined> {
  if (!bringsScenario(hash) || hash.length > LONGEST_LINK) return undefined;
  try {
    const letters = atob(hash.slice(KEY.length).replaceAll("-", "+").replaceAll("_", "/"));
    const bytes = Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
    const text = await unfolded(new Blob([bytes]).stream().pipeThrough(new DecompressionStream(PACKING)));
    return text === undefined ? undefined : checked(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** Returns `undefined` beyond the size limit, since a short link may decompress to gigabytes. */
async function unfolded(stream: ReadableStream<Uint8Array>): Promise<string | undefined> {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  const reader = stream.getReader();
  let text = "";
  for (let length = 0; ; ) {
    const { done, value } = await reader.read();
    if (done) return text + decoder.decode();
    length += value.length;
    if (length > LONGEST_TEXT) {
      await reader.cancel();
      return undefined;
    }
    text += decoder.decode(value, { stream: true });
  }
}

function checked(data: unknown): Asked | undefined {
  const { scenario, set, moved = 0, seed } = data as { readonly [key: string]: unknown };
  const isText = (one: unknown): one is string => typeof one === "string";
  if (!isText(scenario) || !Array.isArray(set) || !set.every(isText)) return undefined;
  if (seed !== undefined && !isText(seed)) return undefined;
  if (typeof moved !== "number" || !Number.isInteger(moved) || moved < 0 || moved > set.length) return undefined;
  return { scenario, set, ...(moved > 0 && { moved }), ...(seed !== undefined && { seed }) };
}

/** Returns why a linked scenario is too large to simulate, if it is. */
export function tooMuch({ nodes, durationUs }: SettingsShown): string | undefined {
  if ((nodes ?? 0) > MOST_NODES)
    return `It has ${nodes} sensors. Links may bring ${MOST_NODES}: save the scenario, and run it in a terminal.`;
  if ((durationUs ?? 0) > MOST_DAYS * DAY_US)
    return `It runs for ${Math.round(durationUs! / DAY_US)} days. Links may bring ${MOST_DAYS}: save the scenario, and run it in a terminal.`;
  return undefined;
}
