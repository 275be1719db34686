/** Finds what the extra bytes on air of a pair's costlier side are for. */

import { sumBy } from "../../../models/base/sums.ts";
import { BYTE_PURPOSES, type BytePurpose } from "../../run/base/metric-types.ts";
import { diagnosticsOfArms } from "../diagnostics.ts";
import { estimateMetric } from "../estimate.ts";
import type { Arm, Study } from "../study.ts";
import type { Claim, Contrast } from "./claim.ts";
import type { ExtraEnergy } from "./extra-energy.ts";
import { footingOf } from "./footing.ts";
import { findLargestExtras } from "./largest-extras.ts";

/** The largest parts are listed until they cover this share of the excess. Our choice. */
const COVERED_SHARE = 0.75;

/** These bytes grow with the number of messages, and with how often each is forwarded. */
const PER_MESSAGE: readonly BytePurpose[] = ["payloads", "headers", "copies", "receipts"];

/** What bytes are for, or else that a side sends more `messages` or `heartbeats`, or that its `flood` forwards each more often. */
export type ExtraPurpose = BytePurpose | "messages" | "heartbeats" | "flood";

interface ExtraPart {
  readonly purpose: ExtraPurpose;
  readonly bytes: number;
}

export interface ExtraBytes {
  /** The side with more bytes on air: 0 for the lead, and 1 for its rival. */
  readonly side: 0 | 1;
  /** The parts that make up most of its excess, the largest first. */
  readonly parts: readonly ExtraPart[];
  /** Present if that side's written hop limit causes most of its flood: the limit, and the one that the site needs. */
  readonly hopLimit?: { readonly ttl: number; readonly needed: number };
}

/**
 * Whether a side's extra bytes explain a claim. They explain a shorter life or a higher current only if sending and receiving do.
 * @param causes those of the difference in lifetime or current
 */
function concernsBytes({ subject, main, gains, prices }: Claim, side: 0 | 1, causes: readonly ExtraEnergy[]): boolean {
  if (main.aspect !== "bytes" && main.outcome !== "alike") return subject !== side && causes[0]?.cause === "traffic";
  return [main, ...gains, ...prices].some(({ aspect }) => aspect === "bytes");
}

const meanOf = (arm: Arm, metric: string): number => estimateMetric(arm, metric, "none")?.mean ?? Number.NaN;

/** Splits the difference in bytes. A purpose has what would remain with as few messages and forwards as the rival's. */
function splitExtraBytes(study: Study, arm: Arm, rival: Arm): readonly ExtraPart[] {
  const floods = (side: Arm): boolean => footingOf(study, side).routing === "broadcast";
  const sendsPerMessage = (side: Arm): number =>
    floods(side) ? 1 + meanOf(side, "forwards") / meanOf(side, "transmissions") : meanOf(side, "routeHops.mean") || 1;
  // A share that is not known changes nothing.
  const keptShare = (share: number): number => (Number.isNaN(share) ? 1 : Math.min(1, share));
  const ofMessages = keptShare(meanOf(rival, "transmissions") / meanOf(arm, "transmissions"));
  const ofForwards = floods(arm) ? keptShare(sendsPerMessage(rival) / sendsPerMessage(arm)) : 1;
  const bytesOf = (side: Arm, purpose: BytePurpose): number => meanOf(side, `bytesByPurpose.${purpose}`);
  // A node that sleeps deeply connects again for each message.
  const reconnects = footingOf(study, arm).listening === "deep-sleep";
  const perMessage: readonly BytePurpose[] = reconnects ? [...PER_MESSAGE, "connecting"] : PER_MESSAGE;
  const messageBytes = sumBy(perMessage, (purpose) => bytesOf(arm, purpose));
  // A table counts only the updates, and would contradict "further messages" that are heartbeats.
  const heartbeatsOf = (side: Arm): number => meanOf(side, "transmissions") - meanOf(side, "updates");
  const furtherHeartbeats = Math.max(0, heartbeatsOf(arm) - heartbeatsOf(rival) || 0);
  const heartbeatShare = Math.min(1 - ofMessages, furtherHeartbeats / meanOf(arm, "transmissions") || 0);
  return [
    { purpose: "messages", bytes: messageBytes * (1 - ofMessages - heartbeatShare) },
    { purpose: "heartbeats", bytes: messageBytes * heartbeatShare },
    { purpose: "flood", bytes: messageBytes * ofMessages * (1 - ofForwards) },
    ...BYTE_PURPOSES.map((purpose) => ({
      purpose,
      bytes:
        bytesOf(arm, purpose) * (perMessage.includes(purpose) ? ofMessages * ofForwards : 1) - bytesOf(rival, purpose),
    })),
  ];
}

/**
 * Explains a claim by bytes on air; `undefined` if they do not clearly differ, do not concern it, or were not counted by purpose.
 * @param arms the lead and its rival
 * @param contrasts those with the lead first
 * @param causes those of the claim's difference in lifetime or current
 */
export function findExtraBytes(
  study: Study,
  arms: readonly Arm[],
  contrasts: readonly Contrast[],
  claim: Claim,
  causes: readonly ExtraEnergy[],
): ExtraBytes | undefined {
  const { outcome = "alike", isUncertain } = contrasts.find(({ aspect }) => aspect === "bytes") ?? {};
  const side = outcome === "worse" ? 0 : 1;
  if (outcome === "alike" || isUncertain || !concernsBytes(claim, side, causes)) return undefined;
  const parts = findLargestExtras(
    splitExtraBytes(study, arms[side], arms[1 - side]),
    ({ bytes }) => bytes,
    COVERED_SHARE,
  );
  const wide = diagnosticsOfArms(study, [arms[side]]).find(
    ({ code, values }) => code === "wide-flood" && values.needed !== undefined,
  )?.values;
  const hopLimit = wide && { ttl: Number(wide.ttl), needed: Number(wide.needed) };
  return parts.length > 0 ? { side, parts, ...(hopLimit && { hopLimit }) } : undefined;
}
