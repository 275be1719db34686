import { expect, it } from "vitest";
import { PLANTED_BUGS, type PlantedBug } from "../../src/tools/planted-bugs/table.ts";
import { has, read } from "../../src/tools/project.ts";

const isOutdated = ({ file, text, test }: PlantedBug) =>
  !has(test) || !has(file) || read(file).split(text).length !== 2;

it("each planted bug names a text that occurs once in its file, and a test that exists", () => {
  expect(PLANTED_BUGS.filter(isOutdated)).toEqual([]);
  const [bug] = PLANTED_BUGS;
  const twins = [{ text: "no such text" }, { text: "const" }, { file: "none.ts" }, { test: "none.test.ts" }];
  expect(twins.filter((twin) => isOutdated({ ...bug, ...twin }))).toEqual(twins);
});
