import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { joinNegativeValues } from "../../src/cli/command-line.ts";

describe("words of a command line", () => {
  it("that are values below zero belong to the flag before them", () => {
    const words = ["trace", "a", "--at", "-5 min", "--seed", "-.5", "--set=x", "-3"];
    expect(joinNegativeValues(words)).toEqual(["trace", "a", "--at=-5 min", "--seed=-.5", "--set=x", "-3"]);
  });

  it("stay as they are behind --, and where none of them is below zero", () => {
    expect(joinNegativeValues(["--", "--at", "-5"])).toEqual(["--", "--at", "-5"]);
    fc.assert(
      fc.property(fc.array(fc.string().filter((word) => !/^-\.?\d/.test(word))), (words) => {
        expect(joinNegativeValues(words)).toEqual(words);
      }),
    );
  });
});
