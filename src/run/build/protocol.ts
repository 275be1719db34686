/** Builds a protocol from its settings for a built network. */

import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import {
  aboutProtocol,
  type Diagnostic,
  diagnose,
  distinctDiagnostics,
} from "../../../models/base/diagnostics/diagnostic.ts";
import { type Encoder, extendEncoder } from "../../../models/base/encoder.ts";
import { isSymbolic, type SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { oneLine, type TextTable } from "../../../models/base/text-table.ts";
import { baseName } from "../../../models/data/table/name-text.ts";
import { tableDiagnostics, UNCHECKED_TRAINING_DATA } from "../../../models/encoder/table/table.ts";
import { TextCodebook } from "../../../models/encoder/text-codebook.ts";
import type { GuestLimits } from "../../../sim/guest/guest-record.ts";
import type { Protocol, Work } from "../../../sim/host.ts";
import type { DeadbandSettings } from "../../../sim/protocol/baseline/window-codec.ts";
import type { ProtocolContext } from "../../../sim/protocol/framework/protocol-model.ts";
import type { ProtocolTraits } from "../../../sim/protocol/framework/protocol-traits.ts";
import {
  addPhaseLock,
  type PhaseSettings,
  phaseNotes,
  phaseWarnings,
} from "../../../sim/protocol/resonance/phase-locking/settings.ts";
import { withCrossingWork } from "../../../sim/protocol/semantic-filter/crossings.ts";
import { type FilterSettings, smoothingNotes, smoothingOf } from "../../../sim/protocol/semantic-filter/settings.ts";
import { withSmoothing } from "../../../sim/protocol/semantic-filter/smoothing.ts";
import { adaptWorldToProtocol, type EquippedProtocol, withAccelerator } from "../../../sim/protocol-world-spec.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { NodeSpec, WorldSpec } from "../../../sim/world-spec.ts";
import { ADDONS } from "../../addons/assembled.ts";
import { builtInCatalogues } from "../../scenario/built-in-catalogues.ts";
import { findCustomKind, findRules, redefines } from "../../scenario/custom-kinds.ts";
import { formsMesh, profileOf, setsFilter } from "../../scenario/protocol-profile.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { SetupError, withSetupErrors } from "../base/setup-error.ts";
import { diagnoseBeforeRun } from "../checks/before-run.ts";
import { checkProcessorKeepsUp, droppedWindowWarnings, waitingTextWarnings } from "../checks/checks.ts";
import { compareOnLog } from "../checks/coarser-filter.ts";
import { checkCarriesDestinations, checkDownlinks } from "../checks/destination-checks.ts";
import { rangeWarnings } from "../checks/encoder-range.ts";
import { checkLorawan } from "../checks/lorawan-checks.ts";
import { checkMessagesFit, messageAirtimeNotes } from "../checks/message-fit.ts";
import { unstatedSizeWarnings, unusedAcceleratorWarnings, weightFormatNotes } from "../checks/model-weights.ts";
import { newTextWarnings } from "../checks/new-texts.ts";
import { nodeMemoryWarnings } from "../checks/node-memory.ts";
import { checkOwnMac } from "../checks/own-mac.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";
import { describeMachines } from "../plan/machines.ts";
import { planRouting } from "../plan/network-plan.ts";
import { buildProtocolWorld, type ProtocolWorld } from "../plan/protocol-world.ts";
import { findTextCosts, MEAN_TEXT_COST_NOTE } from "../plan/text-cost.ts";
import { unusedRoleWarnings } from "../site/stated-roles.ts";

type ProtocolSettings = Pick<Settings, "protocols" | "encoder" | "outOfRange" | "oversizedMessages">;
type ProtocolEntry = Settings["protocols"][string];
/** The notes and warnings on one topic. */
type Remarks = Pick<BuiltProtocol, "notes" | "diagnostics">;

/**
 * Builds one protocol.
 * @param name its key in the settings, which does not affect behaviour
 * @param settings of this scenario, or of another with the same network
 * @throws SetupError if its settings do not fit the network
 */
export function buildProtocol(built: BuiltWorld, name: string, settings: ProtocolSettings): BuiltProtocol {
  checkCarriesMessages(name, settings.protocols[name], built.context);
  const setup = prepareProtocol(built, name, settings);
  const layers = buildLayers(setup);
  const own = fitToNetwork(setup, layers, settings.oversizedMessages === "simulate");
  const { entry, model, context, encoder, nodes, acceleratorOn } = setup;
  const { protocol } = layers;
  const encoderUse = findEncoderUse(setup, layers);
  const thresholdWarnings = checkTextThreshold(setup, encoderUse);
  const onLog = checkMovedThreshold(setup);
  const traits = model.diagnosticTraits?.(entry as never, context) ?? {};
  const lorawan = checkLorawan(built, own, settings.outOfRange === "simulate");
  const { routes, ...routing } = planRouting(built, name, own);
  const remarks = [lorawan, routing, messageAirtimeNotes(name, own, built), ...layerRemarks(setup, layers)];
  const ofEncoder = encoderWarnings(setup, encoderUse);
  const ofPowerSaving = checkPowerSaving(setup, own);
  const diagnoses = diagnoseBeforeRun(built, own, traits);
  return {
    name,
    kind: entry.kind,
    ...(context.signal && "of" in entry && entry.of && { of: entry.of }),
    ...(sendsRawWindows(setup) && { sendsRawWindows: true }),
    ...own,
    protocol: { ...protocol, acceleratorOn, routes },
    textCosts: layers.textCosts,
    ...(findRules(entry) && { buildStock: () => buildWithStockRules(built, name, settings) }),
    notes: collectNotes(setup, layers, encoderUse, remarks),
    diagnostics: [
      ...aboutProtocol(name, [
        ...diagnoses,
        ...layers.diagnostics,
        ...ofPowerSaving,
        ...unusedLinkWarnings(own),
        ...unusedRoleWarnings(built.statedRoles, own, traits),
        ...weightWarnings(setup, protocol, encoderUse, traits),
        ...sampleWarnings(setup, layers),
        ...thresholdWarnings,
        ...onLog.diagnostics,
        ...checkNewTexts(setup, encoderUse),
        ...remarks.flatMap((remark) => remark.diagnostics),
      ]),
      ...(entry.encoder === undefined ? ofEncoder : aboutProtocol(name, ofEncoder)),
    ],
    diagnoses,
    traits,
    phase: model.profile.isPhaseLock ? (entry as PhaseSettings) : writtenPhase(entry),
    heartbeats: layers.heartbeats,
    answers: model.answers?.(entry as never),
    encoder: encoderUse.usedEncoder,
    equalDeadband: onLog.equalDeadband,
    filtersCrossings: selectsReadings(entry) && !context.reportTimes?.sendsCrossings,
    encoderOfNode: encoderUse.isDealt ? nodes.map((node) => encoder!.indexOf!(node.name)) : undefined,
    changes: [],
  };
}

function checkMovedThreshold({
  built,
  entry,
  encoder,
  encoderSettings,
}: ProtocolSetup): ReturnType<typeof compareOnLog> {
  const deadband = encoderSettings?.kind === "level-hdc" ? encoderSettings.deadband : undefined;
  if (deadband === undefined || !("threshold" in entry)) return { diagnostics: [] };
  return compareOnLog(built.sampled().values, { encoder: encoder!, threshold: entry.threshold }, deadband);
}

function buildWithStockRules(built: BuiltWorld, name: string, settings: ProtocolSettings): EquippedProtocol {
  const stock = { ...settings.protocols[name], rules: { kind: "stock" } } as ProtocolEntry;
  return buildProtocol(built, name, { ...settings, protocols: { [name]: stock } }).protocol;
}

/** The encoder that a protocol is offered, whether or not it uses it. */
interface OfferedEncoder {
  readonly encoder: Encoder | undefined;
  readonly encoderSettings: Settings["encoder"];
  readonly encoderPath: readonly string[];
}

/** What a protocol is built from. */
interface ProtocolSetup extends OfferedEncoder {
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
function prepareProtocol(built: BuiltWorld, name: string, settings: ProtocolSettings): ProtocolSetup {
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

type EncoderSettings = NonNullable<Settings["encoder"]>;

/** The codebooks of texts that each world's protocols have built, by their settings. */
const sharedCodebooks = new WeakMap<BuiltWorld, Map<EncoderSettings, TextCodebook>>();

/** Protocols share a codebook of texts, which has no state and grows with the log. Each gets its own encoder of another kind. */
function buildOrShareEncoder(built: BuiltWorld, settings: EncoderSettings): Encoder {
  const codebooks = sharedCodebooks.get(built) ?? new Map<EncoderSettings, TextCodebook>();
  const encoder =
    codebooks.get(settings) ?? builtInCatalogues.encoders[settings.kind].build(settings as never, built.encoding);
  if (encoder instanceof TextCodebook) sharedCodebooks.set(built, codebooks.set(settings, encoder));
  return encoder;
}

/** Builds the protocol's own encoder, or else the scenario's. */
function buildEncoder(built: BuiltWorld, name: string, settings: ProtocolSettings, isCustom: boolean): OfferedEncoder {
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

/** A protocol with the layers that any kind can have, and what its model reports about the settings. */
interface ProtocolLayers extends Remarks, Pick<BuiltProtocol, "heartbeats" | "textCosts"> {
  /** The protocol as its model builds it. */
  readonly unsmoothed: Protocol;
  /** The protocol with smoothing, the phase lock and the cost of each node's texts. */
  readonly protocol: Protocol;
  readonly smoothing: number;
  /** The settings of the phase lock, if one was added. */
  readonly phase: PhaseSettings | undefined;
}

function buildLayers({ built, name, entry, model, isCustom, context, encoder, nodes }: ProtocolSetup): ProtocolLayers {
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
function selectsReadings(entry: ProtocolEntry): boolean {
  return !profileOf(entry.kind).isUserCode && (formsMesh(entry.kind) || setsFilter(entry));
}

function writtenPhase({ phase }: ProtocolEntry): PhaseSettings | undefined {
  return phase === "off" ? undefined : (phase as PhaseSettings | undefined);
}

/**
 * Adapts the network to the protocol.
 * @throws SetupError if the radios or processors cannot run the protocol
 */
function fitToNetwork(
  { built, name, isCustom, nodes }: ProtocolSetup,
  { protocol, unsmoothed }: ProtocolLayers,
  allowsOversized: boolean,
): ProtocolWorld {
  const spec = built.world;
  withSetupErrors(["radio"], () => findRadio(spec.medium.kind)?.checkProtocol?.(spec.medium, protocol));
  checkProcessorKeepsUp(name, protocol, nodes, spec.durationUs);
  checkOwnMac(name, protocol, spec);
  // A user's protocol may reach its destinations in a way of its own, so it gets a warning instead.
  if (built.context.addressed && !isCustom) checkDownlinks(name, buildProtocolWorld(built, protocol), built);
  checkMessagesFit(name, protocol, built, allowsOversized);
  const own = buildProtocolWorld(built, protocol);
  withSetupErrors([], () => (unsmoothed as GuestLimits).checkWorld?.(own.world));
  return own;
}

/** How a protocol uses the encoder that it is offered. */
interface EncoderUse {
  /** `undefined` if the protocol does not use it. */
  readonly usedEncoder: BuiltProtocol["encoder"];
  /** Whether each node uses its own encoder of a list. */
  readonly isDealt: boolean;
  readonly hasTable: boolean;
  readonly checkEncoders: ReturnType<typeof createEncoderChecker>;
}

function findEncoderUse(
  { encoder, encoderSettings, encoderPath, nodes }: ProtocolSetup,
  { unsmoothed }: ProtocolLayers,
): EncoderUse {
  const encoders = listEncoders(encoder);
  // A protocol that does not encode does not do the encoder's work, but all that carry windows use a trained encoder's models.
  const isUsed = encoders.some(({ work }) => work === unsmoothed.sampleWork) || encoder?.windowModel !== undefined;
  return {
    usedEncoder: encoder !== undefined && isUsed ? { encoder, path: encoderPath } : undefined,
    isDealt: encoder?.list !== undefined && unsmoothed.sampleWorkOf !== undefined,
    hasTable: isUsed && encoders.some(({ isTable }) => isTable),
    checkEncoders: createEncoderChecker(encoder, encoderSettings, nodes),
  };
}

function sendsRawWindows({ entry, model, context }: ProtocolSetup): boolean {
  return (
    context.signal !== undefined &&
    "of" in model.parameters &&
    model.profile.filter?.rule !== "label" &&
    ((entry as DeadbandSettings).of ?? "channels") === "channels"
  );
}

function collectNotes(
  setup: ProtocolSetup,
  { notes, textCosts, smoothing }: ProtocolLayers,
  encoderUse: EncoderUse,
  remarks: readonly Remarks[],
): string[] {
  return [
    ...notes,
    ...(encoderUse.usedEncoder?.encoder.list && !encoderUse.isDealt ? [FIRST_ENCODER_NOTE] : []),
    ...(textCosts ? [MEAN_TEXT_COST_NOTE] : []),
    ...smoothingNotes(smoothing),
    ...remarks.flatMap((remark) => remark.notes),
    ...new Set(textEncoderRemarks(encoderUse.usedEncoder?.encoder, setup.context).flatMap((remark) => remark.notes)),
  ];
}

/** Remarks on the radio driver, the phase lock and the accelerator. */
function layerRemarks(
  { built, entry, accelerator, context }: ProtocolSetup,
  { protocol, phase }: ProtocolLayers,
): Remarks[] {
  return [
    ...(protocol.drivesRadio && !protocol.usesPhy ? undrivenRadioNotes(entry.kind, built.world.medium.kind) : []),
    ...(phase ? [{ notes: phaseNotes(phase), diagnostics: phaseWarnings(phase, context) }] : []),
    ...(accelerator === undefined ? [] : [acceleratorNotes(accelerator.kind, protocol.sampleWork)]),
  ];
}

/** Remarks on the language, back end and weights of an encoder of texts, or of each in a list. */
function textEncoderRemarks(encoder: Encoder | undefined, { texts }: ProtocolContext): Remarks[] {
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

/** Warnings about the encoder itself, which are the same for all protocols that share it. */
function encoderWarnings(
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

/** Warns of a threshold that does not suit the similarities of the encoded texts. */
function checkTextThreshold(
  { entry, context: { texts } }: ProtocolSetup,
  { usedEncoder, checkEncoders }: EncoderUse,
): readonly Diagnostic[] {
  const threshold = "threshold" in entry && !findRules(entry)?.replaces.shouldSend ? entry.threshold : undefined;
  if (texts === undefined || usedEncoder === undefined || typeof threshold !== "number") return [];
  return checkEncoders((encoder) =>
    ADDONS.flatMap(({ checks }) => checks?.textEncoder(threshold, encoder!, texts) ?? []),
  );
}

function checkNewTexts(
  { entry, model, isCustom, nodes, context }: ProtocolSetup,
  { usedEncoder }: EncoderUse,
): readonly Diagnostic[] {
  const hasPayload = !isCustom && "payload" in model.parameters;
  return context.texts && hasPayload ? newTextWarnings(entry, usedEncoder !== undefined, nodes) : [];
}

/** Compares the protocol with itself without `powerSaving`. */
function checkPowerSaving(
  { built, entry, model, isCustom, context }: ProtocolSetup,
  own: ProtocolWorld,
): readonly Diagnostic[] {
  if (isCustom || !("powerSaving" in entry && entry.powerSaving)) return [];
  return powerSavingWarnings(built.world, own, model.build({ ...entry, powerSaving: false } as never, context));
}

/** Warnings about a model's weights on the nodes' processors and accelerators, and about their memory. */
function weightWarnings(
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

/** Warnings about samples that are smoothed, dropped or kept waiting. */
function sampleWarnings(setup: ProtocolSetup, { protocol, smoothing }: ProtocolLayers): Diagnostic[] {
  return [
    ...(smoothing > 0 && sendsRawWindows(setup) ? [SMOOTHED_SAMPLES] : []),
    ...droppedWindowWarnings(protocol, setup.nodes),
    ...waitingTextWarnings(protocol, setup.nodes, setup.built.world.durationUs),
  ];
}

const listEncoders = (encoder: Encoder | undefined): readonly Encoder[] => encoder?.list ?? (encoder ? [encoder] : []);

const SMOOTHED_SAMPLES = diagnose(
  "smoothed-samples",
  "filter.smoothing low-passes the samples themselves, which can remove what distinguishes the states: the receiver was trained on raw ones.",
  { path: "protocols.*.filter.smoothing" },
);
const FIRST_ENCODER_NOTE = "All its nodes use the models of the first encoder; only Resonance deals out a list.";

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

/** `drivesRadio` has no effect on some radios. That gets a warning only in users' protocols, whose authors can change it. */
function undrivenRadioNotes(kind: string, radio: string) {
  if (radio === "links" || findRadio(radio)?.isDrivable) return [];
  const effect = `frames go through the MAC of ${radio}, with its channel access and the link and network headers.`;
  if (!profileOf(kind).isUserCode) return [{ notes: [`Its ${effect}`], diagnostics: [] }];
  const remedy = "For a MAC of your own on IEEE 802.15.4 or LoRa, declare usesPhy and use host.phy.";
  return [
    {
      notes: [],
      diagnostics: [
        diagnose("radio-not-driven", `drivesRadio has no effect here: ${effect} ${remedy}`, {
          path: "radio",
          values: { radio },
        }),
      ],
    },
  ];
}

function acceleratorNotes(kind: string, { forAccelerator }: Work) {
  const use = forAccelerator === true || kind === "cpu" ? "" : " It does not encode this protocol's samples.";
  return { notes: [`Its nodes have the accelerator ${kind}, in place of nodes.accelerator.${use}`], diagnostics: [] };
}

/** @throws SetupError if the protocol cannot carry what the nodes have to send */
function checkCarriesMessages(name: string, entry: ProtocolEntry, context: BuiltWorld["context"]): void {
  checkCarriesSamples(name, entry.kind, context);
  if (context.addressed !== undefined) checkCarriesDestinations(name, entry.kind, context);
  if (context.trafficBytes !== undefined) checkCarriesTraffic(name, entry);
}

/** @throws SetupError if the protocol's messages cannot carry the sensor's samples */
function checkCarriesSamples(name: string, kind: string, symbols: SampleSymbols): void {
  const ability = symbols.signal === undefined ? "carriesTexts" : "carriesWindows";
  const { protocols } = builtInCatalogues;
  const capable = Object.entries(protocols).flatMap(([other, model]) => (model[ability] === true ? [other] : []));
  if (!isSymbolic(symbols) || protocols[kind as keyof typeof protocols][ability] === true) return;
  throw new SetupError(
    ["protocols", name],
    symbols.signal === undefined
      ? `${kind}, whose messages carry single readings, with a sensor that produces texts or several quantities`
      : `${kind}, whose messages cannot describe the windows of a signal that the sensor produces`,
    `a protocol that carries these: ${capable.join(", ")}, or one of your own`,
  );
}

/** @throws SetupError if the protocol would send only some of the generated messages */
function checkCarriesTraffic(name: string, entry: ProtocolEntry): void {
  const { protocols } = builtInCatalogues;
  const { delta, only, report } = entry as { delta?: unknown; only?: unknown; report?: { kind: string } };
  const filters = { delta, only, report: report?.kind === "clock" ? undefined : report };
  const filter = profileOf(entry.kind).isUserCode
    ? undefined
    : Object.entries(filters).find(([, value]) => value !== undefined)?.[0];
  const isCapable = protocols[entry.kind].carriesTraffic === true;
  if (isCapable && filter === undefined) return;
  const capable = Object.entries(protocols).flatMap(([kind, model]) => (model.carriesTraffic ? [kind] : []));
  const doesNothing = protocols[entry.kind].needsNoSensor === true;
  throw new SetupError(
    ["protocols", name, ...(isCapable ? [filter!] : [])],
    isCapable
      ? "a filter for readings, but generated traffic has none"
      : `${entry.kind}, which ${doesNothing ? "makes its own traffic" : "selects the readings that it sends"}, with a traffic generator`,
    isCapable ? "no filter" : `a protocol that sends every message: ${capable.join(", ")}, or one of your own`,
    doesNothing ? "remove traffic" : "to compare filters, use a sensor instead of traffic",
  );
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

/** Non-English letters in more than one text in this many suggest another language. Our choice. */
const FOREIGN_TEXT_ONE_IN = 20;

/** Notes the encoder's language, and warns if the texts seem to be in another. */
export function languageNotes({ language }: Pick<Encoder, "language">, { texts }: Pick<TextTable, "texts">): Remarks {
  if (language === undefined) return { notes: [], diagnostics: [] };
  const note = `The encoder supports ${language} only: similarities of texts in other languages are unreliable.`;
  const foreign = texts.filter((text) => /(?![A-Za-zµΩ])\p{L}/u.test(text)).length;
  if (foreign * FOREIGN_TEXT_ONE_IN <= texts.length) return { notes: [note], diagnostics: [] };
  const warning = diagnose(
    "foreign-texts",
    `${foreign} of ${texts.length} texts have letters not used in ${language}, the encoder's only language.`,
    { values: { foreign, total: texts.length, language } },
  );
  return { notes: [note], diagnostics: [warning] };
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

/**
 * Warns if `powerSaving` puts no node into deep sleep, and lowers no node's listening current.
 * @param saving the protocol with the setting, in its own world
 * @param plain the same without it
 */
function powerSavingWarnings(world: WorldSpec, saving: ProtocolWorld, plain: Protocol): Diagnostic[] {
  const [withIt, without] = [saving.world, adaptWorldToProtocol(world, plain)].map(({ nodes }) =>
    nodes.map(({ board }) => board.radios.lora?.receiveA ?? 0),
  );
  const saves = world.nodes.some(
    ({ name, isGateway }, node) =>
      !isGateway && (saving.protocol.firmware?.sleepOf(name) === "deep" || withIt[node] < without[node]),
  );
  if (saves) return [];
  const text =
    "powerSaving saves nothing here. It acts on Meshtastic's sensors (roles.sensor) and, on LoRa boards with a measured power-saving current, on its other nodes with an ESP32 and on MeshCore's repeaters. Meshtastic's routers save power without it.";
  return [diagnose("saves-no-power", text, { path: "protocols.*.powerSaving" })];
}

/** Warns if a protocol stays on ESP-NOW although the scenario asks for the access point. */
function unusedLinkWarnings({ protocol: { needs }, world }: ProtocolWorld): Diagnostic[] {
  if (world.usesAccessPoints || !findRadio(world.medium.kind)?.prefersAccessPoint?.(world.medium)) return [];
  const reason =
    needs === undefined
      ? "a protocol that declares no needs may broadcast, so it stays on ESP-NOW. If it only sends to the gateway, declare needs: { routes: true }"
      : "floods and messages between stations stay on ESP-NOW. Only messages along routes (route: tree) use the access point";
  const path = "radio.link";
  return [diagnose("no-effect", `${path} has no effect: ${reason}.`, { path, values: { paths: [path] } })];
}
