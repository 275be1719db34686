import { describe, expect, it } from "vitest";
import { SampleCacheBudget } from "../../../models/sensor/episode-sensor.ts";

/** A source whose sample k has the value k and is labelled if odd. Counts the samples it generates. */
class Counting {
  drawn = 0;
  draw(from: number, to: number, values: Float64Array, labels: Uint8Array): void {
    for (let k = from; k < to; k++) {
      values[k - from] = k;
      labels[k - from] = k % 2;
    }
    this.drawn += to - from;
  }
}

describe("cached samples", () => {
  it("are generated once, however often and in whatever order they are read", () => {
    const source = new Counting();
    const kept = new SampleCacheBudget().allocate(1000)!;
    const values = new Float64Array(4);
    const labels = new Uint8Array(4);
    for (const from of [500, 3, 996, 500, 0]) {
      kept.read(from, from + 4, values, labels, source);
      expect([...values]).toEqual([from, from + 1, from + 2, from + 3]);
      expect([...labels]).toEqual([...values].map((value) => value % 2));
    }
    expect(source.drawn).toBe(1000);
  });

  it("stay within the cache budget", () => {
    // The budget is 36 MB, or just under four million samples at 9 bytes each.
    const budget = new SampleCacheBudget();
    expect(budget.allocate(3_000_000)).toBeDefined();
    expect(budget.allocate(3_000_000)).toBeUndefined();
    expect(budget.allocate(900_000)).toBeDefined();
  });
});
