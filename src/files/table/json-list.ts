/** Readings nested in one JSON object, as sent by web services: {"channel": {…}, "feeds": [{…}, {…}]}. */

/** Matches strings, brackets and newlines. A lone quote starts a string that continues in the next chunk. */
const MARKS = /"[^"\\]*(?:\\[\s\S][^"\\]*)*"|["{}[\]\n]/g;

/** A list element, the list's key, and the line on which the element ends. */
export interface Listed {
  readonly text: string;
  readonly list: string;
  readonly line: number;
}

/** The open brackets around a list's objects: "{[" for {"feeds": [{…}]}. */
export type Around = string;

/**
 * Finds the outermost list with several objects in the start of a text.
 * @returns `undefined` if there is none, or if there are several top-level objects (each is then a reading)
 */
export function listWithin(beginning: string): Around | undefined {
  if (!/^\uFEFF?[\s[]*\{/.test(beginning)) return undefined;
  const counts = new Map<Around, number>();
  let around = "";
  for (const [mark] of beginning.matchAll(MARKS)) {
    if (mark === '"') break;
    if (mark === "{") {
      const isOutermost = !around.includes("{");
      const place = isOutermost ? "" : around;
      const count = (counts.get(place) ?? 0) + 1;
      if (isOutermost && count > 1) return undefined;
      counts.set(place, count);
    }
    around = moved(around, mark);
  }
  const lists = [...counts].filter(([place, count]) => place.endsWith("[") && count > 1).map(([place]) => place);
  return lists.reduce<Around | undefined>((a, b) => (a === undefined || b.length < a.length ? b : a), undefined);
}

function moved(around: Around, mark: string): Around {
  if (mark === "{" || mark === "[") return around + mark;
  return mark === "}" || mark === "]" ? around.slice(0, -1) : around;
}

/**
 * Streams the objects of all lists at the given nesting. A truncated last object is dropped.
 * @param checkRest called with the text carried over to the next chunk
 */
export function* listedObjects(
  pieces: Iterable<string>,
  place: Around,
  checkRest: (rest: string) => void,
): Generator<Listed> {
  let [rest, around, key, list, line] = ["", "", "", "", 1];
  for (const piece of pieces) {
    const text = rest + piece;
    let safe = { at: 0, around, line }; // the next chunk rescans from here
    let start = -1;
    for (const { 0: mark, index } of text.matchAll(MARKS)) {
      if (mark === '"') {
        if (start < 0) safe = { at: index, around, line };
        break;
      }
      if (mark === "{" && start < 0 && around === place) {
        start = index;
        safe = { at: index, around, line };
      }
      if (mark === "\n") line++;
      if (mark === "[" && start < 0) list = key;
      if (mark.length > 1 && start < 0) key = mark.slice(1, -1);
      around = moved(around, mark);
      if (start >= 0 && around !== place) continue;
      const end = index + mark.length;
      if (start >= 0) yield { text: text.slice(start, end), list, line };
      start = -1;
      safe = { at: end, around, line };
    }
    ({ around, line } = safe);
    rest = text.slice(safe.at);
    checkRest(rest);
  }
}
