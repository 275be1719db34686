import { expect, it } from "vitest";
import { read, resolveFrom } from "../../../../src/tools/project.ts";
import { called } from "../../../cli/call.ts";
import { importsOf } from "../../../house/imports.ts";
import { sweepHere } from "../../../support/threads-here.ts";

sweepHere();

/** The file and its transitive static imports. */
function loadedWith(path: string, known = new Set<string>()): ReadonlySet<string> {
  if (known.has(path)) return known;
  known.add(path);
  for (const { specifier, typeOnly } of importsOf(read(path).replaceAll("await import(", "(")))
    if (specifier.startsWith(".") && !typeOnly) loadedWith(resolveFrom(path, specifier), known);
  return known;
}

it.each([
  ["lama", "mac mini m4", /^--model: unknown model "lama"/],
  ["llama3", "toaster", /^--machines: unknown machine "toaster"/],
])("an unknown model or machine is rejected: %s, %s", async (model, machines, message) => {
  const { code, stderr } = await called("cluster", "--model", model, "--machines", machines);
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringMatching(message) });
});

it("the cluster options are parsed without loading the simulator", () => {
  const simulator = (path: string) => path.startsWith("src/features/sweep/") || path === "sim/world.ts";
  expect([...loadedWith("src/addons/language-models/cluster/index.ts")].filter(simulator)).toEqual([]);
  // Control: the check detects a module that does load it.
  expect([...loadedWith("src/features/sweep/drafted-sweep.ts")].filter(simulator)).not.toEqual([]);
});
