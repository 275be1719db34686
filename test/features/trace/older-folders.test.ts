import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { openTrace } from "../../../src/features/trace/read-trace.ts";
import { called } from "../../cli/call.ts";

const FOLDER = fileURLToPath(new URL("../../fixtures/format-1/traced", import.meta.url));

it("`trace` follows the trace in a folder of version 0.1.0", async () => {
  const { trace } = await openTrace(FOLDER, "mqtt");
  expect(trace.length).toBeGreaterThan(1000);
  const { code, stdout } = await called("trace", FOLDER, "--protocol", "resonance", "--node", "gateway");
  expect(code).toBe(0);
  expect(stdout).toMatch(/node-\d: publishes node-\d:\d+, sample \d+\n/);
});
