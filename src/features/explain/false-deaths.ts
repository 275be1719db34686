/** Finds and explains false reports of dead nodes, by the rules of the metric `falseDeathNotices`. */

import { formatRoundedDuration } from "../../../models/base/durations.ts";
import type { World } from "../../../sim/world.ts";
import {
  findFalseSuspicions,
  heartbeatGuarantee,
  promisedHeartbeats,
  TIMEOUT_FACTOR,
} from "../../run/evaluation/failure-detection.ts";
import type { BuiltProtocol } from "../../run/plan/built-protocol.ts";
import { subscribedSlots } from "../../run/truth/evaluated-subscribers.ts";
import { GroundTruth } from "../../run/truth/ground-truth.ts";
import { type Cause, embedCause, explainStall, MAX_STALL_US } from "./frame-losses.ts";
import { traceJourneys } from "./message-journeys.ts";
import type { RunRecorder } from "./run-recorder.ts";
import { describeFailures } from "./undelivered-messages.ts";

/** An interval in which a subscriber took a live node for dead. Times are simulation time, µs. */
interface FalseDeath extends Cause {
  readonly node: number;
  readonly subscriber: number;
  /** Start of the silence that can have led to it. */
  readonly silentUs: number;
  readonly fromUs: number;
  readonly toUs: number;
}

/** Returns the false reports about a node, as far as the world has run. */
export function findFalseDeaths(
  recorder: RunRecorder,
  world: World,
  protocol: BuiltProtocol,
  node: number,
): FalseDeath[] {
  const { built, record, names, timePhrases: when } = recorder;
  const { samplePeriodUs, evaluated } = built.audience;
  const { diedUs, spec, kernel, power } = world;
  const { samples, startUs } = new GroundTruth(spec.nodes[node], spec.durationUs, samplePeriodUs);
  const { sensor } = spec.nodes[node];
  const heartbeats = promisedHeartbeats(protocol.heartbeats, sensor);
  return (samples === 0 ? [] : subscribedSlots(evaluated, node)).flatMap((slot) => {
    const subscriber = evaluated.slotOf.indexOf(slot);
    const heartbeat = heartbeatGuarantee(heartbeats, samplePeriodUs, spec.nodes[subscriber].isGateway, sensor);
    const updates = record.updates(slot, node);
    const statuses = record.statuses(slot, node);
    const endUs = Math.min(diedUs[node], diedUs[subscriber], kernel.nowUs);
    const suspicions = findFalseSuspicions(updates, statuses, heartbeat, [startUs, endUs], power.outagesOf(node));
    return suspicions.map(([fromUs, toUs]) => {
      const isWill = statuses.some(({ atUs }) => atUs === fromUs);
      const everyUs = (isWill ? heartbeatGuarantee(heartbeats, samplePeriodUs, true) : heartbeat)?.everyUs;
      const silenceUs = everyUs === undefined ? MAX_STALL_US : TIMEOUT_FACTOR * everyUs;
      const why = isWill ? "the broker published its last will" : `no message for ${formatRoundedDuration(silenceUs)}`;
      const text = `${names[subscriber]} took ${names[node]} for dead ${when.from(fromUs, toUs < endUs ? toUs : undefined)}: ${why}.`;
      const silentUs = Math.max(0, fromUs - silenceUs);
      return { node, subscriber, silentUs, fromUs, toUs: Math.min(toUs, endUs), text };
    });
  });
}

/** What became of the node's messages, or else of its other frames, in the silence before a false report. */
export function explainFalseDeath(recorder: RunRecorder, world: World, death: FalseDeath): readonly Cause[] {
  const { node, subscriber, silentUs, fromUs } = death;
  const context = recorder.lossContext(world, node, fromUs, subscriber);
  const journeys = traceJourneys(recorder.trace, { ...context, node, fromUs: silentUs });
  const lost = journeys.filter(({ deliveries }) => !deliveries.has(subscriber));
  if (lost.length > 0) return describeFailures(lost, context, recorder.timePhrases.near(fromUs));
  const stall = explainStall(node, silentUs, context);
  return [stall ? embedCause("Before that, ", stall, ".") : { text: "Why is not known." }];
}
