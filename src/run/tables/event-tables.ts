/** The tables with a row per event, `recorded` and `messages`. Like the metrics, they start after the warm-up. */

import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { NO_SAMPLE } from "../../../sim/host.ts";
import type { Observer } from "../../../sim/observer.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { NumberColumn } from "../base/number-column.ts";
import type { RunRecord } from "../recorders/run-record.ts";
import type { TableBuilder } from "./table-builder.ts";

/** Per protocol and table. Our choice: writing that many takes a few seconds. */
export const EVENT_ROWS_MAX = 500_000;

export class EventRows implements Observer {
  private readonly spec: WorldSpec;
  private readonly values = { node: new NumberColumn(), atUs: new NumberColumn(), value: new NumberColumn() };
  private readonly names: string[] = [];
  /** One string per name, since firmware creates a new one at each call. */
  private readonly interned = new Map<string, string>();
  private valueCount = 0;
  /** By message after the warm-up: its first delivery, or NaN. */
  private readonly latencyUs = new NumberColumn();
  private readonly hops = new NumberColumn();
  private messageCount = 0;

  constructor(spec: WorldSpec) {
    this.spec = spec;
  }

  recorded(node: number, name: string, value: number, atUs: number): void {
    if (atUs < (this.spec.warmupUs ?? 0) || ++this.valueCount > EVENT_ROWS_MAX) return;
    if (!this.interned.has(name)) this.interned.set(name, name);
    this.names.push(this.interned.get(name)!);
    this.values.node.push(node);
    this.values.atUs.push(atUs);
    this.values.value.push(value);
  }

  published(_node: number, _ordinal: number, _timestampMs: number, _takenAtUs: number, atUs: number): void {
    if (atUs < (this.spec.warmupUs ?? 0) || ++this.messageCount > EVENT_ROWS_MAX) return;
    this.latencyUs.push(Number.NaN);
    this.hops.push(Number.NaN);
  }

  /** Called when a message reaches its first subscriber. @param row its index among the messages after the warm-up */
  firstReached(row: number, latencyUs: number, hops: number): void {
    if (row >= EVENT_ROWS_MAX) return;
    this.latencyUs.set(row, latencyUs);
    if (hops > 0) this.hops.set(row, hops);
  }

  appendRecorded(protocol: string, table: TableBuilder<"recorded">): void {
    const { node, atUs, value } = this.values;
    this.names.forEach((name, row) => {
      const atS = atUs.at(row) / US_PER_S;
      table.push({ protocol, node: this.spec.nodes[node.at(row)].name, atS, name, value: value.at(row) });
    });
  }

  appendMessages(protocol: string, record: RunRecord, table: TableBuilder<"messages">): void {
    for (let row = 0; row < this.latencyUs.length; row++) {
      const message = record.warmupMessages + row;
      const origin = record.origin.at(message);
      const ordinal = record.ordinal.at(message);
      const sentUs = record.publishedUs.at(message);
      const spreadUs = record.spreadUs.at(message);
      table.push({
        protocol,
        origin: this.spec.nodes[origin].name,
        timestampMs: record.timestampMs.at(message),
        sample: ordinal === NO_SAMPLE ? Number.NaN : ordinal,
        sentS: sentUs / US_PER_S,
        expectedDeliveries: record.expectedOf(message),
        deliveries: record.receiverCount(message),
        latencyS: this.latencyUs.at(row) / US_PER_S,
        hops: this.hops.at(row),
        spreadS: spreadUs < 0 ? Number.NaN : spreadUs / US_PER_S,
        destinations:
          record
            .destinationsOf(message)
            ?.map((node) => this.spec.nodes[node].name)
            .join(" ") ?? "",
      });
    }
  }

  /** The rows that are left out. */
  diagnostics(): Diagnostic[] {
    return Object.entries({ recorded: this.valueCount, messages: this.messageCount })
      .filter(([, count]) => count > EVENT_ROWS_MAX)
      .map(([table, count]) =>
        diagnose(
          "table-truncated",
          `the table ${table} has only the first ${EVENT_ROWS_MAX} of ${count} rows; the metrics cover all.`,
          { values: { table, count } },
        ),
      );
  }
}
