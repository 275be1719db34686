/** Builds the scripts of pages that simulate. */
import { resolve } from "node:path";
import { gzip } from "libdeflate";
import { cspHash, escapeInlineScript } from "../../../../reports/page/content-security-policy.ts";
import { bundledPackages, licenceNotices } from "../../../bundle/bundle.ts";
import { encodeBase85 } from "../embed/base85.ts";
import { classicScript, engineChunk, type PageKind } from "./page-engine.ts";

export interface PageParts {
  /** The bootstrap script of every page. */
  readonly starter: string;
  /** For result pages. */
  readonly results: PackedScripts;
  /** For the standalone page, which also accepts logs, meshes and scenarios. */
  readonly own: PackedScripts;
}

/** The payload that the starter unpacks. */
export interface PackedScripts {
  /** Hash of the page script, for the content security policy. */
  readonly hash: string;
  /** The page script and the worker engine, encoded by `packed`. */
  readonly packed: { readonly live: string; readonly engine: string };
}

const STARTER = "../page/app/starter.ts";
const LIVE: { readonly [page in PageKind]: string } = {
  results: "../page/app/live.ts",
  own: "../page/app/own-live.ts",
};

const bundleScript = (source: string) => classicScript({ input: resolve(import.meta.dirname, source) });

/**
 * Bundles and packs all page scripts.
 * @throws Error if bundling fails
 */
export async function makePageParts(): Promise<PageParts> {
  const [starter, results, own] = await Promise.all([
    bundleScript(STARTER),
    packScripts("results"),
    packScripts("own"),
  ]);
  return { starter: escapeInlineScript(starter.code), results, own };
}

async function packScripts(page: PageKind): Promise<PackedScripts> {
  const [parts, engine] = await Promise.all([bundleScript(LIVE[page]), engineChunk(page)]);
  const licences = licenceNotices(bundledPackages([parts, engine])).replaceAll("*/", "* /");
  const live = escapeInlineScript(`/*! What others wrote of this page's simulator:\n\n${licences}*/\n${parts.code}`);
  return { hash: cspHash(live), packed: { live: packScript(live), engine: packScript(engine.code) } };
}

/** Every page carries the scripts, so they are worth a slower compressor: it saves 3 % over zlib's best. */
function packScript(code: string): string {
  return encodeBase85(gzip(Buffer.from(code), 12));
}
