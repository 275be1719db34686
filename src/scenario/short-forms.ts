/** Expands the short forms of a scenario file, so that later steps see one form. */

import type { Parameter, Parameters, VariantCatalogue } from "../../models/base/parameters.ts";
import type { Board } from "../../models/board/board.ts";
import { boardCatalogue } from "../../models/board/catalogue.ts";
import { findEnvironment, IDEAL_ENVIRONMENT } from "../../models/channel/environments.ts";
import { BAND_HZ, defaultReferenceLoss } from "../../models/channel/path-loss.ts";
import { networkOf } from "../../models/encoder/text-network.ts";
import { DEFAULT_RADIO } from "../../sim/radio/catalogue.ts";
import { findRadio } from "../../sim/radio/medium-factory.ts";
import { CHANNEL_KEYS } from "./describe-channel.ts";
import { expandExpect } from "./describe-expect.ts";
import { type FreeSettings, type MutableSettings, scenarioDescription } from "./description.ts";
import { findProtocol, formsMesh, isResonance, usesNetworkServer } from "./protocol-profile.ts";
import { parseQuantity } from "./quantity.ts";
import { isSettings, valueAt } from "./shape.ts";
import { shortEncoderPath } from "./trained-encoders.ts";
import type { SettingPath } from "./value-error.ts";

/**
 * Expands the short form at a path (`audience: sink`, a fraction as loss, a bare kind, a list of protocols), so that its members can be
 * set. Other values are unchanged.
 */
export function expandShortForm(path: SettingPath, value: unknown): unknown {
  if (path.length === 1 && path[0] === "protocols" && Array.isArray(value)) return expandProtocolList(value);
  if (typeof value !== "string" && typeof value !== "number") return value;
  if (path.length === 1 && path[0] === "tune" && value === "auto") return {};
  if (path.length === 1 && path[0] === "audience") return { who: value };
  const holder = { loss: value };
  if (["topology.link.loss", "channel.loss"].includes(path.join("."))) expandLoss(holder);
  if (holder.loss !== value) return holder.loss;
  return typeof value === "string" && isVariantPath(path) ? { kind: value } : value;
}

/** An invalid list stays, so that the decoder reports the entry at fault. */
function expandProtocolList(kinds: readonly unknown[]): unknown {
  const { catalogue } = scenarioDescription.protocol;
  const isValid = kinds.every(
    (kind, i) => typeof kind === "string" && Object.hasOwn(catalogue, kind) && kinds.indexOf(kind) === i,
  );
  return isValid ? Object.fromEntries(kinds.map((kind) => [kind, {}])) : kinds;
}

function isVariantPath(path: SettingPath): boolean {
  const short = shortEncoderPath(path);
  if (short.at(-2) === "encoder" && Number(short.at(-1)) >= 0) return true;
  const [first, ...rest] = path;
  if (first !== "protocols") return leadsToVariant(scenarioDescription.settings, path);
  if (rest[1] === "radio" && isVariantPath(rest.slice(1))) return true;
  const { protocol } = scenarioDescription;
  return rest.length === 1 || leadsToVariant({ protocol }, ["protocol", ...rest.slice(1)]);
}

function leadsToVariant(members: Parameters, [name, ...rest]: SettingPath): boolean {
  const member = name !== undefined && Object.hasOwn(members, name) ? members[name] : undefined;
  const forms: readonly Parameter[] = member?.type === "one-of" ? member.options : member === undefined ? [] : [member];
  return forms.some((form) => {
    if (form.type === "group") return leadsToVariant(form.members, rest);
    if (form.type === "list") return form.of.type === "group" && leadsToVariant(form.of.members, rest.slice(1));
    if (form.type !== "variant") return false;
    const kinds = Object.values<VariantCatalogue[string]>(form.catalogue);
    return rest.length === 0 || kinds.some(({ parameters }) => leadsToVariant(parameters, rest));
  });
}

/** Expands the short forms of a whole scenario, in place. */
export function expandScenario(root: MutableSettings): void {
  expandSite(root);
  expandProtocols(root);
}

/** Expands the short forms of all but the protocols, and infers the gateways, the radio and the board, in place. */
export function expandSite(root: MutableSettings): void {
  const { audience, topology } = root;
  // Without a sensor or traffic, no gateway is needed.
  const { groups, gateways } = isSettings(root.nodes) ? root.nodes : {};
  const sources = [root, ...(Array.isArray(groups) ? groups.filter(isSettings) : [])];
  const hasTraffic = sources.some(({ traffic }) => traffic !== undefined);
  // `sensor: none` keeps its sink, for a protocol's own messages, unless the scenario rules gateways out.
  const isUnused = (sensor: unknown) => gateways === 0 && (isSettings(sensor) ? sensor.kind : sensor) === "none";
  const hasMessages = hasTraffic || sources.some(({ sensor }) => sensor !== undefined && !isUnused(sensor));
  if (audience === undefined || audience === null) root.audience = hasMessages ? {} : { who: "all" };
  // A heartbeat would repeat a message that the generator made only once. One with destinations is never repeated, and they need keep-alives.
  if (sources.some(({ traffic }) => traffic !== undefined && !(isSettings(traffic) && traffic.to)))
    root.reporting ??= { silence: "off" };
  if (typeof audience === "string" || typeof audience === "number") root.audience = { who: audience };
  if (isSettings(topology) && isSettings(topology.link)) {
    expandLoss(topology.link);
    if (topology.link.loss !== undefined) (topology.link as MutableSettings).kind ??= "lossy";
  }
  for (const key of CHANNEL_KEYS) {
    const channel = root[key];
    if (!isSettings(channel)) continue;
    expandLoss(channel);
    root[key] = withEnvironment(channel, topology !== undefined);
    // Any topology has the ideal channel, also one without a radio, so a sweep's layouts can share that answer.
    if (key === "channel" && channel.environment === IDEAL_ENVIRONMENT && Object.keys(channel).length === 1)
      delete root.channel;
  }
  if (root.expect !== undefined) root.expect = expandExpect(root.expect);
  if (isSettings(root.verdict) && Array.isArray(root.verdict.require))
    root.verdict = { ...root.verdict, require: expandExpect(root.verdict.require) };
  inferGateways(root);
  inferRadio(root);
  inferListening(root);
  inferSteeredInterval(root);
  inferBoard(root);
}

/** Infers what depends on the protocols, in place: the radio's mode, their anchors, and the reference loss at the radio's frequency. */
export function expandProtocols(root: MutableSettings): void {
  expandEncoderLists(root);
  inferNetworkMode(root);
  inferAlignment(root);
  for (const channel of CHANNEL_KEYS.map((key) => root[key]))
    if (isSettings(channel) && root.topology === undefined) inferReferenceLoss(channel, root.radio);
}

/** Fills in the radio's defaults that depend on other settings. It replaces sections of `root`, and changes none in place. */
export function expandRadio(root: MutableSettings): void {
  inferRadio(root);
  inferListening(root);
  inferSteeredInterval(root);
  inferNetworkMode(root);
}

/** Fills in the settings that the channel's environment defines and the scenario omits. A model of another kind stays as written. */
function withEnvironment(channel: MutableSettings, hasTopology: boolean): MutableSettings {
  const { environment: name, ...stated } = channel;
  // Without its name, the ideal channel has the same stored settings and cache keys however it was written.
  if (name === IDEAL_ENVIRONMENT) return stated;
  const environment = findEnvironment(name);
  if (environment === undefined) return channel;
  const { pathLoss, fading, slowFading } = environment;
  const defaults = { ...(!hasTopology && { pathLoss: { kind: "log-distance", ...pathLoss } }), fading, slowFading };
  const merged = Object.entries<MutableSettings>(defaults).map(([key, usual]) => {
    const written = expandShortForm(["channel", key], channel[key]) ?? {};
    const isSameKind = isSettings(written) && (written.kind ?? usual.kind) === usual.kind;
    return [key, isSameKind ? { ...usual, ...written } : written];
  });
  return { ...channel, ...Object.fromEntries(merged) };
}

/** `encoder: [a, b]` is short for `encoder: { kind: list, of: [a, b] }`. */
function expandEncoderLists(root: MutableSettings): void {
  const expand = ({ encoder }: FreeSettings) => Array.isArray(encoder) && { encoder: { kind: "list", of: encoder } };
  Object.assign(root, expand(root));
  changeProtocols(root, expand);
}

/** Overrides keys of each protocol's settings in a copy, which leaves the scenario as written intact. */
function changeProtocols(root: MutableSettings, changesOf: (entry: FreeSettings) => FreeSettings | false): void {
  if (!isSettings(root.protocols)) return;
  const entries = Object.entries(root.protocols);
  root.protocols = Object.fromEntries(
    entries.map(([name, entry]) => [name, isSettings(entry) ? { ...entry, ...changesOf(entry) } : entry]),
  );
}

/** Whether the nodes or a group follow a track file, which can stand in for a placement. */
export function hasTrackFile({ nodes }: FreeSettings): boolean {
  const owners = isSettings(nodes) ? [nodes, nodes.groups].flat() : [];
  return owners.some((owner) => isSettings(owner) && isSettings(owner.mobility) && owner.mobility.kind === "file");
}

/** Positions imply a radio and a channel. */
function inferRadio(root: MutableSettings): void {
  const { nodes } = root;
  const hasPlacement = isSettings(nodes) && nodes.placement !== undefined && nodes.placement !== null;
  if (!(hasPlacement || hasTrackFile(root)) || root.topology !== undefined) return;
  const radio = root.radio ?? {};
  if (isSettings(radio)) root.radio = { ...radio, kind: radio.kind ?? DEFAULT_RADIO };
  root.channel ??= {};
}

/** If the default board lacks the radio, use the first catalogue board that has it. */
function inferBoard(root: MutableSettings): void {
  const { nodes, radio } = root;
  const kind = isSettings(radio) ? radio.kind : radio;
  if (!isSettings(nodes) || nodes.board !== undefined || typeof kind !== "string") return;
  const boards: readonly (readonly [name: string, board: Board])[] = Object.entries(boardCatalogue);
  const hasRadio = ([, { radios }]: (typeof boards)[number]) => Object.hasOwn(radios, kind);
  const first = boards.find(hasRadio);
  if (first !== undefined && !hasRadio(boards[0])) root.nodes = { ...nodes, board: first[0] };
}

/** Configures a radio that supports both for mesh or server operation. Any mesh protocol takes precedence. */
function inferNetworkMode(root: MutableSettings): void {
  const { radio, protocols } = root;
  const settings = isSettings(radio) ? radio : { kind: radio };
  const { server, withMeshDefaults } = findRadio(settings.kind) ?? {};
  if (!isSettings(protocols)) return;
  const kinds = Object.entries(protocols).map(([name, protocol]) => kindOf(name, protocol));
  const isMesh = kinds.some(formsMesh);
  if (isMesh && withMeshDefaults !== undefined) root.radio = withMeshDefaults(settings);
  if (!isMesh && server !== undefined && root.topology === undefined && kinds.some(usesNetworkServer))
    root.radio = server.settingsFor(settings, !kinds.every(usesNetworkServer));
}

/** The kind that an entry names, or else `name`. */
export function kindOf(name: string, entry: unknown): unknown {
  return typeof entry === "string" ? entry : (isSettings(entry) && entry.kind) || name;
}

export function hasWindows({ sensor }: MutableSettings): boolean {
  const kind = isSettings(sensor) ? sensor.kind : sensor;
  return kind === "windows" || kind === "bearing";
}

/** Trained encoders leave a large residual even where they lose no accuracy, do not drift, and have anchors that are costly to send. */
function inferAlignment(root: MutableSettings): void {
  const { protocols } = root;
  if (!isSettings(protocols)) return;
  const isTrained = (entry: FreeSettings) => hasWindows(root) || listedEncoders(entry, root).length > 1;
  const entries = Object.entries(protocols).map(([name, written]) => {
    const entry = typeof written === "string" ? { kind: written } : (written ?? {});
    const kind = kindOf(name, entry);
    if (!isSettings(entry) || !isResonance(kind) || !isTrained(entry)) return [name, written];
    // A preset may align even if the scenario has no such setting.
    const { alignment = valueAt(findProtocol(kind)!.parameters.alignment, ["default"]) } = entry;
    if (!isSettings(alignment) || alignment.with === "nobody") return [name, written];
    const { from = takesWords(listedEncoders(entry, root)) ? "words" : "recordings" } = alignment;
    const anchors = DEFAULT_ANCHORS.get(from);
    // A map of texts can be good at a residual that is nearly random, so none is rejected.
    const residual = hasWindows(root) ? 1.2 : 2;
    return [name, { ...entry, alignment: { from, ...(anchors && { anchors }), residual, probe: "off", ...alignment } }];
  });
  root.protocols = Object.fromEntries(entries);
}

/** Our choices, by the curves in docs/findings/alignment.md. */
const DEFAULT_ANCHORS = new Map<unknown, number>([
  ["recordings", 64],
  ["words", 2000],
]);

/** The entries of the list of encoders that a protocol uses, in either form; none if it has no list. */
export function listedEncoders({ encoder: own }: FreeSettings, root: FreeSettings): readonly unknown[] {
  const encoder = (isSettings(own) && own.kind === undefined ? undefined : own) ?? root.encoder;
  const list = isSettings(encoder) ? encoder.of : encoder;
  return Array.isArray(list) ? list : [];
}

/** Whether all encoders of a list can encode any text, and the first has a vocabulary. */
function takesWords(list: readonly unknown[]): boolean {
  const kinds = list.map((item) => (isSettings(item) ? item.kind : item));
  // A distilled table has the words of a sentence model.
  const networks = kinds.map((kind) => networkOf({ kind: kind === "distilled" ? "sentence" : String(kind) }));
  return networks[0]?.format === "sentence" && !networks.includes(undefined);
}

/** If only some nodes relay, the others need not listen for neighbours. */
function inferListening(root: MutableSettings): void {
  const { nodes, radio } = root;
  const { mains = "none", relays } = isSettings(nodes) ? nodes : {};
  const hasLeaves = relays === undefined ? (mains ?? "none") !== "none" : relays !== "all";
  const settings = isSettings(radio) ? radio : { kind: radio };
  const model = findRadio(settings.kind);
  if (hasLeaves && model?.withLeafDefaults !== undefined)
    root.radio = model.withLeafDefaults(settings, relays !== undefined);
}

/** Steered leaves must check when their relays do. */
function inferSteeredInterval(root: MutableSettings): void {
  if (!isSettings(root.radio)) return;
  const { listening, leaves } = root.radio;
  if (!isSettings(listening) || !isSettings(leaves) || listening.interval === undefined) return;
  if (listening.phase === "steered" && leaves.phase === "steered")
    root.radio = { ...root.radio, leaves: { ...leaves, interval: leaves.interval ?? listening.interval } };
}

function expandLoss(link: MutableSettings): void {
  const { loss } = link;
  const isFraction = (typeof loss === "string" || typeof loss === "number") && parseQuantity("fraction", loss).ok;
  if (isFraction) link.loss = { kind: "bernoulli", rate: loss };
}

/**
 * The default is free-space loss at the radio's frequency and the reference distance. The setting's static default covers only 1 m at the
 * default frequency.
 */
function inferReferenceLoss(channel: MutableSettings, radio: unknown): void {
  const { pathLoss } = channel;
  const written = isSettings(pathLoss) ? pathLoss : typeof pathLoss === "string" ? { kind: pathLoss } : undefined;
  if (written?.referenceLoss !== undefined || (written === undefined && pathLoss !== undefined)) return;
  const frequencyHz = radioFrequencyHz(isSettings(radio) ? radio : { kind: radio });
  const distance = written?.referenceDistance;
  const distanceM = distance === undefined ? 1 : parseLengthM(distance);
  if (distanceM === undefined || (distance === undefined && frequencyHz === BAND_HZ)) return;
  channel.pathLoss = { ...written, referenceLoss: defaultReferenceLoss(distanceM, frequencyHz) };
}

/** `undefined` unless it is a positive length. */
function parseLengthM(written: unknown): number | undefined {
  const parsed = typeof written === "string" ? parseQuantity("length", written) : undefined;
  return parsed?.ok && parsed.value > 0 ? parsed.value : undefined;
}

function radioFrequencyHz(radio: MutableSettings): number {
  const { kind, frequency } = radio;
  const parsed = typeof frequency === "string" ? parseQuantity("frequency", frequency) : undefined;
  return parsed?.ok ? parsed.value : (findRadio(kind)?.defaultFrequencyHz(radio) ?? BAND_HZ);
}

/** One gateway if the audience is the sink (the default), otherwise none. */
function inferGateways(root: MutableSettings): void {
  const nodes = root.nodes ?? {};
  if (!isSettings(nodes)) return;
  const { audience } = root;
  const who = isSettings(audience) ? (audience.who ?? "sink") : "sink";
  root.nodes = { ...nodes, gateways: nodes.gateways ?? (who === "sink" ? 1 : 0) };
}
