/** Finds the largest cause of a run's missing deliveries, from a sample of them. Warnings and `explain` share it. */

import { avalanche } from "../../../models/base/random.ts";
import { sumOf } from "../../../models/base/sums.ts";
import { NOTABLE_SHARE } from "../base/diagnosis.ts";
import { reportsIncidents } from "../evaluation/incidents.ts";
import { countInFlight, countSettledFlows, type SettledFlow } from "../metrics/settling.ts";
import { type Miss, type MissCause, MissJudge, type RecordedRun, rankCauses } from "./miss-judge.ts";

/** Causes are sought if more than this share of the deliveries is missing. Our choice. */
const MISSING_SHARE = 0.1;
/** The standard error of a share is then at most 5 points. */
const SAMPLE_SIZE = 100;

export interface MissingDeliveries {
  /** As the PDR counts them: without the messages that may still be under way. */
  readonly deliveries: number;
  readonly expectedDeliveries: number;
  /** The largest cause, which accounts for `count` of the `sampled` missing deliveries. */
  readonly cause: MissCause;
  readonly count: number;
  readonly sampled: number;
  /** The nodes at which it acted in the sample, as far as they are known. */
  readonly nodes: readonly string[];
  /** For `fault-overflow`, the commonest kind of fault. The nodes are those of that kind. */
  readonly during?: MissCause;
  /** The messages that their senders' full queues dropped unpublished, and all that were due, if that share is notable. */
  readonly droppedAtSource?: number;
  readonly messages?: number;
  /** All causes in the sample, the largest first. */
  readonly causes: readonly MissCause[];
  /** Set if the sample ends early, since the record of losses was full. */
  readonly sampledUntilUs?: number;
}

/** Judges the deliveries of all origins, or of some; `undefined` if few are missing. */
export type MissSurvey = (origins?: readonly number[]) => MissingDeliveries | undefined;

/** Prepares the survey of a finished run. The optional arguments save counting again. */
export function createMissSurvey(
  run: RecordedRun,
  settlingUs = countInFlight(run.record, run.world).settlingUs,
  flows: readonly SettledFlow[] = countSettledFlows(run.record, run.world.spec, settlingUs).sent,
): MissSurvey {
  const { nodes, durationUs } = run.world.spec;
  let judge: MissJudge | undefined;
  const rank = (misses: readonly Miss[]) => {
    judge ??= new MissJudge(run, settlingUs, flows);
    return rankCauses(misses.map((miss) => judge!.judge(miss)));
  };
  return (origins) => {
    const own = origins?.map((node) => flows[node]) ?? flows;
    const expectedDeliveries = sumOf(own.map(({ expected }) => expected));
    const deliveries = sumOf(own.map(({ delivered }) => delivered));
    const isNotable = (share: number) => share * (expectedDeliveries - deliveries) > MISSING_SHARE * expectedDeliveries;
    if (!isNotable(1)) return undefined;
    const whole = rank(sampleMisses(run, durationUs - settlingUs, origins));
    const { fullUs } = run.losses;
    const isCut = whole[0][0].cause === "unknown" && fullUs < durationUs;
    const early = isCut ? rank(sampleMisses(run, fullUs - settlingUs, origins)) : [];
    const all = early.length > 0 ? early : whole;
    const sampled = all.flat().length;
    // Copies of an incident are meant to be dropped, and the missed alarms show whether more was.
    const hasCopies = origins === undefined && nodes.some(reportsIncidents);
    const ranked = all.filter(([{ cause }]) => !(hasCopies && cause === "suppressed"));
    if (!isNotable(ranked.flat().length / sampled)) return undefined;
    const [alike] = [...Map.groupBy(ranked[0], ({ during }) => during).values()].sort((a, b) => b.length - a.length);
    const [{ during }] = alike;
    const named = new Set(alike.flatMap((judgement) => judgement.nodes ?? []));
    return {
      deliveries,
      expectedDeliveries,
      cause: ranked[0][0].cause,
      count: ranked[0].length,
      sampled,
      nodes: [...named].sort((a, b) => a - b).map((node) => nodes[node].name),
      ...(during && { during }),
      ...(origins === undefined && countDrops(run)),
      causes: all.map(([{ cause }]) => cause),
      ...(early.length > 0 && { sampledUntilUs: fullUs }),
    };
  };
}

function countDrops({ record }: RecordedRun): Pick<MissingDeliveries, "droppedAtSource" | "messages"> {
  const unsent = sumOf(record.droppedAtSource);
  const droppedAtSource = unsent - (record.counters.get("replaced") ?? 0) - record.erasedDrops.size;
  const messages = unsent + record.transmissions;
  return droppedAtSource > NOTABLE_SHARE * messages ? { droppedAtSource, messages } : {};
}

/** Takes one missing delivery from each of some equal parts. Those of messages that their origin dropped are included. */
function sampleMisses({ record, world }: RecordedRun, untilUs: number, origins?: readonly number[]): Miss[] {
  const selected = origins && new Set(origins);
  const eachMessage = (visit: (count: number, missed: Omit<Miss, "at">) => void): void => {
    const offer = (count: number, origin: number, atUs: number, message?: number, isErased = false): void => {
      if (count > 0 && atUs <= untilUs && selected?.has(origin) !== false)
        visit(count, { origin, atUs, message, isErased });
    };
    for (let message = record.warmupMessages; message < record.origin.length; message++)
      offer(
        record.expectedOf(message) - record.receiverCount(message),
        record.origin.at(message),
        record.publishedUs.at(message),
        message,
      );
    for (let drop = 0; drop < record.droppedBy.length; drop++) {
      const origin = record.droppedBy.at(drop);
      offer(
        record.expectedReceivers[origin],
        origin,
        record.droppedUs.at(drop),
        undefined,
        record.erasedDrops.has(drop),
      );
    }
  };
  let missing = 0;
  eachMessage((count) => {
    missing += count;
  });
  const stride = Math.max(1, missing / SAMPLE_SIZE);
  const misses: Miss[] = [];
  let next = 0;
  let passed = 0;
  eachMessage((count, missed) => {
    const { origin, message } = missed;
    passed += count;
    if (next >= passed) return;
    // An unpublished message has no destinations yet, so those that it could have had stand in.
    const candidates = message === undefined ? world.spec.nodes[origin].destinations?.candidates : undefined;
    const receivers = record.missedReceivers(origin, message, candidates);
    while (next < passed) {
      misses.push({ ...missed, at: receivers[next % receivers.length] ?? [] });
      // Any regular offset falls in step with some order of origins or receivers.
      next = Math.floor(stride * (misses.length + (avalanche(misses.length) >>> 0) / 2 ** 32));
    }
  });
  return misses;
}
