/** Compares the texts that subscribers identified with those that were sent. */

import { haveSameWords } from "../../../models/base/same-words.ts";
import type { TextTable } from "../../../models/base/text-table.ts";
import { applySensorFaults } from "../../../sim/faults/sensor-faults.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { EstimateRecord } from "../recorders/estimate-record.ts";
import { subscribedSlots } from "../truth/evaluated-subscribers.ts";
import { ordinalAt, textAt } from "../truth/subject-events.ts";

/** The deliveries of one text that were read as one other. Both are indices of the site's texts. */
export interface Confusion {
  readonly sent: number;
  /** NaN if the vector matched no text. */
  readonly readAs: number;
  count: number;
}

/** The delivered texts of the senders that share an encoder. */
export interface EncoderScore {
  /** Its index in the list of encoders. */
  readonly encoder: number;
  delivered: number;
  misread: number;
}

export interface Understanding {
  readonly texts: TextTable;
  readonly delivered: number;
  readonly misread: number;
  /** Whether any text was read as one with another label or, without labels, with other words. */
  readonly changesMeaning: boolean;
  /** The encoder whose texts were misread most often, as a share; `undefined` unless the nodes' encoders differ. */
  readonly worstEncoder: EncoderScore | undefined;
  /** The commonest first. */
  readonly confusions: readonly Confusion[];
}

/**
 * Scores the deliveries to the evaluated subscribers after the warm-up; `undefined` without texts, and for questions.
 * Repeats count too, since a misread heartbeat can raise a false alarm.
 * @param encodes whether the protocol uses an encoder. Otherwise, a delivery without a value carries no text.
 * @param encoderOfNode with a list of encoders, each node's index in it
 */
export function scoreUnderstanding(
  record: EstimateRecord,
  spec: WorldSpec,
  encodes: boolean,
  encoderOfNode: ArrayLike<number> = [],
): Understanding | undefined {
  const { nodes, warmupUs = 0 } = spec;
  const texts = nodes.find(({ sensor }) => sensor?.texts)?.sensor?.texts;
  if (texts === undefined || texts.lessons !== undefined) return undefined;
  const byPair = new Map<string, Confusion>();
  const byEncoder = new Map<number, EncoderScore>();
  const totals = { delivered: 0, misread: 0, changesMeaning: false };
  // A stuck sensor sends another text than the log's, which is not the receiver's error.
  const measured = applySensorFaults(spec, new Set());
  for (const [node, { sensor }] of nodes.entries()) {
    if (sensor?.texts === undefined) continue;
    const encoder = encoderOfNode[node] ?? 0;
    const score = byEncoder.get(encoder) ?? byEncoder.getOrInsert(encoder, { encoder, delivered: 0, misread: 0 });
    for (const slot of subscribedSlots(record.evaluated, node)) {
      const updates = record.updates(slot, node);
      for (let i = 0; i < updates.length; i++) {
        const readAs = updates.value(i);
        const takenUs = updates.takenUs(i);
        if (updates.atUs(i) < warmupUs || (Number.isNaN(readAs) && !encodes)) continue;
        totals.delivered++;
        score.delivered++;
        const ordinal = ordinalAt(sensor, takenUs);
        const sent = textAt(measured[node].sensor!, ordinal);
        if (readAs === sent) continue;
        totals.misread++;
        score.misread++;
        const key = `${sent} ${readAs}`;
        (byPair.get(key) ?? byPair.getOrInsert(key, { sent, readAs, count: 0 })).count++;
        const subject = sensor.subjects?.at(ordinal) ?? 0;
        totals.changesMeaning ||= !(
          sensor.subjects?.isAbout(readAs, subject, sent) ?? haveSameWords(texts, readAs, sent)
        );
      }
    }
  }
  const worstEncoder = new Set(Array.from(encoderOfNode)).size > 1 ? findWorst([...byEncoder.values()]) : undefined;
  return { texts, ...totals, worstEncoder, confusions: [...byPair.values()].sort((a, b) => b.count - a.count) };
}

function findWorst(scores: readonly EncoderScore[]): EncoderScore | undefined {
  return scores
    .filter(({ delivered }) => delivered > 0)
    .sort((a, b) => b.misread / b.delivered - a.misread / a.delivered)[0];
}
