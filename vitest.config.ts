import { globSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { setFlagsFromString } from "node:v8";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

// By itself V8 collects the whole heap after every 64 MB of typed arrays. Simulations make many frames, and a thread of the suite
// holds 400 MB of modules and results: such a test takes nearly twice as long. Threads take no flags of V8, so it is set for the process.
setFlagsFromString("--external-memory-accounted-in-global-limit");

const root = import.meta.dirname;

/** The seconds that each costly file took. `npm run test:costs` measures them again. */
const COSTS_S: { readonly [path: string]: number } = JSON.parse(readFileSync(join(root, "test/costs.json"), "utf8"));

/** The folders of the kernel, the radios, the energy models and Resonance's parts. Their property tests are quick. */
const CORE = /^test\/(sim\/(kernel|radio|net\/(air|radio)|energy|protocol\/(mesh|resonance))|models\/battery)/;
/** The other quick tests. Any further file is slow, so `npm test` does not grow with the features. */
const BASICS = /^test\/(house\/|determinism\/pinned-runs|cli\/four-uses|models\/encoder\/sentence\/)/;

const toPosix = (path: string): string => path.replaceAll("\\", "/");

const hasProperties = (path: string): boolean => readFileSync(join(root, path), "utf8").includes('"fast-check"');
const isQuick = (path: string): boolean => BASICS.test(path) || (CORE.test(path) && hasProperties(path));

/** By Vitest's mode, whether a file belongs to `npm test`, `npm run test:slow` or `npm run test:random`. */
const SUITES: { readonly [mode: string]: (path: string) => boolean } = {
  quick: isQuick,
  slow: (path) => !isQuick(path),
  properties: hasProperties,
};
const ALL_TESTS = "test/**/*.test.ts";

/** A costly file that started last would leave the other cores idle at the end. */
class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const costOf = ({ moduleId }: TestSpecification) => COSTS_S[toPosix(relative(root, moduleId))] ?? 0;
    return (await super.sort(files)).sort((one, other) => costOf(other) - costOf(one));
  }
}

// Without a mode, any test can be run by its path.
export default defineConfig(({ mode }) => ({
  test: {
    include: mode in SUITES ? globSync(ALL_TESTS, { cwd: root }).map(toPosix).filter(SUITES[mode]) : [ALL_TESTS],
    // The quick suite needs no tool or data set.
    globalSetup: ["test/node-version.ts", ...(mode === "quick" ? [] : ["test/support/skip-notice.ts"])],
    setupFiles: ["test/property-seed.ts"],
    env: mode === "properties" ? { RESONANCE_TEST_SEED: process.env.RESONANCE_TEST_SEED ?? "random" } : {},
    // `.ci/run` lists the slow suite's failures from this report.
    ...(mode === "slow" &&
      process.env.RESONANCE_TEST_REPORT && {
        reporters: ["default", ["junit", { outputFile: process.env.RESONANCE_TEST_REPORT }]],
      }),
    testTimeout: 120_000,
    hookTimeout: 120_000,
    pool: "threads",
    isolate: false,
    maxWorkers: "100%",
    sequence: { sequencer: LongFirst },
    // Node runs the sources as they are, here as anywhere: the engine loses a sixth of its speed to what Vite makes of imports.
    // Nothing is mocked by module, so that no hook need load them.
    experimental: { viteModuleRunner: false, nodeLoader: false },
  },
}));
