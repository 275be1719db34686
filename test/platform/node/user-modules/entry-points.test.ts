/** A module outside any project can name this package only by the URL or path of an entry point. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { sweep } from "../../../../src/index.ts";
import { scanModule } from "../../../../src/platform/node/user-modules/load-module.ts";
import { calledIn } from "../../../cli/call.ts";
import { GOSSIP, projects } from "./project.ts";

const project = projects();
const MODULE = `import "resonance-sim/models"; import "resonance-sim/formats";\n${GOSSIP}`;
const urlOf = (name: string) => import.meta.resolve(name);

async function runsOf(folder: string) {
  const { study } = await sweep(join(folder, "s.yaml"), { seeds: 2, workers: 1 });
  return study.arms.find(({ protocol }) => protocol === "mine")!.worlds;
}

it.each([
  ["URL", urlOf],
  ["path", (name: string) => fileURLToPath(urlOf(name))],
])("a module that imports entry points by %s sweeps like one that names them", async (_, locate) => {
  const folder = project({ "gossip.ts": MODULE.replace(/resonance-sim\/\w+/g, locate) });
  const runs = await runsOf(folder);
  expect(runs.map((run) => run!.transmissions! > 0)).toEqual([true, true]);
  expect(runs).toEqual(await runsOf(project({ "gossip.ts": MODULE })));
  expect(scanModule(join(folder, "gossip.ts")).files.size).toBe(1);
});

it("a user's file with the name of an entry point is part of the module", () => {
  const folder = project({ "gossip.ts": `import "./src/protocol.mjs";`, "src/protocol.mjs": "" });
  expect(scanModule(join(folder, "gossip.ts")).files.size).toBe(2);
});

it("the entry point of programs is refused by URL as by name", async () => {
  const folder = project({ "gossip.ts": `import "${urlOf("resonance-sim/node")}";\n${GOSSIP}` });
  expect(await calledIn(folder, "validate", "./s.yaml")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("program:"),
  });
});
