/** Small logs of readings, one a minute. */

/** A slow wave with a little jitter, in tenths, which spans about 12. */
export const wave = (length: number, level: number): number[] =>
  Array.from({ length }, (_, i) => Number((level + 6 * Math.sin(i / 40) + 0.1 * ((i * 7) % 3)).toFixed(1)));

export const minute = (i: number): string => new Date(Date.UTC(2026, 2, 2, 0, i)).toISOString();

/** @param rows each row's cells after the time */
export const logOf = (rows: readonly (number | string)[], headings = "timestamp,value"): string =>
  `${headings}\n${rows.map((cells, i) => `${minute(i)},${cells}\n`).join("")}`;
