/** The ids by which `trace` and `explain` name messages. */
import type { TracedMessage } from "../../sim/trace/trace.ts";

/** A message's id: "node-7:1767225612000". */
export function messageName(origin: string, timestampMs: number): string {
  return `${origin}:${timestampMs}`;
}

/** Reads a {@link messageName}; `undefined` for any other text. */
export function parseMessageName(text: string): TracedMessage | undefined {
  const [, origin, stamp] = /^(.+):(\d{1,16})$/.exec(text) ?? [];
  return origin === undefined ? undefined : { origin, timestampMs: Number(stamp) };
}
