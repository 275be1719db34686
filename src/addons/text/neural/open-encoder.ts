/** Opens text encoders by name. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { EncoderError } from "../../../../models/encoder/encoder-model.ts";
import { LetterGrams } from "../../../../models/encoder/letter-grams.ts";
import type { Backend, MeaningEncoder } from "../../../../models/encoder/text-encoder.ts";
import {
  missingPackageError,
  TFJS_INSTALL_COMMAND,
  TFJS_PACKAGES_VERSION,
  USE_LITE_PACKAGE,
} from "../../../platform/node/tensorflow.ts";
import { ProjectedEncoder } from "../models/encoder/random-projection.ts";
import { EmbeddingNetwork } from "./embedding-network.ts";
import { NeuralEncoder, type NeuralEncoderSource } from "./neural-encoder.ts";
import { readTfjsModel } from "./tfjs-model-files.ts";
import { defaultCacheFolder, VectorCache } from "./vector-cache.ts";

/** The built-in encoders. */
export const ENCODER_NAMES = ["letter-grams", "use-lite"] as const;

/** Also the maximum for codewords. */
const MAX_PROJECTED_DIMENSIONS = 65_536;

export interface OpenEncoderOptions {
  /** The back end of a neural encoder. Default: `wasm`. */
  readonly backend?: Backend | undefined;
  /** The vector cache folder. Default: {@link defaultCacheFolder}. */
  readonly cache?: string;
  /** Called with the number of uncached texts before a network encodes them. */
  readonly onEncode?: (texts: number) => void;
}

/**
 * Opens a text encoder.
 * @param name `letter-grams`; `use-lite` (Universal Sentence Encoder lite, English); or the path of a model.json. A suffix projects the
 * vectors to that many dimensions: `use-lite:4096`.
 * @throws EncoderError for an unknown name or unusable network. Missing packages of `use-lite` are detected only on the first cache miss.
 */
export async function openEncoder(name: string, options: OpenEncoderOptions = {}): Promise<MeaningEncoder> {
  const [, inner, dimensions] = /^(.+):(\d+)$/.exec(name) ?? [];
  if (inner === undefined) return openUnprojected(name, options);
  if (!(Number(dimensions) >= 1 && Number(dimensions) <= MAX_PROJECTED_DIMENSIONS))
    throw new EncoderError(
      `Vectors cannot be projected into ${dimensions} dimensions.`,
      [],
      `Use 1 to ${MAX_PROJECTED_DIMENSIONS}, such as ${inner}:4096.`,
    );
  return new ProjectedEncoder(await openUnprojected(inner, options), Number(dimensions));
}

async function openUnprojected(name: string, options: OpenEncoderOptions): Promise<MeaningEncoder> {
  const { backend = "wasm", cache = defaultCacheFolder(), onEncode } = options;
  const cached = (source: NeuralEncoderSource, identity: string) => {
    const folder = `${identity}-${TFJS_PACKAGES_VERSION}${backend === "wasm" ? "" : `-${backend}`}`;
    return new NeuralEncoder(source, new VectorCache(cache, folder, source.dimensions), onEncode);
  };
  if (name === "letter-grams") return new LetterGrams();
  if (name === "use-lite") return cached(useLite(backend), name);
  if (/\.json$/i.test(name)) {
    const files = readTfjsModel(resolve(name));
    const network = await EmbeddingNetwork.open(backend, files, name);
    return cached({ name, backend, dimensions: network.dimensions, open: async () => network }, files.hash);
  }
  throw new EncoderError(
    `There is no encoder ${JSON.stringify(name)} for texts.`,
    [],
    `Use ${ENCODER_NAMES.join(", ")}, or the path of a network in TensorFlow.js' format (model.json).`,
  );
}

/**
 * The Universal Sentence Encoder lite, a small transformer.
 * Source: D. Cer et al., "Universal Sentence Encoder", arXiv 1803.11175, 2018; weights by Google, Apache-2.0.
 */
function useLite(backend: Backend): NeuralEncoderSource {
  return {
    name: "use-lite",
    backend,
    dimensions: 512,
    /** 4,927,402 weights of four bytes. Only a text's own rows of the token table are read. */
    modelBytes: 4 * 4_927_402,
    open: () => {
      useLiteNetworks[backend] ??= EmbeddingNetwork.open(backend, readTfjsModel(findPackagedModel()), USE_LITE_PACKAGE);
      return useLiteNetworks[backend];
    },
  };
}

/** Loaded once per back end, since it takes a second. */
const useLiteNetworks: { [backend in Backend]?: Promise<EmbeddingNetwork> } = {};

function findPackagedModel(): string {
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
