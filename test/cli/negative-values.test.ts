import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { joinNegativeValues } from "../../src/cli/command-line.ts";

describe("joinNegativeValues", () => {
  it("joins a negative value to the preceding flag", () => {
    const words = ["trace", "a", "--at", "-5 min", "--seed", "-.5", "--set=x", "-3"];
    expect(joinNegativeValues(words)).toEqual(["trace", "a", "--at=-5 min", "--seed=-.5", "--set=x", "-3"]);
  });

  it("changes nothing after --, or if there is no negative value", async () => {
    expect(joinNegativeValues(["--", "--at", "-5"])).toEqual(["--", "--at", "-5"]);
    await fc.assert(
      fc.property(fc.array(fc.string().filter((word) => !/^-\.?\d/.test(word))), (words) => {
        expect(joinNegativeValues(words)).toEqual(words);
      }),
    );
  });
});
