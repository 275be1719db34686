/** An alarm in one protocol's run: its onset, and whether it was detected. */

export interface RecordedAlarm {
  readonly node: number;
  readonly beginUs: number;
  /** The first reading beyond the limit. */
  readonly value: number;
  /** Infinity while active. */
  endUs: number;
  /** Time of detection; Infinity if none. */
  heardUs: number;
  /** Time at which it counted as missed; Infinity if it did not. */
  missedUs: number;
}

export class AlarmLog {
  /** In order of onset. */
  readonly list: RecordedAlarm[] = [];
  readonly #byNode = new Map<number, RecordedAlarm[]>();

  begin(node: number, beginUs: number, value: number): void {
    const alarm = { node, beginUs, value, endUs: Infinity, heardUs: Infinity, missedUs: Infinity };
    insertSorted(this.list, alarm);
    const nodeAlarms = this.#byNode.get(node);
    if (nodeAlarms === undefined) this.#byNode.set(node, [alarm]);
    else insertSorted(nodeAlarms, alarm);
  }

  /** Ends the node's latest alarm. */
  end(node: number, atUs: number): void {
    const alarm = this.#byNode.get(node)?.findLast(({ beginUs }) => beginUs <= atUs);
    if (alarm !== undefined) alarm.endUs = Math.min(alarm.endUs, atUs);
  }

  /** Marks an alarm as detected or missed. It is identified by its onset, since a later one may have begun. */
  setOutcome(node: number, beginUs: number, what: "heardUs" | "missedUs", atUs: number): void {
    const alarm = this.#byNode.get(node)?.find((alarm) => alarm.beginUs === beginUs);
    if (alarm !== undefined) alarm[what] = atUs;
  }

  /** Returns the counts as of an instant, of the alarms that began at `fromUs` or later. */
  countsAt(atUs: number, fromUs = 0): { readonly begun: number; readonly heard: number; readonly missed: number } {
    const counts = { begun: 0, heard: 0, missed: 0 };
    for (const { beginUs, heardUs, missedUs } of this.list) {
      if (beginUs > atUs) break;
      if (beginUs < fromUs) continue;
      counts.begun++;
      if (heardUs <= atUs) counts.heard++;
      else if (missedUs <= atUs) counts.missed++;
    }
    return counts;
  }

  /** Finds the counterpart of an alarm from another protocol's run on the same seed. */
  findSame({ node, beginUs }: RecordedAlarm): RecordedAlarm | undefined {
    return this.#byNode.get(node)?.find((alarm) => alarm.beginUs === beginUs);
  }
}

/** Searches from the end, where new alarms nearly always belong. */
function insertSorted(alarms: RecordedAlarm[], alarm: RecordedAlarm): void {
  const after = alarms.findLastIndex(({ beginUs }) => beginUs <= alarm.beginUs);
  alarms.splice(after + 1, 0, alarm);
}
