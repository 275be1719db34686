import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { isHeadline } from "../../src/tools/findings/headline-rule.ts";
import { groupOf, ratioBetween } from "../../src/tools/findings/standings.ts";
import { STUDIES } from "../../src/tools/findings/studies.ts";
import { readResults } from "../../src/tools/findings/summary.ts";
import { read } from "../../src/tools/project.ts";

/** `a` leads `b`. `under` has the status and the lifetime of each under one condition. */
const study = ({ mean = 2, low = 1.6, a = {}, b = {}, under = ["met", 2, "met", 1] }) => ({
  groups: [{ protocols: { a: { limits: [a] }, b: { limits: [b] } } }],
  ratios: [{ of: "a", to: "b", mean, low, high: 2.5 }],
  conditions: [
    {
      name: "weak links",
      outcomes: ["a", "b"].map((protocol, i) => ({ protocol, status: under[2 * i], objective: under[2 * i + 1] })),
    },
  ],
});

describe("a lead", () => {
  const NARROW_MISS = { status: "borderline", isMeanBeyond: true };

  it.each([
    ["it is large", {}],
    ["the rival clearly misses a limit", { mean: 1.1, b: { status: "missed" } }],
    ["the rival lasts longer under a condition only by missing a limit", { under: ["met", 1, "missed", 2] }],
  ])("is a headline if %s", (_, changes) => expect(isHeadline(study(changes), "a", "b")).toBe(true));

  it.each([
    ["it is small", { mean: 1.49 }],
    ["its interval includes equality", { low: 0.9 }],
    ["it is small, and the rival misses a limit narrowly", { mean: 1.1, b: NARROW_MISS }],
    ["the leader misses a limit", { a: NARROW_MISS }],
    ["the rival lasts longer under a condition", { under: ["missed", 1, "missed", 2] }],
    ["only the rival meets a condition", { under: ["missed", 2, "met", 1] }],
  ])("is no headline if %s", (_, changes) => expect(isHeadline(study(changes), "a", "b")).toBe(false));

  it("is inverted with its interval", () =>
    expect(ratioBetween(study({}), "b", "a")).toEqual({ mean: 0.5, low: 0.4, high: 0.625 }));
});

describe.each(["near", "moving", "neighbours", "campus"])("the tuned scenario of %s", (site) => {
  const [written, tuned] = [STUDIES[site].file, STUDIES[site].tunedFile].map((file) => parse(read(file)));

  it("has its site's network and limits", () => {
    for (const key of ["nodes", "radio", "channel", "battery", "sensor", "audience", "verdict"])
      expect(tuned[key], key).toEqual(written[key]);
  });

  it("has the stored settings", () => {
    for (const { settings } of Object.values(groupOf(readResults()[site]).protocols))
      for (const [path, value] of Object.entries(settings))
        expect(
          path.split(".").reduce((part, key) => part[key], tuned),
          path,
        ).toEqual(parse(String(value)));
  });
});
