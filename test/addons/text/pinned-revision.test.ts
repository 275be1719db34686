import { join } from "node:path";
import { expect, it } from "vitest";
import { parseScenario } from "../../../src/loader/load.ts";
import { openScenario } from "../../../src/platform/node/scenario-file.ts";
import { findUnusedSettings } from "../../../src/run/checks/unused-settings.ts";
import { selectionOverrides } from "../../../src/study/protocol-selection.ts";
import { read, root } from "../../../src/tools/project.ts";

const FILE = "scenarios/whole-system.yaml";

it("the defaults that --only writes out do not count as unused beside a model's pinned commit", () => {
  const file = join(root, FILE);
  const { scenario } = parseScenario(read(FILE), { file });
  const unused = (...more: string[]) => {
    const set = [...selectionOverrides(scenario, file), ...more];
    return findUnusedSettings([openScenario({ file, set, seed: undefined }).scenario]).map(({ path }) => path);
  };
  expect(unused()).toEqual([]);
  expect(unused("protocols.whole.jitter=5 ms")).toEqual(["protocols.whole.jitter"]);
});
