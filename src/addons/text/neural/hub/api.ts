/** The calls of the hub's HTTP API that a download needs. Each checks the answer, and throws EncoderError. */
import { buffer, text } from "node:stream/consumers";
import { isCommit } from "../../../../../models/encoder/text-network.ts";
import { tryRead } from "../../../../platform/node/try-read.ts";
import { DEFAULT_REVISION, type HubModel } from "./cache.ts";
import { DownloadError } from "./download-error.ts";
import { badAnswerError, cutError, type RequestOptions, request } from "./request.ts";
import { type HubSource, withRetries } from "./retry.ts";

export interface HubFile {
  readonly path: string;
  readonly sizeBytes: number;
  /** SHA-256 for a file in Git LFS, or else git's SHA-1 of the blob. */
  readonly hash: string;
}

/** A server answers with one of these statuses if it lacks a call. */
const NO_SUCH_CALL = [400, 403, 404, 405, 501];

/** Asks for the commit of a branch or tag. */
export async function requestCommit(source: HubSource): Promise<string> {
  const { sha } = await requestRevision(source, source.revision ?? DEFAULT_REVISION);
  if (!isCommit(sha)) throw badAnswerError(source);
  return sha;
}

/** Lists the wanted files of a commit. A mirror without the call `tree` is asked for their names, and then about each file. */
export async function requestFiles(
  source: HubSource,
  commit: string,
  isWanted: (path: string) => boolean,
): Promise<readonly HubFile[]> {
  try {
    return (await requestTree(source, commit)).filter(({ path }) => isWanted(path));
  } catch (error) {
    if (!(error instanceof DownloadError && NO_SUCH_CALL.includes(error.status ?? 0))) throw error;
  }
  const { siblings } = await requestRevision(source, commit);
  const paths = Array.isArray(siblings) ? siblings.map((entry) => entry?.rfilename) : undefined;
  if (!paths?.every((path) => typeof path === "string")) throw badAnswerError(source);
  const files: HubFile[] = [];
  for (const path of paths.filter(isWanted)) files.push(await requestMetadata(source, commit, path));
  return files;
}

/** Yields a file's bytes from `startBytes` up to `endBytes`, in one attempt. The caller retries, and verifies the hash. */
export async function* requestContent(
  model: HubModel,
  commit: string,
  file: HubFile,
  startBytes: number,
  endBytes = file.sizeBytes,
): AsyncGenerator<Uint8Array> {
  let position = 0;
  const options: RequestOptions = {
    timeout: "HF_HUB_DOWNLOAD_TIMEOUT",
    headers: endBytes - startBytes < file.sizeBytes ? { range: `bytes=${startBytes}-${endBytes - 1}` } : {},
    onHeaders(headers) {
      // A server may ignore the range, and send the whole file.
      position = Number(/^bytes (\d+)-/.exec(headers.get("content-range") ?? "")?.[1] ?? 0);
    },
  };
  for await (const chunk of request(model, fileAddress(model, commit, file.path), options)) {
    yield chunk.subarray(Math.max(startBytes - position, 0), endBytes - position);
    position += chunk.length;
    if (position >= endBytes) return;
  }
  if (position < endBytes) throw cutError(model);
}

/** Downloads at most the first `sizeBytes` of a file. No hash covers them. */
export function requestStart(source: HubSource, commit: string, file: HubFile, sizeBytes: number): Promise<Uint8Array> {
  return withRetries(source, `the header of ${file.path}`, () =>
    buffer(requestContent(source, commit, file, 0, Math.min(sizeBytes, file.sizeBytes))),
  );
}

async function requestRevision(source: HubSource, revision: string): Promise<{ sha?: unknown; siblings?: unknown }> {
  const address = `api/models/${source.model}/revision/${encodeURIComponent(revision)}`;
  return (await requestJson(source, `the revision ${revision}`, address)).json ?? {};
}

async function requestTree(source: HubSource, commit: string): Promise<readonly HubFile[]> {
  const files: HubFile[] = [];
  // The loop also visits the pages that it adds, each once.
  const pages = new Set([`api/models/${source.model}/tree/${commit}?recursive=true`]);
  for (const page of pages) {
    const { json, nextPage } = await requestJson(source, "the list of files", page);
    if (!Array.isArray(json)) throw badAnswerError(source);
    for (const { path, size, oid, lfs } of json.filter((entry) => entry?.type === "file")) {
      if (typeof path !== "string" || !Number.isSafeInteger(size)) throw badAnswerError(source);
      files.push({ path, sizeBytes: size, hash: String(lfs?.oid ?? oid) });
    }
    if (nextPage !== undefined) pages.add(nextPage);
  }
  return files;
}

/** Reads a file's size and hash from the headers that `get_hf_file_metadata` reads in Python. */
async function requestMetadata(source: HubSource, commit: string, path: string): Promise<HubFile> {
  let hash: string | undefined;
  let size: string | undefined;
  const options: RequestOptions = {
    timeout: "HF_HUB_ETAG_TIMEOUT",
    method: "HEAD",
    headers: { "accept-encoding": "identity" },
    onHeaders(headers) {
      hash = /\b(?:[0-9a-f]{64}|[0-9a-f]{40})\b/.exec(headers.get("x-linked-etag") ?? headers.get("etag") ?? "")?.[0];
      size = /^\d+$/.exec(headers.get("x-linked-size") ?? headers.get("content-length") ?? "")?.[0];
    },
  };
  await withRetries(source, `the hash of ${path}`, () =>
    text(request(source, fileAddress(source, commit, path), options)),
  );
  if (hash === undefined || size === undefined) {
    const hint = "Set HF_ENDPOINT to another hub, or name a copy of the model with `folder`.";
    throw new DownloadError(source, "bad-answer", `the hub gives no hash and size by which to verify ${path}`, hint);
  }
  return { path, sizeBytes: Number(size), hash };
}

async function requestJson(
  source: HubSource,
  subject: string,
  address: string,
): Promise<{ json: unknown; nextPage: string | undefined }> {
  let nextPage: string | undefined;
  const options: RequestOptions = {
    timeout: "HF_HUB_ETAG_TIMEOUT",
    onHeaders(headers) {
      nextPage = /<([^>]+)>;\s*rel="next"/.exec(headers.get("link") ?? "")?.[1];
    },
  };
  const body = await withRetries(source, subject, () => text(request(source, address, options)));
  return { json: tryRead(() => JSON.parse(body)), nextPage };
}

function fileAddress({ model }: HubModel, commit: string, path: string): string {
  return `${model}/resolve/${commit}/${path.split("/").map(encodeURIComponent).join("/")}`;
}
