/** States how far the models behind a result are from published measurements. */

import { formatShare } from "../../../models/base/number-format.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { Settings } from "../../scenario/resolved.ts";
import { valueAt } from "../../scenario/shape.ts";
import { MEASURED_ERRORS, type MeasuredError } from "./measured-errors.ts";
import { findSkipError } from "./skip-errors.ts";

/** How far the models behind a result are validated. */
export interface Validation {
  /** The line that ends the result. */
  readonly text: string;
  /** The published measurements that it sums up; empty if there are none. */
  readonly errors: readonly MeasuredError[];
  /** The result's boards, MAC modes and protocol kinds that have no measurement of their own. */
  readonly unmeasured: readonly string[];
  /** Whether radio links are neither measured nor fading, in any cell of a sweep. */
  readonly isChannelIdealised: boolean;
  /** Set if every scenario states its loads in `nodes.draws`. Stored results may lack it. */
  readonly hasLoads?: true;
  /** For a followed life with skips: the largest relative error that was measured against direct simulation in similar networks. */
  readonly skipError?: number;
}

/** One combination that was simulated. */
interface Use {
  readonly radio: string;
  readonly listening: string | undefined;
  readonly board: string;
  readonly protocol: string;
}

const BARE_BOARDS = " Boards are bare: sampling is free, which favours filters. nodes.draws adds loads.";

/** For each quantity: its plural, and the words for too little and too much of it. */
const WORDS = {
  lifetime: ["lifetimes", "short", "long"],
  latency: ["latencies", "short", "long"],
  delivery: ["delivery ratios", "low", "high"],
  tokenRate: ["token rates", "low", "high"],
} as const;

/** The measured MAC modes, as they qualify nodes. */
const NODES_IN_MODE: { readonly [mode: string]: string } = {
  "sleepy-leaf": "polling nodes",
  lpl: "nodes with low-power listening",
  tsch: "nodes with TSCH",
};

/** A built-in board's product name; other boards and protocols keep their key. */
const displayName = (key: string) =>
  Object.hasOwn(boardCatalogue, key) ? boardCatalogue[key as keyof typeof boardCatalogue].name : key;

/**
 * Finds the published measurements that are closest to what was simulated.
 * @param scenarios the settings of a run, or of a sweep's cells
 */
export function validationOf(
  scenarios: readonly Settings[],
  table: readonly MeasuredError[] = MEASURED_ERRORS,
): Validation {
  const uses = scenarios.flatMap(usesIn);
  const closest = new Set(uses.flatMap((use) => closestErrors(use, table)));
  const errors = table.filter((error) => closest.has(error));
  const unmeasured = unique(uses.flatMap((use) => findUnmeasured(use, table) ?? []));
  const isChannelIdealised = scenarios.some(hasIdealisedChannel);
  const caveat = isChannelIdealised ? "The channel is idealised (see channel.environment). " : "";
  const links = unique(scenarios.map(linkErrorText)).join("");
  const skipErrors = scenarios.flatMap((settings) => findSkipError(settings) ?? []);
  const skipError = skipErrors.length > 0 ? Math.max(...skipErrors) : undefined;
  const loads = scenarios.every(statesLoads) && { hasLoads: true as const };
  const hasBoards = table.some(
    (error) => error.quantity === "lifetime" && uses.some((use) => appliesTo(error, use, "radio")),
  );
  const bare = hasBoards && !loads ? BARE_BOARDS : "";
  const text = caveat + links + validationText(errors, unmeasured) + bare + skipErrorText(skipError);
  return { text, errors, unmeasured, isChannelIdealised, ...loads, ...(skipError !== undefined && { skipError }) };
}

/** The MAC modes of a radio's battery nodes; empty if its measurements are not told apart by them. */
export function listeningModesOf(radio: Settings["radio"]): readonly string[] {
  return findRadio(radio.kind)?.listeningModes?.(radio) ?? [];
}

function usesIn({ radio: common, nodes, protocols }: Settings): readonly Use[] {
  const boards = unique([nodes.board, ...(nodes.groups ?? []).flatMap(({ board }) => board ?? [])]);
  return boards.flatMap((board) =>
    Object.values(protocols).flatMap((entry) => {
      // A protocol's own radio is complete in its entry.
      const radio = (valueAt(entry, ["radio"]) ?? common) as Settings["radio"];
      const modes = listeningModesOf(radio);
      const use = { radio: radio.kind, board, protocol: entry.kind };
      return (modes.length > 0 ? modes : [undefined]).map((listening) => ({ ...use, listening }));
    }),
  );
}

/** The part of a combination that no measurement covers. */
function findUnmeasured(use: Use, table: readonly MeasuredError[]): string | undefined {
  const ofMode = table.filter((error) => appliesTo(error, use, "radio", "listening"));
  if (use.listening !== undefined && !ofMode.some(({ listening }) => listening === use.listening)) return use.listening;
  const hasBoard = ofMode.some(({ board }) => board === use.board);
  // A protocol's latencies do not validate the board, whose lifetimes are then those of others.
  if (!hasBoard && ofMode.some(({ quantity }) => quantity === "lifetime")) return use.board;
  if (ofMode.some((error) => appliesTo(error, use, "board", "protocol"))) return undefined;
  return hasBoard ? use.protocol : use.board;
}

function statesLoads({ nodes }: Settings): boolean {
  return [nodes, ...(nodes.groups ?? [])].some(({ draws }) => draws !== undefined);
}

/** "nodes with TSCH", or just "nodes" unless all measurements have a MAC mode. */
function nodesText(group: readonly MeasuredError[]): string {
  const names = group.map(({ listening }) => NODES_IN_MODE[listening ?? ""] ?? "nodes");
  return names.includes("nodes") ? "nodes" : formatNameList(unique(names));
}

/** "0.8 to 4.0". */
function spanText(ratios: readonly number[]): string {
  return unique([Math.min(...ratios), Math.max(...ratios)].map((ratio) => ratio.toFixed(1))).join(" to ");
}

/** "polling nodes drew 0.7 to 3.9 times the model's mean current"; `undefined` if something else was measured. */
function currentsText(group: readonly MeasuredError[], boards: string): string | undefined {
  if (!group.every(({ isFromCurrents }) => isFromCurrents)) return undefined;
  const loaded = group.flatMap((error) => error.loadedRatios ?? [error.lowRatio, error.highRatio]);
  const withLoads = group.some((error) => error.loadedRatios)
    ? ` (${spanText(loaded)} with their published loads)`
    : "";
  return `${nodesText(group)}${boards} drew ${spanText(extremeRatios(group))} times the model's mean current${withLoads}`;
}

function extremeRatios(group: readonly MeasuredError[]): readonly [low: number, high: number] {
  return [Math.min(...group.map((error) => error.lowRatio)), Math.max(...group.map((error) => error.highRatio))];
}

function skipErrorText(skipError: number | undefined): string {
  return skipError === undefined
    ? ""
    : ` In similar networks, followed lives were within ${formatShare(skipError)} of direct simulation.`;
}

const HELD_BACK = {
  time: "on the held-back later half",
  nodes: "on held-back nodes",
  none: "on the data that they were fitted to; nothing was held back",
} as const;

/** How well single links are predicted, as a sentence and a space; empty if the channel has neither a calibration nor an environment. */
function linkErrorText({ channel }: Settings): string {
  if (channel?.calibration === undefined)
    return channel?.environment === undefined
      ? ""
      : "In a generic environment, a link's delivery can be off by tens of points. ";
  const { error, heldBack } = channel.calibration;
  return `Calibrated links were off by ${(100 * error).toFixed(1)} points of delivery ${HELD_BACK[heldBack]}. `;
}

function hasIdealisedChannel({ radio, topology, channel }: Settings): boolean {
  const isMeasured = topology?.kind === "file" || channel?.links !== undefined;
  const fades =
    (channel?.fading?.kind ?? "none") !== "none" || (channel?.slowFading ?? channel?.selectiveFading) !== undefined;
  return radio.kind !== "link" && !isMeasured && !fades;
}

/** Whether the tags agree; a measurement without a tag applies to every value of it. */
function appliesTo(error: MeasuredError, use: Use, ...tags: (keyof Use)[]): boolean {
  return tags.every((tag) => error[tag] === undefined || error[tag] === use[tag]);
}

/**
 * Lifetimes are those of the board under any protocol, since all share its energy model, or else of other boards with the radio.
 * Other quantities hold for their own protocol only, if they name one. No measurement holds for another MAC mode.
 */
function closestErrors(use: Use, table: readonly MeasuredError[]): readonly MeasuredError[] {
  const ofRadio = table.filter((error) => appliesTo(error, use, "radio", "listening"));
  const lifetimes = ofRadio.filter(({ quantity }) => quantity === "lifetime");
  const ofBoard = lifetimes.filter((error) => appliesTo(error, use, "board"));
  return [
    ...(ofBoard.length > 0 ? ofBoard : lifetimes),
    ...ofRadio.filter((error) => error.quantity !== "lifetime" && appliesTo(error, use, "board", "protocol")),
  ];
}

function validationText(errors: readonly MeasuredError[], unmeasured: readonly string[]): string {
  if (errors.length === 0)
    return "No published measurements validate this radio with these settings and protocols, so the models' error is not known.";
  const clauses = [...Map.groupBy(errors, ({ quantity }) => quantity)].map(([quantity, group], i) => {
    const count = sumBy(group, (error) => error.count);
    const boards = unique(group.flatMap(({ board }) => board ?? []));
    const protocols = unique(group.flatMap(({ protocol }) => protocol ?? []));
    const subject = boards.length > 0 ? `${boards.map(displayName).join(", ")} or similar nodes` : protocols.join(", ");
    const measurements = `${count} published measurement${count === 1 ? "" : "s"}`;
    const opening = `${i === 0 ? "In" : "in"} ${measurements}`;
    if (quantity === "dutyCycle") {
      const chips = unique(group.flatMap(({ chip }) => chip ?? [])).join(", ");
      const times = spanText(extremeRatios(group).map((ratio) => 1 / ratio));
      return `${opening} on other chips (${chips}), ${nodesText(group)} had their radios on for ${times} times as long as the model, but a duty cycle is no current`;
    }
    const currents = currentsText(group, ` (${boards.map(displayName).join(", ")} or similar)`);
    if (currents !== undefined) return `${opening}, ${currents}, which tests no battery`;
    const against = i === 0 ? `Against ${measurements}` : `against ${count}`;
    return `${against} of ${subject}, ${i === 0 ? "simulated " : ""}${WORDS[quantity][0]} were ${rangeText(group, quantity)}`;
  });
  const names = formatNameList(unmeasured.map(displayName));
  if (names !== "") clauses.push(`none covers ${names}`);
  return `${clauses.join("; ")}.`;
}

/** "1.1 to 2.8 times too long", or "1.7 times too short to 2.9 times too long". */
function rangeText(group: readonly MeasuredError[], quantity: keyof typeof WORDS): string {
  const [, less, more] = WORDS[quantity];
  const [low, high] = extremeRatios(group);
  const factor = (ratio: number) => Math.max(ratio, 1 / ratio).toFixed(1);
  if (low < 1 && high > 1) return `${factor(low)} times too ${less} to ${factor(high)} times too ${more}`;
  const ends = low < 1 ? [high, low] : [low, high];
  return `${unique(ends.map(factor)).join(" to ")} times too ${low < 1 ? less : more}`;
}

function unique(names: readonly string[]): readonly string[] {
  return [...new Set(names)];
}
