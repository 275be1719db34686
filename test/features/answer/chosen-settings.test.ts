import { expect, it } from "vitest";
import { rangeNotes } from "../../../src/features/answer/chosen-settings.ts";
import { concludeStudy } from "../../../src/study/conclusion/index.ts";
import { studyOf } from "../../study/conclusion/made-study.ts";

it.each([
  ["protocols.resonance.ttl", 2, 3, true],
  ["protocols.resonance.ttl", 1, 3, false],
  ["radio.retries", 7, 3, true],
  ["radio.retries", 15, 3, false],
])("a range is extended only to possible values: %s, best at %d", (path, best, other, isExtended) => {
  const arms = [best, other].map((value, i) => ({ protocol: "resonance", choices: { [path]: value }, energyJ: 1 + i }));
  const axes = [{ paths: [path], steps: [[best], [other]], isChoice: true }];
  const notes = rangeNotes(concludeStudy({ ...studyOf(arms, 3), axes, radio: "ieee802154" }));
  expect(notes.some((note) => note.includes(path))).toBe(isExtended);
});
