/** Records what a protocol's filter did with the first texts of a run. */

import { US_PER_S } from "../../../models/base/units.ts";
import type { SampleBlock } from "../../../sim/host.ts";
import type { SampleWatcher } from "../../../sim/node/sample-scheduler.ts";
import type { Comparing, Comparison } from "../../../sim/protocol/framework/change-comparison.ts";
import type { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import { textAt } from "../truth/subject-events.ts";
import type { Recorder } from "./recorder.ts";

/** What a node did with one text. */
export interface TextDecision {
  readonly node: string;
  /** When the text was written. */
  readonly atS: number;
  readonly text: string;
  /** The cosine distance that the filter found; `null` for a node's first text, and without a built-in semantic filter. */
  readonly distance: number | null;
  /** The distance that it had to exceed. */
  readonly threshold: number | null;
  /** `sent` means published, whether or not it arrived. `unread`: the node was down, or the run ended first. */
  readonly outcome: "sent" | "unsent" | "unread";
}

/** The number of texts, with the warm-up, and the first of them, node by node. */
export interface TextDecisions {
  readonly count: number;
  readonly first: readonly TextDecision[];
}

/** About one screen. Our choice. */
export const MAX_LISTED_TEXTS = 20;

/** By default, all nodes and the whole run. */
export interface TextSelection {
  readonly node?: number | undefined;
  readonly fromUs?: number;
  readonly untilUs?: number;
}

interface Entry {
  /** The latest one, since a scan ahead is repeated when the filter's reference changes. */
  judgement?: { readonly value: number; readonly comparison: Comparison | undefined };
  isSent?: true;
}

/** A record for a run's observers; `undefined` if the selection has no texts that could be filtered. */
export function observeTexts(
  spec: WorldSpec,
  protocol: BuiltProtocol,
  selection: TextSelection = {},
): TextRecord | undefined {
  if (protocol.answers !== undefined) return undefined; // Questions are answered, and never filtered.
  const record = new TextRecord(spec, protocol.encoder !== undefined, selection);
  return record.count > 0 ? record : undefined;
}

/** Lists texts node by node, because a distance refers to an earlier text of the same node. */
export class TextRecord implements Recorder, SampleWatcher {
  /** The selected texts, listed or not. */
  readonly count: number = 0;
  /** By node and ordinal. */
  readonly #entries = new Map<number, Map<number, Entry>>();
  /** A filter without an encoder only tests texts for equality. */
  readonly #hasDistances: boolean;
  #world!: World;

  constructor({ nodes, durationUs }: WorldSpec, hasDistances: boolean, selection: TextSelection) {
    const { fromUs = 0, untilUs = durationUs } = selection;
    this.#hasDistances = hasDistances;
    for (const [node, { sensor }] of nodes.entries()) {
      if (sensor?.texts === undefined || node !== (selection.node ?? node)) continue;
      const first = sensor.countBefore(fromUs);
      const end = sensor.countBefore(untilUs);
      const length = Math.min(end - first, MAX_LISTED_TEXTS - this.count);
      if (length > 0) this.#entries.set(node, new Map(Array.from({ length }, (_, i) => [first + i, {}])));
      this.count += end - first;
    }
  }

  begin(world: World): void {
    this.#world = world;
    world.sampling.watcher = this;
  }

  judged(node: number, { firstOrdinal, values, labels }: SampleBlock, count: number): void {
    const entries = this.#entries.get(node);
    if (entries === undefined) return;
    const filter = this.#hasDistances ? (this.#world.protocolNode(node) as Partial<Comparing>) : undefined;
    for (let i = 0; i < count; i++) {
      const entry = entries.get(firstOrdinal + i);
      if (entry) entry.judgement = { value: values[i], comparison: filter?.compare?.(values[i], labels[i]) };
    }
  }

  stopped(node: number): void {
    for (const [ordinal, entry] of this.#entries.get(node) ?? [])
      if (!entry.isSent && ordinal >= this.#world.sampling.firstUnfinished(node)) delete entry.judgement;
  }

  published(node: number, ordinal: number): void {
    const entry = this.#entries.get(node)?.get(ordinal);
    if (entry) entry.isSent = true;
  }

  /** Call at the end of the run. */
  result(): TextDecisions {
    const first = [...this.#entries].flatMap(([node, entries]) => {
      this.stopped(node);
      return Array.from(entries, ([ordinal, entry]) => this.#describe(node, ordinal, entry));
    });
    return { count: this.count, first };
  }

  #describe(node: number, ordinal: number, { judgement, isSent }: Entry): TextDecision {
    const { name, sensor } = this.#world.spec.nodes[node];
    return {
      node: name,
      atS: sensor!.timeUs(ordinal) / US_PER_S,
      // A faulty sensor gives the filter another text than the one written.
      text: sensor!.texts!.textOf(judgement?.value ?? textAt(sensor!, ordinal)),
      distance: judgement?.comparison?.found ?? null,
      threshold: judgement?.comparison?.limit ?? null,
      outcome: isSent ? "sent" : judgement ? "unsent" : "unread",
    };
  }
}
