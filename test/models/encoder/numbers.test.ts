import { expect, it } from "vitest";
import { streamKey } from "../../../models/base/random.ts";
import { withoutNumbers } from "../../../models/base/same-words.ts";
import { TextTable } from "../../../models/base/text-table.ts";
import { builtInCatalogues } from "../../../src/scenario/built-in-catalogues.ts";

it("masks numbers in a text, but not identifiers", () => {
  expect(withoutNumbers("Mill 7: -45.7 °C at 12:30, 1,204 parts; E218, T-1000 and M5x20 stay")).toBe(
    "Mill #: # °C at #, # parts; E218, T-1000 and M5x20 stay",
  );
});

it("encodes texts that differ only in numbers identically if numbers is false", () => {
  const texts = new TextTable(["Temperature 45.7 °C", "Temperature 95.4 °C", "Pressure 45.7 bar"]);
  /** The distances from the first text to the other two. `encode` takes an index into the table. */
  const distances = ({ numbers }: { numbers?: boolean }) => {
    const context = { key: streamKey("any", "encoder"), earlyRange: undefined, texts };
    const encoder = builtInCatalogues.encoders["letter-grams"].build(
      { dimensions: 384, form: "ternary", numbers },
      context,
    );
    const distanceTo = (index: number) => encoder.distance(encoder.encode(0), encoder.encode(index));
    return { otherNumber: distanceTo(1), otherWords: distanceTo(2) };
  };
  const masked = distances({ numbers: false });
  expect(masked.otherNumber).toBe(0);
  expect(masked.otherWords).toBeGreaterThan(0.3);
  const byDefault = distances({});
  expect(byDefault.otherNumber).toBeGreaterThan(0.1);
  expect(distances({ numbers: true })).toEqual(byDefault);
});
