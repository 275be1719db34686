/** What-if settings of the network: node count, loss, battery, radio preset, listening interval and relay power. */
import type { batteryCatalogue } from "../../../../models/battery/catalogue.ts";
import { cells } from "../../../../models/battery/cells.ts";
import { parseQuantity, printQuantity } from "../../../scenario/quantity.ts";
import { keysOf } from "../../../scenario/sweep/keys.ts";
import type { MovableSetting } from "../../messages.ts";
import { isDataRate } from "./relays.ts";
import { everyWords, roundNumber, roundTime } from "./round.ts";
import { FACTORS, isAllowed, type Located, locate, ordered, type Readable, stepOf } from "./step.ts";

/** From no interference to losing almost every third frame. Our choice, as in `resonance sweep --flip`. */
const LOSSES = ["0 %", "10 %", "20 %", "30 %"];

export function countOf(readable: Readable): MovableSetting | undefined {
  const found = locate("nodes.count", readable);
  if (found === undefined) return undefined;
  const own = Number(found.value);
  const others = FACTORS.flatMap((factor) => {
    const count = Math.round(roundNumber(own * factor));
    if (factor === 1 || !isAllowed(count, found.parameter)) return [];
    return [{ isMore: factor > 1, step: stepOf(String(count), [[found.path, count]]) }];
  });
  return ordered({ name: "number of sensors" }, stepOf(String(own), []), others);
}

/** Offers loss rates, except for burst-loss models. */
export function lossOf(readable: Readable): MovableSetting | undefined {
  const found = locate("channel.loss", readable) ?? locate("topology.link.loss", readable);
  const { kind, rate } = (found?.value ?? {}) as { readonly kind?: string; readonly rate?: string };
  const own = kind === "none" || found?.value === "none" ? LOSSES[0]! : kind === "bernoulli" ? rate : undefined;
  if (found === undefined || own === undefined) return undefined;
  const [ownKey, ...keys] = keysOf([own, ...LOSSES]);
  const others = LOSSES.flatMap((loss, i) =>
    keys[i] === ownKey ? [] : [{ isMore: keys[i]! > ownKey!, step: stepOf(loss, [[found.path, loss]]) }],
  );
  return ordered({ name: "losses by interference" }, stepOf(own, []), others);
}

/** Offers the scenario's battery and the catalogue's cells; `undefined` if batteries do not matter. */
export function batteryOf({ battery, radio, topology, verdict }: Readable): MovableSetting | undefined {
  const { link } = (topology ?? {}) as { readonly link?: { readonly kind?: string; readonly bitRate?: unknown } };
  const isLink = (radio as { readonly kind: string }).kind === "link";
  const isFree = isLink && (link?.kind === "ideal" || link?.bitRate === "unlimited");
  if (isFree || (verdict as { readonly by?: string } | undefined)?.by === "energy") return undefined;
  const { kind, capacity, ...more } = battery as {
    readonly kind: keyof typeof batteryCatalogue;
    readonly capacity?: string;
  };
  const steps = Object.entries(cells).map(([name, { summary, parameters }]) => {
    const keepsMore = capacity === undefined && Object.keys(more).every((key) => key in parameters);
    const change = [keepsMore ? "battery.kind" : "battery", name] as const;
    return stepOf(summary.split(":")[0]!, name === kind ? [] : [change]);
  });
  const own = Object.keys(cells).indexOf(kind);
  if (own >= 0) return { name: "battery", isOrdered: false, steps, own };
  return { name: "battery", isOrdered: false, steps: [stepOf(capacity ?? kind, []), ...steps], own: 0 };
}

/** Offers LoRaWAN data rates or mesh presets, whichever family the scenario uses. */
export function presetOf(readable: Readable): MovableSetting | undefined {
  const isOfNetwork = (name: string, own: string) => isDataRate(name) === isDataRate(own);
  return choiceOf("radio.preset", readable, "radio preset", isOfNetwork);
}

/** Offers the local networks between machines. */
export function networkOf(readable: Readable): MovableSetting | undefined {
  return choiceOf("topology.link.network", readable, "network");
}

function choiceOf(
  path: string,
  readable: Readable,
  name: string,
  isOffered: (option: string, own: string) => boolean = () => true,
): MovableSetting | undefined {
  const found = locate(path, readable);
  if (found?.parameter.type !== "choice") return undefined;
  const own = String(found.value);
  const options = found.parameter.options.filter((option) => isOffered(option, own));
  const steps = options.map((option) => stepOf(option, option === own ? [] : [[found.path, option]]));
  return { name, isOrdered: false, steps, own: options.indexOf(own) };
}

const NAME = "listening interval";
const LISTENS = { name: NAME, doing: "Listening" };
/** Labels by setting path. */
const INTERVALS: { readonly [path: string]: Pick<MovableSetting, "name" | "doing" | "about"> } = {
  "radio.listening.interval": { ...LISTENS, about: "Nodes sleep in between." },
  "radio.listening.period": { ...LISTENS, about: "Nodes sleep in between." },
  "radio.leaves.period": { ...LISTENS, about: "Sensors sleep in between." },
  "radio.listening.pollInterval": { name: NAME, doing: "Polling", about: "Nodes sleep, and poll for messages." },
  "radio.leaves.pollInterval": { name: NAME, doing: "Polling", about: "Sensors sleep, and poll for messages." },
};

/** Which battery-powered nodes sleep between messages. */
export interface Sleepers {
  /** Nodes that do not relay. */
  readonly leaves: boolean;
  /** Duty-cycled relays. */
  readonly relays: boolean;
}

const isOfLeaves = (path: string) => path.startsWith("radio.leaves.");

/** Offers the listening or poll interval; without sleeping relays, that of the leaves takes precedence. */
export function listeningOf(readable: Readable, { leaves, relays }: Sleepers): MovableSetting | undefined {
  const paths = Object.keys(INTERVALS).filter((path) => leaves || !isOfLeaves(path));
  const inOrder = relays ? paths : paths.toSorted((a, b) => +isOfLeaves(b) - +isOfLeaves(a));
  const [found] = inOrder.flatMap((path) => locate(path, readable) ?? []);
  return found && intervalsOf(found);
}

function intervalsOf({ path, parameter, value }: Located): MovableSetting | undefined {
  const own = parseQuantity("time", String(value));
  if (!own.ok) return undefined;
  const others = FACTORS.flatMap((factor) => {
    const us = roundTime(own.value * factor);
    if (factor === 1 || !isAllowed(us, parameter)) return [];
    return [{ isMore: factor > 1, step: stepOf(everyWords(us), [[path, printQuantity("time", us)]]) }];
  });
  return ordered(INTERVALS[path]!, stepOf(everyWords(own.value), []), others);
}
