/** Worker thread that supplies vectors while the calling thread blocks: it reads the cache, and has the missing ones computed. */

import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { formatCountOf } from "../../../../models/base/number-format.ts";
import { EncoderError } from "../../../../models/encoder/encoder-model.ts";
import { type InputTable, readInputTable } from "../../../../models/encoder/sentence/input-table.ts";
import { MODEL_FILES } from "../../../../models/encoder/sentence/model-settings.ts";
import { readWords } from "../../../../models/encoder/sentence/vocabulary.ts";
import { type EncodedText, networkKey, type TextNetwork } from "../../../../models/encoder/text-network.ts";
import { codeHashes } from "../../../bundle/code-identity.ts";
import { reportTask, serveBlockingCall } from "../../../platform/node/blocking-call.ts";
import { sha256Hex } from "../../../run/store/sha256.ts";
import { type EncodeJob, type EncodeResult, toAnswer } from "./encode-job.ts";
import { cachedCommit, snapshotFolder } from "./hub/cache.ts";
import { fetchModel, resolveCommit } from "./hub/download.ts";
import { hashModel } from "./model-hash.ts";
import { encodeInThreads, nativeBackendNotice } from "./network-threads.ts";
import { checkDownload } from "./sentence/check-download.ts";
import { describeModel, isModelFile, jsonReader } from "./sentence/model-folder.ts";
import { openSafetensors } from "./sentence/safetensors.ts";
import { VectorCache } from "./vector-cache.ts";

const BYTES_PER_MB = 1e6;

await serveBlockingCall((job: EncodeJob) => toAnswer(() => supplyVectors(job)));

async function supplyVectors(job: EncodeJob): Promise<EncodeResult> {
  const revision = await findRevision(job);
  const network = { ...job.network, revision };
  if (job.wants === "words") return { revision, encoded: [], words: await findWords({ ...job, network }) };
  if (job.wants === "input-table")
    return { revision, encoded: [], inputTable: await findInputTable({ ...job, network }) };
  const identity = sha256Hex(`${(await codeHashes()).networks} ${networkKey(network)}`);
  const cache = new VectorCache(job.cache, `${identity}-${network.backend}`);
  const known = new Map<string, EncodedText>();
  const findMissing = (): readonly string[] => {
    const unknown = [...new Set(job.texts)].filter((text) => !known.has(text));
    for (const [text, encoded] of cache.load(unknown)) known.set(text, encoded);
    return unknown.filter((text) => !known.has(text));
  };
  if (findMissing().length > 0) {
    const local = findLocalModel(job);
    if (job.isDry) return { revision, encoded: undefined };
    const name = network.model ?? basename(local ?? network.format);
    const encodeMissing = async (): Promise<void> => {
      // The previous lock holder has often encoded the same texts.
      const missing = findMissing();
      if (missing.length === 0) return;
      const path = network.model === undefined ? local : await download(network);
      const task = `Encoding ${formatCountOf(missing.length, "text")} with ${name}`;
      const knownBefore = known.size;
      const notice = nativeBackendNotice(network, missing.length);
      if (notice !== undefined) reportTask({ task: notice });
      reportTask({ task, done: 0 });
      await encodeInThreads({ ...network, path }, missing, async (batch) => {
        // A write failure is ignored: the texts are simply encoded again next time.
        await cache.store(batch);
        for (const [text, encoded] of batch) known.set(text, encoded);
        reportTask({ task, done: (known.size - knownBefore) / missing.length });
      });
    };
    await cache.withLock(encodeMissing, () => reportTask({ task: `Waiting for another process that runs ${name}` }));
  }
  return { revision, encoded: job.texts.map((text) => known.get(text)!) };
}

async function findWords(job: EncodeJob): Promise<readonly string[] | undefined> {
  const { model, revision } = job.network;
  const folder = findLocalModel(job) ?? snapshotFolder({ model: model! }, revision!);
  if (model === undefined || existsSync(join(folder, MODEL_FILES.tokeniser))) return readWords(jsonReader(folder));
  return job.isDry ? undefined : readWords(jsonReader(await download(job.network)));
}

async function findInputTable(job: EncodeJob): Promise<InputTable> {
  const folder = findLocalModel(job) ?? (await download(job.network));
  return readInputTable(jsonReader(folder), openSafetensors(join(folder, MODEL_FILES.weights)));
}

async function findRevision({ network: { model, revision }, isDry }: EncodeJob): Promise<string | undefined> {
  if (model === undefined) return revision;
  const cached = cachedCommit({ model, revision });
  if (cached !== undefined || isDry) return cached ?? revision;
  return resolveCommit({ model, revision, onRetry });
}

/** The place that has the model which the scenario read; `undefined` if the model is not local. */
function findLocalModel({ network: { format, revision }, places }: EncodeJob): string | undefined {
  if (places.length === 0) return undefined;
  // Files without a hash are no model, and opening them names the cause.
  const place = places.find((place) => hashModel(place) === revision);
  if (place === undefined)
    throw new EncoderError(
      `Some texts have no stored vector, and the model ${places.at(-1)} has changed or is missing.`,
      [],
      `Give the model's present place as the encoder's ${format === "graph" ? "model" : "folder"}.`,
    );
  if (format === "sentence") describeModel(place);
  return place;
}

/** Returns the folder of a model on the hub. */
async function download({ model, revision }: TextNetwork): Promise<string> {
  const onProgress = (doneBytes: number, totalBytes: number): void =>
    reportTask({
      task: `Downloading ${model} (${Math.round(totalBytes / BYTES_PER_MB)} MB)`,
      done: doneBytes / totalBytes,
    });
  const options = { isWanted: isModelFile, check: checkDownload, onProgress };
  return (await fetchModel({ model: model!, revision, onRetry }, options)).folder;
}

function onRetry(notice: string): void {
  reportTask({ task: notice });
}
