/** Weather-station logs (Netatmo) start with a table of the station's name and location. */

const HEADER_LINES = 10;
const TIME = /^"?(?:timestamp|time|date|datum|zeit|uhrzeit|fecha|horodatage)\b/i;

/** Whether the header row, starting with a time column, follows another table. */
export function hasStationHeader(text: string): boolean {
  const lines = text.slice(0, 10_000).split(/\r\n?|\n/, HEADER_LINES);
  return lines.some((line, at) => at > 1 && TIME.test(line) && /^"?\d{4}/.test(lines[at + 1] ?? ""));
}
