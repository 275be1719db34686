/** A row pairs a published value with our model's. A row of the kind "exact" is missed unless both agree to the last printed digit. */
import { describe, expect, it } from "vitest";
import { createLinearBattery } from "../../models/battery/linear.ts";
import { publishedModels } from "../../src/tools/validation/catalogue.ts";
import { compare, missesOf } from "../../src/tools/validation/compare.ts";
import { batteries } from "../../src/tools/validation/models/batteries.ts";
import { packets } from "../../src/tools/validation/models/packets.ts";
import type { PublishedModel } from "../../src/tools/validation/published.ts";

const rows = publishedModels.flatMap((model) => model.rows.map((row) => ({ ...row, model: model.name })));

describe("published rows", () => {
  it("number more than 70 and have unique names", () => {
    expect(rows.length).toBeGreaterThan(70);
    expect(new Set(rows.map(({ model, row }) => `${model}/${row}`)).size).toBe(rows.length);
    expect(new Set(publishedModels.map(({ name }) => name)).size).toBe(publishedModels.length);
  });

  it.each(rows)("of $model have a finite value and a source: $row", ({ published, source }) => {
    expect(published).toMatch(/^-?\d+(\.\d+)?(e-?\d+)?$/);
    expect(Number(published)).not.toBe(0);
    expect(source.length).toBeGreaterThan(20);
  });
});

describe("exact rows", () => {
  it("of packet sizes match to the last digit, or state a reason", () => {
    const missed = missesOf(compare(packets)).filter(({ kind, reason }) => kind === "exact" && reason === undefined);
    expect(missed).toEqual([]);
  });

  it("are missed by a wrong model: a linear battery without the rate-capacity effect (negative control)", () => {
    // 330 C = 5.5 A·min, which lasts 11 min at 0.5 A without the rate-capacity effect.
    const battery = createLinearBattery(330);
    const row = {
      row: "CL 500, 5.5 A·min",
      published: "2.02",
      unit: "min",
      source: "Jongerden et al. 2009",
      kind: "exact",
    } as const;
    const [fullState, currentA] = [Float64Array.of(330), 0.5];
    const faultyModel: PublishedModel = {
      ...batteries,
      rows: [{ ...row, ours: () => battery.secondsToEmpty(fullState, 0, currentA) / 60 }],
    };
    const [missed] = missesOf(compare(faultyModel));
    expect(missed).toMatchObject({ row: "CL 500, 5.5 A·min", published: 2.02, ours: 11, isMissed: true });
  });
});
