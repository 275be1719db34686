/** Formats the output of `--profile`. */

import { count, duration, formatShare, NOT_AVAILABLE, number } from "../../../models/base/number-format.ts";
import { sumBy } from "../../../models/base/sums.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import { alignedLines } from "../../../reports/terminal-text.ts";
import type { ProtocolProfile } from "./instruments.ts";

const NS_PER_MS = 1e6;
const NS_PER_S = 1e9;
const BYTES_PER_KIB = 1024;
const BYTES_PER_MB = 1e6;

/** Each protocol's profile, and the process's peak memory. */
export function profileText(profiles: readonly ProtocolProfile[]): string {
  const peakBytes = process.resourceUsage().maxRSS * BYTES_PER_KIB;
  const memory = `Peak memory of the program: ${count(peakBytes / BYTES_PER_MB)} MB.`;
  return [...profiles.map(protocolText), memory].join("\n");
}

function protocolText({ protocol, wallNs, simulatedUs, kinds, shares }: ProtocolProfile): string {
  const wallS = wallNs / NS_PER_S;
  const simulatedS = simulatedUs / US_PER_S;
  const eventCount = sumBy(kinds, (kind) => kind.fired);
  const inEventsNs = sumBy(kinds, (kind) => kind.realNs);
  const shareOf = (ns: number) => (wallNs === 0 ? NOT_AVAILABLE : formatShare(ns / wallNs));
  const rows = kinds
    .filter((kind) => kind.fired > 0)
    .map(({ name, fired, realNs }) => [name, count(fired), number(realNs / NS_PER_MS), shareOf(realNs)]);
  return [
    `Profile of ${protocol}: ${duration(simulatedS)} simulated in ${number(wallS)} s, ` +
      `${number(simulatedS / wallS)} × real time; ${count(eventCount)} events, ${number(eventCount / wallS)} per second.`,
    `  Node time: transmitting ${formatShare(shares.transmit)}, listening ${formatShare(shares.listen)}, ` +
      `asleep with channel checks ${formatShare(shares.sampling)}, radio off ${formatShare(shares.radioOff)}; ` +
      `computing ${formatShare(shares.cpu)}.`,
    ...alignedLines(
      [
        ["event", "count", "ms", "of real time"],
        ...rows,
        ["outside of events", "", number((wallNs - inEventsNs) / NS_PER_MS), shareOf(wallNs - inEventsNs)],
      ],
      (column) => column > 0,
    ).map((line) => `  ${line}`),
    "",
  ].join("\n");
}
