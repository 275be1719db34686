/** Supplies a scenario's neural encoders with vectors: those stored in its folder, or else computed ones. */
import { dirname, resolve } from "node:path";
import { UnusableEncoderError } from "../../../models/encoder/encoder-model.ts";
import {
  type EncodeTexts,
  isCommit,
  type ListWords,
  networkKey,
  type TextNetwork,
} from "../../../models/encoder/text-network.ts";
import type { NetworkRunner } from "../../addons/addon.ts";
import { networkRunner } from "../../addons/assembled.ts";
import { withSetupErrors } from "../../run/base/setup-error.ts";
import { VECTORS_FILE } from "../../run/store/result-folder.ts";
import {
  addVectors,
  noVectors,
  parseModelReference,
  parseStoredVectors,
  type StoredVectors,
} from "../../run/store/stored-vectors.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { withFilePaths } from "../../scenario/file-references.ts";
import { deepFreeze, type Scenario } from "../../scenario/resolved.ts";
import { neuralEncoders } from "../../scenario/trained-encoders.ts";

/** Returns the text of a file, if it can be read. */
type ReadText = (path: string) => string | undefined;

/** The vectors of one opened scenario. */
export class TextVectors {
  /** The vectors that its encoders have asked for so far. */
  readonly used: StoredVectors = noVectors();
  readonly #directory: string;
  readonly #readText: ReadText;
  #stored: StoredVectors | undefined;

  /** @param readText takes an absolute path */
  constructor(scenarioFile: string, readText: ReadText) {
    this.#directory = resolve(dirname(scenarioFile));
    this.#readText = readText;
  }

  /**
   * Sets the `revision` of each model on the hub to a commit, so that results record it and their keys cover it.
   * For the same reason, it notes in {@link used} whether float vectors may stand for ternary weights.
   * @throws SetupError
   */
  pinRevisions(scenario: Scenario): Scenario {
    const encoders = neuralEncoders(scenario.settings);
    const rounded = encoders.find(({ network }) => network.weights !== undefined);
    if (rounded) this.used.predatesRounding = withSetupErrors(rounded.path, () => this.#readStored().predatesRounding);
    const pins = encoders.flatMap(({ path, network }) =>
      network.model === undefined
        ? []
        : { path: [...path, "revision"], place: withSetupErrors(path, () => this.#commitOf(network)) },
    );
    if (pins.length === 0) return scenario;
    const pin = <T extends object>(form: T): T => deepFreeze(withFilePaths(form as FreeSettings, pins) as T);
    return { ...scenario, settings: pin(scenario.settings), readable: pin(scenario.readable) };
  }

  /**
   * Returns the functions that encoders call.
   * @param textOf returns the text of a file that a setting names
   */
  suppliers(textOf: (written: string) => string): { encoded: EncodeTexts; words: ListWords } {
    const locate = (written: TextNetwork) => {
      const { path } = written;
      const reference = path === undefined ? undefined : parseModelReference(textOf(path));
      const network = this.#asStored({ ...written, revision: reference?.modelSha256 ?? written.revision });
      const places = path === undefined ? [] : [resolve(this.#directory, path)];
      if (reference !== undefined) places.push(resolve(reference.original));
      return { key: networkKey(network), network, places };
    };
    return {
      encoded: (written, texts, stateless = texts) => {
        const { key, ...model } = locate(written);
        const stored = this.#readStored().networks.get(key);
        const storedTexts = [texts, stateless].find((list) => list.every((text) => stored?.has(text)));
        const encoded = storedTexts?.map((text) => stored!.get(text)!) ?? requireRunner().encode({ ...model, texts });
        addVectors(
          this.used,
          key,
          texts.map((text, at) => [text, encoded[at]]),
        );
        if (model.network.weights === written.weights) return encoded;
        return encoded.map((text) => ({ ...text, isUnrounded: true }));
      },
      words: (written) => {
        const { key, ...model } = locate(written);
        const words = this.#readStored().words.get(key) ?? requireRunner().listWords(model);
        this.used.words.set(key, words);
        return words;
      },
    };
  }

  /** A folder whose vectors are of the float model in place of a rounded one keeps that model, also for new texts, so that the two are never mixed. */
  #asStored(network: TextNetwork): TextNetwork {
    const { predatesRounding, networks } = this.#readStored();
    const unrounded = { ...network, weights: undefined };
    const keepsFloats = predatesRounding && networks.has(networkKey(unrounded)) && !networks.has(networkKey(network));
    return keepsFloats ? unrounded : network;
  }

  #commitOf(network: TextNetwork): string {
    if (isCommit(network.revision)) return network.revision;
    const name = `${network.model}@${network.revision}`;
    const commit = this.#readStored().commits.get(name) ?? requireRunner().findCommit(network);
    this.used.commits.set(name, commit);
    return commit;
  }

  #readStored(): StoredVectors {
    if (this.#stored !== undefined) return this.#stored;
    const json = this.#readText(resolve(this.#directory, VECTORS_FILE));
    this.#stored = json === undefined ? noVectors() : parseStoredVectors(json, VECTORS_FILE);
    return this.#stored;
  }
}

function requireRunner(): NetworkRunner {
  if (networkRunner !== undefined) return networkRunner;
  throw new UnusableEncoderError("This build runs no neural networks.", [], "Use a build with the add-on text.");
}
