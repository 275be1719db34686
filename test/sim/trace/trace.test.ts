/** `new Trace(row limit, start time)` is a run's event log. A row is (time, node, kind, causing row, subject, and two numbers a and b). */
import { describe, expect, it } from "vitest";
import { NO_ROW, NOBODY, Trace } from "../../../sim/trace/trace.ts";

const CHUNK_ROWS = 65536;

describe("Trace", () => {
  it("keeps rows as they were added, across chunks", () => {
    const trace = new Trace(CHUNK_ROWS * 3);
    const even = trace.kind("even", "event");
    const odd = trace.kind("odd", "frame");
    const count = CHUNK_ROWS * 2 + 3;
    for (let i = 0; i < count; i++) trace.add(i * 1e9, i % 7, i % 2 === 0 ? even : odd, i - 1, i % 5, -i, i * 2);
    expect(trace.length).toBe(count);
    for (const i of [0, 1, CHUNK_ROWS - 1, CHUNK_ROWS, CHUNK_ROWS + 1, count - 1]) {
      const kind = i % 2 === 0 ? even : odd;
      expect(trace.row(i)).toEqual({
        timeUs: i * 1e9,
        node: i % 7,
        kind,
        cause: i - 1,
        about: i % 5,
        a: 0 - i,
        b: i * 2,
      });
    }
    expect(() => trace.row(count)).toThrow(RangeError);
    expect(() => trace.row(-1)).toThrow(RangeError);
  });

  it("stops recording at its limit, notes the time, and keeps counting", () => {
    const trace = new Trace(3);
    const kind = trace.kind("tick", "event");
    const rows = [10, 20, 30, 40, 50].map((timeUs) => trace.add(timeUs, 0, kind, NO_ROW, NOBODY, 0, 0));
    expect(rows).toEqual([0, 1, 2, NO_ROW, NO_ROW]);
    expect(trace).toMatchObject({ length: 3, stoppedUs: 40 });
    expect(trace.counts[kind]).toBe(5);
    expect(trace.row(2).timeUs).toBe(30);
  });

  it("can start at a later time, and finds the first row at or after a time", () => {
    const trace = new Trace(9, 30);
    const kind = trace.kind("tick", "event");
    const rows = [10, 20, 30, 40, 50].map((timeUs) => trace.add(timeUs, 0, kind, NO_ROW, NOBODY, 0, 0));
    expect(rows).toEqual([NO_ROW, NO_ROW, 0, 1, 2]);
    expect(trace.length).toBe(3);
    expect(trace.stoppedUs).toBeUndefined();
    expect(trace.counts[kind]).toBe(5);
    expect([0, 30, 31, 50, 51].map((timeUs) => trace.firstFrom(timeUs))).toEqual([0, 0, 1, 2, 3]);
  });

  it("identifies kinds by name and group, and messages by origin and timestamp", () => {
    const trace = new Trace(1);
    expect(trace.kind("a", "event")).toBe(trace.kind("a", "event"));
    expect(trace.kind("a", "frame")).not.toBe(trace.kind("a", "event"));
    expect([trace.message("x", 1), trace.message("y", 1), trace.message("x", 2), trace.message("x", 1)]).toEqual([
      0, 1, 2, 0,
    ]);
    expect(trace.messages[2]).toEqual({ origin: "x", timestampMs: 2 });
  });

  it.each([0, -1, 1.5, Number.NaN, Number.POSITIVE_INFINITY, 2 ** 31])("rejects a limit of %d rows", (limit) => {
    expect(() => new Trace(limit)).toThrow(RangeError);
  });
});
