/** Display names and colours of protocols and arms, the same on every page. */

import { spreadColours } from "./charts/palette.ts";
import { printable } from "./terminal-text.ts";

interface KindInfo {
  readonly name: string;
  /** What sets it apart from the kind of the same name. It stands in brackets. */
  readonly variant?: string;
  /** One sentence for the glossary. */
  readonly meaning: string;
  /** Index into the theme's protocol colours. */
  readonly colour: number;
  /** Protocols of this kind are compared with each other, so each keeps its scenario name and gets its own colour. */
  readonly isCalledByScenario?: true;
}

const RAW_UDP = "Raw UDP";
/** Stands for the radio of a study that varies it. */
export const SWEPT_RADIO = "swept";
/** What bare messages are called on the radios that carry them without UDP. */
const RAW_NAMES: ReadonlyMap<string | undefined, string> = new Map([
  ["wifi", "ESP-NOW"],
  ["ble", "Raw BLE"],
  [SWEPT_RADIO, "Raw data"],
]);

const KINDS: { readonly [kind: string]: KindInfo } = {
  mqtt: { name: "MQTT", meaning: "Every message is published to a broker at the gateway.", colour: 0 },
  "mqtt-deadband": {
    name: "MQTT",
    variant: "deadband",
    meaning: "MQTT, but a reading is published only when it differs enough from the last one.",
    colour: 5,
  },
  "mqtt-sn": { name: "MQTT-SN", meaning: "MQTT for sensors: short packets over UDP instead of TCP.", colour: 3 },
  coap: {
    name: "CoAP",
    meaning: "Every node is a small UDP server, and the gateway observes its readings.",
    colour: 4,
  },
  lorawan: {
    name: "LoRaWAN",
    meaning: "Devices send to gateways, and readings reach an MQTT broker behind the network server.",
    colour: 0,
  },
  meshtastic: {
    name: "Meshtastic",
    meaning: "Every message floods the mesh; a node does not relay it if a neighbour already has.",
    colour: 2,
  },
  meshcore: {
    name: "MeshCore",
    meaning: "Only repeaters forward messages, along paths found by an initial flood.",
    colour: 3,
  },
  "bluetooth-mesh": {
    name: "Bluetooth mesh",
    meaning: "Short advertisements, which every relay forwards on first reception.",
    colour: 5,
  },
  "send-all": {
    name: RAW_UDP,
    meaning: "Every reading, window of a signal or generated message is sent as bare bytes, without MQTT.",
    colour: 6,
  },
  deadband: {
    name: RAW_UDP,
    variant: "deadband",
    meaning:
      "A reading, or the channels or features of a window, is sent as bare bytes, without MQTT, and only when it differs enough from the last one.",
    colour: 2,
  },
  "label-on-change": {
    name: "Label on change",
    meaning:
      "A node classifies each window of its signal, by its vector or from its features, and sends the state in one byte when it changes.",
    colour: 4,
  },
  prediction: {
    name: "Prediction",
    meaning: "A node sends a linear fit of its recent readings, and is silent while readings follow it.",
    colour: 4,
  },
  resonance: {
    name: "Resonance",
    meaning: "A node describes its state as a vector, and sends it only when its meaning has changed.",
    colour: 1,
  },
  "resonance-full": {
    name: "Resonance",
    variant: "full",
    meaning:
      "Resonance with all the parts that the site can use: its filter, gossip, V-Frames, alignment and phase locking.",
    colour: 1,
  },
  "resonance-aligned": {
    name: "Resonance aligned",
    meaning: "Resonance with a separate encoder per sensor, which the gateway first aligns with its own.",
    colour: 3,
  },
  "resonance-por": {
    name: "Resonance with PoR",
    meaning: "Resonance with nodes phase-locked by beacons, so that they wake when a neighbour sends.",
    colour: 4,
  },
  "latent-stream": {
    name: "Hidden-state stream",
    meaning: "The hidden state of a model is sent for every reading.",
    colour: 7,
  },
  asking: {
    name: "Asking",
    meaning: "Nodes send free-text queries, and the gateway finds the node best suited to answer.",
    colour: 2,
  },
  inference: {
    name: "Language model",
    meaning: "Machines run a language model: on one machine, in sequence, or in parallel.",
    colour: 1,
    isCalledByScenario: true,
  },
  por: {
    name: "Beacons only",
    meaning: "Nodes lock their phases and send no readings: the cost of phase locking.",
    colour: 7,
  },
};

/** What a protocol compares and sends of a window, by its setting `of`. */
const METHODS: { readonly [of: string]: KindInfo } = {
  channels: {
    name: "channels",
    meaning: "A window's samples are sent when one of them leaves its channel's deadband.",
    colour: 2,
  },
  features: {
    name: "features",
    meaning: "Hand-made features of a window are sent when they have changed enough.",
    colour: 3,
  },
  vector: {
    name: "vector",
    meaning: "The encoder's vector of a window is sent when its direction has changed enough.",
    colour: 5,
  },
  "feature-label": {
    name: "label from features",
    meaning: "The node classifies each window by its features, and sends the state in one byte when it changes.",
    colour: 4,
  },
  label: {
    name: "label",
    meaning: "The node classifies each window, and sends the state in one byte when it changes.",
    colour: 4,
  },
};

/** A protocol, or one of its arms. */
export interface ProtocolEntry {
  readonly protocol: string;
  readonly kind: string;
  readonly of?: string | undefined;
  /** Whether it sends through a Wi-Fi access point; `undefined` if that is not known. */
  readonly usesAccessPoints?: boolean | undefined;
  readonly filter?: { readonly numbers?: false; readonly within?: string } | undefined;
}

/** What a filter of texts suppresses, such as "masked repeats within 1 h"; `undefined` for any other filter. */
function repeatsName({ numbers, within }: ProtocolEntry["filter"] = {}): string | undefined {
  if (numbers === undefined && within === undefined) return undefined;
  return `${numbers === false ? "masked " : ""}repeats${within === undefined ? "" : ` within ${printable(within)}`}`;
}

function methodOf({ of, filter }: ProtocolEntry): string | undefined {
  return of ?? repeatsName(filter);
}

/** The radio that names these arms' bare messages. Through an access point, they are UDP, as on most radios. */
export function namingRadio(arms: readonly ProtocolEntry[], radio: string | undefined): string | undefined {
  const uses = arms.flatMap((protocol) =>
    infoOf(protocol)?.name === RAW_UDP ? (protocol.usesAccessPoints ?? []) : [],
  );
  if (!uses.includes(true)) return radio;
  return uses.includes(false) ? SWEPT_RADIO : undefined;
}

/** A kind's name and colour, on a radio and with its method. */
function infoOf({ kind, of = "", filter }: Omit<ProtocolEntry, "protocol">, radio?: string): KindInfo | undefined {
  if (!Object.hasOwn(KINDS, kind)) return undefined;
  const name = (KINDS[kind].name === RAW_UDP && RAW_NAMES.get(radio)) || KINDS[kind].name;
  const info = { ...KINDS[kind], name };
  const repeats = repeatsName(filter);
  if (repeats !== undefined) return { ...info, variant: repeats };
  if (!Object.hasOwn(METHODS, of)) return info;
  if (kind === "label-on-change") return of === "features" ? { ...info, name: "Label from features" } : info;
  return { ...METHODS[of], name, variant: METHODS[of].name };
}

/** "MQTT (deadband, compact)". */
function fullName({ name, variant }: KindInfo, suffix = ""): string {
  const variants = [variant, suffix].filter(Boolean);
  return variants.length === 0 ? name : `${name} (${variants.join(", ")})`;
}

/** The kind's name where the scenario's name builds on the kind, as "resonance-tree" does; otherwise the scenario's. */
function displayName({ protocol, kind }: ProtocolEntry, info: KindInfo | undefined): string {
  if (info?.isCalledByScenario) return titleCase(protocol);
  const isAfterKind = info !== undefined && `${protocol}-`.startsWith(`${kind}-`);
  return isAfterKind ? fullName(info, printable(protocol.slice(kind.length + 1))) : printable(protocol);
}

/** Number of protocol colours in a theme; as many darker variants follow. */
export const KIND_COLOURS = 8;

/** Colour of kinds that are not in KINDS. */
const OTHER_COLOUR = 7;

/** A protocol's display names and colour. */
export interface NamedProtocol {
  /** Its name in the scenario. */
  readonly protocol: string;
  readonly kind: string;
  /** Its one name in tables, charts and sentences, unique within the set: "MQTT (deadband, compact)". */
  readonly name: string;
  /** Index into the theme's protocol colours; the second protocol of a kind gets the darker variant if there are other kinds, further ones a free colour. */
  readonly colour: number;
}

/**
 * Maps scenario names to display names. Variants of a kind get a suffix in brackets.
 * @param titles by scenario name; they replace the derived names
 */
export function namedProtocols(
  entries: readonly ProtocolEntry[],
  radio?: string,
  titles: { readonly [protocol: string]: string } = {},
): ReadonlyMap<string, NamedProtocol> {
  const armsOf = Map.groupBy(entries, ({ protocol }) => protocol);
  // A method that differs between a protocol's arms is a swept setting, and no part of its name.
  const protocols = Array.from(armsOf.values(), ([first, ...others]) =>
    others.every((entry) => methodOf(entry) === methodOf(first))
      ? first
      : { protocol: first.protocol, kind: first.kind },
  );
  const hues = protocols.map((protocol) => infoOf(protocol)?.colour ?? OTHER_COLOUR);
  const named = new Map<string, NamedProtocol>();
  // Vega looks names up in plain objects, so "constructor" and its like are taken.
  const usedNames = new Set(Object.getOwnPropertyNames(Object.prototype));
  // Unused colours go to custom protocols, which would otherwise be grey like the ground truth.
  const unusedColours = [...Array(KIND_COLOURS).keys()].filter((hue) => !hues.includes(hue));
  // Where all have one hue, it tells nothing, and its two shades are hard to tell apart.
  const isOneHue = new Set(hues).size === 1;
  for (const [i, { protocol, kind }] of protocols.entries()) {
    const method = methodOf(protocols[i]);
    const info = infoOf(protocols[i], namingRadio(armsOf.get(protocol)!, radio));
    const isNamedByMethod =
      method !== undefined &&
      protocols.filter((protocol) => protocol.kind === kind && methodOf(protocol) === method).length === 1;
    const keepsName = info?.isCalledByScenario === true;
    const derivedName = info && isNamedByMethod ? fullName(info) : displayName(protocols[i], info);
    const baseName = Object.hasOwn(titles, protocol) ? printable(titles[protocol]) : derivedName;
    const name = usedNames.has(baseName) ? `${baseName} [${printable(protocol)}]` : baseName;
    usedNames.add(name);
    const sameHueCount = hues.slice(0, i).filter((hue) => hue === hues[i]).length;
    const colour = keepsName ? (hues[i] + sameHueCount) % KIND_COLOURS : hues[i] + KIND_COLOURS * (sameHueCount % 2);
    named.set(protocol, {
      protocol,
      kind,
      name,
      colour: (info === undefined || (isOneHue && i > 0 && !keepsName) ? unusedColours.shift() : undefined) ?? colour,
    });
  }
  const colours = spreadColours(distinctColours([...named.values()].map(({ colour }) => colour)));
  return new Map([...named].map(([protocol, entry], i) => [protocol, { ...entry, colour: colours[i] }]));
}

/** The indices of the protocol colours that are not among `used`. */
export function freeColours(used: readonly number[]): number[] {
  return [...Array(2 * KIND_COLOURS).keys()].filter((colour) => !used.includes(colour));
}

/** Replaces each repeated colour by a free one, while there are any. */
function distinctColours(preferred: readonly number[]): readonly number[] {
  const free = freeColours(preferred);
  return preferred.map((colour, i) => (preferred.indexOf(colour) === i ? colour : (free.shift() ?? colour)));
}

/** Capitalisation of computer and format names in language-model scenarios. */
const CAPITALS =
  "CM5 Core DGX Desktop Framework GB Google Intel JSON Jetson MacBook Mac Max NVIDIA Nano Office Orin PC Pi Pis Pro RTX Raspberry Spark Studio Super Ultra";
const CAPITALISED_WORDS = new Map(CAPITALS.split(" ").map((word) => [word.toLowerCase(), word]));

/** Turns "mac-mini-m4-alone" into "Mac mini M4 alone". */
function titleCase(name: string): string {
  return printable(name)
    .split(/[-_ ]+/)
    .map((word) => CAPITALISED_WORDS.get(word) ?? word.replace(/^[mn]\d+$/, (chip) => chip.toUpperCase()))
    .join(" ");
}

/** Whether a label equals the protocol's scenario name, apart from hyphens and capitals. */
export function matchesScenarioName(label: string, { protocol, kind, name }: NamedProtocol): boolean {
  return label === protocol || (label === name && KINDS[kind]?.isCalledByScenario === true);
}

/** Name and description of each kind or method; unknown ones are omitted. */
export function glossaryEntries(
  kinds: readonly string[],
  radio?: string,
): readonly { readonly name: string; readonly meaning: string }[] {
  return [...new Set(kinds)].flatMap((kind) => {
    const info = Object.hasOwn(METHODS, kind) ? METHODS[kind] : infoOf({ kind }, radio);
    return info === undefined ? [] : { name: fullName(info), meaning: info.meaning };
  });
}

/** A kind's index into the theme's protocol colours. */
export function kindColour(kind: string): number {
  return Object.hasOwn(KINDS, kind) ? KINDS[kind].colour : OTHER_COLOUR;
}
