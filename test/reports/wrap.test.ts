import { expect, it } from "vitest";
import { wrap } from "../../reports/terminal-text.ts";

it("a line never breaks between a number and its unit", () => {
  const parts = ["draws", "8.06 µA", "for", "3 years,", "5 %", "of", "12", "seeds"];
  expect(wrap(parts.join(" "), 1)).toEqual(parts);
});
