/** Unfolds a JSON record that holds a batch of readings: {"device": "a", "readings": [{"time": …}, {"time": …}]}. */

/** A record's values by their paths, such as `readings.0.time`. */
type FlatRecord = ReadonlyMap<string, string>;

/** Keys under which LoRaWAN servers list the gateways that heard an uplink, and its radio settings. */
export const RECEPTION_PATH =
  /(?:^|\.)(?:hotspots|gateways|gws|receivers|base_?stations|lrrs|[rt]x_?info|rx_?metadata|uplink_message\.settings)(?:\.|[_[]\d)/i;
/** A path within a list's element: the list, the element's index, and the rest. */
const ELEMENT_PATH = /^(.+?)\.(\d+)\.(.+)$/;
const TIME_KEY = /time|date|stamp|epoch|millis|zeit|(?:^|\.)(?:ts?|at|dt|ms)$|_at$/i;

/** The path of the first list whose elements have different times. Other lists hold the parts of one reading, or its receivers. */
export function findBatch(records: readonly FlatRecord[]): string | undefined {
  for (const record of records)
    for (const [path, value] of record) {
      const [, list, , key] = ELEMENT_PATH.exec(path) ?? [];
      if (list === undefined || !TIME_KEY.test(key) || RECEPTION_PATH.test(path)) continue;
      if ((record.get(`${list}.0.${key}`) ?? value) !== value) return list;
    }
  return undefined;
}

/** One record for each element of a list, whose own keys come first. A record without elements stays as it is. */
export function unfoldBatch(record: FlatRecord, batch: string): readonly FlatRecord[] {
  const common: [string, string][] = [];
  const elements = new Map<string, [string, string][]>();
  for (const [path, value] of record) {
    const [, list, index, key] = ELEMENT_PATH.exec(path) ?? [];
    if (list === batch && !elements.has(index)) elements.set(index, []);
    if (list === batch) elements.get(index)!.push([`${list}.${key}`, value]);
    else common.push([path, value]);
  }
  return elements.size === 0 ? [record] : Array.from(elements.values(), (own) => new Map([...own, ...common]));
}

/** The names that a column of a batch's element, such as `readings.0.time`, has once the batch is unfolded. */
export function unfoldedNames(name: string): readonly string[] {
  const [, list, , key] = ELEMENT_PATH.exec(name) ?? [];
  return list === undefined ? [] : [`${list}.${key}`, key.slice(key.lastIndexOf(".") + 1)];
}
