/**
 * Worker thread that holds one network, and answers each batch of texts with its vectors. Graphs and sentence models use different copies
 * of TensorFlow.js, which cannot share a thread. The hash of this program keys cached vectors and stored results.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { EncoderError } from "../../../../models/encoder/encoder-model.ts";
import type { EncodedText, TextNetwork } from "../../../../models/encoder/text-network.ts";
import {
  missingPackageError,
  onBackend,
  TFJS_INSTALL_COMMAND,
  TFJS_PACKAGES_VERSION,
  USE_LITE_PACKAGE,
} from "../../../platform/node/tensorflow.ts";
import { EmbeddingNetwork } from "./embedding-network.ts";
import { toAnswer } from "./encode-job.ts";
import { describeModel } from "./sentence/model-folder.ts";
import { openSentenceNetwork } from "./sentence/sentence-network.ts";
import { readTfjsModel } from "./tfjs-model-files.ts";

type EncodeBatch = (texts: readonly string[]) => Promise<readonly EncodedText[]>;

const network = workerData as TextNetwork;
let encodeBatch: EncodeBatch | undefined;

parentPort!.on("message", async (texts: readonly string[]) => {
  const answer = await toAnswer(async () => {
    encodeBatch ??= await (network.format === "sentence" ? openSentenceModel(network) : openGraph(network));
    return encodeBatch(texts);
  });
  parentPort!.postMessage(answer);
});

function openSentenceModel({ path, prompt, weights, backend }: TextNetwork): Promise<EncodeBatch> {
  const { weightCount } = describeModel(path!);
  return onBackend(backend === "wasm" ? "training-wasm" : backend, async (tf) => {
    const model = openSentenceNetwork(tf, path!, prompt, weights);
    return async (texts) => model.encode(texts).map((encoded) => ({ ...encoded, weightCount }));
  });
}

async function openGraph({ path, backend }: TextNetwork): Promise<EncodeBatch> {
  const files = readTfjsModel(path ?? findUseLite());
  const { weightCount } = files;
  const graph = await EmbeddingNetwork.open(backend, files, path ?? USE_LITE_PACKAGE);
  return async (texts) =>
    (await onBackend(backend, () => graph.encode(texts))).map((inference) => ({ ...inference, weightCount }));
}

/** The path of the Universal Sentence Encoder lite, whose weights are by Google, under Apache-2.0. */
function findUseLite(): string {
  const { resolve: find } = createRequire(import.meta.url);
  let manifest: string;
  try {
    manifest = find(`${USE_LITE_PACKAGE}/package.json`);
  } catch (error) {
    throw missingPackageError(USE_LITE_PACKAGE, error);
  }
  const { version } = JSON.parse(readFileSync(manifest, "utf8")) as { readonly version: string };
  if (version !== TFJS_PACKAGES_VERSION)
    throw new EncoderError(
      `${USE_LITE_PACKAGE} is installed as version ${version}, whose vectors may differ from those of ${TFJS_PACKAGES_VERSION}.`,
      [],
      `Install that: ${TFJS_INSTALL_COMMAND}`,
    );
  return join(dirname(manifest), "dist", "model.json");
}
