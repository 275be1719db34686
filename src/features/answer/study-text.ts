/** What every table and figure of a study states: its size, the method of its intervals, and its gaps. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { count, duration, formatCountOf } from "../../../models/base/number-format.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { joinList } from "../../../models/base/text-format.ts";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { ALARM_DELAY, MISSED_ALARMS } from "../../run/metrics/registry.ts";
import { variedPaths } from "../../scenario/sweep/axis.ts";
import { isInference } from "../../study/candidates.ts";
import { findUninformedArms, toShownError } from "../../study/error-metric.ts";
import { estimateMetric, type IntervalMethod, metricMethod } from "../../study/estimate.ts";
import { type Arm, completedRuns, hasFind, parametersOf, type Study } from "../../study/study.ts";
import { variesNodeCount, variesSiteFile } from "../../study/swept-values.ts";
import { footingOf } from "../../study/versus/footing.ts";
import { formatJudgedShare } from "../../views/conclusion/ratio-text.ts";
import { ArmNames, radioOf, titledFailures } from "../../views/protocols/arm-names.ts";
import { isOneProtocolSwept } from "../../views/summary/rows.ts";
import { mixesLinks, siteTables } from "../../views/summary/site-table.ts";
import { intervalText } from "../../views/versus/footing-text.ts";

const SLOWEST = "the longest of all seeds, with a range up to the end of their 95 % interval";

/**
 * The method of the intervals, so that it can be cited.
 * @param metrics those in the output
 */
export function methodText(method: IntervalMethod, metrics: readonly string[], hasRatios = false): string {
  if (method === "none") return "One seed gives no intervals, and a small difference may reverse with the next.";
  if (metrics.length === 1 && metrics[0] === ALARM_DELAY) return `Each alarm delay is ${SLOWEST}.`;
  const name =
    method === "student"
      ? "Means over seeds with Student's t intervals (95 %)"
      : "Medians over seeds with 95 % anytime-valid confidence sequences (Wang and Ramdas 2023, sign test)";
  const ratios = hasRatios ? `; ratios: ${method === "student" ? "geometric, " : ""}paired by seed` : "";
  const isCounted = metrics.some((metric) => metricMethod(metric, method) === "student-wilson");
  const shares = isCounted ? ", widened to Wilson's for shares" : "";
  const alarms = metrics.includes(MISSED_ALARMS) ? "; missed alarms: pooled, Wilson's interval with design effect" : "";
  const delays = metrics.includes(ALARM_DELAY) ? `; alarm delay: ${SLOWEST}` : "";
  return `${name}${shares}${ratios}${alarms}${delays}.`;
}

/** The sentence for figures on the seeds that chose the settings; none for others. */
export function choosingNotes(arms: readonly Pick<Arm, "seedSet">[]): readonly string[] {
  return arms.some(({ seedSet }) => seedSet === "choosing")
    ? ["These seeds chose the settings; the summary has fresh ones."]
    : [];
}

const RADIO_NAMES: ReadonlyMap<string, string> = new Map([
  ["ieee802154", "IEEE 802.15.4"],
  ["lora", "LoRa"],
  ["wifi", "Wi-Fi"],
  ["ble", "Bluetooth LE"],
  ["link", "abstract links"],
]);

/** A radio's name; on Wi-Fi with the rate and ESP-NOW, as far as all arms share them. */
function radioText(study: Study, radio: string): string {
  const { arms, radioRate } = study;
  const name = RADIO_NAMES.get(radio) ?? radio;
  if (radioRate === undefined) return name;
  const link = arms.every((arm) => footingOf(study, arm).link === "esp-now") ? " (ESP-NOW)" : "";
  const mayVary = arms.some((arm) =>
    Object.keys(parametersOf(arm)).some((path) => /(^|\.)radio(\.rate)?$/u.test(path)),
  );
  return `${name}${link}${mayVary ? "" : ` at ${radioRate}`}`;
}

/** How often the radios check the channel or poll, if all rows do so alike. A swept interval has its column. */
function wakeUpFacts(study: Study): readonly string[] {
  const footings = study.arms.map((arm) => footingOf(study, arm));
  const [first] = footings;
  const isAlike = footings.every(
    ({ listening, checkIntervalS }) => listening === first.listening && checkIntervalS === first.checkIntervalS,
  );
  return isAlike && first?.checkIntervalS ? [intervalText(first)] : [];
}

/** Size, radio, length and seeds; what the study varies is left out. */
export function studyFacts(study: Study): readonly string[] {
  const { seeds, nodes, radio, durationS, warmupS, axes, arms, added, missing } = study;
  const isVaried = (what: RegExp) => variedPaths(axes).some((path) => what.test(path));
  const freshSeeds = Math.max(added?.seeds.length ?? 0, ...(added?.confirmed.map(({ worlds }) => worlds.length) ?? []));
  const isRetested = freshSeeds > (added?.seeds.length ?? 0);
  const upTo =
    isRetested ||
    arms.some(
      ({ droppedAfter, worlds }) => droppedAfter !== undefined || (hasFind({ axes }) && worlds.includes(undefined)),
    )
      ? "up to "
      : "";
  const sets = [seeds.length, freshSeeds || []].flat();
  // Without settings to choose from, `find` pools its two sets of seeds.
  const counted = hasFind({ axes }) && !axes.some(({ isChoice }) => isChoice) ? [sumOf(sets)] : sets;
  const gaps = missing === undefined ? "" : " (incomplete)";
  return [
    ...(variesNodeCount(axes) ? [] : [formatCountOf(nodes, "node")]),
    ...(radio === undefined || isVaried(/^radio(\.kind)?$/) || mixesLinks(study)
      ? []
      : [radioText(study, radio), ...wakeUpFacts(study)]),
    ...(study.hasIdealChannel && !isVaried(/^channel\b/) ? ["ideal channel"] : []),
    ...(isVaried(/^duration$/) ? [] : [duration(durationS)]),
    ...(warmupS === undefined || isVaried(/^warmup$/) ? [] : [`warm-up ${duration(warmupS)}`]),
    ...(seeds.length === 1 ? [`seed ${seeds[0]}`] : [`${upTo}${counted.map(count).join(" + ")} seeds${gaps}`]),
  ];
}

/** {@link studyFacts} for an output that shows only the grid, without the fresh seeds. */
export const gridFacts = ({ added: _, ...grid }: Study): readonly string[] => studyFacts(grid);

/** {@link studyFacts} with the hardware, the depth of the network, and a sweep's only protocol. */
export function siteFacts(study: Study): readonly string[] {
  const { axes, arms, nodes, hardware, textEncoder } = study;
  const isFixed = (what: RegExp): boolean => !variedPaths(axes).some((path) => what.test(path));
  const { boards = [], batteries = [], hasSolarPanels = false, gateways = 1 } = hardware ?? {};
  const hasBoards = radioOf(study) !== "link" || arms.every(isInference);
  const isOne = nodes === 1 && !variesNodeCount(axes);
  const equipment = [
    !variesNodeCount(axes) && count(nodes),
    hasBoards &&
      isFixed(/^nodes(\.board|\.groups)?$/u) &&
      boards.length <= BOARDS_MAX &&
      joinList(boards.map(boardName)),
    isOne ? "node" : "nodes",
    radioOf(study) !== "link" &&
      batteries.length > 0 &&
      isFixed(/^battery(\.kind|\.capacity)?$/u) &&
      `on ${joinList(batteries.map(batteryName))}`,
    hasSolarPanels && "with solar power",
  ].filter(Boolean);
  const rest = studyFacts(study).slice(variesNodeCount(axes) ? 0 : 1);
  return [
    isOneProtocolSwept(study) && new ArmNames(study).protocol(arms[0].protocol),
    equipment.length > 1 && equipment.join(" "),
    gateways !== 1 &&
      !arms.every(isInference) &&
      isFixed(/^nodes(\.gateway.*|\.placement.*)?$/u) &&
      !variesSiteFile(axes) &&
      (gateways === 0 ? "no gateway" : `${count(gateways)} gateways`),
    textEncoder !== undefined && isFixed(/(^|\.)encoder(\.kind|\.model)?$/u) && `encoder ${textEncoder}`,
    siteTables(study).length === 0 && hopsFact(arms),
    ...rest,
  ].filter((fact) => fact !== false);
}

/** The most hops that a message took; a range if the rows differ in that, as a flood does from routes. */
function hopsFact(arms: Study["arms"]): string | false {
  const longest = arms
    .map((arm) => completedRuns(arm).reduce((most, run) => Math.max(most, run.routeHops?.max ?? 0), 0))
    .filter((hops) => hops > 0)
    .sort((a, b) => a - b);
  if (longest.length === 0) return false;
  return longest.at(-1) === 1 ? "1 hop" : `up to ${[...new Set([longest[0], longest.at(-1)])].join("–")} hops`;
}

/** More kinds of board would not fit on the line. */
const BOARDS_MAX = 2;

/** Of a product's name, only the word that its kind spells: "nRF52840". */
function boardName(kind: string): string {
  const { name = kind } = Object.hasOwn(boardCatalogue, kind)
    ? boardCatalogue[kind as keyof typeof boardCatalogue]
    : {};
  return name.split(" ").find((word) => word.toLowerCase() === kind) ?? name;
}

/** A part number is written in capitals. */
function batteryName(kind: string): string {
  return /^[a-z]{2}\d+$/u.test(kind) ? kind.toUpperCase() : kind;
}

/** Warns of missing and failed simulations. */
export function gapWarnings(study: Study): Diagnostic[] {
  const { missing } = study;
  return [
    ...(missing === undefined ? [] : [diagnose("results-missing", `The results are incomplete: ${missing}.`)]),
    ...titledFailures(study)
      .slice(0, 1)
      .map((failure) =>
        diagnose("simulations-failed", `Some simulations failed and are missing here. The first: ${failure}`),
      ),
  ];
}

/** Warns if the error leaves out so much time that it flatters a protocol. */
export function uninformedWarnings(study: Study): Diagnostic[] {
  const flattered = findUninformedArms(study).filter(({ arm }) => estimateMetric(arm, "nrmse", "none"));
  const byProtocol = Map.groupBy(flattered, ({ arm }) => arm.protocol);
  if (byProtocol.size === 0) return [];
  const names = new ArmNames(study);
  const shares = [...byProtocol].map(([protocol, arms]) => {
    const highest = arms.reduce((most, { share }) => Math.max(most, share), 0);
    const isVaried = study.arms.filter((arm) => arm.protocol === protocol).length > 1;
    return `${isVaried ? "up to " : ""}${formatJudgedShare(highest)} with ${names.protocol(protocol)}`;
  });
  const isMeasured = study.arms.some((arm) => estimateMetric(arm, "overallNrmse", "none") !== undefined);
  const remedy = isMeasured
    ? `the overall error (${toShownError(study, "overallNrmse")}) counts it`
    : "sweep again to get the overall error, which counts it";
  return [
    diagnose(
      "no-estimate",
      `Subscribers have no estimate for part of the time: ${joinList(shares)}. The error leaves that time out; ${remedy}.`,
      { values: { protocols: [...byProtocol.keys()] } },
    ),
  ];
}
