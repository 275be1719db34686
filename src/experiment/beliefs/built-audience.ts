/** Sets up the evaluation of subscribers' estimates: its rules, the subscribers evaluated, and its assumptions and warnings. */
import { US_PER_S } from "../../../sim/base/units.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import type { AudienceRules } from "./case.ts";
import { type JudgedMembers, judgedMembers } from "./judged-members.ts";
import { isGiven, limitsSentences } from "./limits.ts";
import { Truth } from "./truth.ts";

/** Shared by all protocols of a scenario. */
export interface BuiltAudience {
  readonly rules: AudienceRules;
  readonly judged: JudgedMembers;
  /** The nominal sampling period. */
  readonly samplePeriodUs: number;
}

interface JudgedWorld {
  readonly seed: string;
  readonly nodes: readonly NodeSpec[];
  readonly durationUs: number;
  /** Each node's subscriber index, or −1. */
  readonly members: Int32Array;
  readonly samplePeriodUs: number;
}

export function buildAudience(rules: AudienceRules, world: JudgedWorld): BuiltAudience {
  const { seed, nodes, durationUs, members, samplePeriodUs } = world;
  const sampled = nodes.map((node) => ({
    name: node.name,
    samples: new Truth(node, durationUs, samplePeriodUs).samples,
  }));
  return { rules, judged: judgedMembers(members, sampled, seed), samplePeriodUs };
}

/**
 * Describes how events, alarms and ages are defined.
 * @param unit of the sensor values
 */
export function audienceAssumptions(
  { rules, judged }: BuiltAudience,
  nodes: readonly NodeSpec[],
  unit?: string,
): string[] {
  const sensing = nodes.filter(({ sensor }) => sensor !== undefined);
  return [
    ...(sensing.length === 0 ? [] : eventSentences(rules, sensing)),
    ...limitsSentences(rules, nodes, unit),
    ...(judged.slots < judged.members
      ? [`Estimates are evaluated for ${judged.slots} of the ${judged.members} subscribers, chosen at random.`]
      : []),
  ];
}

function eventSentences(rules: AudienceRules, sensing: readonly NodeSpec[]): string[] {
  if (rules.bySubject) return aboutSubjects(rules, sensing);
  return isGiven(rules, "alarm") ? aboutEvents(rules, sensing) : withoutEvents(sensing);
}

function aboutSubjects({ grace }: AudienceRules, sensing: readonly NodeSpec[]): string[] {
  if (isWithoutSubjects(sensing)) return [];
  const isOfTexts = isTexts(sensing);
  const until = `up to ${grace / US_PER_S} s after its end`;
  if (sensing.some(({ sensor }) => sensor?.texts?.lessons !== undefined))
    return [
      `Each question is an event until its node asks the next one. It is answered correctly if a correct answer reaches the gateway ${until}.`,
    ];
  return [
    isOfTexts
      ? `An event is a run of a node's texts on the same topic; a subscriber detects it if any of them arrives, in any wording, ${until}, and is assumed to understand it.`
      : `An event is a run of a node's samples with the same label; a subscriber detects it if any of them arrives ${until}, and is assumed to recognise it from the readings.`,
  ];
}

function isTexts(sensing: readonly NodeSpec[]): boolean {
  return sensing.some(({ sensor }) => sensor?.texts !== undefined);
}

function isWithoutSubjects(sensing: readonly NodeSpec[]): boolean {
  return sensing.every(({ sensor }) => sensor?.subjects === undefined);
}

/** For a scenario with neither alarm limits nor labelled events. */
function withoutEvents(sensing: readonly NodeSpec[]): string[] {
  if (sensing.some(({ sensor }) => sensor?.windows !== undefined)) return [];
  return [
    "No alarm is defined: set audience.alarm, or list the times of failures in sensor.windows, to measure missed alarms.",
  ];
}

function aboutEvents({ grace }: AudienceRules, sensing: readonly NodeSpec[]): string[] {
  const isLabelled = sensing.some(({ sensor }) => sensor?.windows !== undefined);
  const event = isLabelled ? "a labelled window in which a sample is taken" : "a run of ground-truth samples in alarm";
  return [
    `An event is ${event}; a subscriber detects it when its estimate enters alarm between the event's start and ${grace / US_PER_S} s after its end (of several such events, the one that began last). Events continue when the node that should report them is dead.`,
  ];
}

/** Warns about settings without effect, and about missing ones needed to measure what suppression misses. */
export function audienceWarnings(rules: AudienceRules, nodes: readonly NodeSpec[]): string[] {
  const sensing = nodes.filter(({ sensor }) => sensor !== undefined);
  if (rules.bySubject && sensing.length > 0 && isWithoutSubjects(sensing))
    return [
      `The scenario does not define which ${isTexts(sensing) ? "texts" : "readings"} are events, so missed events are not known: set sensor.event to a column that names each event.`,
    ];
  const isLabelled = sensing.some(({ sensor }) => sensor?.windows !== undefined);
  return rules.grace > 0 && !rules.bySubject && !isGiven(rules, "alarm") && !isLabelled
    ? ["audience.grace has no effect without audience.alarm."]
    : [];
}
