/** From the settings of a protocol to what is put into a built world. */

import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import type { Encoder } from "../../../sim/base/encoder.ts";
import { isSymbolic } from "../../../sim/base/symbols.ts";
import type { TextTable } from "../../../sim/base/texts.ts";
import type { Work } from "../../../sim/host.ts";
import type { AskedAnswers, SignOfLife } from "../../../sim/protocol/mesh/protocol-model.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import { type EquippedProtocol, withAccelerator } from "../../../sim/world-for.ts";
import { knownCatalogues } from "../../scenario/known-catalogues.ts";
import { ownNamed, redefinesAccelerator } from "../../scenario/own-kinds.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { besideMesh } from "./beside-mesh.ts";
import { checkKeepsUp } from "./checks.ts";
import { machinesOf } from "./machines.ts";
import { aboutMessages, checkFits } from "./messages.ts";
import { rangeWarnings } from "./range-check.ts";
import { building, SetupError } from "./setup-error.ts";
import type { BuiltWorld } from "./world.ts";

/** One protocol of a scenario, ready to be put into the world. */
export interface BuiltProtocol {
  readonly name: string;
  readonly kind: string;
  readonly protocol: EquippedProtocol;
  readonly notes: readonly string[];
  /** What a reader of its results must know, each a sentence; the same one where protocols share an encoder. */
  readonly warnings: readonly string[];
  readonly signsOfLife: readonly SignOfLife[];
  /** `undefined` where no language model runs. */
  readonly answers?: AskedAnswers | undefined;
  /** Encodes its samples, or `undefined` where it sends them as they are. */
  readonly encoder: BuiltEncoder | undefined;
  /** What becomes different on the way, in the order of time. */
  readonly changes: readonly WorldChange[];
}

/** An encoder and the path of its settings. */
interface BuiltEncoder {
  readonly encoder: Encoder;
  readonly path: readonly string[];
}

/**
 * Builds one protocol for a world.
 * @param name in the settings; it decides nothing
 * @param settings those of the world's scenario, or of another whose world is the same
 * @throws SetupError where its settings do not fit the world
 */
export function buildProtocol(
  built: BuiltWorld,
  name: string,
  settings: Pick<Settings, "protocols" | "encoder">,
): BuiltProtocol {
  const entry = settings.protocols[name];
  const model = knownCatalogues.protocols[entry.kind];
  if (isSymbolic(built.context) && model.carriesTexts !== true) throw withoutTexts(name, entry.kind);
  const path = entry.encoder === undefined ? ["encoder"] : ["protocols", name, "encoder"];
  const encoder = encoderOf(entry.encoder ?? settings.encoder, built, path);
  const accelerator = redefinesAccelerator(ownNamed("protocol", entry.kind)?.model) ? undefined : entry.accelerator;
  // The settings were decoded by this kind's own description.
  const acceleratorOn: EquippedProtocol["acceleratorOn"] =
    accelerator && ((board) => acceleratorCatalogue[accelerator.kind].build(accelerator as never, { board }));
  const nodes = building(["protocols", name, "accelerator"], () => withAccelerator(built.world.nodes, acceleratorOn));
  const context = { ...built.context, encoder, ...(accelerator && { machines: () => machinesOf(nodes) }) };
  const { protocol, notes, warnings, signsOfLife } = building(["protocols", name], () => ({
    protocol: model.build(entry as never, context),
    notes: model.notes(entry as never, context),
    warnings: (model.warnings?.(entry as never, context) ?? []).map((one) => `${name}: ${one}`),
    signsOfLife: model.signsOfLife(entry as never, context),
  }));
  checkKeepsUp(name, protocol, nodes);
  checkFits(name, protocol, built.world);
  // A protocol that does not encode does not do the encoder's work.
  const used = encoder !== undefined && protocol.sampleWork === encoder.work ? { encoder, path } : undefined;
  const { texts } = built.context;
  const threshold = "threshold" in entry ? entry.threshold : undefined;
  const high =
    used === undefined || texts === undefined
      ? []
      : thresholdWarnings(name, { ...(entry.encoder ?? settings.encoder)!, threshold }, used.encoder, texts);
  const others = [
    besideMesh(built, protocol),
    aboutMessages(name, protocol, built),
    ...(accelerator === undefined ? [] : [aboutAccelerator(accelerator.kind, protocol.sampleWork)]),
    ...(used === undefined || texts === undefined
      ? []
      : [aboutLanguage(used.encoder, texts), aboutBackend(used.encoder)]),
  ];
  return {
    name,
    kind: entry.kind,
    protocol: acceleratorOn === undefined ? protocol : { ...protocol, acceleratorOn },
    notes: [...notes, ...others.flatMap((one) => one.notes)],
    warnings: [...warnings, ...encoderWarnings(built, used), ...high, ...others.flatMap((one) => one.warnings)],
    signsOfLife,
    answers: model.answers?.(entry as never),
    encoder: used,
    changes: [],
  };
}

function aboutAccelerator(kind: string, { forAccelerator }: Work) {
  const use = forAccelerator === true || kind === "cpu" ? "" : " It does not encode this protocol's samples.";
  return { notes: [`Its nodes have the accelerator ${kind}, in place of nodes.accelerator.${use}`], warnings: [] };
}

function withoutTexts(name: string, kind: string): SetupError {
  const able = Object.entries(knownCatalogues.protocols).flatMap(([one, { carriesTexts }]) =>
    carriesTexts === true ? [one] : [],
  );
  return new SetupError(
    ["protocols", name],
    `${kind}, whose messages carry single readings, with a sensor that produces texts or several quantities`,
    `a protocol that carries these: ${able.join(", ")}`,
  );
}

/** What the encoder makes of the samples. @throws SetupError where it sees nothing */
function encoderWarnings({ sampled, context }: BuiltWorld, built: BuiltEncoder | undefined): readonly string[] {
  const range = built?.encoder.range;
  if (built === undefined || range === undefined) return [];
  return rangeWarnings(sampled(), { range, path: [...built.path, "range"], unit: context.sensorUnit });
}

function encoderOf(
  settings: Settings["encoder"],
  { encoding }: BuiltWorld,
  path: readonly string[],
): Encoder | undefined {
  if (settings === undefined) return undefined;
  return building(path, () => knownCatalogues.encoders[settings.kind].build(settings as never, encoding));
}

/** Names the back end of a neural encoder, and warns where its results depend on the machine. */
function aboutBackend({ backend }: Encoder): Pick<BuiltProtocol, "notes" | "warnings"> {
  const warning =
    "The encoder uses the native back end, whose last bits differ between machines; digests may differ too.";
  return {
    notes: backend === undefined ? [] : [`The encoder's back end is ${backend}.`],
    warnings: backend === "native" ? [warning] : [],
  };
}

/** Letters that no English word has but by loan: one text in so many with them is no accident. Own choice. */
const ONE_IN = 20;

/** Which language the encoder knows, and that texts seem to be in another one. */
export function aboutLanguage(
  { language }: Pick<Encoder, "language">,
  { texts }: Pick<TextTable, "texts">,
): { readonly notes: readonly string[]; readonly warnings: readonly string[] } {
  if (language === undefined) return { notes: [], warnings: [] };
  const note = `The encoder supports ${language} only: similarities of texts in other languages are unreliable.`;
  const foreign = texts.filter((text) => /(?![A-Za-zµΩ])\p{L}/u.test(text)).length;
  if (foreign * ONE_IN <= texts.length) return { notes: [note], warnings: [] };
  const found = `${foreign} of ${texts.length} texts have letters that ${language} lacks, and the encoder supports no other language: letter-grams compares spelling in any.`;
  return { notes: [note], warnings: [found] };
}

/** At this threshold, the sentence encoder missed one of 284 faults in `scenarios/machine-messages.yaml`. */
const USE_LITE_THRESHOLD = 0.45;
/** Texts looked at, at most: 20,000 pairs. Own choice. */
const TEXTS_MAX = 200;

/** An encoder's settings, as far as its distances depend on them, and the threshold that a protocol uses with it. */
interface ThresholdSetting {
  readonly kind: string;
  readonly form?: unknown;
  readonly threshold: unknown;
}

/** A warning where texts differ by more than the sentence encoder's usual threshold, and by less than the one set. */
export function thresholdWarnings(
  name: string,
  { kind, form, threshold }: ThresholdSetting,
  encoder: Encoder,
  { texts }: TextTable,
): string[] {
  if (kind !== "use-lite" || form !== "ternary" || typeof threshold !== "number") return [];
  if (threshold <= USE_LITE_THRESHOLD || !hasPairBetween(encoder, texts.length, threshold)) return [];
  return [
    `${name}: a threshold of ${threshold} is high for use-lite, and events may be missed. With messages of forty machines, this encoder missed few at ${USE_LITE_THRESHOLD}: compare with threshold: ${USE_LITE_THRESHOLD}.`,
  ];
}

function hasPairBetween(encoder: Encoder, texts: number, threshold: number): boolean {
  const codewords = Array.from({ length: Math.min(texts, TEXTS_MAX) }, (_, text) => encoder.encode(text, 0));
  return codewords.some((one, i) =>
    codewords.slice(0, i).some((other) => {
      const distance = encoder.distance(one, other);
      return distance > USE_LITE_THRESHOLD && distance <= threshold;
    }),
  );
}
