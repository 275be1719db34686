/** Builds a protocol with its model, and adds the layers that any kind can have. */

import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import type { Protocol } from "../../../sim/host.ts";
import type { DeadbandSettings } from "../../../sim/protocol/baseline/window-codec.ts";
import type { ProtocolContext } from "../../../sim/protocol/framework/protocol-model.ts";
import { addPhaseLock, type PhaseSettings } from "../../../sim/protocol/resonance/phase-locking/settings.ts";
import { withCrossingWork } from "../../../sim/protocol/semantic-filter/crossings.ts";
import { type FilterSettings, smoothingOf } from "../../../sim/protocol/semantic-filter/settings.ts";
import { withSmoothing } from "../../../sim/protocol/semantic-filter/smoothing.ts";
import { type EquippedProtocol, withAccelerator } from "../../../sim/protocol-world-spec.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import { findCustomKind, redefines } from "../../scenario/custom-kinds.ts";
import { formsMesh, profileOf, setsFilter } from "../../scenario/protocol-profile.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import type { BuiltProtocol, ProtocolEntry, ProtocolSettings, Remarks } from "./built-protocol.ts";
import type { BuiltWorld } from "./built-world.ts";
import { describeMachines } from "./machines.ts";
import { buildEncoder, listEncoders, type OfferedEncoder } from "./protocol-encoder.ts";
import { findTextCosts } from "./text-cost.ts";

/** What a protocol is built from. */
export interface ProtocolSetup extends OfferedEncoder {
  readonly built: BuiltWorld;
  readonly name: string;
  readonly entry: ProtocolEntry;
  readonly model: (typeof builtInCatalogues.protocols)[ProtocolEntry["kind"]];
  /** Whether it is a user's protocol, whose `vector`, `filter`, `payload` and `powerSaving` have its own meaning. */
  readonly isCustom: boolean;
  /** The accelerator that replaces `nodes.accelerator` for this protocol. */
  readonly accelerator: ProtocolEntry["accelerator"];
  readonly acceleratorOn: EquippedProtocol["acceleratorOn"];
  /** The nodes with that accelerator. */
  readonly nodes: readonly NodeSpec[];
  readonly context: ProtocolContext;
}

/** Builds the protocol's encoder and accelerator, and adds them to the context. */
export function prepareProtocol(built: BuiltWorld, name: string, settings: ProtocolSettings): ProtocolSetup {
  const entry = settings.protocols[name];
  const model = builtInCatalogues.protocols[entry.kind];
  const isCustom = profileOf(entry.kind).isUserCode === true;
  const offered = buildEncoder(built, name, settings, isCustom);
  const accelerator = redefines(findCustomKind("protocol", entry.kind)?.model, "accelerator")
    ? undefined
    : entry.accelerator;
  // The settings were decoded with this kind's description.
  const acceleratorOn: EquippedProtocol["acceleratorOn"] =
    accelerator && ((board) => acceleratorCatalogue[accelerator.kind].build(accelerator as never, { board }));
  const nodes = withSetupErrors(["protocols", name, "accelerator"], () =>
    withAccelerator(built.world.nodes, acceleratorOn),
  );
  const crossings = isCustom ? undefined : (entry as FilterSettings).filter?.crossings;
  const context = {
    ...built.context,
    ...(crossings && { reportTimes: { ...built.context.reportTimes!, sendsCrossings: crossings === "sent" } }),
    encoder: offered.encoder,
    ...(accelerator && { machines: () => describeMachines(nodes, built.world.medium) }),
  };
  return { built, name, entry, model, isCustom, ...offered, accelerator, acceleratorOn, nodes, context };
}

/** A protocol with the layers that any kind can have, and what its model reports about the settings. */
export interface ProtocolLayers extends Remarks, Pick<BuiltProtocol, "heartbeats" | "textCosts"> {
  /** The protocol as its model builds it. */
  readonly unsmoothed: Protocol;
  /** The protocol with smoothing, the phase lock and the cost of each node's texts. */
  readonly protocol: Protocol;
  readonly smoothing: number;
  /** The settings of the phase lock, if one was added. */
  readonly phase: PhaseSettings | undefined;
}

export function buildLayers({
  built,
  name,
  entry,
  model,
  isCustom,
  context,
  encoder,
  nodes,
}: ProtocolSetup): ProtocolLayers {
  const { unsmoothed, ...reported } = withSetupErrors(["protocols", name], () => ({
    unsmoothed: model.build(entry as never, context),
    notes: model.notes(entry as never, context),
    diagnostics: model.diagnostics?.(entry as never, context) ?? [],
    heartbeats: model.heartbeats(entry as never, context),
  }));
  const smoothing = isCustom ? 0 : smoothingOf(entry as FilterSettings);
  const phase = Object.hasOwn(model.parameters, "phase") ? undefined : writtenPhase(entry);
  if (phase !== undefined && model.profile.isPhaseLock)
    throw new SetupError(
      ["protocols", name, "phase"],
      "phase",
      `nothing: ${entry.kind} is phase locking`,
      "move its settings up a level",
    );
  const layered = withSetupErrors(["protocols", name], () => {
    const checking = selectsReadings(entry) ? withCrossingWork(unsmoothed, context) : unsmoothed;
    const smoothed = withSmoothing(checking, smoothing, context);
    return phase === undefined ? smoothed : addPhaseLock(smoothed, phase, context);
  });
  const textCosts = findTextCosts(layered, listEncoders(encoder), built.world.warmupUs);
  const protocol = textCosts ? { ...layered, ...textCosts(nodes, built.world.durationUs) } : layered;
  return { unsmoothed, protocol, textCosts, smoothing, phase, ...reported };
}

/** Whether a built-in protocol sends only some readings: by a filter, or by a mesh's report interval. */
export function selectsReadings(entry: ProtocolEntry): boolean {
  return !profileOf(entry.kind).isUserCode && (formsMesh(entry.kind) || setsFilter(entry));
}

export function writtenPhase({ phase }: ProtocolEntry): PhaseSettings | undefined {
  return phase === "off" ? undefined : (phase as PhaseSettings | undefined);
}

export function sendsRawWindows({ entry, model, context }: ProtocolSetup): boolean {
  return (
    context.signal !== undefined &&
    "of" in model.parameters &&
    model.profile.filter?.rule !== "label" &&
    ((entry as DeadbandSettings).of ?? "channels") === "channels"
  );
}
