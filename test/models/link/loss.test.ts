// Laws of all loss models. Pure: a result does not depend on earlier queries. `frameRate`: the per-frame loss probability, if declared.
// `isLost` takes a link, the frame's start in µs, and its repeat index within that microsecond.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { bernoulli, createBernoulli, lossCatalogue, none } from "../../../models/link/loss-catalogue.ts";
import type { LossModel } from "../../../models/link/loss-model.ts";
import { checkFrameRate, checkMeanLoss, checkPurity, linkNamed } from "../../support/laws/loss.ts";

/** Ten years, the longest time that a scenario may have. */
const LATEST_US = 3653 * 86_400_000_000;
const instants = fc.array(fc.integer({ min: 0, max: LATEST_US }), { minLength: 2, maxLength: 40 });

const models: [string, LossModel][] = [
  ["none", none.build({}, undefined)],
  ["bernoulli 30 %", bernoulli.build({ rate: 0.3 }, undefined)],
  ["gilbert-elliott 2 %, 20 ms", lossCatalogue["gilbert-elliott"].build({ rate: 0.02, burst: 20_000 }, undefined)],
  ["gilbert-elliott 60 %, 1 s", lossCatalogue["gilbert-elliott"].build({ rate: 0.6, burst: 1_000_000 }, undefined)],
];

describe("every loss model", () => {
  it.each(models)("%s is pure", async (_name, model) => {
    await fc.assert(fc.property(instants, (at) => checkPurity(model, at)));
  });
  it.each(models)("%s is consistent with its declared frameRate", async (_name, model) => {
    await fc.assert(fc.property(instants, (at) => checkFrameRate(model, at)));
  });
  it.each(models)("%s has its declared mean loss", (_name, model) => checkMeanLoss(model));
});

describe("the loss laws catch", () => {
  it("a model whose state advances per call instead of with time", () => {
    let calls = 0;
    const faulty: LossModel = { meanLoss: 0.5, isLost: () => calls++ % 3 === 0 };
    expect(() => checkPurity(faulty, [1, 2, 3, 4])).toThrow("asked before");
  });
  it("a model with a wrong frameRate", () => {
    const faulty: LossModel = { ...createBernoulli(0.5), frameRate: 0.4 };
    const timesUs = Array.from({ length: 100 }, (_, i) => i);
    expect(() => checkFrameRate(faulty, timesUs)).toThrow("something else");
  });
  it("a model whose loss is slightly above its declared mean", () => {
    expect(() => checkMeanLoss({ ...createBernoulli(0.32), meanLoss: 0.3 })).toThrow("model says");
  });
});

describe("bernoulli", () => {
  it("gives each (start, repeat) its own draw, after ten years and in long bursts too", () => {
    // At a rate of one half, two frames that shared a draw in all 64 links would agree in all of them.
    const half = createBernoulli(0.5);
    const pattern = (startUs: number, repeat: number) =>
      Array.from({ length: 64 }, (_, i) => (half.isLost(linkNamed(`l${i}`), startUs, repeat) ? "1" : "0")).join("");
    const corners = [0, 1, 511, 512, 2 ** 32, 2 ** 35, 2 ** 44, LATEST_US];
    const patterns = corners.flatMap((start) => [0, 1, 2, 511, 512, 100_000].map((repeat) => pattern(start, repeat)));
    expect(new Set(patterns).size).toBe(patterns.length);
  });

  it("draws independently per direction, never loses at rate 0 and always loses at rate 1", () => {
    const half = createBernoulli(0.5);
    const at = Array.from({ length: 64 }, (_, i) => i);
    const there = at.map((t) => half.isLost(linkNamed("a→b"), t, 0));
    expect(at.map((t) => half.isLost(linkNamed("b→a"), t, 0))).not.toEqual(there);
    expect(at.some((t) => createBernoulli(0).isLost(linkNamed("a"), t, 0))).toBe(false);
    expect(at.every((t) => createBernoulli(1).isLost(linkNamed("a"), t, 0))).toBe(true);
  });
});
