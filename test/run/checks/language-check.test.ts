import { expect, it } from "vitest";
import { languageNotes } from "../../../src/run/checks/text-language.ts";

it("notes an encoder's language, and warns if texts appear to be in another", () => {
  const english = { language: "English" };
  const texts = ["Oil leaks at 45 °C", "All well", "12 µm"];
  expect(languageNotes(english, { texts })).toEqual({
    notes: [expect.stringContaining("English only")],
    diagnostics: [],
  });
  const { diagnostics } = languageNotes(english, { texts: [...texts, "Öl läuft aus"] });
  expect(diagnostics).toMatchObject([{ code: "foreign-texts", values: { foreign: 1, total: 4 } }]);
  expect(languageNotes({}, { texts: ["Öl läuft aus"] })).toEqual({ notes: [], diagnostics: [] });
});
