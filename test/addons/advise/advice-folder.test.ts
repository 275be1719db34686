import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { defaultAdviceFolder } from "../../../src/addons/advise/advice-folder.ts";

it.each([
  ["a log", "first-look.yaml", "sensor: { kind: csv, file: FILE }"],
  ["a file of links", "scenario.yaml", "topology: { kind: file, path: FILE }"],
  ["a file of positions", "scenario.yaml", "nodes: { placement: { kind: file, path: FILE } }"],
])("gives %s from another directory a folder of its own", async (_, scenario, text) => {
  const name = `folder-test-${process.pid}`;
  const first = await defaultAdviceFolder(`a/${name}.csv`);
  try {
    mkdirSync(first, { recursive: true });
    writeFileSync(join(first, scenario), text.replace("FILE", `../../a/${name}.csv`));
    const later = [await defaultAdviceFolder(`a/${name}.csv`), await defaultAdviceFolder(`b/${name}.csv`)];
    expect([first, ...later]).toEqual(["", "", "-2"].map((suffix) => join("out", `advise-${name}${suffix}`)));
  } finally {
    rmSync(first, { recursive: true });
  }
});
