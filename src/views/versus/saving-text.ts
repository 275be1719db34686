/** Words what two filters of texts save and miss. */

import { count } from "../../../models/base/number-format.ts";
import { printable } from "../../../reports/terminal-text.ts";
import { parametersOf, type Study } from "../../study/study.ts";
import type { Aspect } from "../../study/versus/claim.ts";
import { countsByWording } from "../../study/versus/saving.ts";
import type { VersusPair } from "../../study/versus/versus.ts";
import { isSwitch } from "../protocols/arm-names.ts";
import { distinctFigures } from "./contrast-text.ts";

/** Qualifies a statement on missed alarms, where only their words tell them apart. */
export const BY_WORDING =
  "Other words or codes begin another alarm, but other numbers do not. Paraphrases thus count separately, which favours masking.";

/** Qualifies the saving of a filter by priority, where no all-clear was recognised. */
const UNCOUNTED_ALL_CLEARS =
  "The filter by priority also drops any all-clears, and they count as saved; to keep them, add their state to sensor.eventValues.";

/** Matches the settings that decide which rows a log has, and which of them are alarms. */
const MARKING_PATH = /^sensor(?:$|\.(?!speedup|parts))/;

/** The footnote on how a log's alarms were read and counted. A study keeps one run's rows, so it omits them if they are swept. */
export function alarmRowsText(study: Study): string | undefined {
  const { arms, diagnostics = [] } = study;
  const reading = diagnostics.find(({ code, values }) => code === "log-reading" && "alarmRows" in values);
  const isSwept = arms.some((arm) => Object.keys(parametersOf(arm)).some((path) => MARKING_PATH.test(path)));
  const rows = reading && !isSwept && printable(reading.text.replace(/\p{Cf}/gu, ""));
  return [rows, countsByWording(study) && BY_WORDING].filter(Boolean).join(" ") || undefined;
}

/** The share of one side's delivered texts that are misread, such as "50 %"; `undefined` if none are. */
export function misreadText({ contrasts }: VersusPair, side: number): string | undefined {
  const understood = contrasts.find(({ aspect }) => aspect === "understood")?.values[side] ?? 1;
  return understood < 1 ? `${distinctFigures([100 * (1 - understood)], "%")[0]} %` : undefined;
}

/**
 * The sentences that open the comparison of a pair with a `saving`.
 * @param names those of its sides, with their swept settings
 */
export function savingText(pair: VersusPair, names: readonly string[]): string {
  const sent = pair.saving!.withKeepAlives?.map((messages) => count(Math.round(messages)));
  const caveat = sent ? ` With heartbeats and pings, they send ${sent[0]} and ${sent[1]} messages.` : "";
  return sharesText(pair, names) + allClearsText(pair) + caveat;
}

/** The sentence on the all-clears that a pair misses, after a space; "" if its log has none. */
function allClearsText({ saving }: VersusPair): string {
  if (saving?.allClears === undefined) return "";
  const { count: total, missed } = saving.allClears;
  const all = total === 1 ? "the only all-clear" : `the ${count(total)} all-clears`;
  if (missed.every((share) => share === 0)) return ` Neither misses ${total === 1 ? all : `any of ${all}`}.`;
  const [own, other] = distinctFigures(
    missed.map((share) => 100 * share),
    "%",
  );
  return own === other ? ` Both miss ${own} % of ${all}.` : ` They miss ${own} and ${other} % of ${all}.`;
}

function sharesText(pair: VersusPair, names: readonly string[]): string {
  const { saving, role, sides } = pair;
  const { misses, threshold, isByWording, alarms } = saving!;
  const saved = percentsOf(pair, "saved");
  const missed = percentsOf(pair, "missed");
  const swept = Object.keys(sides[0].settings);
  const isNamed = threshold === undefined || swept.some((path) => path.endsWith(".threshold"));
  const joint = Object.values(sides[0].settings).every(isSwitch) ? "at" : "and";
  const lead = isNamed ? names[0] : `${names[0]} ${joint} threshold ${threshold}`;
  const rival = role === "filtered" && misses !== "unknown" ? `the best rival, ${names[1]},` : names[1];
  const own = `${lead} saves ${saved[0]} % of the messages`;
  const other = `${rival} saves ${saved[1]} %`;
  // Unless both save the same, the objection follows.
  if (misses === "unknown") return `${own}, and ${other}.`;
  const all = alarms === 1 ? "the only alarm" : `the ${count(alarms!)} alarms`;
  const none = `Neither misses ${alarms === 1 ? all : `any of ${all}`}${isByWording ? " as counted here" : ""}`;
  if (misses === "equal")
    return `${own}, and ${other}. ${missed[0] === "0" ? none : `Both miss ${missed[0]} % of ${all}`}.`;
  const unmatched = misses === "unmatched" ? " No simulated threshold misses as few." : "";
  return `${own} and misses ${missed[0]} % of ${all}; ${other} and misses ${missed[1]} %.${unmatched}`;
}

/**
 * Follows a claim for a lead that sends no fewer messages than its rival, since a reader would credit the gain to its filter.
 * It begins with a space, and is "" for any other pair.
 */
export function perMessageText({ saving, role, claim, contrasts }: VersusPair): string {
  if (saving === undefined || role === "variant" || claim?.subject !== 0) return "";
  const gains = claim.main.outcome === "better" || claim.gains.some(({ aspect }) => aspect === "bytes");
  const [messages, bytes] = ["messages", "bytes"].map(
    (name) => contrasts.find(({ aspect }) => aspect === name)?.values,
  );
  if (!gains || !messages || !bytes || messages[0] < messages[1] || messages[1] === 0) return "";
  const sent = messages.map((mean) => count(Math.round(mean))).join(" against ");
  const sizes = distinctFigures([bytes[0] / messages[0], bytes[1] / messages[1]], "B").join(" against ");
  return ` It sends ${messages[0] > messages[1] ? "more" : "as many"} messages (${sent}), at ${sizes} bytes on air per message.`;
}

/** The sentence on the best filter of repeats, which follows those on a filter by priority. */
export function repeatsText(pair: VersusPair, name: string): string {
  // The lead's figures are not in this sentence, so no digits are added to tell them apart.
  const [saved, missed] = (["saved", "missed"] as const).map((aspect) => percentsOf(pair, aspect, 1).at(0));
  const misses = missed === undefined ? "" : ` and misses ${missed} % of the alarms`;
  const cleared = pair.saving?.allClears?.missed[1];
  const lost = cleared ? `, and ${distinctFigures([100 * cleared], "%")[0]} % of the all-clears` : "";
  const uncounted = cleared === undefined ? `${UNCOUNTED_ALL_CLEARS} ` : "";
  return `${uncounted}Without using priorities, ${name} saves ${saved} %${misses}${lost}.`;
}

function percentsOf({ contrasts }: VersusPair, aspect: Aspect, firstSide = 0): readonly string[] {
  const shares = contrasts.find((contrast) => contrast.aspect === aspect)?.values.slice(firstSide) ?? [];
  return distinctFigures(
    shares.map((share) => 100 * share),
    "%",
  );
}
