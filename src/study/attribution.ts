/** A cause of the difference between MQTT and Resonance, isolated by the intermediate protocols. */
import type { Arm, Measures } from "../experiment/sweep/study.ts";
import { completedRuns } from "../verdict/spread.ts";
import type { Estimate, IntervalMethod } from "./estimate.ts";
import { estimateRatio } from "./quantity.ts";

export type Cause = "filtering" | "transport" | "payload" | "routing";

/** From one protocol to the next. The ratios of all steps multiply to that of the two ends, where all have the same seeds. */
export interface AttributionStep {
  /** Ids of the two arms. */
  readonly from: string;
  readonly to: string;
  /** What differs between them. */
  readonly causes: readonly Cause[];
  readonly ratio: Estimate;
}

/** Message counts that differ by more than this factor indicate different filtering, not noise. Our choice. */
const FILTERING_FACTOR = 1.25;
/** Forwarding counts that differ by this factor indicate different routing, such as a flood against a tree. Our choice. */
const ROUTING_FACTOR = 2;

/** Messages per run, and transmissions and payload bytes per message, over all seeds. */
function trafficProfile(arm: Arm) {
  const seeds = completedRuns(arm);
  const sum = (of: (measures: Measures) => number | undefined) => seeds.reduce((all, one) => all + (of(one) ?? 0), 0);
  const messages = sum(({ transmissions }) => transmissions);
  const passes = 1 + sum(({ forwards }) => forwards) / messages;
  return {
    messages: messages / seeds.length,
    passes,
    bytes: sum(({ bytesByLayer }) => bytesByLayer?.application) / messages / passes,
  };
}

const factorBetween = (a: number, b: number): number => Math.max(a, b) / Math.min(a, b);

/**
 * The steps from MQTT to Resonance: MQTT with a deadband, the same with its shortest payload, raw UDP with a deadband. Where one
 * of them was not run, a step has several causes.
 * @param arms those with the same factors
 */
export function attributionSteps(
  mqtt: Arm,
  resonance: Arm,
  arms: readonly Arm[],
  metric: string,
  method: IntervalMethod,
): readonly AttributionStep[] {
  const traits = new Map(arms.map((arm) => [arm, trafficProfile(arm)]));
  const [start, end] = [traits.get(mqtt)!, traits.get(resonance)!];
  const distance = (arm: Arm) => factorBetween(traits.get(arm)!.messages, end.messages);
  /** The arms of a kind whose message count is closest to Resonance's. */
  const matching = (kind: string) => {
    const own = arms.filter((arm) => arm.kind === kind && arm !== mqtt && Number.isFinite(distance(arm)));
    const least = Math.min(...own.map(distance));
    return own.filter((arm) => distance(arm) <= 1.05 * least);
  };
  const first = (list: readonly Arm[], by: (bytes: number) => number) =>
    list.toSorted((a, b) => by(traits.get(a)!.bytes) - by(traits.get(b)!.bytes)).slice(0, 1);
  const deadbands = matching("mqtt-deadband");
  const chain = [
    ...new Set([
      mqtt,
      ...first(deadbands, (bytes) => factorBetween(bytes, start.bytes)),
      ...first(deadbands, (bytes) => bytes),
      ...first(matching("deadband"), (bytes) => bytes),
      resonance,
    ]),
  ];
  const steps = chain.slice(1).flatMap((to, i): AttributionStep[] => {
    const from = chain[i];
    const [a, b] = [traits.get(from)!, traits.get(to)!];
    const isMqtt = ({ kind }: Arm) => kind === "mqtt" || kind === "mqtt-deadband";
    const startsFiltering = from.kind === "mqtt" && to.kind !== "mqtt";
    const differs: { readonly [cause in Cause]: boolean } = {
      filtering: startsFiltering || factorBetween(a.messages, b.messages) > FILTERING_FACTOR,
      transport: to.kind !== "mqtt-deadband" && (isMqtt(from) || from === mqtt),
      payload: to === resonance || from.kind === to.kind || (from === mqtt && !isMqtt(to)),
      // MQTT's relays forward below the application, uncounted, so only datagram protocols can be compared.
      routing: !isMqtt(from) && factorBetween(a.passes, b.passes) > ROUTING_FACTOR,
    };
    const causes = (Object.keys(differs) as Cause[]).filter((cause) => differs[cause]);
    const ratio = estimateRatio(to, from, metric, method);
    return ratio === undefined ? [] : [{ from: from.id, to: to.id, causes, ratio }];
  });
  return steps.length === chain.length - 1 ? steps : [];
}
