/** The layering of the source tree: `MAY_IMPORT` lists what each folder may import. Each check is also tried on a faulty example. */
import { posix } from "node:path";
import { describe, expect, it } from "vitest";
import { ADDONS } from "../../src/addons/assembled.ts";
import { has, isCode, projectFiles, read, resolveFrom } from "../../src/tools/project.ts";
import { circular, featureGraph, forbiddenImports, importsOf, loadedWith, unreachable } from "./imports.ts";
import { MAY_IMPORT, RUN_ORDER, TOP_LEVEL } from "./parts.ts";

const code = projectFiles().filter(isCode);
const sources = new Map(code.map((path) => [path, read(path)]));

describe("imports", () => {
  it("are found in every form", () => {
    const source = `
      import type { A } from "./a.ts"; import b, { type C } from './b.ts';
      import "./c.ts"; export * from "./d.ts"; export type { E } from "./e.ts"; const f = await import("./f.ts");
      // import g from "./g.ts"
      const from = "./h.ts";`;
    expect(importsOf(source).map(({ specifier, typeOnly }) => [specifier, typeOnly])).toEqual([
      ["./a.ts", true],
      ["./b.ts", false],
      ["./c.ts", false],
      ["./d.ts", false],
      ["./e.ts", true],
      ["./f.ts", false],
    ]);
  });

  it("follow the layering rules", () => {
    expect([...sources].flatMap(([path, source]) => forbiddenImports(path, source))).toEqual([]);
  });

  it("between top-level folders are allowed in one direction only", () => {
    const level = (path: string) => TOP_LEVEL.findIndex((folder) => path.startsWith(folder));
    const upwards = (rules: typeof MAY_IMPORT) =>
      Object.entries(rules).flatMap(([part, allowed]) => allowed.filter((one) => level(one) > level(part)));
    expect(upwards(MAY_IMPORT)).toEqual([]);
    expect(upwards({ "models/link/": ["models/", "sim/host.ts"] })).toEqual(["sim/host.ts"]);
  });

  it.each([
    ["models/channel/x.ts", `import { filter } from "../../sim/protocol/resonance/filter.ts";`],
    ["sim/kernel.ts", `import type { Filter } from "./protocol/resonance/filter.ts";`],
    ["sim/kernel.ts", `import { mqtt } from "./protocol/baseline/mqtt.ts";`],
    ["sim/kernel.ts", `import { Effect } from "effect";`],
    ["sim/kernel.ts", `import * as Effect from "effect/Effect";`],
    ["sim/net/tcp.ts", `import { createServer } from "node:net";`],
    ["sim/net/air/wireless-channel.ts", `import { radioCatalogue } from "../../radio/catalogue.ts";`],
    ["sim/radio/lora/radio.ts", `import { layer } from "../ieee802154/layer.ts";`],
    ["src/run/run.ts", `import type { LoraSpec } from "../../sim/radio/lora/spec.ts";`],
    ["sim/protocol/resonance/filter.ts", `import { world } from "../../world.ts";`],
    ["sim/protocol/resonance/filter.ts", `import { mqtt } from "../baseline/mqtt.ts";`],
    ["models/base/maths.ts", `import { world } from "../../models/link/loss-model.ts";`],
    ["models/link/loss.ts", `import seedrandom from "seedrandom";`],
    ["reports/csv.ts", `import type { RunResult } from "../src/run/result.ts";`],
    ["models/link/link.ts", `import type { Host } from "../../sim/host.ts";`],
    ["src/views/run/x.ts", `import type { WorldSpec } from "../../../sim/world-spec.ts";`],
    ["src/views/run/x.ts", `import { VERSION } from "../../run/version.ts";`],
    ["src/run/run.ts", `import type { Study } from "../study/study.ts";`],
    ["src/run/metrics/declared/x.ts", `import { lifeDays } from "../life.ts";`],
    ["src/run/run.ts", `const { main } = await import("../cli/main.ts");`],
    ["src/platform/node/x.ts", `import { print } from "../cli/terminal.ts";`],
    ["src/run/run.ts", `import { kinds } from "../addons/text/index.ts";`],
    ["src/index.ts", `export { advise } from "./addons/advise/logs/library.ts";`],
    ["src/addons/text/cli/x.ts", `import { advise } from "../../advise/index.ts";`],
    ["src/addons/text/protocol/x.ts", `import { readFileSync } from "node:fs";`],
    ["src/features/hunt/x.ts", `import { runPart } from "../simulation/simulation.ts";`],
    ["src/views/x.ts", `import { testPair } from "../study/conclusion/decision.ts";`],
    ["src/scenario/x.ts", `import "../addons/commands.ts";`],
    ["src/run/run.ts", `import "../addons/report-simulator.ts";`],
    ["src/features/run/x.ts", `import "../../addons/commands.ts";`],
    ["src/addons/list.ts", `import "./text/cli/encoders.ts";`],
    ["src/addons/browser/platform/substitutes/x.ts", `import "../../../../platform/node/text-file.ts";`],
    ["src/bundle/x.ts", `import "../tools/project.ts";`],
    ["src/index.mjs", `await import("./tools/project.ts");`],
    ["src/tools/x.ts", `import "../../test/support/kinds.ts";`],
    ["src/run/checks/x.ts", `import type { BuiltScenario } from "../build/build.ts";`],
    ["src/run/unsorted/x.ts", ""],
    ["src/run/x.ts", ""],
    ["tools/x.ts", ""],
  ])("from %s are caught: %s", (path, source) => {
    expect(forbiddenImports(path, source)).toHaveLength(1);
  });

  it.each(["../addons/advise/logs/library.ts", "../../sim/radio/lora/spec.ts", "./project.ts"])(
    "from a tool may reach %s",
    (specifier) => {
      expect(forbiddenImports("src/tools/x.ts", `import "${specifier}";`)).toEqual([]);
    },
  );

  it("between the parts of a run are allowed downwards, and caught upwards", () => {
    const files = RUN_ORDER.map((part) => code.find((path) => path.startsWith(part) && !path.includes("/declared/")));
    for (const [from, path] of files.entries())
      for (const [to, target] of files.entries()) {
        const source = `import "./${posix.relative(posix.dirname(path), target)}";`;
        expect(forbiddenImports(path, source), `${path}: ${source}`).toHaveLength(to > from ? 1 : 0);
      }
  });

  it("between features form no cycle", () => {
    expect(circular(featureGraph(sources))).toEqual([]);
    const withCycle = new Map([
      ["src/features/a/one.ts", `import "../b/index.ts"`],
      ["src/features/b/other.ts", `import "../a/index.ts"`],
    ]);
    expect(circular(featureGraph(withCycle))).toEqual(["a.ts", "b.ts"]);
  });

  it("between files form no cycle", () => {
    expect(circular(sources)).toEqual([]);
    const withCycle = new Map([
      ["src/a.ts", `import "./b.ts"`],
      ["src/b.ts", `import type { C } from "./c.ts"; import "./d.ts"`],
      ["src/c.ts", `const b = await import("./b.ts")`],
      ["src/d.ts", ""],
    ]);
    expect(circular(withCycle)).toEqual(["src/b.ts", "src/c.ts"]);
  });

  it("of the command line reach neither the engine nor the add-ons' models before a command runs", () => {
    const heavy = (files) =>
      loadedWith(files, "src/cli/main.ts").filter((path) => ["sim/world.ts", "src/addons/list.ts"].includes(path));
    expect(heavy(sources)).toEqual([]);
    expect(loadedWith(sources, "src/cli/main.ts").length).toBeLessThan(120);
    const eager = new Map(sources).set("src/addons/advise/cli/log-options.ts", `import "../../importers/api.ts";`);
    expect(heavy(eager)).toContain("src/addons/list.ts");
  });

  it("resolve to existing files", () => {
    const lost = (path: string, source: string) =>
      importsOf(source)
        .filter(({ specifier }) => specifier.startsWith(".") && !specifier.includes("/dist/"))
        .filter(({ specifier }) => !has(resolveFrom(path, specifier)))
        .map(({ specifier, line }) => `${path}:${line} ${specifier}`);
    expect([...sources].flatMap(([path, source]) => lost(path, source))).toEqual([]);
    expect(lost("sim/host.ts", `import "./nowhere.ts";`)).toHaveLength(1);
  });
});

describe("files", () => {
  const { bin } = JSON.parse(read("package.json")) as { bin: { [name: string]: string } };
  const entries = [
    ...Object.values(bin).map((path) => path.replace(/^\.\//, "")),
    "src/index.mjs",
    "src/formats.mjs",
    "src/models.mjs",
    "src/node.mjs",
    "src/platform/node/guests/bundler.ts",
    "src/protocol.mjs",
    "src/bundle/prepare.mjs",
    "src/tools/validation/main.ts",
    "vitest.config.ts",
    "test/support/skip-notice.ts",
    "src/tools/missing-packages.ts",
    "src/tools/test-costs.ts",
    "src/tools/test-failures.ts",
    "test/property-seed.ts",
    "test/run/composition/renew-rows.ts",
    "test/support/pin-direct-lives.ts",
    "test/support/pin-random-worlds.ts",
    "test/support/pin-sentence-vectors.ts",
    "test/support/print-digests.ts",
    ...code.filter((path) => path.endsWith(".test.ts") || /^(test|src\/tools)\/bench\//.test(path)),
    ...code.filter((path) => path.endsWith(".d.ts")), // the compiler finds these by itself
    ...code.filter((path) => path.startsWith("scenarios/own/")), // `resonance new` copies these
    ...code.filter((path) =>
      /^(scenarios\/(classics|programs)|test\/(features\/hunt\/mqtt-js|run\/composition\/guests))\//.test(path),
    ), // scenarios name these
    "test/fuzz/main.ts",
    "src/tools/fuzz/child.ts",
    "test/fuzz/broken-targets.ts",
    "src/tools/planted-bugs/main.ts",
    "src/tools/hunt/built-in-hunt.ts",
    "src/tools/hunt/planted/main.ts",
    "src/tools/hunt/planted/first-finding.ts",
    "src/tools/hunt/planted/preload.ts",
    "src/tools/planted-bugs/plant.ts",
    "src/tools/core-only.ts",
    "src/tools/findings/main.ts",
    "src/tools/findings/scenarios/cheap-wake-up.ts",
    "src/tools/findings/scenarios/costly-wake-up.ts",
    ...ADDONS.flatMap(({ name, workers = [] }) => workers.map((path) => `src/addons/${name}/${path}`)),
    "test/determinism/run.ts",
    "test/determinism/digests-of.ts",
    "test/determinism/oldest-node/sweep.ts",
    "src/tools/animation-gif.ts",
    "src/tools/release-fixtures.ts",
    "test/fixtures/releases/scenarios/logger.mjs",
    "test/fixtures/releases/scenarios/patient.mjs",
    "test/fixtures/releases/scenarios/recorder.mjs",
  ];

  it("are all in use", () => {
    expect(unreachable(sources, entries)).toEqual([]);
  });

  it("are reported if nothing imports them", () => {
    const withDeadFile = new Map([
      ["src/a.ts", `import "./b.ts"`],
      ["src/b.ts", `new Worker(new URL("./c.ts", import.meta.url))`],
      ["src/c.ts", ""],
      ["src/dead.ts", `import "./b.ts"`],
    ]);
    expect(unreachable(withDeadFile, ["src/a.ts"])).toEqual(["src/dead.ts"]);
  });
});
