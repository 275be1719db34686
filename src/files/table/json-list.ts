/** Readings nested in one JSON object, as sent by web services: {"channel": {…}, "feeds": [{…}, {…}]}. */

/** Matches strings, brackets and newlines. A lone quote starts a string that continues in the next chunk. */
const TOKENS = /"[^"\\]*(?:\\[\s\S][^"\\]*)*"|["{}[\]\n]/g;

/** A list element, the list's key, and the line on which the element ends. */
export interface ListItem {
  readonly text: string;
  readonly list: string;
  readonly line: number;
}

/** The open brackets around a list's objects: "{[" for {"feeds": [{…}]}. */
export type Nesting = string;

/**
 * Finds the outermost list with several objects in the start of a text.
 * @returns `undefined` if there is none, or if there are several top-level objects (each is then a reading)
 */
export function findReadingList(beginning: string): Nesting | undefined {
  if (!/^\uFEFF?[\s[]*\{/.test(beginning)) return undefined;
  const counts = new Map<Nesting, number>();
  let nesting = "";
  for (const [mark] of beginning.matchAll(TOKENS)) {
    if (mark === '"') break;
    if (mark === "{") {
      const isOutermost = !nesting.includes("{");
      const place = isOutermost ? "" : nesting;
      const count = (counts.get(place) ?? 0) + 1;
      if (isOutermost && count > 1) return undefined;
      counts.set(place, count);
    }
    nesting = updateNesting(nesting, mark);
  }
  const lists = [...counts].filter(([place, count]) => place.endsWith("[") && count > 1).map(([place]) => place);
  return lists.reduce<Nesting | undefined>((a, b) => (a === undefined || b.length < a.length ? b : a), undefined);
}

function updateNesting(nesting: Nesting, mark: string): Nesting {
  if (mark === "{" || mark === "[") return nesting + mark;
  return mark === "}" || mark === "]" ? nesting.slice(0, -1) : nesting;
}

/**
 * Streams the objects of all lists at the given nesting. A truncated last object is dropped.
 * @param checkRest called with the text carried over to the next chunk
 */
export function* listItems(
  pieces: Iterable<string>,
  place: Nesting,
  checkRest: (rest: string) => void,
): Generator<ListItem> {
  let [rest, nesting, key, list, line] = ["", "", "", "", 1];
  for (const piece of pieces) {
    const text = rest + piece;
    let safe = { at: 0, around: nesting, line }; // the next chunk rescans from here
    let start = -1;
    for (const { 0: mark, index } of text.matchAll(TOKENS)) {
      if (mark === '"') {
        if (start < 0) safe = { at: index, around: nesting, line };
        break;
      }
      if (mark === "{" && start < 0 && nesting === place) {
        start = index;
        safe = { at: index, around: nesting, line };
      }
      if (mark === "\n") line++;
      if (mark === "[" && start < 0) list = key;
      if (mark.length > 1 && start < 0) key = mark.slice(1, -1);
      nesting = updateNesting(nesting, mark);
      if (start >= 0 && nesting !== place) continue;
      const end = index + mark.length;
      if (start >= 0) yield { text: text.slice(start, end), list, line };
      start = -1;
      safe = { at: end, around: nesting, line };
    }
    ({ around: nesting, line } = safe);
    rest = text.slice(safe.at);
    checkRest(rest);
  }
}
