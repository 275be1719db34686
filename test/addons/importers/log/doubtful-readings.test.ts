/** Logs whose times can be read in several ways. The texts are model-written. */

import { describe, expect, it } from "vitest";
import { messagesOf } from "./support.ts";

const TEXTS = ["Pump has started", "Valve of the north tank is open", "The belt is torn"];
const detect = (lines, hints = {}) => messagesOf(`${lines.join("\n")}\n`, hints);
const rowsOf = (row) => Array.from({ length: 12 }, (_, at) => row(10 + at, TEXTS[at % 3], at % 3));

describe("times", () => {
  it.each(["start_time,end_time", "EndTime,StartTime", "stop,start"])("are the starts among %s", (headings) => {
    const rows = rowsOf((m, text) => `2026-03-02 08:${m}:00,2026-03-02 08:${m}:00,${text}`);
    expect(detect([`${headings},text`, ...rows]).columns.timestamp).toMatch(/start/i);
  });

  it.each([
    ["a table", ["time,text"], ","],
    ["lines", [], " INFO "],
  ])("may have hyphens for colons in %s", (_, head, gap) => {
    const { recordings } = detect([...head, ...rowsOf((m, text) => `2024-10-15_17-${m}-08${gap}${text}`)]);
    expect([recordings.originUs, recordings.periodUs]).toEqual([Date.UTC(2024, 9, 15, 17, 10, 8) * 1000, 60e6]);
  });

  const syslog = (start) => rowsOf((m, text) => `${start}:${m}:00 mill plc[7]: ${text}`);
  const BOOT = syslog("Jan  1 00");

  it("of dated boots keep the file's order", () => {
    const [{ lines, timesUs }] = detect([...BOOT, ...BOOT, ...BOOT]).recordings.nodes;
    expect([...lines]).toEqual(Array.from({ length: 36 }, (_, at) => at + 1));
    expect(timesUs.at(-1)).toBe(35 * 60e6);
  });

  it("do not count the same months again when each boot sets its clock", () => {
    const { nodes, restarts } = detect([...BOOT, ...syslog("Mar  1 08"), ...BOOT, ...syslog("Mar  2 08")]).recordings;
    expect([restarts.count, Math.floor(nodes[0].timesUs.at(-1) / 86_400e6)]).toEqual([1, 61]);
  });

  it("of rotated files that were joined newest first are sorted", () => {
    expect(detect([...syslog("Mar  2 08"), ...syslog("Mar  1 08")]).recordings.sortedCount).toBe(24);
  });
});
