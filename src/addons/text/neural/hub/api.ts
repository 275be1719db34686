/** The three calls of the hub's HTTP API that a download needs. Each checks the answer, and throws EncoderError. */
import { createHash } from "node:crypto";
import { text } from "node:stream/consumers";
import { isCommit } from "../../../../../models/encoder/text-network.ts";
import { tryRead } from "../../../../platform/node/try-read.ts";
import { DEFAULT_REVISION, type HubModel } from "./cache.ts";
import { DownloadError } from "./download-error.ts";
import { badAnswerError, cutError, request } from "./request.ts";

export interface HubFile {
  readonly path: string;
  readonly sizeBytes: number;
  /** SHA-256 for a file in Git LFS, or else git's SHA-1 of the blob. */
  readonly hash: string;
}

/** Asks for the commit of a branch or tag. */
export async function requestCommit(model: HubModel): Promise<string> {
  const revision = encodeURIComponent(model.revision ?? DEFAULT_REVISION);
  const { json } = await requestJson(model, `api/models/${model.model}/revision/${revision}`);
  const commit = (json as { sha?: unknown } | undefined)?.sha;
  if (!isCommit(commit)) throw badAnswerError(model);
  return commit;
}

/** Lists a commit's files. */
export async function requestFiles(model: HubModel, commit: string): Promise<readonly HubFile[]> {
  const files: HubFile[] = [];
  // The loop also visits the pages that it adds, each once.
  const pages = new Set([`api/models/${model.model}/tree/${commit}?recursive=true`]);
  for (const page of pages) {
    const { json, nextPage } = await requestJson(model, page);
    if (!Array.isArray(json)) throw badAnswerError(model);
    for (const { path, size, oid, lfs } of json.filter((entry) => entry?.type === "file")) {
      if (typeof path !== "string" || !Number.isSafeInteger(size)) throw badAnswerError(model);
      files.push({ path, sizeBytes: size, hash: String(lfs?.oid ?? oid) });
    }
    if (nextPage !== undefined) pages.add(nextPage);
  }
  return files;
}

/** Yields a file's content, and then throws unless it has the listed size and hash. */
export async function* requestContent(model: HubModel, commit: string, file: HubFile): AsyncGenerator<Uint8Array> {
  const address = `${model.model}/resolve/${commit}/${file.path.split("/").map(encodeURIComponent).join("/")}`;
  const hash = file.hash.length === 64 ? createHash("sha256") : createHash("sha1").update(`blob ${file.sizeBytes}\0`);
  let receivedBytes = 0;
  for await (const chunk of request(model, address, "HF_HUB_DOWNLOAD_TIMEOUT")) {
    hash.update(chunk);
    receivedBytes += chunk.length;
    if (receivedBytes > file.sizeBytes) break;
    yield chunk;
  }
  if (receivedBytes < file.sizeBytes) throw cutError(model);
  if (receivedBytes > file.sizeBytes || hash.digest("hex") !== file.hash) {
    const hint = "Try again. If this recurs, check your proxy and HF_ENDPOINT.";
    throw new DownloadError(model, "corrupt", `${file.path} does not have the hash that the hub lists`, hint);
  }
}

async function requestJson(model: HubModel, address: string): Promise<{ json: unknown; nextPage: string | undefined }> {
  let nextPage: string | undefined;
  const body = await text(
    request(model, address, "HF_HUB_ETAG_TIMEOUT", (headers) => {
      nextPage = /<([^>]+)>;\s*rel="next"/.exec(headers.get("link") ?? "")?.[1];
    }),
  );
  return { json: tryRead(() => JSON.parse(body)), nextPage };
}
