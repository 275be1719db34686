/** Builds the scripts of pages that simulate. */
import { resolve } from "node:path";
import { packed } from "../../reports/page/packed.ts";
import { embeddable, hashOf } from "../../reports/page/policy.ts";
import { notices, packagesOf } from "./bundle.ts";
import { classicScript, engineChunk, type PageKind } from "./live.ts";

export interface PageParts {
  /** The bootstrap script of every page. */
  readonly starter: string;
  /** For result pages. */
  readonly results: Unpacked;
  /** For the standalone page, which also accepts logs, meshes and scenarios. */
  readonly own: Unpacked;
}

/** The payload that the starter unpacks. */
export interface Unpacked {
  /** Hash of the page script, for the content security policy. */
  readonly hash: string;
  /** The page script and the worker engine, encoded by `packed`. */
  readonly packed: { readonly live: string; readonly engine: string };
}

const STARTER = "../live/page/starter.ts";
const LIVE: { readonly [page in PageKind]: string } = {
  results: "../live/page/live.ts",
  own: "../live/page/own-live.ts",
};

const chunkOf = (source: string) => classicScript({ input: resolve(import.meta.dirname, source) });

/**
 * Bundles and packs all page scripts.
 * @throws Error if bundling fails
 */
export async function makePageParts(): Promise<PageParts> {
  const [starter, results, own] = await Promise.all([chunkOf(STARTER), unpackedOf("results"), unpackedOf("own")]);
  return { starter: embeddable(starter.code), results, own };
}

async function unpackedOf(page: PageKind): Promise<Unpacked> {
  const [parts, engine] = await Promise.all([chunkOf(LIVE[page]), engineChunk(page)]);
  const licences = notices(packagesOf([parts, engine])).replaceAll("*/", "* /");
  const live = embeddable(`/*! What others wrote of this page's simulator:\n\n${licences}*/\n${parts.code}`);
  return { hash: hashOf(live), packed: { live: packed(live), engine: packed(engine.code) } };
}
