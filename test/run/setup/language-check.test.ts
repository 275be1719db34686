import { expect, it } from "vitest";
import { languageNotes } from "../../../src/run/setup/protocol.ts";

it("notes an encoder's language, and warns if texts appear to be in another", () => {
  const english = { language: "English" };
  const texts = ["Oil leaks at 45 °C", "All well", "12 µm"];
  expect(languageNotes(english, { texts })).toEqual({
    notes: [expect.stringContaining("English only")],
    warnings: [],
  });
  const { warnings } = languageNotes(english, { texts: [...texts, "Öl läuft aus"] });
  expect(warnings).toEqual([expect.stringContaining("1 of 4 texts")]);
  expect(languageNotes({}, { texts: ["Öl läuft aus"] })).toEqual({ notes: [], warnings: [] });
});
