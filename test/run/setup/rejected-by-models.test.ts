import { expect, it } from "vitest";
import { SetupError } from "../../../src/run/base/setup-error.ts";
import { ifKind } from "../../support/kinds.ts";
import { runShipped } from "../../support/scenarios.ts";

it.each([
  // Shipped scenario, an override that a model rejects, and the path that the error names.
  ...ifKind("meshtastic", ["town-mesh", "radio.preset=ShortTurbo", ["radio", "preset"]]),
  ["published-benchmark", "nodes.count=2", ["sensor", "kind"]],
])("names the setting of %s that a model rejects: %s", (name, set, path) => {
  const run = () => runShipped(name, ["duration=1 min", "warmup=0 s", set]);
  expect(run).toThrow(SetupError);
  expect(run).toThrow(expect.objectContaining({ path }));
});
