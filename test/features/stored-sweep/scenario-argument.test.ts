import { expect, it } from "vitest";
import { scenarioArgument } from "../../../src/features/stored-sweep/stored-study.ts";
import { sweepCommand } from "../../../src/platform/node/study-header.ts";

it.each(["a.yaml", "my site.yaml", "it's $5.yaml"])("reads %s back from a study's command", (file) => {
  expect(scenarioArgument({ command: `${sweepCommand(file)} --set "duration=1 h"` })).toBe(file);
});
