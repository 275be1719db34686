import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";

// By itself V8 collects the whole heap after every 64 MB of typed arrays. Simulations make many frames, and a thread of the suite
// holds 400 MB of modules and results: such a test takes nearly twice as long. Threads take no flags of V8, so it is set for the process.
setFlagsFromString("--external-memory-accounted-in-global-limit");

/** Browsers, processes, packaging, published figures, large networks and full-length scenarios. */
const END_TO_END = [
  /\.browser\.test\.ts$/,
  /^test\/(bench|bundle|cli|docs|platform|scale|validation)\//,
  /^test\/features\/(calibrate|capture\/end-to-end|explain|hunt|run|sweep|train)\//,
  /^test\/addons\/(advise\/(logs|mesh)|[\w-]+\/(cli|cluster|neural|page|transport|end-to-end))\//,
  /^test\/run\/(all-pairs|congestion|diagnoses|lorawan-beside-mesh|random-worlds|scenarios|studies)\.test\.ts$/,
  /\/(disturbed-links|inference\/questions|mqtt-js|old-and-wrong-frames|search\/space\/laws|study-page)\.test\.ts$/,
];

const root = import.meta.dirname;

/** The test files of `npm test` or of `npm run test:slow`. A file with property tests is always in the quick one. */
function filesOfSuite(suite: "quick" | "slow"): string[] {
  const isSlow = (path: string) =>
    END_TO_END.some((pattern) => pattern.test(path)) &&
    !readFileSync(join(root, path), "utf8").includes('"fast-check"');
  const all = globSync("test/**/*.test.ts", { cwd: root }).map((path) => path.replaceAll("\\", "/"));
  return all.filter((path) => isSlow(path) === (suite === "slow"));
}

/** Tests that start browsers, processes or many simulations, however short their files are. */
const LONG = /\.browser\.test\.ts$|\/test\/(cli|features\/run|validation|run)\/[^/]+$/;

/** Without times of an earlier run Vitest begins with the largest files: a short one that takes long would leave other cores idle at the end. */
class LongFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLong = ({ moduleId }: TestSpecification) => Number(LONG.test(moduleId));
    return (await super.sort(files)).sort((one, other) => isLong(other) - isLong(one));
  }
}

// Without a mode, any test can be run by its path.
export default defineConfig(({ mode }) => ({
  test: {
    include: mode === "quick" || mode === "slow" ? filesOfSuite(mode) : ["test/**/*.test.ts"],
    globalSetup: ["test/node-version.ts", "test/support/skip-notice.ts"],
    setupFiles: ["test/property-seed.ts"],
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
