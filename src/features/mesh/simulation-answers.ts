/** Mesh advice from simulation results: LoRa preset, relay roles and reporting rate. */
import { count } from "../../../reports/number-format.ts";
import { POLICIES } from "../../study/comparison-policies.ts";
import { DAYS_PER_YEAR } from "../../study/conclusion/cost-metric.ts";
import type { Arm, Measures, Study } from "../../study/study.ts";
import { capital } from "../../views/protocols/metric-text.ts";
import { formatYears } from "../../views/protocols/primary-metric.ts";
import {
  EXAMPLE_ALARM_NOTE,
  FEW_RELAYS_ARM,
  FREQUENT_ARM,
  HOURLY_ARM,
  ON_CHANGE_ARM,
  ONE_ROUTER_ARM,
  PERIODIC_ARM,
} from "./mesh-scenario.ts";
import {
  channelLoadMetric,
  compareArmsBySeed,
  deliveryRatioMetric,
  formatConsistency,
  formatInconsistency,
  formatSharePercent,
  MIN_RELEVANT_DIFFERENCE,
} from "./paired-comparison.ts";
import type { PresetChoice } from "./preset-choice.ts";
import { armPreset, choosePreset } from "./preset-choice.ts";
import type { MeshAnswer } from "./topology-answers.ts";

/** Above this channel load, Meshtastic's firmware sends no telemetry (`isTxAllowedChannelUtil` in src/airtime.cpp). */
const MAX_CHANNEL_LOAD = 0.25;

/** `EnvironmentTelemetryModule::runOnce` checks only the time since the last reading, not its value. */
const PERIODIC_ONLY_NOTE = " (which Meshtastic's firmware cannot: it sends readings by the clock)";

/** Arms that report every 15 min, hourly, and on change. */
export interface ReportingArms {
  readonly often: Arm;
  readonly hourly: Arm;
  readonly changes: Arm;
}

function lowerRateAnswer({ often, hourly, changes }: ReportingArms): string | undefined {
  const share = compareArmsBySeed(hourly, often, deliveryRatioMetric);
  const load = compareArmsBySeed(hourly, often, channelLoadMetric);
  if (share === undefined || load === undefined) return undefined;
  const arrived = `of hourly readings ${formatSharePercent(share.one)} arrive, of those sent every 15 min ${formatSharePercent(share.other)}`;
  const channel = `The channel is busy for ${formatSharePercent(load.one)} instead of ${formatSharePercent(load.other)} of the time.`;
  const isMore = share.sign === 1;
  const first = `${isMore ? "Yes" : "Hardly"}: ${arrived}${isMore ? formatConsistency(share.worlds) : formatInconsistency(share)}. ${channel}`;
  const [byClock, byHour, onChange] = [often, hourly, changes].map(countMisses) as [MissCount, MissCount, MissCount];
  if (byClock.events === 0) return first;
  const missed = `of ${count(byClock.events)} alarms, ${count(byHour.missed)} are missed with hourly readings, ${count(byClock.missed)} with one every 15 min, and ${count(onChange.missed)} if nodes send changes only${changes.kind === "meshtastic" ? PERIODIC_ONLY_NOTE : ""}`;
  if (!missesSignificantlyFewer(byClock, byHour)) return `${first} ${capital(missed)}. ${EXAMPLE_ALARM_NOTE}`;
  const rest = isMore
    ? `More of them arrive, though: ${arrived}${formatConsistency(share.worlds)}.`
    : `${capital(arrived)}.`;
  return `No: ${missed}. ${rest} ${channel} ${EXAMPLE_ALARM_NOTE}`;
}

/** Whether reporting every 5 min (`more`) is better than every 15 min (`often`). */
function higherRateAnswer(more: Arm, often: Arm): string | undefined {
  const load = compareArmsBySeed(more, often, channelLoadMetric);
  const most = compareArmsBySeed(more, more, ({ channelLoad }) => channelLoad?.max);
  const [many, few] = [countMisses(often), countMisses(more)];
  if (load === undefined || most === undefined || many.events === 0) return undefined;
  const missed = `with a reading every 5 min, ${count(few.missed)} of ${count(few.events)} alarms ${few.missed === 1 ? "is" : "are"} missed, and ${count(many.missed)} with one every 15 min`;
  const limit =
    more.kind === "meshtastic" ? `; Meshtastic holds reports back from ${formatSharePercent(MAX_CHANNEL_LOAD)} on` : "";
  const channel = `busy for ${formatSharePercent(load.one)} instead of ${formatSharePercent(load.other)} of the time, and for ${formatSharePercent(most.one)} at the busiest node${limit}`;
  const hasRoom = most.one < MAX_CHANNEL_LOAD;
  if (!missesSignificantlyFewer(few, many)) {
    const isLess = many.missed - few.missed > MIN_RELEVANT_DIFFERENCE * many.events;
    return `${isLess ? "Perhaps" : "Hardly"}: ${missed}${isLess ? ", which may be random variation" : ""}. The channel is ${channel}.`;
  }
  return hasRoom
    ? `Yes: ${missed}. The channel has room for it: it is ${channel}.`
    : `Only in a mesh with less traffic: ${missed}, but the channel is ${channel}.`;
}

interface MissCount {
  readonly events: number;
  readonly missed: number;
}

function countMisses({ worlds }: Arm): MissCount {
  const known = worlds.filter((world) => world !== undefined);
  const sum = (of: (world: Measures) => number | null) => known.reduce((total, world) => total + (of(world) ?? 0), 0);
  return { events: sum(({ events }) => events), missed: sum(({ missedEvents }) => missedEvents) };
}

/** Significant means more than two standard deviations of the difference of two counts. */
function missesSignificantlyFewer(one: MissCount, other: MissCount): boolean {
  const more = other.missed - one.missed;
  return more > 0 && more ** 2 > 4 * (one.missed + other.missed);
}

/**
 * Answers the questions for which results exist, all under the chosen preset.
 * @param router the node tried as a ROUTER, if any
 */
export function answerFromSimulation(study: Study, router?: string): readonly MeshAnswer[] {
  const preset = choosePreset(study);
  const arms = armsForPreset(preset, study);
  const findArm = (name: string) => arms.find(({ protocol }) => protocol === name);
  const [often, hourly, changes, more] = [PERIODIC_ARM, HOURLY_ARM, ON_CHANGE_ARM, FREQUENT_ARM].map(findArm);
  const relays = pdrChangeAnswer(often, findArm(FEW_RELAYS_ARM), "if all nodes forward what they hear");
  const price = " A ROUTER is always on: it needs power that never ends.";
  const answers = [
    {
      question: "Which preset?",
      answer:
        preset && `${preset.answer}${preset.name === undefined ? "" : ` All that follows is for ${preset.name}.`}`,
    },
    {
      question: `Does it help if ${router} is a ROUTER?`,
      answer: pdrChangeAnswer(often, findArm(ONE_ROUTER_ARM), "as it is now", price),
    },
    {
      question: "Does it help if only these relay?",
      answer: relays && `${relays}${betterPresetNote(study, preset, often)}`,
    },
    {
      question: "Does reporting less often help?",
      answer:
        often && changes && (hourly ? lowerRateAnswer({ often, hourly, changes }) : lifetimeAnswer(often, changes)),
    },
    { question: "Does reporting more often help?", answer: more && often && higherRateAnswer(more, often) },
  ];
  return answers.flatMap(({ question, answer }) => (answer === undefined ? [] : [{ question, answer }]));
}

/** Returns the arms with the chosen preset, or all if presets were not compared. */
export function armsForPreset(preset: PresetChoice | undefined, { arms }: Study): readonly Arm[] {
  return preset === undefined ? arms : arms.filter((arm) => armPreset(arm) === preset.name);
}

function pdrChangeAnswer(
  all: Arm | undefined,
  changed: Arm | undefined,
  otherwise: string,
  price = "",
): string | undefined {
  const share = all && changed && compareArmsBySeed(changed, all, deliveryRatioMetric);
  if (share === undefined) return undefined;
  const { one, other, worlds } = share;
  const figures = `${formatSharePercent(one)} of all readings arrive then, ${formatSharePercent(other)} ${otherwise}`;
  const sign = share.sign;
  if (sign === 1) return `Yes: ${figures}${formatConsistency(worlds)}.${price}`;
  return sign === -1
    ? `No: ${figures}${formatConsistency(worlds)}.`
    : `It makes no difference: ${figures}${formatInconsistency(share)}.`;
}

/** Names a preset with which few relays beat the chosen preset at its best; "" if there is none. */
function betterPresetNote({ arms }: Study, preset: PresetChoice | undefined, all: Arm | undefined): string {
  const own = arms.filter(({ protocol }) => protocol === FEW_RELAYS_ARM);
  const few = own.find((arm) => armPreset(arm) === preset?.name);
  const better = own.flatMap((arm) => {
    const shares = [all, few].map((other) => other && compareArmsBySeed(arm, other, deliveryRatioMetric));
    const isBetter = arm !== few && shares.every((share) => share !== undefined && share.sign === 1);
    return isBetter ? [{ name: armPreset(arm), share: shares[0]!.one }] : [];
  });
  const [best] = better.toSorted((a, b) => b.share - a.share);
  return best === undefined
    ? ""
    : ` With ${best.name} it does: ${formatSharePercent(best.share)} arrive if only these relay.`;
}

/** For sleeping nodes, the relevant metric is battery lifetime. */
function lifetimeAnswer(often: Arm, changes: Arm): string | undefined {
  const life = compareArmsBySeed(changes, often, ({ lifeDays }) => lifeDays?.firstDead, POLICIES.meshLifetime);
  if (life === undefined) return undefined;
  const { one, other, worlds, sign } = life;
  const [changed, usual] = [one, other].map((days) => formatYears(days / DAYS_PER_YEAR));
  if (changed === usual) return `No: the network lifetime is ${usual} either way.`;
  const figures = `with send-on-delta the network lifetime is ${changed} instead of ${usual}`;
  return sign === 1 ? `Yes: ${figures}${formatConsistency(worlds)}.` : `Hardly: ${figures}.`;
}
