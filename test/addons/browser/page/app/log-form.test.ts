import { describe, expect, it } from "vitest";
import { optionsToFieldNames } from "../../../../../src/addons/browser/page/app/log-form.ts";

describe("command-line messages shown in the page", () => {
  it.each([
    ["Name another column with --timestamp, or", "Name another column with “Column of the time”, or"],
    ["--value all reads each as a node.", "“all” in “Column of the reading” reads each as a node."],
    ['say --node "dev eui".', "say “dev eui” in “Column of the sensors’ names”."],
    ["say --node 'Al'\\''s id'.", "say “Al's id” in “Column of the sensors’ names”."],
    [`say --node "Al's id".`, "say “Al's id” in “Column of the sensors’ names”."],
    ["not told apart; --node COLUMN names", "not told apart; “Column of the sensors’ names” names"],
    [
      "Say which with --date-order dmy or --date-order mdy",
      "Say which with “03/04 is in April” or “03/04 is in March”",
    ],
    ["--decimal comma says that", "“1.234 is above 1000” says that"],
    ["--timezone Europe/Berlin, or", "“Europe/Berlin” in “Time zone”, or"],
    ["--timezone changes nothing", "“Time zone” changes nothing"],
    ["npx resonance advise --prices", "npx resonance advise --prices"],
  ])("name form fields instead of options: %s", (typed, shown) => {
    expect(optionsToFieldNames(typed)).toBe(shown);
  });
});
