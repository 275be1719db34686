/** Notes and warnings on the encoder of a protocol, and on the threshold for its vectors. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import { tableDiagnostics, UNCHECKED_TRAINING_DATA } from "../../../models/encoder/table/table.ts";
import type { Protocol } from "../../../sim/host.ts";
import type { ProtocolContext } from "../../../sim/protocol/framework/protocol-model.ts";
import type { ProtocolTraits } from "../../../sim/protocol/framework/protocol-traits.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { ADDONS } from "../../addons/assembled.ts";
import { findRules } from "../../scenario/custom-kinds.ts";
import type { Remarks } from "../plan/built-protocol.ts";
import { type EncoderUse, listEncoders } from "../plan/protocol-encoder.ts";
import type { ProtocolSetup } from "../plan/protocol-layers.ts";
import { compareOnLog } from "./coarser-filter.ts";
import { rangeWarnings } from "./encoder-range.ts";
import { unstatedSizeWarnings, unusedAcceleratorWarnings, weightFormatNotes } from "./model-weights.ts";
import { newTextWarnings } from "./new-texts.ts";
import { nodeMemoryWarnings } from "./node-memory.ts";
import { languageNotes } from "./text-language.ts";

/** Warnings about the encoder itself, which are the same for all protocols that share it. */
export function encoderWarnings(
  { built, context }: ProtocolSetup,
  { usedEncoder, hasTable, checkEncoders }: EncoderUse,
): Diagnostic[] {
  if (usedEncoder === undefined) return [];
  const { range } = usedEncoder.encoder;
  const path = [...usedEncoder.path, "range"];
  return [
    ...(hasTable
      ? [UNCHECKED_TRAINING_DATA, ...checkEncoders((encoder) => listEncoders(encoder).flatMap(tableDiagnostics))]
      : []),
    ...(range === undefined ? [] : rangeWarnings(built.sampled(), { range, path, unit: context.sensorUnit })),
    ...checkEncoders((encoder) => textEncoderRemarks(encoder, context).flatMap((remark) => remark.diagnostics)),
  ];
}

/** Remarks on the language, back end and weights of an encoder of texts, or of each in a list. */
export function textEncoderRemarks(encoder: Encoder | undefined, { texts }: ProtocolContext): Remarks[] {
  if (encoder === undefined || texts === undefined) return [];
  const encoders = listEncoders(encoder);
  return [
    ...encoders.flatMap((listed) => [languageNotes(listed, texts), backendNotes(listed)]),
    weightFormatNotes(encoders),
    {
      notes: [],
      diagnostics: encoders.flatMap(({ trainingOverlap, spelling }) => [trainingOverlap ?? [], spelling ?? []].flat()),
    },
  ];
}

/** Names the back end of a neural encoder, and warns where its results depend on the machine. */
function backendNotes({ backend }: Encoder): Remarks {
  const warning = diagnose(
    "native-backend",
    "The encoder uses the native back end, whose last bits differ between machines; digests may differ too.",
  );
  return {
    notes: backend === undefined ? [] : [`The encoder's back end is ${backend}.`],
    diagnostics: backend === "native" ? [warning] : [],
  };
}

/** Warns of a threshold that does not suit the similarities of the encoded texts. */
export function checkTextThreshold(
  { entry, context: { texts } }: ProtocolSetup,
  { usedEncoder, checkEncoders }: EncoderUse,
): readonly Diagnostic[] {
  const threshold = "threshold" in entry && !findRules(entry)?.replaces.shouldSend ? entry.threshold : undefined;
  if (texts === undefined || usedEncoder === undefined || typeof threshold !== "number") return [];
  return checkEncoders((encoder) =>
    ADDONS.flatMap(({ checks }) => checks?.textEncoder(threshold, encoder!, texts) ?? []),
  );
}

export function checkMovedThreshold({
  built,
  entry,
  encoder,
  encoderSettings,
}: ProtocolSetup): ReturnType<typeof compareOnLog> {
  const deadband = encoderSettings?.kind === "level-hdc" ? encoderSettings.deadband : undefined;
  if (deadband === undefined || !("threshold" in entry)) return { diagnostics: [] };
  return compareOnLog(
    built.sampled().values,
    { encoder: encoder!.segments?.[0] ?? encoder!, threshold: entry.threshold },
    deadband,
  );
}

export function checkNewTexts(
  { entry, model, isCustom, nodes, context }: ProtocolSetup,
  { usedEncoder }: EncoderUse,
): readonly Diagnostic[] {
  const hasPayload = !isCustom && "payload" in model.parameters;
  return context.texts && hasPayload ? newTextWarnings(entry, usedEncoder !== undefined, nodes) : [];
}

/** Warnings about a model's weights on the nodes' processors and accelerators, and about their memory. */
export function weightWarnings(
  { built, encoder, encoderSettings, nodes }: ProtocolSetup,
  protocol: Protocol,
  { isDealt, hasTable, checkEncoders }: EncoderUse,
  { alignmentMemory: alignment }: ProtocolTraits,
): readonly Diagnostic[] {
  const workOf = (node: NodeSpec) => protocol.sampleWorkOf?.(node.name) ?? protocol.sampleWork;
  const takesSamples = ({ sensor }: NodeSpec) => (sensor?.countBefore(built.world.durationUs) ?? 0) > 0;
  const hasTokenTable = ({ name }: NodeSpec) =>
    listEncoders(encoder)[isDealt ? encoder!.indexOf!(name) : 0]?.backend !== undefined;
  const sizePath = hasTable || (encoderSettings && "size" in encoderSettings) ? "encoder.size" : "encoder";
  const checkWeights = (checkedNodes: readonly NodeSpec[]) => [
    ...unusedAcceleratorWarnings(workOf, checkedNodes),
    ...nodeMemoryWarnings({ workOf, takesSamples, hasTokenTable, sizePath, alignment }, checkedNodes),
    ...unstatedSizeWarnings(workOf, checkedNodes),
  ];
  return isDealt ? checkEncoders((_, dealtNodes) => checkWeights(dealtNodes)) : checkWeights(nodes);
}
