import { type Diagnostic, distinctDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import { type Encoder, extendEncoder } from "../../../models/base/encoder.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { oneLine } from "../../../models/base/text-table.ts";
import { baseName } from "../../../models/data/table/name-text.ts";
import { EncoderError } from "../../../models/encoder/encoder-model.ts";
import { withSegments } from "../../../models/encoder/joint-encoder.ts";
import { LevelHdcEncoder } from "../../../models/encoder/level-hdc.ts";
import { TextCodebook } from "../../../models/encoder/text-codebook.ts";
import type { Protocol } from "../../../sim/host.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { withSetupErrors } from "../base/setup-error.ts";
import type { BuiltProtocol, ProtocolSettings } from "./built-protocol.ts";
import type { BuiltWorld } from "./built-world.ts";

/** The encoder that a protocol is offered, whether or not it uses it. */
export interface OfferedEncoder {
  readonly encoder: Encoder | undefined;
  readonly encoderSettings: Settings["encoder"];
  readonly encoderPath: readonly string[];
}

/** Builds the protocol's own encoder, or else the scenario's. */
export function buildEncoder(
  built: BuiltWorld,
  name: string,
  settings: ProtocolSettings,
  isCustom: boolean,
): OfferedEncoder {
  const entry = settings.protocols[name];
  const encoderPath = entry.encoder === undefined ? ["encoder"] : ["protocols", name, "encoder"];
  const written = entry.encoder ?? settings.encoder;
  const sendsFloats =
    !isCustom && "vector" in entry && entry.vector === "float32" && !("payload" in entry && entry.payload === "text");
  const encoderSettings = written && built.context.texts && sendsFloats ? withFloatForm(written) : written;
  const undealt: Encoder | undefined =
    encoderSettings && withSetupErrors(encoderPath, () => buildOrShareEncoder(built, encoderSettings));
  const encoder = undealt?.list === undefined ? undealt : dealEncoders(undealt, built.world.nodes);
  return { encoder, encoderSettings, encoderPath };
}

type EncoderSettings = NonNullable<Settings["encoder"]>;

/** The codebooks of texts that each world's protocols have built, by their settings. */
const sharedCodebooks = new WeakMap<BuiltWorld, Map<EncoderSettings, TextCodebook>>();

/** Protocols share a codebook of texts, which has no state and grows with the log. Each gets its own encoder of another kind. */
function buildOrShareEncoder(built: BuiltWorld, settings: EncoderSettings): Encoder {
  const codebooks = sharedCodebooks.get(built) ?? new Map<EncoderSettings, TextCodebook>();
  const encoder =
    codebooks.get(settings) ?? builtInCatalogues.encoders[settings.kind].build(settings as never, built.encoding);
  if (encoder instanceof TextCodebook) sharedCodebooks.set(built, codebooks.set(settings, encoder));
  const { joint } = built.world;
  if (joint === undefined) return encoder;
  if (encoder instanceof LevelHdcEncoder && settings.kind === "level-hdc")
    return withSegments(encoder, settings.segments, joint, built.encoding.key);
  throw new EncoderError("Only level-hdc has a segment for each of otherSensors.", ["kind"], "Use that encoder.");
}

/** Gives `form: float` to each text encoder whose form is not written. */
function withFloatForm<Encoding extends object>(encoding: Encoding): Encoding {
  const { of, form = "float" } = encoding as { of?: readonly object[]; form?: string };
  return Array.isArray(of) ? { ...encoding, of: of.map(withFloatForm) } : { ...encoding, form };
}

/** Deals a list of encoders to the sensing nodes in turn; gateways get the first. */
function dealEncoders(encoder: Encoder, nodes: readonly NodeSpec[]): Encoder {
  const sensing = nodes.filter(({ isGateway }) => !isGateway);
  const indices = new Map(sensing.map(({ name }, turn) => [name, turn % encoder.list!.length]));
  return extendEncoder(encoder, { indexOf: (node) => indices.get(node) ?? 0 });
}

export const listEncoders = (encoder: Encoder | undefined): readonly Encoder[] =>
  encoder?.list ?? (encoder ? [encoder] : []);

/** How a protocol uses the encoder that it is offered. */
export interface EncoderUse {
  /** `undefined` if the protocol does not use it. */
  readonly usedEncoder: BuiltProtocol["encoder"];
  /** Whether each node uses its own encoder of a list. */
  readonly isDealt: boolean;
  readonly hasTable: boolean;
  readonly checkEncoders: ReturnType<typeof createEncoderChecker>;
}

/** @param built the protocol as its model builds it */
export function findEncoderUse(
  { encoder, encoderSettings, encoderPath }: OfferedEncoder,
  built: Protocol,
  nodes: readonly NodeSpec[],
): EncoderUse {
  const encoders = listEncoders(encoder);
  // A protocol that does not encode does not do the encoder's work, but all that carry windows use a trained encoder's models.
  const isUsed = encoders.some(({ work }) => work === built.sampleWork) || encoder?.windowModel !== undefined;
  return {
    usedEncoder: encoder !== undefined && isUsed ? { encoder, path: encoderPath } : undefined,
    isDealt: encoder?.list !== undefined && built.sampleWorkOf !== undefined,
    hasTable: isUsed && encoders.some(({ isTable }) => isTable),
    checkEncoders: createEncoderChecker(encoder, encoderSettings, nodes),
  };
}

/** Checks an encoder, or a whole list, on the nodes that it is dealt to. */
type EncoderCheck = (encoder: Encoder | undefined, nodes: readonly NodeSpec[]) => readonly Diagnostic[];

/** "2 (e5-small-v2)": its place in the list, and its model, file or kind. */
function nameOf(settings: object, index: number): string {
  const { model, file, kind } = (settings as { of: Record<string, unknown>[] }).of[index];
  return `${index + 1} (${oneLine(baseName([model, file, kind].find((label) => typeof label === "string")!))})`;
}

/**
 * Returns a function that runs a check. With a list, each finding names the encoders that give the same finding alone.
 * @param settings those of the encoder
 */
function createEncoderChecker(
  encoder: Encoder | undefined,
  settings: object | undefined,
  nodes: readonly NodeSpec[],
): (check: EncoderCheck) => readonly Diagnostic[] {
  return (check) => {
    const found = check(encoder, nodes);
    if (encoder?.list === undefined || found.length === 0) return found;
    const nodesOf = (index: number) => nodes.filter(({ name }) => encoder.indexOf!(name) === index);
    const alone = encoder.list.map((encoder, index) => check(encoder, nodesOf(index)).map(({ text }) => text));
    return distinctDiagnostics(found).map((diagnostic) => {
      const encoders = alone.flatMap((texts, index) =>
        texts.includes(diagnostic.text) ? nameOf(settings!, index) : [],
      );
      const text = `${diagnostic.text} This concerns ${encoders.length > 1 ? "encoders" : "encoder"} ${formatNameList(encoders)}.`;
      return { ...diagnostic, text, values: { ...diagnostic.values, encoders } };
    });
  };
}
