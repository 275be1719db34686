/** Stores each run's footing, and finds what differs between those of two arms. */

import { ln } from "../../../models/base/maths.ts";
import { medianOf } from "../../../models/base/median.ts";
import { meanOf } from "../../../models/base/sums.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import { type CurrentsByLoad, splitCurrent } from "../../run/energy/first-depleted-node.ts";
import type { Footing } from "../../run/result/footing.ts";
import type { ProtocolResult } from "../../run/result/result.ts";
import { profileOf } from "../../scenario/protocol-profile.ts";
import { protocolFamily } from "../candidates.ts";
import { type Arm, completedRuns, type Measures, parametersOf, type Study } from "../study.ts";
import { kindOf, parseSweptValue } from "../swept-values.ts";

/** An arm's footing over its seeds, with the source of its routes. Stored results may have at most the link. */
export interface ArmFooting extends Partial<Footing>, Pick<ProtocolResult, "routing"> {
  /** The parts of the mean current of its first node to die. */
  readonly currentsA?: CurrentsByLoad;
}

/** The fields that say what a protocol runs on. */
export type FootingAspect = Exclude<keyof ArmFooting, "currentsA">;

/** A run's footing among its measures. Stores hold only numbers, so a word becomes a flag: `footing.link.esp-now` is 1. */
export function footingColumns({ footing, routing, firstBattery, metrics }: ProtocolResult): Pick<Measures, "footing"> {
  const currentsA = firstBattery && splitCurrent(firstBattery, metrics.meanCurrentA);
  const fields = Object.entries({ ...footing, ...(routing && { routing }), ...(currentsA && { currentsA }) });
  if (fields.length === 0) return {};
  return {
    footing: Object.fromEntries(
      fields.map(([key, value]) => [key, typeof value === "string" ? { [value]: 1 } : value]),
    ),
  };
}

function readFooting({ footing }: Measures): ArmFooting {
  const { currentsA: _, ...stated } = footing ?? {};
  const fields = Object.entries(stated).flatMap(([key, value]) =>
    value === null ? [] : [[key, typeof value === "number" ? value : Object.keys(value).find((word) => value[word])]],
  );
  return Object.fromEntries(fields);
}

/** The means over all seeds, as for the current of which they are the parts; `undefined` unless every run has them. */
function meanCurrents(arm: Arm): CurrentsByLoad | undefined {
  const runs = completedRuns(arm).map(({ footing }) => footing?.currentsA as CurrentsByLoad | null | undefined);
  if (runs.length === 0 || !runs.every((currents) => currents != null)) return undefined;
  const loads = Object.keys(runs[0]) as (keyof CurrentsByLoad)[];
  return Object.fromEntries(loads.map((load) => [load, meanOf(runs.map((run) => run[load]))])) as CurrentsByLoad;
}

/** The link of a built-in protocol follows from its kind and the radio. */
function inferLink({ radio }: Study, arm: Arm): string | undefined {
  const swept = parametersOf(arm).radio ?? parametersOf(arm)["radio.kind"];
  const kind = swept ? String(kindOf(radio ?? "", parseSweptValue(swept))) : radio;
  if (!findRadio(kind)?.needsAccessPoint) return profileOf(arm.kind).transport === "lorawan" ? "lorawan" : kind;
  const family = protocolFamily(arm.kind);
  return family && (family === "MQTT" ? "access-point" : "esp-now");
}

/** An arm's footing in most of its seeds, since another node may die first in some. */
export function footingOf(study: Study, arm: Arm): ArmFooting {
  const byMode = Map.groupBy(completedRuns(arm).map(readFooting), ({ listening }) => listening);
  const [usual = []] = [...byMode.values()].sort((a, b) => b.length - a.length);
  const shares = usual.flatMap(({ usableShare }) => usableShare ?? []);
  const link = inferLink(study, arm);
  const currentsA = meanCurrents(arm);
  return {
    ...(link && { link }),
    ...usual[0],
    ...(shares.length > 0 && { usableShare: medianOf(shares) }),
    ...(currentsA && { currentsA }),
  };
}

/** Check intervals differ if they are more than this factor apart. Our choice. */
const INTERVAL_FACTOR = 1.5;
/** Usable shares differ if they are more than this factor apart, which alone would break a tie. Our choice. */
const SHARE_FACTOR = 1.05;

/** Nearer intervals count too if they could explain this share of a gain, on a logarithmic scale. Our choice. */
const EXPLAINED_SHARE = 0.75;

/**
 * The respects in which two footings are known to differ notably.
 * @param advantage the factor by which the first does better, unless the two are alike
 */
export function findUnlike(a: ArmFooting, b: ArmFooting, advantage?: number): readonly FootingAspect[] {
  const explainsGain =
    advantage !== undefined && ln(a.checkIntervalS! / b.checkIntervalS!) / ln(advantage) >= EXPLAINED_SHARE;
  const factorOf = (key: "checkIntervalS" | "usableShare"): number => Math.max(a[key]! / b[key]!, b[key]! / a[key]!);
  const isNotable = {
    link: true,
    listening: true,
    checkIntervalS: a.listening === b.listening && (factorOf("checkIntervalS") > INTERVAL_FACTOR || explainsGain),
    txPowerDbm: true,
    spreadingFactor: true,
    security: true,
    routing: [a, b].every(({ routing }) => routing === "rpl" || routing === "repaired" || routing === "precomputed"),
    usableShare: factorOf("usableShare") > SHARE_FACTOR,
  };
  return (Object.keys(isNotable) as (keyof typeof isNotable)[]).filter(
    (key) => isNotable[key] && a[key] !== undefined && b[key] !== undefined && a[key] !== b[key],
  );
}
