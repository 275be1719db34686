/** Plants each bug of the table, or those whose name contains the argument, and expects its test to fail. Exits with 1 if one is missed. */
import { join } from "node:path";
import type { TestError } from "vitest";
import { createVitest } from "vitest/node";
import { root } from "../project.ts";
import { PLANTED_BUGS, type PlantedBug } from "./table.ts";

const filter = process.argv[2] ?? "";
const bugs = PLANTED_BUGS.filter(({ name }) => name.includes(filter));
if (bugs.length === 0) {
  console.error(`No planted bug has "${filter}" in its name; see src/tools/planted-bugs/table.ts.`);
  process.exit(2);
}

// Each run needs a new thread, in which the modules are loaded again.
const vitest = await createVitest("test", {
  root,
  watch: false,
  isolate: true,
  reporters: [{}],
  setupFiles: ["test/property-seed.ts", "src/tools/planted-bugs/plant.ts"],
});
await vitest.standalone();

/** fast-check wraps a property's failure in a plain error, and marks a result of `false` only by this message. */
function isFailedAssertion({ name, message, cause }: TestError): boolean {
  if (name === "AssertionError" || message === "Property failed by returning false") return true;
  return cause !== undefined && isFailedAssertion(cause);
}

/** Runs a test file. Only failed assertions catch a bug: a replacement that merely crashes proves nothing. */
async function runTest(test: string, bug?: PlantedBug): Promise<"passed" | "failed" | "crashed"> {
  const path = join(root, test);
  vitest.provide("plantedBug", bug);
  const { testModules } = await vitest.runTestSpecifications([vitest.getRootProject().createSpecification(path)]);
  const module = testModules.find(({ moduleId }) => join(moduleId) === path)!;
  if (module.state() === "passed") return "passed";
  const errors = [...module.children.allTests("failed")].flatMap((test) => test.result().errors ?? []);
  return errors.some(isFailedAssertion) ? "failed" : "crashed";
}

const LABELS = { failed: "caught ", passed: "MISSED ", crashed: "CRASHED" };
let caught = 0;
for (const [test, group] of Map.groupBy(bugs, (bug) => bug.test)) {
  if ((await runTest(test)) !== "passed") {
    console.log(`${test} FAILS without a planted bug`);
    continue;
  }
  console.log(test);
  for (const bug of group) {
    const outcome = await runTest(test, bug);
    if (outcome === "failed") caught++;
    console.log(`  ${LABELS[outcome]} ${bug.name}`);
  }
}
await vitest.close();
console.log(`${caught} of ${bugs.length} planted bugs were caught.`);
process.exitCode = caught === bugs.length ? 0 : 1;
